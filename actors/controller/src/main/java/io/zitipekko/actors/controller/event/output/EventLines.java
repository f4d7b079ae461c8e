package io.zitipekko.actors.controller.event.output;

import java.io.IOException;

/** Writes finished lines. Used by one thread. */
interface EventLines extends AutoCloseable {
    /** @param line without line end */
    void write(byte[] line) throws IOException;

    /** Events were dropped before they reached these lines. */
    default void missed(long count) {}

    @Override
    void close() throws IOException;
}
