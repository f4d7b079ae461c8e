package io.zitipekko.transport.verified;

import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.refusal.PlainText;
import io.zitipekko.transport.secret.KeyExchange;
import io.zitipekko.transport.secret.NoiseHandshake;
import io.zitipekko.transport.secret.SessionKeys;
import io.zitipekko.transport.text.RefusalCode;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/** The key exchange of an identity's dials, verified or classic. Thread-safe; nothing blocks. */
public final class DialingEnd {
    /** How often to dial while the failure {@link VerificationException#isWorthAnotherDial is worth it}. */
    public static final int ATTEMPTS = 3;

    /** For a host that has proved nothing. */
    public static final Supplier<CompletionStage<?>> NO_CHECK = () -> CompletableFuture.completedStage(null);

    private static final String NO_PROOF =
            "the host answered without proof: it or its router is OpenZiti's," + " or a router removed the proof";

    /** @param host empty unless it is verified */
    public record Agreement(SessionKeys keys, Optional<VerifiedPeer> host) {}

    /** Checks a host again at each resume. It holds no key. */
    private record HostCheck(PeerChecks checks, PeerQuery query, Optional<VerifiedPeer> host, boolean required)
            implements Supplier<CompletionStage<Optional<VerifiedPeer>>> {
        @Override
        public CompletionStage<Optional<VerifiedPeer>> get() {
            return checks.checkAgain(query, host, required);
        }
    }

    /** A later dial in a session that the host may have. The host answers one of them at most. */
    private record Candidate(Session session, NoiseHandshake noise, Offer.Ticket ticket) {}

    private final LocalEnd local;
    private final PeerChecks checks;
    private final DialerSessions sessions = new DialerSessions();
    private final long id = new SecureRandom().nextLong();
    private final AtomicLong dials = new AtomicLong();

    public DialingEnd(LocalEnd local) {
        this.local = local;
        this.checks = new PeerChecks(local);
    }

    /** The same for an end that is a router itself. */
    public CompletionStage<Exchange> begin(DialTerms terms, Verification wanted) {
        return begin(terms, wanted, "");
    }

    /**
     * Begins an encrypted dial. Fails with {@link VerificationException} if this end must verify, but cannot.
     *
     * @param router name of the router that gets the dial
     */
    public CompletionStage<Exchange> begin(DialTerms terms, Verification wanted, String router) {
        boolean required = wanted == Verification.REQUIRED;
        return CompletableFuture.completedStage(wanted).thenCompose(mode -> {
            Identity own = mode == Verification.OFF
                    ? null
                    : local.ready(required, "dialer").orElse(null);
            return own == null
                    ? CompletableFuture.completedStage(new Exchange(terms, null, mode, router))
                    : sessions.turn(terms.serviceId(), own, local.nanos().getAsLong())
                            .thenApply(_ -> {
                                Exchange exchange = new Exchange(terms, own, mode, router);
                                exchange.askAhead();
                                return exchange;
                            });
        });
    }

    /** The exchange of one dial. Close it when the dial has ended in any way. */
    public final class Exchange implements AutoCloseable {
        private final KeyExchange keys = KeyExchange.generate();
        private final long number = dials.incrementAndGet();
        private final String service;
        private final byte[] terms;
        private final @Nullable Identity own;
        private final String instance;
        private final String router;
        private final List<Candidate> offered;
        private volatile Verification mode;
        private volatile boolean classic;
        private volatile @Nullable HostCheck check;

        private Exchange(DialTerms dial, @Nullable Identity own, Verification mode, String router) {
            this.router = router;
            this.service = dial.serviceId();
            this.terms = dial.digest(keys.publicKey(), id, number);
            this.own = own;
            this.mode = mode;
            this.instance = dial.instance();
            this.offered = own == null
                    ? List.of()
                    : sessions.candidates(service).stream().map(this::candidate).toList();
        }

        /**
         * Asks about the service's last host while the dial travels, and while the host asks about this end. A second request
         * at the same time would cost the controller a handshake.
         */
        private void askAhead() {
            sessions.lastHost(service).ifPresent(session -> checks.prepare(query(session.peer)));
        }

        private Candidate candidate(Session session) {
            NoiseHandshake noise = session.laterDial(terms);
            return new Candidate(session, noise, Offer.Ticket.of(session.id, noise.write(keys, new byte[0])));
        }

        /** For the header {@code PUBLIC_KEY}. */
        public byte[] publicKey() {
            return keys.publicKey();
        }

        /** For the header {@code CONNECTION_MARKER}, which routers pass on and classic hosts only log. */
        public Optional<String> offer() {
            return own == null
                    ? Optional.empty()
                    : Optional.of(new Offer(
                                    id,
                                    number,
                                    offered.stream().map(Candidate::ticket).toList())
                            .text());
        }

        /** For an end that learns only with the answer that it is {@link Verification#AUTO}. Call it before {@link #finish}. */
        public void raiseToAuto() {
            if (mode != Verification.REQUIRED) {
                mode = Verification.AUTO;
            }
        }

        /**
         * Takes the host's answer. After a failure the caller closes the circuit.
         *
         * @param answer its header {@code PUBLIC_KEY}
         * @param wire used only for a handshake
         * @param timeout for each further message of the host
         */
        public CompletionStage<Agreement> finish(byte[] answer, Supplier<Wire> wire, Duration timeout) {
            return CompletableFuture.completedStage(answer).thenCompose(bytes -> {
                if (own == null || !Step.isAnswer(bytes)) {
                    return classic(bytes);
                }
                Step step = Step.parse(ByteString.fromArrayUnsafe(bytes));
                CompletionStage<Agreement> agreed = step instanceof Step.Resumed resumed
                        ? resume(resumed)
                        : handshake(own, step.as(Step.Records.class), wire.get(), timeout);
                return agreed.exceptionally(failure -> {
                    throw VerificationException.of(failure);
                });
            });
        }

        private CompletionStage<Agreement> classic(byte[] hostKey) {
            classic = true;
            if (mode == Verification.REQUIRED) {
                throw new VerificationException(RefusalCode.VERIFICATION_REQUIRED.phrase() + ", but " + NO_PROOF);
            }
            CompletionStage<Void> excused = mode == Verification.AUTO
                    ? checks.excuse(query(List.of()).through(router), own == null ? local.unable("dialer") : NO_PROOF)
                    : CompletableFuture.completedStage(null);
            return excused.thenApply(_ -> new Agreement(keys.asDialer(hostKey), Optional.empty()));
        }

        private PeerQuery query(List<X509Certificate> chain) {
            return new PeerQuery(service, true, chain).about(instance, "");
        }

        private CompletionStage<Agreement> resume(Step.Resumed answer) {
            Candidate chosen = offered.stream()
                    .filter(candidate -> candidate.session().id == answer.session())
                    .findFirst()
                    .orElseThrow(DialingEnd::forged);
            if (chosen.noise().read(answer.message().toArray()).isEmpty()) {
                throw forged();
            }
            return host(chosen.session())
                    .thenApply(host -> new Agreement(chosen.noise().split(), host));
        }

        private CompletionStage<Agreement> handshake(
                Identity identity, Step.Records hello, Wire wire, Duration timeout) {
            return CompletableFuture.supplyAsync(() -> new Handshake(identity, terms, false), local.handshakes())
                    .thenComposeAsync(
                            tls -> CompletableFuture.completedStage(hello)
                                    .thenCompose(flight -> {
                                        wire.send(tls.answer(flight.bytes()).encoded());
                                        return wire.receive(timeout);
                                    })
                                    .thenApplyAsync(
                                            last -> {
                                                tls.answer(Step.parse(last)
                                                        .as(Step.Records.class)
                                                        .bytes());
                                                return tls.finish(local.nanos().getAsLong());
                                            },
                                            local.handshakes())
                                    .whenComplete((_, _) -> tls.close()),
                            local.handshakes())
                    .thenCompose(first -> host(first.session)
                            .thenCompose(host -> wire.receive(timeout).handle((verdict, failure) -> {
                                if (failure != null) {
                                    throw VerificationException.of(failure);
                                }
                                return new Agreement(accepted(first, Step.parse(verdict)), host);
                            })));
        }

        private SessionKeys accepted(FirstDial first, Step verdict) {
            if (verdict instanceof Step.Refused refused) {
                throw new VerificationException("the host refused: " + PlainText.of(refused.reason()), true);
            }
            Step.Accepted accepted = verdict.as(Step.Accepted.class);
            if (!first.isGenuine(accepted)) {
                throw forged();
            }
            return first.keys(keys.asDialer(accepted.hostKey().toArray()));
        }

        private CompletionStage<Optional<VerifiedPeer>> host(Session session) {
            PeerQuery query = query(session.peer);
            boolean required = mode.needsController();
            return checks.check(query, required).thenApply(host -> {
                check = new HostCheck(checks, query, host, required);
                sessions.used(service, session);
                return host;
            });
        }

        /** After {@link #finish}: asks the controllers again about a host that has proved its key. */
        public Supplier<? extends CompletionStage<?>> again() {
            HostCheck made = check;
            return made == null ? NO_CHECK : made;
        }

        @Override
        public void close() {
            keys.close();
            if (own != null) {
                sessions.ended(service, classic);
            }
        }
    }

    private static VerificationException forged() {
        return new VerificationException("verification failed: the host's answer is not genuine");
    }
}
