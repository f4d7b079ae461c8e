package io.zitipekko.actors.model;

import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.text.Reason;
import java.util.Arrays;
import java.util.Optional;

/**
 * A refusal by the model. Has the kind, field and value for an API answer. Has no stack trace, because it is an answer
 * and not a fault.
 */
public final class ModelException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** The kind of refusal. */
    public enum Kind {
        /** The entity to change or delete does not exist. */
        NOT_FOUND,
        /** Another entity has the same unique key, or an entity with the new id exists already. */
        NOT_UNIQUE,
        /** The value of a field is not allowed. */
        INVALID,
        /** A field names an entity that does not exist. */
        REFERENCE_NOT_FOUND,
        /** Other entities still refer to the entity. */
        REFERENCED,
        /** The entity is built in or protected for another reason. */
        PROTECTED,
        /** The entity has changed since the caller read it. Read it again and retry. */
        CONFLICT,
        /** No controller is the leader, or none was elected in time. The change may or may not have happened. */
        NO_LEADER,
        /**
         * The log cannot be written, e.g. because the disk is full. A change that was being written may still appear
         * after a restart.
         */
        UNWRITABLE,
        /** The writer's queue is full, or an owner has too many entities. Retry later. */
        OVERLOADED
    }

    private final Kind kind;
    private final Optional<String> field;
    private final Optional<Object> value;
    private final transient Reason reason;

    public ModelException(Kind kind, String message) {
        this(kind, message, null, null);
    }

    public ModelException(
            Kind kind,
            String message,
            @org.jspecify.annotations.Nullable String field,
            @org.jspecify.annotations.Nullable Object value) {
        this(kind, Reason.other(message), field, value);
    }

    public ModelException(
            Kind kind,
            Reason reason,
            @org.jspecify.annotations.Nullable String field,
            @org.jspecify.annotations.Nullable Object value) {
        super(reason.text(), null, false, false);
        this.reason = reason;
        this.kind = kind;
        this.field = Optional.ofNullable(field);
        this.value = Optional.ofNullable(value);
    }

    /** A refusal for lack of a leader, before the change was even tried. */
    public static ModelException untried(String cause) {
        return new ModelException(Kind.NO_LEADER, Reason.Code.NOTHING_CHANGED.with(cause), null, null);
    }

    /** Whether a stage has failed with a refusal of one of these kinds. */
    public static boolean is(Throwable failure, Kind... kinds) {
        return Cause.of(failure) instanceof ModelException refusal
                && Arrays.asList(kinds).contains(refusal.kind);
    }

    /** Whether a stage has failed because another entity has the same value in this field. */
    public static boolean isTaken(Throwable failure, String field) {
        return Cause.of(failure) instanceof ModelException refusal
                && refusal.kind == Kind.NOT_UNIQUE
                && refusal.field.equals(Optional.of(field));
    }

    public Kind kind() {
        return kind;
    }

    public Reason reason() {
        return reason;
    }

    public Optional<String> field() {
        return field;
    }

    public Optional<Object> value() {
        return value;
    }
}
