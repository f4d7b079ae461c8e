package io.zitipekko.transport.verified;

import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.secret.KeyExchange;
import io.zitipekko.transport.secret.NoiseHandshake;
import io.zitipekko.transport.secret.SecretStream;
import io.zitipekko.transport.secret.SessionKeys;
import io.zitipekko.transport.text.RefusalCode;
import io.zitipekko.transport.verified.Admission.Proved.Acceptance;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/** Verifies the dialers of an identity's services, before an application or a server sees them. Thread-safe; nothing blocks. */
public final class HostingEnd {
    /** Further first dials are classic, or refused if that is not allowed. */
    static final int MAX_HANDSHAKES = 1024;

    private static final int SESSIONS = 4096;
    private static final int ROUTERS = 1024;
    private static final Duration HANDSHAKE_TIMEOUT = Duration.ofSeconds(15);
    /** How long a router that has dropped an answer is not tried again. */
    private static final Duration OLD_ROUTER_PAUSE = Duration.ofMinutes(10);

    private static final Admission CLASSIC = new Admission.Classic(ByteString.emptyByteString());

    /**
     * A dial as a router has delivered it. Nothing in it is proved.
     *
     * @param terms with the host's own service id and instance id
     * @param marker the header {@code CONNECTION_MARKER}
     * @param router name of that router
     */
    public record Request(DialTerms terms, Optional<byte[]> dialerKey, Optional<String> marker, String router) {}

    /** @param window shared by all sessions with this dialer, because a dial has a ticket for each */
    private record Known(Session session, long dialer, ReplayWindow window) {}

    private final LocalEnd local;
    private final PeerChecks checks;
    private final Semaphore handshakes = new Semaphore(MAX_HANDSHAKES);
    // Guarded by this.
    private final Map<Long, Known> sessions = new Recent<>(SESSIONS);
    /** Old routers of OpenZiti drop the answer to a dial. Only a handshake survives that, so tickets wait for one. */
    private final Set<String> passingRouters = Collections.newSetFromMap(new Recent<>(ROUTERS));

    private final Map<String, Long> oldRouters = new Recent<>(ROUTERS);

    public HostingEnd(LocalEnd local) {
        this.local = local;
        this.checks = new PeerChecks(local);
    }

    /**
     * Fails with the reason to refuse the dial. If {@code answer} was called, the circuit is already closed then.
     *
     * @param answer answers the dial with success and this {@code PUBLIC_KEY}; called only for a handshake
     */
    public CompletionStage<Admission> admit(Request dial, Verification mode, Function<ByteString, Wire> answer) {
        boolean required = mode == Verification.REQUIRED;
        return CompletableFuture.completedStage(dial).thenCompose(_ -> {
            String marker = dial.marker().filter(Offer::isOffer).orElse(null);
            byte[] key = dial.dialerKey().orElse(null);
            if (marker == null || key == null) {
                return classic(
                        dial,
                        mode,
                        "the dialer offered no proof: it is OpenZiti's,"
                                + " the service is not encrypted, or a router removed the proof");
            }
            Offer offer = Offer.parse(marker);
            Identity own = local.ready(required, "host").orElse(null);
            if (own == null) {
                return classic(dial, mode, local.unable("host"));
            }
            if (!required && isOld(dial.router())) {
                return classic(dial, mode, removed(dial));
            }
            Attempt attempt = new Attempt(dial, offer, key, own, mode);
            return attempt.resume()
                    .orElseGet(() -> handshakes.tryAcquire()
                            ? attempt.handshake(answer).whenComplete((_, _) -> handshakes.release())
                            : classic(dial, mode, "the host has " + MAX_HANDSHAKES + " handshakes in progress"));
        });
    }

    /** Checks an admitted dialer again when it resumes, in the mode of that time. The result holds no key. */
    public Function<Verification, CompletionStage<?>> again(Request dial, Admission admitted) {
        if (admitted instanceof Admission.Proved proved) {
            PeerQuery query = proved.query;
            Optional<VerifiedPeer> dialer = proved.dialer();
            return mode -> checks.checkAgain(query, dialer, mode.needsController());
        }
        // The dial's voucher has expired by then. The keys of the resume prove that it is the same dialer.
        return mode -> classic(
                dial,
                mode == Verification.AUTO ? Verification.PREFERRED : mode,
                "the connection was opened without proof");
    }

    /** Whether this end can prove itself now. */
    public boolean canVerify() {
        return local.ready(false, "host").isPresent();
    }

    /** The only way to a connection without proof. */
    private CompletionStage<Admission> classic(Request dial, Verification mode, String why) {
        return switch (mode) {
            case OFF, PREFERRED -> CompletableFuture.completedStage(CLASSIC);
            case AUTO ->
                checks.excuse(
                                new PeerQuery(dial.terms().serviceId(), false, List.of())
                                        .about("", Voucher.shown(dial)),
                                why)
                        .thenApply(_ -> CLASSIC);
            case REQUIRED ->
                CompletableFuture.failedStage(
                        new VerificationException(RefusalCode.VERIFICATION_REQUIRED.phrase() + ", but " + why));
        };
    }

    private static String removed(Request dial) {
        return "router '" + dial.router() + "' or the dialer's has removed the host's proof";
    }

    private synchronized boolean isOld(String router) {
        Long since = oldRouters.get(router);
        return since != null
                && !passingRouters.contains(router)
                && local.nanos().getAsLong() - since < OLD_ROUTER_PAUSE.toNanos();
    }

    private synchronized @Nullable Known known(long id, String router) {
        return passingRouters.contains(router) ? sessions.get(id) : null;
    }

    private synchronized void keep(Session session, Offer offer, String router, Identity own) {
        long now = local.nanos().getAsLong();
        ReplayWindow window = sessions.values().stream()
                .filter(old -> old.dialer() == offer.dialer()
                        && old.session().peer.getFirst().equals(session.peer.getFirst()))
                .map(Known::window)
                .findFirst()
                .orElseGet(ReplayWindow::new);
        // The router may have held back this dial's tickets.
        window.take(offer.number());
        sessions.values().removeIf(old -> !old.session().serves(own, now));
        sessions.put(session.id, new Known(session, offer.dialer(), window));
        passingRouters.add(router);
    }

    private synchronized void droppedAnswer(String router) {
        oldRouters.put(router, local.nanos().getAsLong());
    }

    private final class Attempt {
        private final Request dial;
        private final Offer offer;
        private final byte[] dialerKey;
        private final byte[] terms;
        private final Identity own;
        private final Verification mode;

        Attempt(Request dial, Offer offer, byte[] dialerKey, Identity own, Verification mode) {
            this.dial = dial;
            this.offer = offer;
            this.dialerKey = dialerKey;
            this.terms = dial.terms().digest(dialerKey, offer.dialer(), offer.number());
            this.own = own;
            this.mode = mode;
        }

        /** Empty without a good ticket. A replayed or altered dial then fails in the handshake. */
        Optional<CompletionStage<Admission>> resume() {
            for (Offer.Ticket ticket : offer.tickets()) {
                Known known = known(ticket.session(), dial.router());
                if (known == null || !known.session().serves(own, local.nanos().getAsLong())) {
                    continue;
                }
                NoiseHandshake noise = known.session().laterDial(terms);
                if (noise.read(ticket.message(dialerKey)).isPresent()
                        && known.window().take(offer.number())) {
                    return Optional.of(resumed(known, noise));
                }
            }
            return Optional.empty();
        }

        private CompletionStage<Admission> resumed(Known known, NoiseHandshake noise) {
            Function<KeyExchange, Acceptance> acceptance = keys -> {
                ByteString message = ByteString.fromArrayUnsafe(noise.write(keys, new byte[0]));
                return new Acceptance(noise.split(), new Step.Resumed(known.session().id, message).encoded());
            };
            Runnable release = () -> known.window().release(offer.number());
            return admitted(known.session(), acceptance, _ -> {}, _ -> release.run())
                    .whenComplete((_, failure) -> {
                        if (failure != null) {
                            release.run();
                        }
                    });
        }

        CompletionStage<Admission> handshake(Function<ByteString, Wire> answer) {
            return CompletableFuture.supplyAsync(() -> new Handshake(own, terms, true), local.handshakes())
                    .thenComposeAsync(
                            tls -> CompletableFuture.completedStage(tls)
                                    .thenApply(fresh -> answer.apply(fresh.answer(ByteString.emptyByteString())
                                            .encoded()))
                                    .thenCompose(wire -> proceed(tls, wire))
                                    .whenComplete((_, _) -> tls.close()),
                            local.handshakes());
        }

        private CompletionStage<Admission> proceed(Handshake tls, Wire wire) {
            return wire.receive(HANDSHAKE_TIMEOUT)
                    .thenComposeAsync(
                            flight -> flight.size() == SecretStream.HEADER_BYTES
                                    ? fallBack(flight)
                                    : finish(tls, wire, flight),
                            local.handshakes())
                    .exceptionally(failure -> {
                        VerificationException reason = VerificationException.of(failure);
                        refuse(wire, new Step.Refused(String.valueOf(reason.getMessage())));
                        throw reason;
                    });
        }

        /** The dialer got the key of the terminator instead of our answer, and has begun its stream. */
        private CompletionStage<Admission> fallBack(ByteString header) {
            return classic(dial, mode, removed(dial)).thenApply(_ -> {
                droppedAnswer(dial.router());
                return new Admission.Classic(header);
            });
        }

        private CompletionStage<Admission> finish(Handshake tls, Wire wire, ByteString flight) {
            Step.Records last =
                    tls.answer(Step.parse(flight).as(Step.Records.class).bytes());
            FirstDial first = tls.finish(local.nanos().getAsLong());
            wire.send(last.encoded());
            Function<KeyExchange, Acceptance> acceptance = keys -> {
                SessionKeys agreed = first.keys(keys.asHost(dialerKey));
                return new Acceptance(agreed, first.acceptance(keys.publicKey()).encoded());
            };
            return admitted(first.session, acceptance, wire::send, refused -> refuse(wire, refused))
                    .thenApply(admission -> {
                        keep(first.session, offer, dial.router(), own);
                        return admission;
                    });
        }

        private CompletionStage<Admission> admitted(
                Session session,
                Function<KeyExchange, Acceptance> acceptance,
                Consumer<ByteString> tell,
                Consumer<Step.Refused> refusal) {
            PeerQuery query = new PeerQuery(dial.terms().serviceId(), false, session.peer);
            return checks.check(query, mode.needsController())
                    .thenApply(dialer -> new Admission.Proved(query, dialer, acceptance, tell, refusal));
        }
    }

    private static void refuse(Wire wire, Step.Refused refused) {
        wire.send(refused.encoded());
        wire.close(refused.reason());
    }
}
