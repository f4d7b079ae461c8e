package io.zitipekko.actors.controller.event.output;

import java.io.IOException;

/** Writes finished lines. Used by one thread. */
interface EventLines extends AutoCloseable {
    /** @param line without line end */
    void write(byte[] line) throws IOException;

    @Override
    void close() throws IOException;
}
