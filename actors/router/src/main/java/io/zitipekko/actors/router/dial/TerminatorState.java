package io.zitipekko.actors.router.dial;

/** The state of one terminator (RouterTerminatorState). */
public sealed interface TerminatorState {
    /** The terminator is here and can be dialed. */
    record Valid(String detail) implements TerminatorState {}

    /** The terminator is unusable. The wire number of {@code reason} is its ordinal. */
    record Invalid(Reason reason, String detail) implements TerminatorState {}

    /** The check took too long, or this router cannot judge the terminator. The answer omits the terminator, and the controller asks again. */
    record Undecided() implements TerminatorState {}

    /** The reason why a terminator is unusable. */
    enum Reason {
        UNKNOWN_BINDING,
        UNKNOWN_TERMINATOR,
        BAD_STATE
    }
}
