package io.zitipekko.actors.router;

/** The registration of a listener. */
@FunctionalInterface
public interface Registration extends AutoCloseable {
    /** Removes the listener. May be called several times. A call in progress may still end afterwards. */
    @Override
    void close();
}
