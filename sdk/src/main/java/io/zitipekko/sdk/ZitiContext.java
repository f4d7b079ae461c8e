package io.zitipekko.sdk;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.sdk.auth.ApiAnswers;
import io.zitipekko.sdk.auth.ApiException;
import io.zitipekko.sdk.auth.ApiSession;
import io.zitipekko.sdk.auth.Credentials;
import io.zitipekko.sdk.auth.EdgeRouterDetail;
import io.zitipekko.sdk.auth.ServiceDetail;
import io.zitipekko.sdk.dial.DialOptions;
import io.zitipekko.sdk.dial.OutgoingConnection;
import io.zitipekko.sdk.dial.RouteTrace;
import io.zitipekko.sdk.edge.Framing;
import io.zitipekko.sdk.host.BindOptions;
import io.zitipekko.sdk.host.IncomingConnection;
import io.zitipekko.sdk.host.ServiceBinding;
import io.zitipekko.sdk.login.LoginException;
import io.zitipekko.sdk.traffic.Traffic;
import io.zitipekko.sdk.watch.ServiceChanges;
import io.zitipekko.transport.identity.KnownRetirements;
import io.zitipekko.transport.retry.Backoff;
import io.zitipekko.transport.retry.LogOnce;
import io.zitipekko.transport.text.Explanation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives an application access to a network as one identity. Keeps the identity logged in, and connects to edge routers
 * when it needs them. Thread-safe. Call {@link #close} after use.
 *
 * <p><b>Threads.</b> No method waits for the network. Some {@code connect} methods read files before they return.
 * Stages complete on threads of the SDK, so a function that depends on a stage must not block. Use the {@code Async}
 * methods of {@link CompletionStage} for blocking functions.
 *
 * <p><b>Failures.</b> A stage fails with {@link ZitiException}, or with {@link ApiException} when a controller answers
 * with an error. Dependent stages may wrap the failure; {@link ZitiException#unwrapped} removes the wrapper.
 */
public final class ZitiContext {
    private static final Logger LOG = LoggerFactory.getLogger(ZitiContext.class);

    private final NetworkAccess access;
    private final Traffic traffic = new Traffic();

    ZitiContext(NetworkAccess access) {
        this.access = access;
    }

    private static CompletionStage<ZitiContext> of(
            ClassicActorSystemProvider system, Optional<Path> identityFile, CompletionStage<OverlayAccess> login) {
        return login.thenApply(access -> {
            ZitiContext context = new ZitiContext(access);
            ApplicationLogins.add(system.classicSystem(), context, identityFile);
            return context;
        });
    }

    NetworkAccess access() {
        return access;
    }

    Traffic traffic() {
        return traffic;
    }

    /**
     * Logs in with the identity's certificate, and does not renew it. Reads the certificate and the key before it
     * returns.
     *
     * @return the context after the log-in. Fails with {@link LoginException} when a controller refuses the identity,
     *     and with another {@link ZitiException} when no controller can be reached
     * @throws IllegalArgumentException when the identity has no certificate
     * @throws io.zitipekko.transport.identity.InvalidIdentityException when the certificate or the key is unusable
     */
    public static CompletionStage<ZitiContext> connect(ClassicActorSystemProvider system, ZitiIdentityFile identity) {
        return connect(system, identity, ZitiOptions.DEFAULTS);
    }

    /** Like {@link #connect(ClassicActorSystemProvider, ZitiIdentityFile)}, with these options. */
    public static CompletionStage<ZitiContext> connect(
            ClassicActorSystemProvider system, ZitiIdentityFile identity, ZitiOptions options) {
        return of(system, Optional.empty(), new OverlayLogin(system, options).withCertificate(identity));
    }

    /**
     * Like {@link #connect(ClassicActorSystemProvider, ZitiIdentityFile, ZitiOptions)}, but also renews the certificate
     * in its last 30 days, unless {@link ZitiOptions#renewal} is off.
     *
     * @param renewed receives the identity with its new certificate and the present controllers, on a thread that may
     *     block. Store this identity at once, because the controllers refuse the old certificate from then on. If the
     *     function throws, it is called again later
     */
    public static CompletionStage<ZitiContext> connect(
            ClassicActorSystemProvider system,
            ZitiIdentityFile identity,
            ZitiOptions options,
            Consumer<ZitiIdentityFile> renewed) {
        return of(
                system,
                Optional.empty(),
                new OverlayLogin(system, options)
                        .withRenewal(identity, new HandedIdentity(identity, renewed), new KnownRetirements()));
    }

    /**
     * Logs in with the identity in a file. Renews its certificate in the last 30 days, and then replaces the certificate
     * in the file. Also writes new controllers of the network into the file. Changes nothing in the file if
     * {@link ZitiOptions#renewal} is off. Reads the file before it returns.
     *
     * @return like {@link #connect(ClassicActorSystemProvider, ZitiIdentityFile)}
     * @throws IOException when the file cannot be read
     * @throws IllegalArgumentException when the file is not an identity file or has no certificate; the message has the
     *     reason
     * @throws io.zitipekko.transport.identity.InvalidIdentityException when the certificate or the key is unusable
     */
    public static CompletionStage<ZitiContext> connect(
            ClassicActorSystemProvider system, Path identityFile, ZitiOptions options) throws IOException {
        return of(system, Optional.of(identityFile), new OverlayLogin(system, options).fromFile(identityFile));
    }

    /**
     * Logs in with user name and password. Uses only the controllers, the config types and the trusted authorities of
     * {@code identity}.
     *
     * @return like {@link #connect(ClassicActorSystemProvider, ZitiIdentityFile)}
     * @throws IllegalArgumentException when the file with the trusted authorities cannot be read
     */
    public static CompletionStage<ZitiContext> connect(
            ClassicActorSystemProvider system,
            ZitiIdentityFile identity,
            Credentials.Password password,
            ZitiOptions options) {
        return connect(system, identity, (Credentials) password, options);
    }

    /**
     * Logs in with these credentials. Uses only the controllers, the config types and the trusted authorities of
     * {@code identity}. With {@link Credentials.Certificate} it trusts the authorities of that certificate's identity
     * instead.
     *
     * @return like {@link #connect(ClassicActorSystemProvider, ZitiIdentityFile)}
     * @throws IllegalArgumentException when the file with the trusted authorities cannot be read
     */
    public static CompletionStage<ZitiContext> connect(
            ClassicActorSystemProvider system,
            ZitiIdentityFile identity,
            Credentials credentials,
            ZitiOptions options) {
        return of(
                system,
                Optional.empty(),
                new OverlayLogin(system, options).withCredentials(identity, credentials, new KnownRetirements()));
    }

    /**
     * Gets a new identity, and logs in with it. The identity stays in memory, and {@link #close} deletes it. If the process is killed,
     * the network deletes it ten minutes later.
     *
     * @return like {@link #connect(ClassicActorSystemProvider, ZitiIdentityFile)}. Also fails if the network refuses to enroll it
     */
    public static CompletionStage<ZitiContext> join(ClassicActorSystemProvider system, Join join, ZitiOptions options) {
        return of(system, Optional.empty(), JoinedIdentity.connect(system, join, options));
    }

    /**
     * Like {@link #connect(ClassicActorSystemProvider, ZitiIdentityFile, ZitiOptions)}, but tries again until a
     * controller can be reached and can serve, and until the certificate and the key can be read. There is no time
     * limit. The log has the reason for each wait. Use this method in applications that start together with their
     * machine. Cancel the {@link CompletionStage#toCompletableFuture future} to end the attempts.
     *
     * @return the context after the login. Fails when a controller refuses the identity, when the identity has no
     *     certificate, or when its PKCS #11 token refuses the PIN
     */
    public static CompletionStage<ZitiContext> connectWhenReachable(
            ClassicActorSystemProvider system, ZitiIdentityFile identity, ZitiOptions options) {
        return whenReachable(system, options, () -> connect(system, identity, options));
    }

    /**
     * Like {@link #connectWhenReachable(ClassicActorSystemProvider, ZitiIdentityFile, ZitiOptions)}, with the
     * credentials of {@link #connect(ClassicActorSystemProvider, ZitiIdentityFile, Credentials, ZitiOptions)}.
     */
    public static CompletionStage<ZitiContext> connectWhenReachable(
            ClassicActorSystemProvider system,
            ZitiIdentityFile identity,
            Credentials credentials,
            ZitiOptions options) {
        return whenReachable(system, options, () -> connect(system, identity, credentials, options));
    }

    /**
     * Like {@link #connectWhenReachable(ClassicActorSystemProvider, ZitiIdentityFile, ZitiOptions)}, with the identity
     * file of {@link #connect(ClassicActorSystemProvider, Path, ZitiOptions)}. Also tries again when the file cannot be
     * read.
     */
    public static CompletionStage<ZitiContext> connectWhenReachable(
            ClassicActorSystemProvider system, Path identityFile, ZitiOptions options) {
        return whenReachable(system, options, () -> {
            try {
                return connect(system, identityFile, options);
            } catch (IOException e) {
                throw new ZitiException("the identity file cannot be read: " + Explanation.of(e), e);
            }
        });
    }

    static CompletionStage<ZitiContext> whenReachable(
            ClassicActorSystemProvider system, ZitiOptions options, Supplier<CompletionStage<ZitiContext>> connect) {
        CompletableFuture<ZitiContext> connected = new CompletableFuture<>();
        tryToConnect(
                system,
                connect,
                new Backoff(Backoff.Policy.doubling(options.retryMin(), options.retryMax())
                        .with(Backoff.Jitter.SHORTEN)),
                new LogOnce(),
                connected);
        return connected;
    }

    private static void tryToConnect(
            ClassicActorSystemProvider system,
            Supplier<CompletionStage<ZitiContext>> connect,
            Backoff backoff,
            LogOnce retrying,
            CompletableFuture<ZitiContext> connected) {
        if (connected.isDone()) {
            return;
        }
        // Read the certificate files again for each attempt, because they may have changed.
        CompletableFuture.completedStage(connect).thenCompose(Supplier::get).whenComplete((context, failure) -> {
            if (failure == null) {
                if (retrying.clear()) {
                    LOG.info("logged in");
                }
                if (!connected.complete(context)) {
                    // The application has cancelled the attempts, so nobody else could log out.
                    context.close();
                }
                return;
            }
            Throwable cause = ZitiException.unwrapped(failure);
            if (OverlayLogin.isPermanent(cause)) {
                connected.completeExceptionally(cause);
                return;
            }
            retrying.log(LOG::warn, "not logged in, retrying: " + Explanation.of(cause));
            system.classicSystem()
                    .scheduler()
                    .scheduleOnce(
                            backoff.next().plus(ApiAnswers.retryAfter(cause)),
                            () -> tryToConnect(system, connect, backoff, retrying, connected),
                            system.classicSystem().dispatcher());
        });
    }

    /**
     * The current API session. Logs in again if the last session was refused.
     *
     * @return fails when the log-in fails or this context is closed
     */
    public CompletionStage<ApiSession> apiSession() {
        return access.apiSession();
    }

    /** The name of this identity. Fails like {@link #apiSession}. */
    public CompletionStage<String> identityName() {
        return access.identityName();
    }

    /**
     * All services that this identity may dial or bind. Asks a controller each time.
     *
     * @return fails when no controller can answer
     */
    public CompletionStage<List<ServiceDetail>> services() {
        return access.services();
    }

    /**
     * Like {@link #services()}, with configs of these types. {@link #services()} has configs of the types that the
     * identity file names.
     *
     * @param configTypes names of config types, such as {@code intercept.v1}; not empty
     */
    public CompletionStage<List<ServiceDetail>> services(Collection<String> configTypes) {
        return access.services(configTypes);
    }

    /**
     * Follows the services that this identity may dial or bind. The first element has all of them, and a further one
     * follows each change. A slow reader gets the latest state, with all changes since its last element.
     *
     * <p>With a router that offers service subscriptions, a change arrives within a second. Otherwise the context polls a
     * controller, every 15 seconds at the latest. It does neither while no such stream runs.
     *
     * @param configTypes names of config types, such as {@code intercept.v1}; empty for those of the identity file
     * @return a source that completes when this context closes. It never fails: while no controller answers, it retries
     *     and the log has the reason
     */
    public Source<ServiceChanges, NotUsed> serviceChanges(Collection<String> configTypes) {
        return access.serviceChanges(configTypes);
    }

    /**
     * One service by its name. Asks a controller each time.
     *
     * @return empty when there is no such service or this identity may not use it; fails when no controller can answer
     */
    public CompletionStage<Optional<ServiceDetail>> service(String name) {
        return access.service(name);
    }

    /**
     * Like {@link #service}, but fails with {@link ZitiException} when there is no such service. The message lists
     * services with similar names.
     */
    public CompletionStage<ServiceDetail> knownService(String name) {
        return access.knownService(name);
    }

    /**
     * The edge routers that this identity may use. Asks a controller each time.
     *
     * @return fails when no controller can answer
     */
    public CompletionStage<List<EdgeRouterDetail>> edgeRouters() {
        return access.edgeRouters();
    }

    /** Dials a service with {@link DialOptions#DEFAULTS}, see {@link #outgoingConnection(String, DialOptions)}. */
    public Flow<ByteString, ByteString, CompletionStage<OutgoingConnection>> outgoingConnection(String service) {
        return outgoingConnection(service, DialOptions.DEFAULTS);
    }

    /**
     * Dials a service. Each materialization opens its own connection. The end of the input half-closes the connection.
     * The output completes when the peer has finished or closed. Both directions are back-pressured. If the service
     * requires encryption, the connection is always encrypted.
     *
     * @return the flow. Its materialized value completes when the host has accepted the connection. The value and the
     *     stream fail with {@link ZitiException} when no policy allows the dial, no router can be reached, or a router
     *     or the host refuses
     */
    public Flow<ByteString, ByteString, CompletionStage<OutgoingConnection>> outgoingConnection(
            String service, DialOptions dialOptions) {
        return traffic.dialed(service, access.dial(service, dialOptions, Framing.BYTES));
    }

    /** Dials a service with {@link DialOptions#DEFAULTS}, see {@link #outgoingDatagrams(String, DialOptions)}. */
    public Flow<ByteString, ByteString, CompletionStage<OutgoingConnection>> outgoingDatagrams(String service) {
        return outgoingDatagrams(service, DialOptions.DEFAULTS);
    }

    /**
     * Like {@link #outgoingConnection(String, DialOptions)}, but each element is one datagram, and is never split or
     * merged. The host uses {@link IncomingConnection#datagrams}, or is a tunneler that forwards UDP. Datagrams arrive in
     * order, and none is lost in the overlay: the flow back-pressures instead.
     *
     * <p>Empty datagrams are dropped. One of more than 65,507 bytes fails the stream with {@link
     * IllegalArgumentException}.
     */
    public Flow<ByteString, ByteString, CompletionStage<OutgoingConnection>> outgoingDatagrams(
            String service, DialOptions dialOptions) {
        return traffic.dialed(service, access.dial(service, dialOptions, Framing.DATAGRAMS));
    }

    /**
     * Dials a service in order to measure the hops of its circuit. The host sees a connection without data.
     *
     * @return fails like {@link #outgoingConnection(String, DialOptions)}
     */
    public CompletionStage<RouteTrace> trace(String service, DialOptions dialOptions) {
        return access.trace(service, dialOptions);
    }

    /**
     * Reads from a controller's client API as this identity.
     *
     * @param path below {@code /edge/client/v1/}, with an encoded query
     * @return the {@code data} of the answer; fails when no controller can answer
     */
    public CompletionStage<JsonNode> get(String path) {
        return access.get(path);
    }

    /** Like {@link #get}, but posts this JSON. If a controller does not answer, another one gets the same call. */
    public CompletionStage<JsonNode> post(String path, JsonNode body) {
        return access.post(path, body);
    }

    /** Hosts a service with {@link BindOptions#DEFAULTS}, see {@link #bind(String, BindOptions)}. */
    public Source<IncomingConnection, CompletionStage<ServiceBinding>> bind(String service) {
        return bind(service, BindOptions.DEFAULTS);
    }

    /**
     * Hosts a service while the materialized source runs. The source emits a connection for each client.
     *
     * @return the source. Its materialized value completes when the first router has bound the service. The value and
     *     the stream fail when the first attempt fails, unless {@link BindOptions#keepsTrying} is set
     */
    public Source<IncomingConnection, CompletionStage<ServiceBinding>> bind(String service, BindOptions bindOptions) {
        return access.bind(service, bindOptions)
                .map(dial -> dial.through(traffic::hosted).toConnection());
    }

    /** Number of bytes that the connections have taken and the peers have not received yet. */
    public long undelivered() {
        return access.undelivered();
    }

    /**
     * Ends the hosting of services at once. Then closes all connections and logs out, as soon as the peers have received
     * the written data. Gives up when they receive nothing for 15 seconds; the log then has the number of lost bytes.
     * Idempotent.
     *
     * @return completes after the log-out, even if the log-out failed
     */
    public CompletionStage<Done> close() {
        ApplicationLogins.remove(this);
        return access.close();
    }
}
