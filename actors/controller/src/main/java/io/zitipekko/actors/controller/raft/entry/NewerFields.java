package io.zitipekko.actors.controller.raft.entry;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.deser.DeserializationProblemHandler;
import io.zitipekko.actors.model.entity.Entity;
import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the stored form of each entity that has fields of a newer version. This version does not know them, but stores them
 * again with the unchanged entity, so that they count after an upgrade. Otherwise its next snapshot would drop them for good.
 * The forms stay in memory as long as their entities. Thread-safe.
 */
final class NewerFields extends DeserializationProblemHandler {
    private static final Map<Identity, byte[]> FORMS = new ConcurrentHashMap<>();
    private static final ReferenceQueue<Entity> FORGOTTEN = new ReferenceQueue<>();
    /** Whether this thread has met an unknown field. */
    private static final ThreadLocal<Boolean> MET = ThreadLocal.withInitial(() -> false);

    /** One object, however many others equal it. */
    private static final class Identity extends WeakReference<Entity> {
        private final int hash;

        Identity(Entity entity) {
            super(entity, FORGOTTEN);
            this.hash = System.identityHashCode(entity);
        }

        @Override
        public int hashCode() {
            return hash;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            Entity entity = get();
            return this == other || entity != null && other instanceof Identity same && same.refersTo(entity);
        }
    }

    @Override
    public boolean handleUnknownProperty(
            DeserializationContext context,
            JsonParser in,
            @Nullable JsonDeserializer<?> deserializer,
            Object beanOrClass,
            String name) {
        MET.set(true);
        return false;
    }

    /** Call this before an entity is read. Unknown fields of earlier values, also of refused ones, do not count for it. */
    static void begin() {
        if (MET.get()) {
            MET.set(false);
        }
    }

    /** Whether this thread has read an unknown field since {@link #begin}. */
    static boolean met() {
        return MET.get();
    }

    static void keep(Entity entity, byte[] stored) {
        for (Reference<?> gone; (gone = FORGOTTEN.poll()) != null; ) {
            FORMS.remove(gone);
        }
        FORMS.put(new Identity(entity), stored);
    }

    /** The whole stored form of an entity with unknown fields; null for all others. */
    static byte @Nullable [] formOf(Entity entity) {
        return FORMS.isEmpty() ? null : FORMS.get(new Identity(entity));
    }
}
