package io.zitipekko.actors.router.edge;

import io.zitipekko.transport.channel.PeerContact;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Decides whether the SDK of one channel is silent. That closes nothing, because its connections may outlive the outage.
 * Only the {@link ConnectReporter} calls it, once per {@link #CHECK}.
 */
final class SdkSilence {
    static final Duration CHECK = Duration.ofSeconds(1);

    /** Our hosts send a probe every three seconds. */
    private static final Duration ASK_AFTER = Duration.ofSeconds(5);
    /** Checks are counted, so that a pause of the router takes none of the host's time. */
    private static final int CHECKS_FOR_ANSWER = 4;

    private final Supplier<Optional<PeerContact>> machine;
    private final BooleanSupplier ask;
    private Optional<Duration> silence = Optional.empty();
    private long checksToSkip;
    /** Zero unless a question waits for its answer. */
    private int checksSinceAsked;

    /** @param ask sends a question, and returns whether the SDK is of a kind that must answer it */
    SdkSilence(Supplier<Optional<PeerContact>> machine, BooleanSupplier ask) {
        this.machine = machine;
        this.ask = ask;
    }

    /** The time from the last contact to the last check; empty unless the SDK is silent. */
    Optional<Duration> silence() {
        return silence;
    }

    /**
     * Returns whether the SDK has fallen silent or is back.
     *
     * @param quiet the time since its last message
     */
    boolean check(Duration quiet) {
        boolean was = silence.isPresent();
        if (quiet.compareTo(ASK_AFTER) < 0) {
            silence = Optional.empty();
            checksToSkip = 0;
            checksSinceAsked = 0;
        } else if (checksSinceAsked > 0) {
            checksSinceAsked++;
            silence = checksSinceAsked > CHECKS_FOR_ANSWER ? Optional.of(quiet) : Optional.empty();
        } else if (--checksToSkip <= 0) {
            Optional<PeerContact> contact = machine.get();
            silence = contact.filter(PeerContact::lost).map(PeerContact::quiet);
            checksToSkip = contact.map(
                            known -> PeerContact.LOST_AFTER.minus(known.quiet()).toSeconds())
                    .orElse(2L);
            // The kernel also answers for a frozen program, and a proxy for a lost machine. On a lost link, a question
            // would suspend the keepalive.
            if (contact.map(known -> known.quiet().plusSeconds(2).compareTo(quiet) < 0 && !known.lost())
                            .orElse(true)
                    && ask.getAsBoolean()) {
                checksSinceAsked = 1;
            }
        }
        return was != silence.isPresent();
    }
}
