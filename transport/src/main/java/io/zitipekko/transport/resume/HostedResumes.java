package io.zitipekko.transport.resume;

import io.zitipekko.transport.secret.SessionKeys;
import io.zitipekko.transport.text.RefusalCode;
import io.zitipekko.transport.verified.Verification;
import io.zitipekko.transport.xgress.end.CircuitEnd;
import io.zitipekko.transport.xgress.end.PathCondition;
import java.util.HexFormat;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The host's side of resuming. It keeps the resumable connections of one identity or router, so that a dialer whose circuit is lost can
 * attach a new one. A host never dials: it waits for the dialer's request.
 *
 * <ol>
 *   <li>At the first dial, {@link #agree} answers the dialer's offer, and {@link Agreement#accepted} registers the connection.
 *   <li>After a loss, the dialer dials again with a {@link ResumeRequest}, and {@link #resume} checks it.
 * </ol>
 *
 * A connection stays in the map until it closes. {@link WaitingConnections} watches its path, and ends it if no request comes in time.
 * Thread-safe; nothing blocks.
 */
public final class HostedResumes {

    private final WaitingConnections waiting;
    private final ConcurrentHashMap<UUID, Hosted> connections = new ConcurrentHashMap<>();

    public HostedResumes(WaitingConnections waiting) {
        this.waiting = waiting;
    }

    /** Identifies this process in its terminators, so that a controller sends a request to resume back here. Empty if resuming is off. */
    public Optional<String> mark() {
        return waiting.isOn() ? Optional.of(HexFormat.of().toHexDigits(waiting.process())) : Optional.empty();
    }

    /**
     * Accepts a dialer's offer to resume. Empty if it is malformed, or if resuming is off.
     *
     * @param offer the header {@code RESUME} of a dial whose controller has named a {@link ResumeTarget}
     */
    public Optional<Agreement> agree(byte[] offer) {
        return ResumeTerms.parse(offer).filter(_ -> waiting.isOn()).map(Agreement::new);
    }

    /** The terms of one dial. */
    public final class Agreement {
        private final ResumeTerms ofDialer;
        private final ResumeTerms own = waiting.terms();

        private Agreement(ResumeTerms ofDialer) {
            this.ofDialer = ofDialer;
        }

        /** The host's terms, for the header {@code RESUME} of its answer. */
        public byte[] answer() {
            return own.bytes();
        }

        /**
         * Registers the connection, once the host has accepted the dial.
         *
         * @param keys null without encryption. They are only read
         * @param admitAgain repeats the checks of this dial. Fails with the reason to refuse
         * @param lostAccess whether the dialer is known to have lost access. Asked a few times a second while it is away
         */
        public void accepted(
                CircuitEnd end,
                @Nullable SessionKeys keys,
                Parties parties,
                Function<Verification, CompletionStage<?>> admitAgain,
                Predicate<Parties> lostAccess) {
            Hosted connection =
                    new Hosted(end, new ResumeKey(ofDialer, own, keys, false), this, parties, admitAgain, lostAccess);
            connections.put(connection.key.connection(), connection);
            waiting.follow(connection);
        }
    }

    /**
     * Checks a request, and lets the caller give its connection the new circuit. Fails with the reason to refuse.
     *
     * @param dialer the dialing identity, as the network has told it
     * @param mode what the service demands now
     * @param take gets the end, and the value for the answer's header {@code RESUME}
     */
    public <T> CompletionStage<T> resume(
            ResumeRequest request,
            String serviceId,
            String dialer,
            Verification mode,
            BiFunction<CircuitEnd, byte[], T> take) {
        Hosted connection = connections.get(request.connection());
        // Whoever lacks the key learns nothing, not even that the connection exists.
        if (connection == null
                || !connection.key.isGenuine(request)
                || !connection.parties.serviceId().equals(serviceId)
                || !connection.parties.peer().equals(dialer)) {
            return CompletableFuture.failedStage(new IllegalStateException(RefusalCode.RESUME_UNKNOWN.phrase()));
        }
        return connection.admitAgain.apply(mode).thenApply(_ -> {
            synchronized (connection) {
                if (request.number() <= connection.lastRequest) {
                    throw new IllegalStateException("this request to resume is a replay, or was overtaken");
                }
                connection.lastRequest = request.number();
                connection.reason = request.reason();
                return take.apply(connection.end, connection.key.answer(request));
            }
        });
    }

    /** The number of open connections. */
    public int size() {
        return connections.size();
    }

    private final class Hosted extends Resumable {
        final Function<Verification, CompletionStage<?>> admitAgain;
        final Predicate<Parties> lostAccess;
        /** The number of the last request, against replays. Guarded by this. */
        long lastRequest;

        /** Why the dialer has last resumed. It is null again once the new circuit works, and the resume was counted. */
        volatile @Nullable Resumed reason;

        Hosted(
                CircuitEnd end,
                ResumeKey key,
                Agreement terms,
                Parties parties,
                Function<Verification, CompletionStage<?>> admitAgain,
                Predicate<Parties> lostAccess) {
            super(end, key, terms.own.shorter(terms.ofDialer), parties, terms.ofDialer.process());
            this.admitAgain = admitAgain;
            this.lostAccess = lostAccess;
        }

        @Override
        boolean isHosted() {
            return true;
        }

        @Override
        void attend(PathCondition now) {
            Resumed why = reason;
            if (now.isClosed()) {
                connections.remove(key.connection(), this);
            } else if (now != PathCondition.WORKING) {
                if (now.waits() && lostAccess.test(parties)) {
                    waiting.fail(this, Lost.ACCESS_LOST, "the dialer has lost access");
                }
            } else if (why != null) {
                reason = null;
                waiting.resumed(this, why);
            }
        }
    }
}
