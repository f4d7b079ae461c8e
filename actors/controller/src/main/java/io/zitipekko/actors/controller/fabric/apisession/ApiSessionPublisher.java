package io.zitipekko.actors.controller.fabric.apisession;

import com.google.protobuf.MessageLite;
import io.zitipekko.actors.controller.fabric.router.ConnectedRouter;
import io.zitipekko.actors.controller.session.token.TokenSessions;
import io.zitipekko.actors.controller.status.RouterStatus.SyncStatus;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.ApiSession;
import io.zitipekko.actors.model.entity.Authenticator;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Mfa;
import io.zitipekko.actors.model.entity.Session;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.SessionId;
import io.zitipekko.actors.model.type.ApiSessionCertificates;
import io.zitipekko.actors.model.type.ApiSessions;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.Authenticators;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Mfas;
import io.zitipekko.actors.model.type.Sessions;
import io.zitipekko.actors.model.type.registry.Orphans;
import io.zitipekko.actors.token.InvalidTokenException;
import io.zitipekko.actors.token.ServiceSessionClaims;
import io.zitipekko.actors.token.ServiceSessionTokens;
import io.zitipekko.actors.token.TokenDigest;
import io.zitipekko.transport.address.HostPort;
import io.zitipekko.transport.channel.Lane;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.control.ControlContentType;
import io.zitipekko.transport.control.ControlHeader;
import io.zitipekko.transport.control.proto.edge.ApiSessionAdded;
import io.zitipekko.transport.control.proto.edge.ApiSessionRemoved;
import io.zitipekko.transport.control.proto.edge.ApiSessionUpdated;
import io.zitipekko.transport.control.proto.edge.ClientHello;
import io.zitipekko.transport.control.proto.edge.Listener;
import io.zitipekko.transport.control.proto.edge.SessionRemoved;
import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.jspecify.annotations.Nullable;

/**
 * Keeps each edge router's table of legacy API sessions up to date (protocol/03 section 11). A router gets all sessions
 * after its hello, then each change. Each change is encoded once for each {@link Form}. Full states and increments follow the
 * same sequence of commits, so nothing is lost between them. Resumes after a failure. A router that misses a change
 * requests everything again.
 */
public final class ApiSessionPublisher extends AbstractBehavior<ApiSessionPublisher.Command> {
    private static final int CHUNK = 100;
    private static final int REMOVED_AT_ONCE = 1000;
    /** Messages about new sessions after which all sessions are encoded anew for the next router. */
    private static final int MAX_ADDED = 1000;

    /** The messages of this actor. */
    public sealed interface Command {}

    /** A router answered ServerHello. */
    public record HelloAnswered(ConnectedRouter router, ClientHello hello) implements Command {}

    /** A router requests all sessions again, because it has missed changes. */
    public record Resync(ConnectedRouter router) implements Command {}

    /** A router asks which of these service-session tokens are still valid. */
    public record ValidateSessions(ConnectedRouter router, List<String> tokens) implements Command {}

    /** A router's control channel closed. */
    public record Disconnected(ConnectedRouter router) implements Command {}

    /**
     * Another controller is gone. OpenZiti's routers send the dials of a legacy session only to the controller that told them
     * of it last, so this one tells them of all sessions again.
     */
    public record OwnerLost() implements Command {}

    /** The model changed. */
    public record Committed(Model.Commit commit) implements Command {}

    private final ServiceSessionTokens tokens;
    private final Map<ConnectedRouter, Form> synced = new LinkedHashMap<>();
    /** Routers that have asked about sessions or received some. They are told about each ended session. */
    private final Map<ConnectedRouter, Form> followers = new LinkedHashMap<>();

    private ModelView view;

    /**
     * All sessions in their form for routers. After a start, all routers want them at once. Forgotten when a session
     * ends or changes, because no router may hear of an ended one.
     *
     * @param chunks the sessions at some time
     * @param added the messages about all new sessions since then
     */
    private record Encoded(List<byte[]> chunks, List<Message> added) {}

    private final Map<Form, SoftReference<Encoded>> encoded = new EnumMap<>(Form.class);

    /** How a router is told a token. OpenZiti's routers need the token itself. */
    private enum Form {
        TOKEN,
        DIGEST;

        static Form of(ConnectedRouter router) {
            return router.status().isOurs() ? DIGEST : TOKEN;
        }

        String token(ApiSession session) {
            return this == DIGEST ? TokenDigest.of(session.token()) : session.token();
        }
    }

    public static Behavior<Command> create(Model model, ServiceSessionTokens tokens) {
        Behavior<Command> behavior = Behaviors.setup(context -> new ApiSessionPublisher(context, model.view(), tokens));
        return Behaviors.supervise(behavior).onFailure(SupervisorStrategy.resume());
    }

    private ApiSessionPublisher(ActorContext<Command> context, ModelView view, ServiceSessionTokens tokens) {
        super(context);
        this.view = view;
        this.tokens = tokens;
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(HelloAnswered.class, this::helloAnswered)
                .onMessage(Resync.class, resync -> fullState(resync.router()))
                .onMessage(ValidateSessions.class, this::validateSessions)
                .onMessage(Committed.class, this::committed)
                .onMessage(OwnerLost.class, _ -> {
                    List.copyOf(synced.keySet()).stream()
                            .filter(router -> !router.status().isOurs())
                            .forEach(this::fullState);
                    return this;
                })
                .onMessage(Disconnected.class, gone -> {
                    synced.remove(gone.router());
                    followers.remove(gone.router());
                    return this;
                })
                .build();
    }

    private Behavior<Command> helloAnswered(HelloAnswered answered) {
        ConnectedRouter router = answered.router();
        Map<String, String> protocols = new LinkedHashMap<>();
        String hostname = answered.hello().getHostname();
        for (Listener listener : answered.hello().getListenersList()) {
            var advertise = listener.getAdvertise();
            if (!advertise.getHostname().isBlank() && advertise.getPort() > 0 && advertise.getPort() <= 65535) {
                String host = advertise.getHostname();
                protocols.put(
                        advertise.getProtocol(),
                        advertise.getProtocol() + "://" + new HostPort(host, advertise.getPort()));
                hostname = hostname.isBlank() ? host : hostname;
            }
        }
        String shown = hostname;
        router.update(
                s -> s.withHostname(shown).withSupportedProtocols(protocols).withSyncStatus(SyncStatus.IN_PROGRESS));
        return fullState(router);
    }

    private Behavior<Command> fullState(ConnectedRouter router) {
        if (router.isClosed()) {
            return this;
        }
        Form form = Form.of(router);
        synced.put(router, form);
        followers.put(router, form);
        String syncId = UUID.randomUUID().toString();
        Encoded all = encoded(form);
        if (all == null) {
            all = new Encoded(encode(form), new ArrayList<>());
            encoded.put(form, new SoftReference<>(all));
        }
        int chunks = all.chunks().size();
        for (int sequence = 0; sequence < chunks; sequence++) {
            router.send(
                    Lane.DEFAULT,
                    message(
                            ControlContentType.API_SESSION_ADDED,
                            syncId,
                            sequence,
                            sequence == chunks - 1,
                            all.chunks().get(sequence)));
        }
        all.added().forEach(later -> router.send(Lane.DEFAULT, later));
        router.update(s -> s.withSyncStatus(SyncStatus.DONE));
        return this;
    }

    private @Nullable Encoded encoded(Form form) {
        SoftReference<Encoded> kept = encoded.get(form);
        return kept == null ? null : kept.get();
    }

    private List<byte[]> encode(Form form) {
        List<ApiSession> all = new ArrayList<>(view.all(ApiSessions.TYPE));
        all.removeIf(session -> !usable(view, session));
        List<byte[]> chunks = new ArrayList<>();
        // Send one message even without sessions, because a router that was away may still have some.
        for (int from = 0; from < Math.max(1, all.size()); from += CHUNK) {
            ApiSessionAdded.Builder chunk = ApiSessionAdded.newBuilder().setIsFullState(true);
            all.subList(from, Math.min(all.size(), from + CHUNK)).forEach(s -> chunk.addApiSessions(wire(s, form)));
            chunks.add(chunk.build().toByteArray());
        }
        return chunks;
    }

    private static Message message(int contentType, String syncId, int sequence, boolean last, byte[] body) {
        // The id is a UUID and the other values are numbers, so nothing needs escaping.
        String state = "{\"id\":\"" + syncId + "\",\"isLast\":" + last + ",\"sequence\":" + sequence + "}";
        return Message.of(
                contentType,
                Headers.builder()
                        .string(ControlHeader.SYNC_STRATEGY_TYPE, "instant")
                        .string(ControlHeader.SYNC_STRATEGY_STATE, state)
                        .build(),
                body);
    }

    /** A session in its form for routers, with all certificates that may open an edge connection for it. */
    private io.zitipekko.transport.control.proto.edge.ApiSession wire(ApiSession session, Form form) {
        return io.zitipekko.transport.control.proto.edge.ApiSession.newBuilder()
                .setToken(form.token(session))
                .setId(session.id().value())
                .setIdentityId(session.identityId().value())
                .addAllCertFingerprints(fingerprints(view, session))
                .build();
    }

    /**
     * The certificates of a session. If the identity's policy accepts expired certificates, its own one is among them.
     * Routers accept an expired certificate only if it is listed, because they do not know the policy.
     */
    private static Set<String> fingerprints(ModelView view, ApiSession session) {
        Set<String> fingerprints = new LinkedHashSet<>();
        session.certFingerprints().forEach(f -> fingerprints.add(f.hex()));
        view.findAll(ApiSessionCertificates.TYPE, ApiSessionCertificates.BY_API_SESSION, session.id())
                .forEach(c -> fingerprints.add(c.fingerprint().hex()));
        if (AuthPolicies.admitExpired(view, session.identityId())) {
            view.findAll(Authenticators.TYPE, Authenticators.BY_IDENTITY, session.identityId()).stream()
                    .map(Authenticator::credential)
                    .filter(credential -> credential instanceof Authenticator.Certificate own && own.issuedByNetwork())
                    .forEach(own -> fingerprints.add(
                            ((Authenticator.Certificate) own).fingerprint().hex()));
        }
        return fingerprints;
    }

    private Behavior<Command> committed(Committed committed) {
        Model.Commit commit = committed.commit();
        if (commit.after().index() <= view.index()) {
            return this;
        }
        boolean skipped = commit.gap() || commit.after().index() != view.index() + 1;
        view = commit.after();
        if (skipped) {
            // A whole state was installed, so there are no single changes to send.
            encoded.clear();
            List.copyOf(synced.keySet()).forEach(this::fullState);
            return this;
        }
        Map<String, ApiSession> added = new LinkedHashMap<>();
        Map<String, ApiSession> updated = new LinkedHashMap<>();
        Map<String, ApiSession> removed = new LinkedHashMap<>();
        for (Change change : commit.changeSet().changes()) {
            if (change.type() == ApiSessionCertificates.TYPE) {
                certificateChanged(commit, change, updated);
            } else if (change.type() == Authenticators.TYPE) {
                // The encoded sessions may contain its certificate.
                encoded.clear();
            }
        }
        for (ApiSession session : concerned(commit)) {
            apiSessionChanged(commit, session, added, updated, removed);
        }
        // Tell routers at once about all sessions that ended with a deleted entity, although later commits remove them.
        Set<String> removedSessions = new LinkedHashSet<>();
        for (Entity ended : Orphans.ended(commit)) {
            if (ended instanceof ApiSession session) {
                removed.put(session.id().value(), session);
            } else if (ended instanceof Session session) {
                removedSessions.add(session.id().value());
            }
        }
        added.keySet().forEach(updated::remove);
        removed.keySet().forEach(updated::remove);
        if (!removed.isEmpty() || !updated.isEmpty()) {
            encoded.clear();
        }
        for (Form form : Form.values()) {
            if (encoded.containsKey(form) || followers.containsValue(form)) {
                publish(form, removed.values(), added.values(), updated.values());
            }
        }
        for (List<String> chunk : chunks(List.copyOf(removedSessions))) {
            // These tokens are signed and not stored. Routers know a session by the id in its token.
            Message message = sessionsRemoved(chunk, chunk);
            followers.keySet().forEach(router -> router.send(Lane.DEFAULT, message));
        }
        return this;
    }

    /**
     * Routers do not get a session that still lacks a TOTP code, nor one whose token alone still has all rights of its
     * identity.
     */
    private static boolean usable(ModelView view, ApiSession session) {
        return !session.forManagement()
                && Orphans.stands(view, ApiSessions.TYPE, session)
                && Mfas.givenIn(view, session);
    }

    /** The existing sessions that a commit changed, including those whose required factors changed. */
    private static Set<ApiSession> concerned(Model.Commit commit) {
        ModelView after = commit.after();
        Set<ApiSession> concerned = new LinkedHashSet<>();
        for (Change change : commit.changeSet().changes()) {
            if (change.type() == ApiSessions.TYPE) {
                after.get(ApiSessions.TYPE, change.id()).ifPresent(concerned::add);
            } else if (change.type() == Mfas.TYPE) {
                after.get(Mfas.TYPE, change.id())
                        .or(() -> commit.before().get(Mfas.TYPE, change.id()))
                        .map(Mfa::identityId)
                        .ifPresent(own -> concerned.addAll(sessions(after, own)));
            } else if (change.type() == AuthPolicies.TYPE) {
                if (!rules(commit.before(), change.id()).equals(rules(after, change.id()))) {
                    after.findAll(Identities.TYPE, Identities.BY_AUTH_POLICY, change.id())
                            .forEach(identity -> concerned.addAll(sessions(after, identity.id())));
                }
            } else if (change.type() == Identities.TYPE
                    && !commit.before()
                            .get(Identities.TYPE, change.id())
                            .map(Identity::authPolicyId)
                            .equals(after.get(Identities.TYPE, change.id()).map(Identity::authPolicyId))) {
                concerned.addAll(sessions(after, change.id()));
            }
        }
        return concerned;
    }

    private static List<ApiSession> sessions(ModelView view, EntityId identity) {
        return view.findAll(ApiSessions.TYPE, ApiSessions.BY_IDENTITY, identity);
    }

    /** The rules of a policy that decide what routers know of a session. */
    private static Optional<List<Boolean>> rules(ModelView view, EntityId policy) {
        return view.get(AuthPolicies.TYPE, policy)
                .map(known -> List.of(known.secondary().totp(), known.certAllowExpired()));
    }

    private static void apiSessionChanged(
            Model.Commit commit,
            ApiSession session,
            Map<String, ApiSession> added,
            Map<String, ApiSession> updated,
            Map<String, ApiSession> removed) {
        Optional<ApiSession> before =
                commit.before().get(ApiSessions.TYPE, session.id()).filter(was -> usable(commit.before(), was));
        Optional<ApiSession> after = Optional.of(session).filter(is -> usable(commit.after(), is));
        String id = session.id().value();
        if (after.isEmpty()) {
            before.ifPresent(was -> removed.put(id, was));
        } else if (before.isEmpty()) {
            added.put(id, after.get());
        } else if (!fingerprints(commit.before(), before.get()).equals(fingerprints(commit.after(), after.get()))
                || !before.get().token().equals(after.get().token())) {
            updated.put(id, after.get());
        }
    }

    private static void certificateChanged(Model.Commit commit, Change change, Map<String, ApiSession> updated) {
        commit.after()
                .get(ApiSessionCertificates.TYPE, change.id())
                .or(() -> commit.before().get(ApiSessionCertificates.TYPE, change.id()))
                .flatMap(c -> commit.after().get(ApiSessions.TYPE, c.apiSessionId()))
                .filter(session -> usable(commit.after(), session))
                .ifPresent(s -> updated.put(s.id().value(), s));
    }

    private void publish(
            Form form, Collection<ApiSession> removed, Collection<ApiSession> added, Collection<ApiSession> updated) {
        for (List<ApiSession> chunk : chunks(List.copyOf(removed))) {
            ApiSessionRemoved.Builder body = ApiSessionRemoved.newBuilder();
            chunk.forEach(s -> body.addTokens(form.token(s)).addIds(s.id().value()));
            send(followers, form, message(ControlContentType.API_SESSION_REMOVED, body));
        }
        if (!added.isEmpty()) {
            ApiSessionAdded.Builder body = ApiSessionAdded.newBuilder();
            added.forEach(s -> body.addApiSessions(wire(s, form)));
            send(synced, form, remembered(form, message(ControlContentType.API_SESSION_ADDED, body)));
        }
        if (!updated.isEmpty()) {
            ApiSessionUpdated.Builder body = ApiSessionUpdated.newBuilder();
            updated.forEach(s -> body.addApiSessions(wire(s, form)));
            send(synced, form, message(ControlContentType.API_SESSION_UPDATED, body));
        }
    }

    private static Message sessionsRemoved(List<String> tokens, List<String> ids) {
        return message(
                ControlContentType.SESSION_REMOVED,
                SessionRemoved.newBuilder().addAllTokens(tokens).addAllIds(ids));
    }

    private static Message message(int contentType, MessageLite.Builder body) {
        return Message.of(contentType, Headers.EMPTY, body.build().toByteArray());
    }

    private static <T> List<List<T>> chunks(List<T> all) {
        List<List<T>> chunks = new ArrayList<>();
        for (int from = 0; from < all.size(); from += REMOVED_AT_ONCE) {
            chunks.add(all.subList(from, Math.min(all.size(), from + REMOVED_AT_ONCE)));
        }
        return chunks;
    }

    /** Routers that connect later get the message after the encoded sessions. */
    private Message remembered(Form form, Message added) {
        Encoded known = encoded(form);
        if (known != null && known.added().size() < MAX_ADDED) {
            known.added().add(added);
        } else {
            encoded.remove(form);
        }
        return added;
    }

    private static void send(Map<ConnectedRouter, Form> routers, Form form, Message message) {
        routers.forEach((router, its) -> {
            if (its == form) {
                router.send(Lane.DEFAULT, message);
            }
        });
    }

    private Behavior<Command> validateSessions(ValidateSessions request) {
        if (!request.router().isClosed()) {
            // The router may ask before it has its full state. It must not miss a session that ends in between.
            followers.put(request.router(), Form.of(request.router()));
        }
        List<String> gone = new ArrayList<>();
        List<String> ids = new ArrayList<>();
        for (String token : new HashSet<>(request.tokens())) {
            Optional<ServiceSessionClaims> claims = claims(token);
            if (!claims.map(this::stands).orElseGet(() -> stands(token))) {
                gone.add(token);
                ids.add(claims.map(c -> c.sessionId().value()).orElse(token));
            }
        }
        if (!gone.isEmpty()) {
            request.router().send(Lane.DEFAULT, sessionsRemoved(gone, ids));
        }
        return this;
    }

    /**
     * Whether a service session has not ended. Sessions for access tokens are not stored. They last until they are
     * revoked.
     */
    private boolean stands(ServiceSessionClaims claims) {
        return claims.legacy()
                ? Orphans.standing(view, Sessions.TYPE, claims.sessionId()).isPresent()
                : !TokenSessions.right(claims).isRevoked(view);
    }

    /** OpenZiti's routers since 1.7 name a session by its id, and only those of legacy API sessions, which are stored. */
    private boolean stands(String id) {
        return EntityId.isPossible(id)
                && Orphans.standing(view, Sessions.TYPE, new SessionId(id)).isPresent();
    }

    private Optional<ServiceSessionClaims> claims(String token) {
        try {
            return Optional.of(tokens.verify(token));
        } catch (InvalidTokenException _) {
            return Optional.empty();
        }
    }
}
