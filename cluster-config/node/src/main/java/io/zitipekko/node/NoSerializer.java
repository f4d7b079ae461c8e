package io.zitipekko.node;

import org.apache.pekko.serialization.JSerializer;
import org.jspecify.annotations.Nullable;

/**
 * Stands for each serializer that a {@link LocalSystem} does not need. Pekko makes one for each name and accepts the same
 * identifier twice only from equal ones, so all are equal.
 */
public final class NoSerializer extends JSerializer {
    private static final int IDENTIFIER = 1_280_000;

    @Override
    public int identifier() {
        return IDENTIFIER;
    }

    @Override
    public boolean includeManifest() {
        return false;
    }

    @Override
    public byte[] toBinary(Object message) {
        throw new IllegalStateException("this actor system does not send messages of this type to other nodes: "
                + message.getClass().getName());
    }

    @Override
    public Object fromBinaryJava(byte[] bytes, @Nullable Class<?> manifest) {
        throw new IllegalStateException("this actor system does not receive messages of this type from other nodes");
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof NoSerializer;
    }

    @Override
    public int hashCode() {
        return IDENTIFIER;
    }
}
