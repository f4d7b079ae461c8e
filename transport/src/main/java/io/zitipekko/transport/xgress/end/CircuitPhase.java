package io.zitipekko.transport.xgress.end;

/** How far a circuit's end is in its life. */
sealed interface CircuitPhase {
    /**
     * The terminator sends nothing before the initiator's first payload has arrived.
     *
     * @param deadline {@link SendBuffer#NEVER} until this end is started
     */
    record AwaitingStart(long deadline) implements CircuitPhase {}

    record Open() implements CircuitPhase {}

    /** @param untakenUntil when the data that the local side has not taken is dropped */
    record Closed(CircuitClosed how, long untakenUntil) implements CircuitPhase {}
}
