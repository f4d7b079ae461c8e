package io.zitipekko.actors.tunneler.proxy;

import org.apache.pekko.util.ByteString;

/** Reads what one client says before its data. It does no I/O, and its memory is bounded. */
public interface Handshake<T> {
    /** Call it again only after {@link Step.More}. */
    Step<T> read(ByteString bytes);

    /** The reply after a {@link Step.Connect} that has failed. */
    ByteString refused(Refusal refusal, String reason);
}
