package io.zitipekko.actors.controller.session.token;

import io.zitipekko.actors.controller.cluster.ControllerCluster;
import io.zitipekko.actors.controller.login.TimeOrderedIds;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.id.SessionId;
import io.zitipekko.actors.model.type.ApiSessions;
import io.zitipekko.actors.model.type.Sessions;
import io.zitipekko.actors.token.SignedTokens;
import io.zitipekko.transport.refusal.AddressQuota;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Waits for sessions that another controller made a moment ago. A client may show them here before this controller has
 * applied the change that stores them. A signed token contains the index of that change; the other tokens and the ids
 * contain their time. Nobody waits at a controller without others, nor for a session that must be known by now.
 * Thread-safe.
 */
public final class SessionArrivals {
    private static final Duration MAX_WAIT = Duration.ofSeconds(2);

    /** Older sessions are known everywhere. Allows for the difference of two controllers' clocks. */
    private static final Duration NEW = Duration.ofSeconds(30);

    /** Requests that may wait at once. Further ones are answered from the present state. */
    private static final int WAITING = 1_000;

    /** Requests of one address that may wait at once, because anybody can invent the id of a new session. */
    private static final int WAITING_OF_ADDRESS = 250;

    private static final CompletionStage<Void> NOW = CompletableFuture.completedStage(null);

    private final ControllerCluster cluster;
    private final Model model;
    private final SignedTokens tokens;
    private final InstantSource clock;
    private final Executor executor;
    private final Set<Waiting> waiting = ConcurrentHashMap.newKeySet();
    private final AddressQuota addresses = new AddressQuota(WAITING_OF_ADDRESS);

    private record Waiting(List<String> sessions, CompletableFuture<Void> arrived) {}

    /** @param executor continues the requests that have waited */
    public SessionArrivals(
            ControllerCluster cluster, Model model, SignedTokens tokens, InstantSource clock, Executor executor) {
        this.cluster = cluster;
        this.model = model;
        this.tokens = tokens;
        this.clock = clock;
        this.executor = executor;
        model.subscribe(_ -> wake());
    }

    /**
     * Completes when this controller can judge the given sessions. That is at once in nearly all cases, and after 2
     * seconds at the latest.
     *
     * @param sessions tokens or ids of API sessions and service sessions, as the client sent them
     */
    public CompletionStage<Void> of(Collection<String> sessions) {
        if (alone()) {
            return NOW;
        }
        List<String> missing = sessions.stream().filter(this::expected).toList();
        if (missing.isEmpty() || waiting.size() >= WAITING) {
            return NOW;
        }
        Waiting entry = new Waiting(missing, new CompletableFuture<>());
        waiting.add(entry);
        // The change may have arrived before the entry was there.
        wake(entry);
        return entry.arrived()
                .completeOnTimeout(null, MAX_WAIT.toMillis(), TimeUnit.MILLISECONDS)
                .whenCompleteAsync((_, _) -> waiting.remove(entry), executor);
    }

    /** The same for a caller who has proved nothing yet. */
    public CompletionStage<Void> of(Collection<String> sessions, InetSocketAddress caller) {
        if (alone() || sessions.stream().noneMatch(this::expected)) {
            return NOW;
        }
        InetAddress address = caller.getAddress();
        if (address == null) {
            return of(sessions);
        }
        return addresses.tryEnter(address) ? of(sessions).whenComplete((_, _) -> addresses.leave(address)) : NOW;
    }

    /** The same for one session. */
    public CompletionStage<Void> of(String session) {
        return of(List.of(session));
    }

    /** Whether another controller may have made this session without this one knowing it yet. */
    public boolean mayArrive(String session) {
        return !alone() && expected(session);
    }

    private boolean alone() {
        return cluster.members().size() < 2;
    }

    private void wake() {
        waiting.forEach(this::wake);
    }

    private void wake(Waiting entry) {
        if (entry.sessions().stream().noneMatch(this::expected)) {
            entry.arrived().complete(null);
        }
    }

    private boolean expected(String session) {
        ModelView view = model.view();
        if (TokenSessions.isSigned(session)) {
            return tokens.modelIndex(session) > view.index();
        }
        Optional<Instant> madeAt = SessionToken.madeAt(session);
        if (madeAt.isPresent()) {
            return isNew(madeAt.get())
                    && view.find(ApiSessions.TYPE, ApiSessions.BY_TOKEN, session)
                            .isEmpty();
        }
        return TimeOrderedIds.madeAt(session).filter(this::isNew).isPresent()
                && view.get(ApiSessions.TYPE, new ApiSessionId(session)).isEmpty()
                && view.get(Sessions.TYPE, new SessionId(session)).isEmpty();
    }

    private boolean isNew(Instant madeAt) {
        return Duration.between(madeAt, clock.instant()).abs().compareTo(NEW) < 0;
    }
}
