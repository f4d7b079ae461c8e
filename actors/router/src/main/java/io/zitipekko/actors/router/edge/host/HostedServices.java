package io.zitipekko.actors.router.edge.host;

import io.zitipekko.actors.model.entity.Precedence;
import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.router.ControllerClient;
import io.zitipekko.actors.router.ControllerId;
import io.zitipekko.actors.router.ControllerPreference;
import io.zitipekko.actors.router.datamodel.RouterDataModel;
import io.zitipekko.actors.router.edge.host.Hostings.Hosting;
import io.zitipekko.actors.router.edge.session.EdgeSession;
import io.zitipekko.actors.router.edge.session.Refusals;
import io.zitipekko.actors.router.edge.session.ServiceAccess;
import io.zitipekko.transport.channel.Lane;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.control.ControlContentType;
import io.zitipekko.transport.control.ControlHeader;
import io.zitipekko.transport.control.TerminatorDigest;
import io.zitipekko.transport.control.proto.edge.CreateTerminatorResult;
import io.zitipekko.transport.control.proto.edge.CreateTerminatorV2Response;
import io.zitipekko.transport.edge.EdgeErrorCode;
import io.zitipekko.transport.edge.RetryHint;
import io.zitipekko.transport.edge.StructuredError;
import io.zitipekko.transport.logging.LogLine;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.jspecify.annotations.Nullable;

/**
 * Manages the services that SDKs host at this router: each listener's terminator, from the bind to its removal at the
 * controllers (protocol/02 section 9, protocol/03 section 10). The edge side starts one for each router. It is not
 * restarted after a failure, because the terminators would be lost while their listeners stay open. The router's
 * guardian stops the router instead.
 *
 * <p>A bind is answered at once, and its terminator is created afterwards. A controller that reconnects gets all
 * terminators again. This does no harm if it still has them.
 */
public final class HostedServices extends AbstractBehavior<HostedServices.Command> {
    /** The messages of this actor. */
    public sealed interface Command {}

    /** A checked bind. This actor answers it. */
    public record Bind(HostedTerminator terminator, Message request) implements Command {}

    /** A new cost or precedence of a listener, or both. */
    public record UpdateBind(HostChannel connection, int connId, OptionalInt cost, Optional<Precedence> precedence)
            implements Command {}

    /** The SDK has closed a listener. Unknown ones are ignored. */
    public record ListenerClosed(HostChannel connection, int connId) implements Command {}

    /** An SDK's channel has closed. */
    public record ConnectionClosed(HostChannel connection) implements Command {}

    /** Service sessions, by id or token, were removed by a controller. */
    public record SessionsRemoved(Set<String> idsOrTokens) implements Command {}

    /** The data model changed. */
    public record ModelChanged(RouterDataModel.Change change) implements Command {}

    /**
     * The posture of an API session's devices has changed, so its rights to host must be checked again.
     *
     * @param waiting the sessions with such a message that waits; this actor removes the session
     */
    public record PostureChanged(ApiSessionId session, Set<ApiSessionId> waiting) implements Command {}

    /** A controller has connected. */
    public record ControllerConnected(ControllerId controller) implements Command {}

    /** A controller's answer to a new terminator that does not come as a reply. */
    public record CreateAnswered(Message answer) implements Command {}

    private record Created(TerminatorCreations.Answer answer) implements Command {}

    private record Retry(String id) implements Command {}

    /** The SDK may learn now that its terminator exists. */
    private record Confirm(Hosting hosting) implements Command {}

    /** @param hosting the listener that was asked for; a newer one may have taken its terminator over */
    private record Inspected(Hosting hosting, ListenerInspection.Verdict verdict) implements Command {}

    /** No controller has confirmed the new rank of a terminator. */
    private record NotUpdated(Hosting hosting) implements Command {}

    private record Inspect(String id) implements Command {}

    /** A controller has answered an announcement of the {@link TerminatorReconciler}. */
    private record Reannounced(TerminatorCreations.Answer answer) implements Command {}

    private record Reconciled(TerminatorTable table, ActorRef<Command> owner) implements TerminatorReconciler.Hosts {
        @Override
        public Map<String, Integer> ranks() {
            return table.all().stream()
                    .collect(Collectors.toMap(
                            HostedTerminator::id,
                            t -> TerminatorDigest.rank(t.cost(), t.precedence().ordinal()),
                            (_, same) -> same));
        }

        @Override
        public Optional<Message> announcement(String id) {
            return table.find(id).filter(_ -> table.isEstablished(id)).map(TerminatorMessages::create);
        }

        @Override
        public void answered(String id, Message answer) {
            owner.tell(new Reannounced(TerminatorCreations.Answer.read(id, null, answer)));
        }
    }

    private static final int MAX_PER_CONNECTION = 5_000;
    private static final int MAX_REFUSALS = 3;
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration RETRY_AFTER = Duration.ofSeconds(1);
    /**
     * Time from the bind's answer to the confirmation. OpenZiti's Go SDK records its listener after the answer, and loses
     * a confirmation that it reads before. Programs that wait for the terminator then give up after their whole time-out.
     */
    private static final Duration CONFIRM_AFTER = Duration.ofMillis(50);

    private static final StructuredError SESSION_REMOVED =
            StructuredError.of(EdgeErrorCode.INVALID_SESSION, RetryHint.START_OVER, "service session removed");
    private static final StructuredError SESSION_NEEDED = StructuredError.of(
            EdgeErrorCode.INVALID_SESSION, RetryHint.START_OVER, "OpenZiti's controller needs a service session");
    private static final StructuredError ACCESS_LOST =
            StructuredError.of(EdgeErrorCode.ACCESS_DENIED, RetryHint.START_OVER, "bind access lost");
    private static final StructuredError ENCRYPTION_CHANGED = StructuredError.of(
            EdgeErrorCode.ENCRYPTION_DATA_MISSING,
            RetryHint.START_OVER,
            "the service's encryption setting has changed");
    private static final StructuredError NEVER_ANSWERED =
            StructuredError.of(EdgeErrorCode.INTERNAL, RetryHint.DEFAULT, "the listener did not answer the router");
    private static final StructuredError TAKEN_OVER =
            StructuredError.of(EdgeErrorCode.INTERNAL, RetryHint.DEFAULT, "newer terminator found for listener id");

    private final ControllerClient controllers;
    private final ServiceAccess access;
    private final RouterDataModel model;
    private final Clock clock;
    private final TerminatorTable table;
    private final TimerScheduler<Command> timers;
    private final ActorRef<TerminatorRemovals.Command> removals;
    private final Hostings hostings = new Hostings();
    private final TerminatorCreations creations;

    public static Behavior<Command> create(
            ControllerClient controllers,
            ServiceAccess access,
            RouterDataModel model,
            Clock clock,
            TerminatorTable table) {
        return Behaviors.setup(context -> Behaviors.withTimers(
                timers -> new HostedServices(context, timers, controllers, access, model, clock, table)));
    }

    private HostedServices(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            ControllerClient controllers,
            ServiceAccess access,
            RouterDataModel model,
            Clock clock,
            TerminatorTable table) {
        super(context);
        this.timers = timers;
        this.controllers = controllers;
        this.access = access;
        this.model = model;
        this.clock = clock;
        this.table = table;
        this.creations = new TerminatorCreations(
                controllers, hostings, answer -> context.pipeToSelf(answer, (created, _) -> new Created(created)));
        this.removals = context.spawn(TerminatorRemovals.create(controllers), "terminator-removals");
        context.watch(removals);
        context.spawn(
                TerminatorReconciler.create(controllers, "edge", new Reconciled(table, context.getSelf())),
                "terminator-reconciler");
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Bind.class, this::onBind)
                .onMessage(UpdateBind.class, this::onUpdateBind)
                .onMessage(ListenerClosed.class, this::onListenerClosed)
                .onMessage(ConnectionClosed.class, this::onConnectionClosed)
                .onMessage(SessionsRemoved.class, this::onSessionsRemoved)
                .onMessage(ModelChanged.class, this::onModelChanged)
                .onMessage(PostureChanged.class, this::onPostureChanged)
                .onMessage(ControllerConnected.class, this::onControllerConnected)
                .onMessage(CreateAnswered.class, this::onCreateAnswered)
                .onMessage(Created.class, this::onCreated)
                .onMessage(Reannounced.class, this::onReannounced)
                .onMessage(Retry.class, this::onRetry)
                .onMessage(Confirm.class, this::onConfirm)
                .onMessage(Inspect.class, this::onInspect)
                .onMessage(Inspected.class, this::onInspected)
                .onMessage(NotUpdated.class, this::onNotUpdated)
                .build();
    }

    // ---- bind

    private Behavior<Command> onBind(Bind bind) {
        HostedTerminator wanted = bind.terminator();
        if (wanted.connection().channel().isClosed()) {
            return this;
        }
        if (!wanted.grant().isOfSession() && controllers.needsBindSessions()) {
            // The SDK's channel is older than that controller's, so it still has our offer.
            Message refusal = Refusals.refused(wanted.connId(), SESSION_NEEDED, SESSION_NEEDED.message(), "");
            wanted.connection().channel().reply(Lane.HIGH, bind.request(), refusal);
            return this;
        }
        Hosting before = hostings.sameListener(wanted);
        if (before == null && wanted.listenerId() == null) {
            hostings.ofSessions(Set.of(wanted.grant().session().value())).stream()
                    .filter(t -> t.listenerId() == null && t.instanceId().equals(wanted.instanceId()))
                    .forEach(old -> end(old, null, ""));
        }
        if (before != null) {
            HostedTerminator old = before.terminator;
            boolean sameChannel = old.connection() == wanted.connection();
            if (sameChannel
                    && old.connId() == wanted.connId()
                    && old.grant().session().equals(wanted.grant().session())) {
                answerBind(bind);
                return this;
            }
            if (sameChannel && Integer.compareUnsigned(old.connId(), wanted.connId()) > 0) {
                return this;
            }
            // The terminator stays and now belongs to the newer listener.
            tell(old, Refusals.refused(old.connId(), TAKEN_OVER, "found a newer terminator for listener id", ""));
            timers.cancel(inspectKey(old.id()));
            answerBind(bind);
            host(wanted.withId(old.id()));
            return this;
        }
        if (hostings.count(wanted.connection()) >= MAX_PER_CONNECTION) {
            tell(
                    wanted,
                    Refusals.refused(
                            wanted.connId(),
                            "too many listeners on one channel (expected: at most " + MAX_PER_CONNECTION + ")"));
            return this;
        }
        answerBind(bind);
        host(wanted);
        return this;
    }

    private void answerBind(Bind bind) {
        HostedTerminator t = bind.terminator();
        t.connection().channel().reply(Lane.HIGH, bind.request(), TerminatorMessages.bound(t));
    }

    private void host(HostedTerminator terminator) {
        hostings.put(terminator, mustEncrypt(terminator));
        table.put(terminator);
        removals.tell(new TerminatorRemovals.Keep(terminator.id()));
        if (terminator.grant().judge(access, terminator.owner())) {
            creations.add(terminator.id());
        } else {
            // The right was lost between the check and this moment.
            endForAccess(terminator);
        }
    }

    // ---- creation at a controller

    private Behavior<Command> onCreateAnswered(CreateAnswered answered) {
        CreateTerminatorV2Response response =
                TerminatorCreations.Answer.read("", null, answered.answer()).response();
        if (response != null) {
            Hosting hosting = hostings.get(response.getTerminatorId());
            if (hosting != null && hasAnotherRouter(answered.answer())) {
                endForRouter(hosting.terminator);
            } else if (hosting != null && hosting.asked) {
                judge(hosting, response);
            } else if (hosting != null && EdgeErrorCode.of(response.getErrorCode()) == EdgeErrorCode.ACCESS_DENIED) {
                // The controller has removed it, because the identity may no longer host here.
                endForAccess(hosting.terminator);
            }
        }
        return this;
    }

    private static boolean hasAnotherRouter(Message refusal) {
        return refusal.headers().bool(ControlHeader.HOST_HAS_ANOTHER_ROUTER);
    }

    private Behavior<Command> onCreated(Created created) {
        TerminatorCreations.Answer answer = created.answer();
        Hosting hosting = hostings.get(answer.id());
        if (hosting == null) {
            // The listener was closed during the creation, so remove the terminator.
            removals.tell(new TerminatorRemovals.Remove(answer.id()));
        } else if (hosting == answer.asker() && hosting.asked) {
            if (answer.response() != null) {
                judge(hosting, answer.response());
            } else {
                LogLine.debug(getContext().getLog())
                        .about(hosting.terminator)
                        .log("terminator {} has not been created yet: {}", answer.id(), answer.failure());
                retryLater(hosting);
            }
        }
        creations.answered();
        return this;
    }

    private Behavior<Command> onReannounced(Reannounced reannounced) {
        CreateTerminatorV2Response response = reannounced.answer().response();
        Hosting hosting = hostings.get(reannounced.answer().id());
        if (hosting != null && response != null && response.getResult() == CreateTerminatorResult.SUCCESS) {
            // The controller may have removed it because its SDK has no such listener.
            inspectFirst(hosting);
        } else {
            creations.add(reannounced.answer().id());
        }
        return this;
    }

    private void judge(Hosting hosting, CreateTerminatorV2Response response) {
        CreateTerminatorResult result = response.getResult();
        switch (result) {
            case SUCCESS -> established(hosting);
            case FAILED_BUSY -> retryAfter(hosting, hosting.whileBusy.next());
            case FAILED_ID_CONFLICT -> {
                HostedTerminator again =
                        hosting.terminator.withId(UUID.randomUUID().toString());
                hostings.remove(hosting.terminator.id());
                table.remove(hosting.terminator.id());
                host(again);
            }
            default -> {
                RetryHint hint = RetryHint.of(response.getRetryHint());
                hosting.refusals++;
                if (hint == RetryHint.DEFAULT && hosting.refusals < MAX_REFUSALS) {
                    retryLater(hosting);
                    return;
                }
                String text = "received error from controller: " + response.getMsg();
                end(
                        hosting.terminator,
                        StructuredError.of(EdgeErrorCode.of(response.getErrorCode()), hint, text),
                        text);
                // It may have served clients for a long time. A router that was disconnected may learn only from this
                // answer that the right to host has ended.
                revokeServed(hosting.terminator, "bind access lost");
            }
        }
    }

    private void retryLater(Hosting hosting) {
        retryAfter(hosting, RETRY_AFTER);
    }

    private void retryAfter(Hosting hosting, Duration pause) {
        String id = hosting.terminator.id();
        timers.startSingleTimer("retry " + id, new Retry(id), pause);
    }

    private Behavior<Command> onRetry(Retry retry) {
        Hosting hosting = hostings.get(retry.id());
        if (hosting != null) {
            hosting.asked = false;
            creations.add(retry.id());
        }
        return this;
    }

    private void established(Hosting hosting) {
        hosting.whileBusy.reset();
        HostedTerminator t = hosting.terminator;
        hosting.refusals = 0;
        hosting.asked = false;
        boolean first = !hosting.established;
        hosting.established = true;
        table.established(t.id());
        if (!first) {
            return;
        }
        LogLine.debug(getContext().getLog()).about(t).log("terminator {} created", t.id());
        Duration pause = t.wantsBindSuccess() && !t.readyForBindSuccess()
                ? CONFIRM_AFTER.minusNanos(System.nanoTime() - hosting.answeredAt)
                : Duration.ZERO;
        if (pause.compareTo(Duration.ZERO) > 0) {
            timers.startSingleTimer("confirm " + t.id(), new Confirm(hosting), pause);
        } else {
            confirm(hosting);
        }
    }

    private Behavior<Command> onConfirm(Confirm confirm) {
        Hosting hosting = confirm.hosting();
        if (hostings.get(hosting.terminator.id()) == hosting) {
            confirm(hosting);
        }
        return this;
    }

    private void confirm(Hosting hosting) {
        HostedTerminator t = hosting.terminator;
        if (t.wantsBindSuccess()) {
            tell(t, TerminatorMessages.bindSuccess(t));
        }
        inspectFirst(hosting);
    }

    private Behavior<Command> onControllerConnected(ControllerConnected connected) {
        boolean needsSessions = controllers.needsBindSessions();
        hostings.all().forEach(hosting -> {
            if (needsSessions && !hosting.terminator.grant().isOfSession()) {
                // That controller's refusal would count as a lost right, and end the open connections too.
                end(hosting.terminator, SESSION_NEEDED, SESSION_NEEDED.message());
            } else if (hosting.established || !hosting.asked) {
                creations.add(hosting.terminator.id());
            }
        });
        removals.tell(TerminatorRemovals.Again.INSTANCE);
        return this;
    }

    // ---- does the listener still exist?

    private void inspectFirst(Hosting hosting) {
        if (hosting.terminator.supportsInspect()) {
            hosting.inspectingSince = clock.millis();
            inspect(hosting);
        }
    }

    private void inspect(Hosting hosting) {
        HostedTerminator t = hosting.terminator;
        hosting.inspections++;
        getContext()
                .pipeToSelf(
                        ListenerInspection.ask(t),
                        (verdict, failure) ->
                                new Inspected(hosting, failure == null ? verdict : ListenerInspection.Verdict.SILENT));
    }

    private Behavior<Command> onInspect(Inspect again) {
        Hosting hosting = hostings.get(again.id());
        if (hosting != null) {
            inspect(hosting);
        }
        return this;
    }

    private Behavior<Command> onInspected(Inspected inspected) {
        Hosting hosting = inspected.hosting();
        String id = hosting.terminator.id();
        if (hostings.get(id) != hosting || inspected.verdict() == ListenerInspection.Verdict.PRESENT) {
            return this;
        }
        boolean silent = inspected.verdict() == ListenerInspection.Verdict.SILENT;
        if (silent && !ListenerInspection.isTooLong(hosting.inspections, clock.millis() - hosting.inspectingSince)) {
            timers.startSingleTimer(inspectKey(id), new Inspect(id), ListenerInspection.PAUSE_AFTER_SILENCE);
            return this;
        }
        LogLine.info(getContext().getLog())
                .about(hosting.terminator)
                .log("{}: its SDK {}", hosting.terminator, silent ? "never responded" : "has no such listener");
        // An SDK that wakes up later must not believe that it still hosts.
        end(hosting.terminator, silent ? NEVER_ANSWERED : null, NEVER_ANSWERED.message());
        return this;
    }

    private static String inspectKey(String id) {
        return "inspect " + id;
    }

    // ---- updates and ends

    private Behavior<Command> onUpdateBind(UpdateBind update) {
        for (HostedTerminator t : hostings.of(update.connection(), update.connId())) {
            HostedTerminator updated = t.withRank(
                    update.cost().orElse(t.cost()), update.precedence().orElse(t.precedence()));
            Hosting hosting = hostings.get(t.id());
            if (hosting == null) {
                continue;
            }
            hosting.terminator = updated;
            table.put(updated);
            ActorRef<Command> self = getContext().getSelf();
            controllers
                    .request(
                            ControllerPreference.LEADER,
                            Lane.DEFAULT,
                            TerminatorMessages.update(
                                    updated,
                                    update.cost().isPresent(),
                                    update.precedence().isPresent()),
                            REQUEST_TIMEOUT)
                    .whenComplete((answer, failure) -> {
                        if (failure != null
                                || answer.contentType() != ControlContentType.EDGE_UPDATE_TERMINATOR_RESPONSE) {
                            self.tell(new NotUpdated(hosting));
                        }
                    });
        }
        return this;
    }

    /**
     * Announces the terminator again, with its new rank. The controller may not have created it yet when the update
     * arrived.
     */
    private Behavior<Command> onNotUpdated(NotUpdated m) {
        if (hostings.get(m.hosting().terminator.id()) == m.hosting()) {
            retryLater(m.hosting());
        }
        return this;
    }

    private Behavior<Command> onListenerClosed(ListenerClosed closed) {
        hostings.of(closed.connection(), closed.connId()).forEach(t -> end(t, null, ""));
        return this;
    }

    private Behavior<Command> onConnectionClosed(ConnectionClosed closed) {
        hostings.of(closed.connection()).forEach(t -> end(t, null, ""));
        return this;
    }

    private Behavior<Command> onSessionsRemoved(SessionsRemoved removed) {
        hostings.ofSessions(removed.idsOrTokens()).forEach(this::endForSession);
        return this;
    }

    private Behavior<Command> onModelChanged(ModelChanged changed) {
        for (HostedTerminator t : hostings.concerning(changed.change())) {
            if (!t.grant().judge(access, t.owner())) {
                endForAccess(t);
            } else if (hostings.outdates(t, mustEncrypt(t))) {
                // The SDK asks for the service again and binds with a key, or without one.
                end(t, ENCRYPTION_CHANGED, "the service's encryption setting has changed");
            }
        }
        return this;
    }

    private boolean mustEncrypt(HostedTerminator t) {
        return model.service(t.grant().service())
                .map(RouterDataModel.ServiceEntry::encryptionRequired)
                .orElse(false);
    }

    private Behavior<Command> onPostureChanged(PostureChanged changed) {
        changed.waiting().remove(changed.session());
        hostings.of(changed.session()).stream()
                .filter(t -> !t.grant().judge(access, t.owner()))
                .forEach(this::endForAccess);
        return this;
    }

    /**
     * A legacy host is told that its service session has ended, because that always follows the loss of its right. The
     * text does not depend on which news arrives first.
     */
    private void endForAccess(HostedTerminator t) {
        if (t.owner().kind() == EdgeSession.Kind.LEGACY) {
            endForSession(t);
        } else {
            end(t, ACCESS_LOST, "bind access lost");
            revokeServed(t, "bind access lost");
        }
    }

    /** The host has lost only this router, so its connections may resume at another. Each resume is checked like a dial. */
    private void endForRouter(HostedTerminator t) {
        boolean legacy = t.owner().kind() == EdgeSession.Kind.LEGACY;
        String text = legacy ? "session ended" : "bind access lost";
        end(t, legacy ? SESSION_REMOVED : ACCESS_LOST, text);
        t.connection().dismiss(grant -> grant == t.grant(), text);
    }

    private void endForSession(HostedTerminator t) {
        end(t, SESSION_REMOVED, "session ended");
        revokeServed(t, "session ended");
    }

    private static void revokeServed(HostedTerminator t, String text) {
        t.connection().revoke(grant -> grant == t.grant(), text);
    }

    /** @param why reason for the listener; null if it knows already */
    private void end(HostedTerminator t, @Nullable StructuredError why, String body) {
        hostings.remove(t.id());
        table.remove(t.id());
        timers.cancel(inspectKey(t.id()));
        timers.cancel("retry " + t.id());
        removals.tell(new TerminatorRemovals.Remove(t.id()));
        LogLine.debug(getContext().getLog()).about(t).log("terminator {} removed", t.id());
        if (why != null) {
            tell(t, Refusals.refused(t.connId(), why, body, ""));
        }
    }

    private static void tell(HostedTerminator t, Message message) {
        t.connection().channel().send(Lane.HIGH, message);
    }
}
