package io.zitipekko.actors.router.control.renewal;

import io.zitipekko.actors.router.CertificateFiles;
import io.zitipekko.actors.router.RouterSettings;
import io.zitipekko.actors.router.control.ControlMessages;
import io.zitipekko.actors.router.control.ControllerConnections;
import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.identity.ServerChain;
import io.zitipekko.transport.retry.Backoff;
import io.zitipekko.transport.retry.LogOnce;
import io.zitipekko.transport.text.Cause;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Renews this router's certificates in the last quarter of their lifetime. A router may be switched off for weeks, and
 * nobody can renew a certificate that has ended. {@link RenewalExchange} does the exchange. The actor checks the time regularly instead of setting one timer for
 * months, so a changed clock or a sleeping machine does no harm. It restarts after a failure.
 */
public final class CertificateRenewal extends AbstractBehavior<CertificateRenewal.Command> {
    private static final Logger LOG = LoggerFactory.getLogger(CertificateRenewal.class);
    private static final Duration MAX_TIME_BEFORE_END = Duration.ofDays(90);
    /** Certificates of a few weeks are renewed this early, too. */
    private static final Duration MIN_TIME_BEFORE_END = Duration.ofDays(7);

    private static final Backoff.Policy RETRY = Backoff.Policy.doubling(Duration.ofMinutes(1), Duration.ofHours(1));

    /** Messages of this actor. */
    public sealed interface Command {}

    /**
     * Renews the certificates now, although they are not due.
     *
     * @param done completes when the new ones are in use
     */
    public record RenewNow(CompletableFuture<Void> done) implements Command {}

    private record Look() implements Command {}

    private record Retry() implements Command {}

    private record Done(boolean renewed, @Nullable Throwable failure) implements Command {}

    private final TimerScheduler<Command> timers;
    private final RouterSettings settings;
    private final CertificateFiles files;
    private final ControllerConnections controllers;
    private final RenewalExchange exchange;
    private final InstantSource clock;
    private final LogOnce warning;
    private final Backoff backoff = new Backoff(RETRY);
    private boolean busy;
    private boolean waiting;
    private @Nullable Instant renewedAt;

    private CertificateRenewal(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            RouterSettings settings,
            CertificateFiles files,
            ControllerConnections controllers,
            RenewalExchange exchange,
            InstantSource clock) {
        super(context);
        this.timers = timers;
        this.settings = settings;
        this.files = files;
        this.controllers = controllers;
        this.exchange = exchange;
        this.clock = clock;
        this.warning = LogOnce.daily(clock);
        ActorRef<Command> self = context.getSelf();
        controllers.onChange(_ -> self.tell(new Look()));
        timers.startTimerWithFixedDelay(
                new Look(),
                Duration.ZERO,
                context.getSystem().settings().config().getDuration("ziti.certificates.look-every"));
    }

    /** @param messages receives the handler of this actor, before the first controller is dialed */
    public static Behavior<Command> create(
            RouterSettings settings,
            CertificateFiles files,
            ControllerConnections controllers,
            ControlMessages messages,
            InstantSource clock) {
        RenewalExchange exchange = new RenewalExchange(settings, files, controllers);
        exchange.connect(messages);
        return Behaviors.setup(context -> Behaviors.withTimers(
                timers -> new CertificateRenewal(context, timers, settings, files, controllers, exchange, clock)));
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Look.class, _ -> onLook())
                .onMessage(RenewNow.class, this::onRenewNow)
                .onMessage(Retry.class, _ -> onRetry())
                .onMessage(Done.class, this::onDone)
                .build();
    }

    private Behavior<Command> onRetry() {
        waiting = false;
        return onLook();
    }

    private Behavior<Command> onLook() {
        Instant now = clock.instant();
        X509Certificate first = firstToEnd();
        Instant end = endOf(first);
        if (controllers.connected().isEmpty()) {
            invalidity(first, now)
                    .ifPresent(reason ->
                            warning.log(LOG::warn, "the certificates of router " + settings.id() + " " + reason));
        }
        if (busy || waiting || controllers.connected().isEmpty()) {
            return this;
        }
        if (files.unconfirmed().isPresent()) {
            start(exchange.settle());
        } else if (!now.isBefore(dueAt(first.getNotBefore().toInstant(), end, renewedAt))) {
            start(exchange.renew());
        }
        return this;
    }

    /** The reason why others refuse a certificate, and the remedy; empty if it is valid. */
    static Optional<String> invalidity(X509Certificate certificate, Instant now) {
        Instant begin = certificate.getNotBefore().toInstant();
        if (now.isBefore(begin)) {
            return Optional.of("are not valid before " + begin
                    + ": controllers and other routers refuse them until then. Correct this machine's clock");
        }
        return now.isBefore(endOf(certificate))
                ? Optional.empty()
                : Optional.of("expired at " + endOf(certificate)
                        + ": controllers and other routers refuse them. Request a new enrollment token for this"
                        + " router (re-enroll), and enroll it again");
    }

    private Behavior<Command> onRenewNow(RenewNow m) {
        if (busy || files.unconfirmed().isPresent()) {
            m.done().completeExceptionally(new IllegalStateException("a renewal is already in progress"));
            return this;
        }
        start(exchange.renew().whenComplete((_, failure) -> {
            if (failure == null) {
                m.done().complete(null);
            } else {
                m.done().completeExceptionally(Cause.of(failure));
            }
        }));
        return this;
    }

    /** The one that expires first among the certificates that this router renews. */
    private X509Certificate firstToEnd() {
        Identity identity = settings.identity().get();
        X509Certificate client = identity.clientChain().getFirst();
        return identity.serverChains().stream()
                .limit(1)
                .map(ServerChain::leaf)
                .filter(server -> endOf(server).isBefore(endOf(client)))
                .findFirst()
                .orElse(client);
    }

    private static Instant endOf(X509Certificate certificate) {
        return certificate.getNotAfter().toInstant();
    }

    /**
     * The time to renew a certificate. A new certificate never outlives its authority. If the authority expires within
     * the week, the new certificate would be due at once, so wait a third of its lifetime.
     *
     * @param renewedAt time of the last renewal since the start; null if there was none
     */
    static Instant dueAt(Instant begin, Instant end, @Nullable Instant renewedAt) {
        Duration quarter = Duration.between(begin, end).dividedBy(4);
        Duration early = quarter.compareTo(MAX_TIME_BEFORE_END) < 0 ? quarter : MAX_TIME_BEFORE_END;
        Instant due = end.minus(early.compareTo(MIN_TIME_BEFORE_END) < 0 ? MIN_TIME_BEFORE_END : early);
        if (renewedAt == null) {
            return due;
        }
        Instant rested = renewedAt.plus(Duration.between(renewedAt, end).dividedBy(3));
        return rested.isAfter(due) ? rested : due;
    }

    private void start(CompletionStage<Void> work) {
        busy = true;
        getContext().pipeToSelf(work, (_, failure) -> new Done(failure == null, failure));
    }

    private Behavior<Command> onDone(Done m) {
        busy = false;
        Instant end = endOf(firstToEnd());
        if (m.renewed()) {
            backoff.reset();
            renewedAt = clock.instant();
            warning.clear();
            LOG.info("router certificates renewed, valid until {}", end);
            if (!clock.instant().isBefore(end.minus(MIN_TIME_BEFORE_END))) {
                warning.log(
                        LOG::warn,
                        "the new certificates already expire at " + end
                                + ", together with the controller's signing CA: renew that CA");
            }
            return this;
        }
        Throwable failure = cause(m.failure());
        warning.log(LOG::warn, "router certificates expire at " + end + ", and renewal failed: " + Cause.text(failure));
        if (failure instanceof RenewalExchange.NotIssuedException) {
            // OpenZiti's controllers know a router by the certificate of its connection. A connection from before the
            // last renewal must therefore be opened again. Links and circuits continue meanwhile.
            controllers.reconnect("the router's certificate has been renewed");
        }
        waiting = true;
        timers.startSingleTimer(new Retry(), backoff.next());
        return this;
    }

    private static Throwable cause(@Nullable Throwable failure) {
        if (failure == null) {
            return new IllegalStateException("no reason given");
        }
        return Cause.of(failure);
    }
}
