package io.zitipekko.sdk;

import io.zitipekko.sdk.auth.ApiSession;
import io.zitipekko.sdk.dial.DialOptions;
import io.zitipekko.sdk.dial.Dialer;
import io.zitipekko.sdk.dial.GatewayDialer;
import io.zitipekko.sdk.dial.OutgoingConnection;
import io.zitipekko.sdk.edge.EdgeChannels;
import io.zitipekko.sdk.edge.Framing;
import io.zitipekko.sdk.host.BindOptions;
import io.zitipekko.sdk.host.IncomingConnection;
import io.zitipekko.sdk.host.LiveBinding;
import io.zitipekko.sdk.http.HttpAnswer;
import io.zitipekko.sdk.session.ControllerClient;
import io.zitipekko.sdk.watch.IdentityDetail;
import io.zitipekko.sdk.watch.Reachability;
import io.zitipekko.sdk.watch.Watches;
import io.zitipekko.transport.address.HostPort;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.control.LimitQuestion;
import io.zitipekko.transport.direct.DirectPaths;
import io.zitipekko.transport.resume.WaitingConnections;
import io.zitipekko.transport.ssh.SshVersion;
import io.zitipekko.transport.tls.SslContexts;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/** What a tunneler needs from a context, and applications do not. Thread-safe. */
@Internal
public final class TunnelerView {
    private final OverlayAccess context;
    private final ControllerClient client;
    private final Watches watches;
    private final EdgeChannels channels;
    private final Reachability reachability;

    TunnelerView(
            OverlayAccess context,
            ControllerClient client,
            Watches watches,
            EdgeChannels channels,
            Reachability reachability) {
        this.context = context;
        this.client = client;
        this.watches = watches;
        this.channels = channels;
        this.reachability = reachability;
    }

    public static TunnelerView of(ZitiContext context) {
        return ((OverlayAccess) context.access()).tunnelerView();
    }

    /** A context whose dials report no posture, because this machine is not the person's. */
    public static CompletionStage<ZitiContext> connectForBrowser(
            ClassicActorSystemProvider system, ZitiIdentityFile identity, ZitiOptions options) {
        return new OverlayLogin(system, options).forBrowser(identity).thenApply(ZitiContext::new);
    }

    /**
     * A context that dials within a device's own API session, which it neither opens nor ends. It reports no posture.
     *
     * @param network has the controllers
     * @param sessions gives that session with a valid token and a certificate, at first and before each token expires
     */
    public static CompletionStage<ZitiContext> connectForDevice(
            ClassicActorSystemProvider system,
            ZitiIdentityFile network,
            Supplier<CompletionStage<ApiSession>> sessions,
            ZitiOptions options) {
        return new OverlayLogin(system, options).forDevice(network, sessions).thenApply(ZitiContext::new);
    }

    /** See {@link GatewayDialer#open}. */
    public CompletionStage<Flow<ByteString, ByteString, NotUsed>> toGateway(String service, HostPort app) {
        return context.gateways().open(service, app);
    }

    /** See {@link Dialer#heldInAnOutage(String, Optional, DialOptions, Framing)}. */
    public Flow<ByteString, ByteString, CompletionStage<OutgoingConnection>> dial(
            String service, Optional<String> serviceId, DialOptions options, Framing framing) {
        return context.dialer().heldInAnOutage(service, serviceId, options, framing);
    }

    /** See {@link GatewayDialer#openAtLeastForBrowsers}. It waits like {@link #dial}. */
    public Flow<ByteString, ByteString, CompletionStage<?>> toGatewayForAnyClient(String service, HostPort app) {
        return context.dialer().heldInAnOutage(app, () -> context.gateways().openAtLeastForBrowsers(service, app));
    }

    /** See {@link GatewayDialer#openForBrowsers}. It waits like {@link #dial}. */
    public Flow<ByteString, ByteString, CompletionStage<?>> toGatewayForBrowsers(HostPort app) {
        return context.dialer().heldInAnOutage(app, () -> context.gateways().openForBrowsers(app));
    }

    /** For requests to this identity's controllers before its login. Presents no certificate. Blocks. */
    public static SSLContext controllerTls(ZitiIdentityFile identity) {
        return SslContexts.anonymousClientOfControllers(
                identity.trust(), Clock.systemUTC(), identity.controllerCheck());
    }

    /** Records in the identity's file that its controllers have SPIFFE ids, if the login has shown one. Blocks. */
    public void recordControllerIds(ZitiIdentityFile identity, Path file) {
        context.recordControllerIds(identity, new StoredIdentity(file));
    }

    /**
     * Like {@link ZitiContext#bind}, without a stream for each service.
     *
     * @param clients gets each dial on the dispatcher, several at a time; must not block
     */
    public LiveBinding host(String service, BindOptions options, Consumer<IncomingConnection> clients) {
        return context.serve(service, options, clients);
    }

    /** Emits the identity at once and after each change. Behaves like {@link ZitiContext#serviceChanges}. */
    public Source<IdentityDetail, NotUsed> identityChanges() {
        return watches.identity();
    }

    /**
     * Tells the addresses of the controllers and routers, at once and after each change. A router is among them before
     * the context connects to it. Hosts are names or IP addresses, as the network advertises them.
     *
     * @param listener must not block
     * @return ends the calls
     */
    public Runnable onPeers(Consumer<Set<TransportAddress>> listener) {
        return channels.peers().listen(listener);
    }

    /**
     * Tells what a router announces about the SSH machines, while a stream follows the services. Empty once no router
     * does. Call it before the stream starts.
     *
     * @param listener takes the place of an earlier one, and must not block
     */
    public void onSshVersion(Consumer<Optional<SshVersion>> listener) {
        watches.onSshVersion(listener);
    }

    /** See {@link EdgeChannels#onLimitQuestion}. */
    public void onLimitQuestion(Function<LimitQuestion, CompletionStage<String>> answers) {
        channels.onLimitQuestion(answers);
    }

    public ClassicActorSystemProvider system() {
        return context.system();
    }

    public WaitingConnections waiting() {
        return channels.news().resumes().waiting();
    }

    public DirectPaths directPaths() {
        return channels.news().direct();
    }

    /** Asks a controller with the identity's certificate alone, over the connections of this context. */
    public CompletionStage<HttpAnswer> getWithoutSession(String path) {
        return client.getAnswer(path);
    }

    /** The id of the last API session, without a wait for a controller. */
    public Optional<String> apiSessionId() {
        return context.lastSession().map(ApiSession::id);
    }

    /** Whether a channel to a router works, as far as is known. Unlike {@link #problem}, it sends nothing. */
    public boolean hasRouter() {
        return channels.isConnected();
    }

    /** See {@link Reachability#problem}. */
    public CompletionStage<Optional<String>> problem() {
        return reachability.problem();
    }
}
