package io.zitipekko.sdk.edge;

/** Whether a {@link RouterPath} without a working channel tries its router although no caller waits. Times are monotonic nanoseconds. */
sealed interface Recovery {
    record Until(long end) implements Recovery {}

    /** The API session was replaced, or the context is closed. This state is final. */
    record Retired() implements Recovery {}

    default boolean goesOnAt(long time) {
        return this instanceof Until until && time - until.end() < 0;
    }

    default Recovery until(long end) {
        return this instanceof Retired ? this : new Until(end);
    }
}
