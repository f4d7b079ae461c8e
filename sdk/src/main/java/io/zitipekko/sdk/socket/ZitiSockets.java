package io.zitipekko.sdk.socket;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.zitipekko.sdk.ApplicationLogins;
import io.zitipekko.sdk.Join;
import io.zitipekko.sdk.ZitiContext;
import io.zitipekko.sdk.ZitiException;
import io.zitipekko.sdk.ZitiIdentityFile;
import io.zitipekko.sdk.ZitiOptions;
import io.zitipekko.sdk.auth.Credentials;
import io.zitipekko.sdk.dial.DialOptions;
import io.zitipekko.sdk.edge.Drain;
import io.zitipekko.sdk.host.BindOptions;
import io.zitipekko.sdk.host.ServiceBinding;
import io.zitipekko.sdk.http.HttpsCalls;
import io.zitipekko.sdk.http.ServiceHttpClient;
import io.zitipekko.transport.container.Redeployment;
import io.zitipekko.transport.dial.HttpProxy;
import io.zitipekko.transport.library.Libraries;
import io.zitipekko.transport.text.Cause;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.nio.channels.AsynchronousServerSocketChannel;
import java.nio.channels.AsynchronousSocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import javax.net.ServerSocketFactory;
import javax.net.SocketFactory;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.actor.setup.ActorSystemSetup;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.RunnableGraph;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives an application plain Java sockets to the services of a network, as one identity. Keeps the identity logged in.
 * Thread-safe, also on virtual threads. Call {@link #close} after use.
 *
 * <p><b>Failures</b> are those of {@code java.net}: {@link java.net.ConnectException} when a dial is refused,
 * {@link java.net.SocketTimeoutException}, {@link java.net.UnknownHostException} when no service has an address,
 * {@link java.net.BindException} when a service cannot be hosted, and {@link SocketException} after a close. Their causes
 * have the details, such as {@link io.zitipekko.sdk.login.LoginException}. An interrupt closes the server
 * socket that waits on this thread. As with the JDK's sockets, it closes other sockets only on virtual threads.
 */
public final class ZitiSockets implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ZitiSockets.class);

    /**
     * The settings of the application's own actor systems do not apply here: they could, for example, start a cluster.
     */
    private static final String SETTINGS = "pekko { daemonic = on, log-dead-letters = off, loglevel = ERROR,"
            + " stdout-loglevel = ERROR, coordinated-shutdown.run-by-jvm-shutdown-hook = off,"
            // An OutOfMemoryError would end the application's JVM.
            + " jvm-exit-on-fatal-error = off }";

    private static final ClassLoader LOADER = new OnlyPekkoManifests(ZitiSockets.class.getClassLoader());

    /** Time for the last steps of a close, which do not depend on a peer. */
    private static final int LAST_SECONDS = 2;

    private final ActorSystem system;
    private final ZitiContext ziti;
    private final boolean own;
    private final AddressDial addresses;
    private final Set<BlockingEnd> open = ConcurrentHashMap.newKeySet();
    private final Set<ServiceBinding> hosted = ConcurrentHashMap.newKeySet();
    /** A stream that starts while its actor system dies never runs, so nothing else would end its dial. */
    private final Set<CompletableFuture<?>> dialing = ConcurrentHashMap.newKeySet();
    /** Whether the own actor system has ended or is about to end. Streams could not start there. */
    private volatile boolean ended;

    private ZitiSockets(ActorSystem system, ZitiContext ziti, boolean own) {
        this.system = system;
        this.ziti = ziti;
        this.own = own;
        this.addresses = new AddressDial(ziti);
    }

    /**
     * Logs in with the identity in a file, and renews its certificate there. Waits for the login.
     *
     * @throws IOException when the file cannot be read
     * @throws IllegalArgumentException when the file is not an identity file or has no certificate
     * @throws ZitiException when the login fails
     */
    public static ZitiSockets connect(Path identityFile) throws IOException {
        return connect(identityFile, ZitiOptions.DEFAULTS);
    }

    /** Like {@link #connect(Path)}, with these options. */
    public static ZitiSockets connect(Path identityFile, ZitiOptions options) throws IOException {
        return connected(system -> ZitiContext.connect(system, identityFile, options));
    }

    /**
     * Logs in with other credentials, such as a password. Waits for the login.
     *
     * @param identity the controllers and the trusted authorities
     * @throws ZitiException when the login fails
     */
    public static ZitiSockets connect(ZitiIdentityFile identity, Credentials credentials, ZitiOptions options) {
        return withoutFile(system -> ZitiContext.connect(system, identity, credentials, options));
    }

    /**
     * Gets a new identity as {@link ZitiContext#join} does, and logs in. Waits for the login.
     *
     * @throws ZitiException when the enrollment or the login fails
     */
    public static ZitiSockets join(Join join, ZitiOptions options) {
        return withoutFile(system -> ZitiContext.join(system, join, options));
    }

    private static ZitiSockets withoutFile(Login login) {
        try {
            return connected(login);
        } catch (IOException e) {
            throw new IllegalStateException("no file is read here", e);
        }
    }

    /** Uses a context that exists already. {@link #close} does not close it. */
    public static ZitiSockets of(ClassicActorSystemProvider system, ZitiContext ziti) {
        return new ZitiSockets(system.classicSystem(), ziti, false);
    }

    private interface Login {
        CompletionStage<ZitiContext> with(ActorSystem system) throws IOException;
    }

    /** The settings of the own actor system. */
    static Config settings() {
        return ConfigFactory.parseString(SETTINGS)
                .withFallback(ConfigFactory.parseResources(LOADER, "ziti-timeouts.conf"))
                .withFallback(ConfigFactory.defaultOverrides(LOADER).withOnlyPath("ziti"))
                .withFallback(ConfigFactory.defaultReference(LOADER))
                .resolve();
    }

    private static ZitiSockets connected(Login login) throws IOException {
        try {
            return started(login);
        } catch (LinkageError e) {
            throw new ZitiException("login failed: " + Libraries.explain(e).orElseThrow(), e);
        }
    }

    private static ZitiSockets started(Login login) throws IOException {
        Redeployment.prepare();
        ActorSystem system = ActorSystem.create(
                "ziti-sdk",
                ActorSystemSetup.create(
                        BootstrapSetup.create(Optional.of(LOADER), Optional.of(settings()), Optional.empty()),
                        HttpProxy.Choice.ofTheJvm()));
        boolean done = false;
        try {
            ZitiSockets sockets = new ZitiSockets(
                    system, login.with(system).toCompletableFuture().get(), true);
            done = true;
            ApplicationLogins.use(sockets);
            system.getWhenTerminated().thenRun(sockets::onSystemEnded);
            return sockets;
        } catch (ExecutionException e) {
            throw ZitiException.unwrapped(e) instanceof RuntimeException cause
                    ? cause
                    : new ZitiException("login failed: " + Cause.text(e), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ZitiException("interrupted during login", e);
        } finally {
            if (!done) {
                system.terminate();
            }
        }
    }

    /** Pekko ends the actor system when an error such as {@link OutOfMemoryError} reaches one of its threads. */
    private void onSystemEnded() {
        if (!ended) {
            ended = true;
            LOG.error(
                    "a fatal error on an SDK thread closed the login and all its sockets{}",
                    Libraries.tooOld().map(cause -> ": " + cause).orElse(""));
            ziti.close();
        }
        dialing.forEach(dial -> dial.completeExceptionally(loggedOut()));
    }

    /** Whether the login is over, so that new sockets fail. */
    boolean hasEnded() {
        return ended;
    }

    /** The context behind the sockets. It lists services, for example. */
    public ZitiContext context() {
        return ziti;
    }

    /**
     * Dials a service by its name. Waits until its host has accepted.
     *
     * @throws IOException see the class comment
     */
    public Socket dial(String service) throws IOException {
        return dial(service, DialOptions.DEFAULTS);
    }

    /** Like {@link #dial(String)}, with these options. */
    public Socket dial(String service, DialOptions options) throws IOException {
        Socket socket = named(service, options);
        socket.connect(InetSocketAddress.createUnresolved(service, 0));
        return socket;
    }

    /**
     * Hosts a service. Waits until the first router offers it. The remote address of an accepted socket has the name of
     * the dialing identity as its host name, verified by the router.
     *
     * @throws IOException see the class comment
     */
    public ServerSocket listen(String service) throws IOException {
        return listen(service, BindOptions.DEFAULTS);
    }

    /** Like {@link #listen(String)}, with these options. */
    public ServerSocket listen(String service, BindOptions options) throws IOException {
        ServerSocket socket = server(service, options);
        socket.bind(null);
        return socket;
    }

    /** The services that server sockets and server channels of this object host now, with their routers. */
    public List<ServiceBinding> hosted() {
        return List.copyOf(hosted);
    }

    /**
     * Makes sockets that dial services by the addresses that they intercept ({@code intercept.v1}). A host that no
     * service intercepts stands for the service of that name. Other addresses fail: the sockets never use the network of
     * this machine.
     */
    public SocketFactory socketFactory() {
        return new DialingFactory(() -> new ZitiSocket(this::dialedByAddress));
    }

    CompletionStage<?> dialedByAddress(InetSocketAddress address, BlockingEnd end, int timeoutMillis) {
        if (ended) {
            return CompletableFuture.failedStage(loggedOut());
        }
        return addresses
                .target(address)
                .thenCompose(target -> dialed(target.service(), target.options(), end, timeoutMillis)
                        .whenComplete((_, failure) -> {
                            if (failure != null) {
                                addresses.forget();
                            }
                        }));
    }

    /** Makes sockets that dial this service, whatever address they connect to. */
    public SocketFactory socketFactory(String service) {
        return new DialingFactory(() -> named(service, DialOptions.DEFAULTS));
    }

    /**
     * Makes an asynchronous channel. It connects to the same addresses as the sockets of {@link #socketFactory()}, for
     * example {@code InetSocketAddress.createUnresolved("shop.example", 80)}. Completion handlers may block.
     */
    public AsynchronousSocketChannel openChannel() {
        return new ZitiChannel(this::dialedByAddress);
    }

    /**
     * Makes an asynchronous server channel. Its {@code bind(null)} hosts this service, and waits like {@link #listen}.
     * The remote address of an accepted channel has the name of the dialing identity as its host name.
     *
     * @throws SocketException after {@link #close}
     */
    public AsynchronousServerSocketChannel openServerChannel(String service) throws SocketException {
        return openServerChannel(service, BindOptions.DEFAULTS);
    }

    /** Like {@link #openServerChannel(String)}, with these options. */
    public AsynchronousServerSocketChannel openServerChannel(String service, BindOptions options)
            throws SocketException {
        return new ZitiServerChannel(service, arrivals(service, options));
    }

    /**
     * Makes an HTTP client of the JDK's type. It connects to the same addresses as the sockets of
     * {@link #socketFactory()}, never to others. It has the JDK's default settings: for example, it follows no redirects.
     * Use one client for many requests, because it keeps connections.
     */
    public HttpClient httpClient() {
        return new ServiceHttpClient(new DialingFactory(() -> new KeptSocket(this::dialedByAddress)), this::lookup);
    }

    /** Makes server sockets that host this service, whatever port they bind. */
    public ServerSocketFactory serverSocketFactory(String service) {
        return new ServerSocketFactory() {
            @Override
            public ServerSocket createServerSocket() throws IOException {
                return server(service, BindOptions.DEFAULTS);
            }

            @Override
            public ServerSocket createServerSocket(int port) throws IOException {
                return listen(service);
            }

            @Override
            public ServerSocket createServerSocket(int port, int backlog) throws IOException {
                return listen(service);
            }

            @Override
            public ServerSocket createServerSocket(int port, int backlog, @Nullable InetAddress address)
                    throws IOException {
                return listen(service);
            }
        };
    }

    /**
     * Looks up a host that a service intercepts, for libraries that want an IP address before they connect. Only the
     * sockets of {@link #socketFactory()} can use the address.
     *
     * @throws UnknownHostException when no service intercepts the host, or no controller can answer
     */
    public List<InetAddress> lookup(String host) throws UnknownHostException {
        try {
            return addresses.lookup(host);
        } catch (UnknownHostException e) {
            throw e;
        } catch (IOException e) {
            UnknownHostException failure = new UnknownHostException(host + ": " + Cause.text(e));
            failure.initCause(e);
            throw failure;
        }
    }

    private ZitiSocket named(String service, DialOptions options) throws SocketException {
        return new ZitiSocket((_, end, timeoutMillis) -> dialed(service, options, end, timeoutMillis));
    }

    private static SocketException loggedOut() {
        return new SocketException("the login of these sockets is closed");
    }

    private ZitiServerSocket server(String service, BindOptions options) throws IOException {
        return new ZitiServerSocket(service, arrivals(service, options));
    }

    Arrivals arrivals(String service, BindOptions options) throws SocketException {
        if (ended) {
            throw loggedOut();
        }
        return new Arrivals(ziti.bind(service, options), new Arrivals.Runner() {
            @Override
            public <T> T run(RunnableGraph<T> graph) {
                return graph.run(system);
            }

            @Override
            public void hosted(ServiceBinding binding) {
                hosted.add(binding);
                binding.whenUnbound().whenComplete((_, _) -> hosted.remove(binding));
            }

            @Override
            public Flow<ByteString, ByteString, NotUsed> joined(BlockingEnd end) {
                return ZitiSockets.this.joined(end);
            }
        });
    }

    private Flow<ByteString, ByteString, NotUsed> joined(BlockingEnd end) {
        open.add(end);
        end.stopped().thenRun(() -> open.remove(end));
        return Flow.fromGraph(new BlockingStage(end));
    }

    private CompletionStage<?> dialed(String service, DialOptions options, BlockingEnd end, int timeoutMillis) {
        if (ended || end.isClosed()) {
            return CompletableFuture.failedStage(ended ? loggedOut() : new SocketException("Socket closed"));
        }
        DialOptions limited = timeoutMillis > 0 ? options.withTimeout(Duration.ofMillis(timeoutMillis)) : options;
        CompletableFuture<?> dial = ziti.outgoingConnection(service, limited)
                .joinMat(joined(end), Keep.left())
                .run(system)
                .toCompletableFuture()
                .copy();
        dialing.add(dial);
        var _ = dial.whenComplete((_, _) -> dialing.remove(dial));
        if (ended) {
            dial.completeExceptionally(loggedOut());
        }
        return dial;
    }

    /**
     * Ends the hosting of services, closes all connected sockets and logs out. Waits until the peers have the written
     * data. If they take nothing for 15 to 30 seconds, it waits no longer, and they get an error in place of the end of
     * their data. The log then has the number of lost bytes. An interrupt also ends the wait. A context that existed before
     * stays logged in and keeps its hosted services.
     */
    @Override
    public void close() {
        ended = own;
        if (own) {
            // Routers would send further clients during the wait, and these would lose their connections at its end.
            List.copyOf(hosted).forEach(ServiceBinding::unbind);
        }
        List<BlockingEnd> left = List.copyOf(open);
        left.forEach(BlockingEnd::close);
        CompletableFuture<Void> stopped = CompletableFuture.allOf(
                left.stream().map(end -> end.stopped().toCompletableFuture()).toArray(CompletableFuture[]::new));
        // The bytes leave the sockets in bursts, and the circuits all the time.
        CompletableFuture<Void> drained = Drain.until(
                stopped, () -> left.stream().mapToLong(BlockingEnd::unsentBytes).sum() + ziti.undelivered());
        try {
            drained.get();
        } catch (ExecutionException e) {
            throw new IllegalStateException("draining never fails", e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            drained.completeOnTimeout(null, LAST_SECONDS, TimeUnit.SECONDS).join();
        }
        if (!own) {
            return;
        }
        long lost = left.stream().mapToLong(BlockingEnd::unsentBytes).sum();
        if (lost > 0) {
            LOG.warn(
                    "the last {} bytes of closed sockets were not sent, because their connections accepted no data",
                    lost);
        }
        left.forEach(BlockingEnd::giveUp);
        stopped.completeOnTimeout(null, LAST_SECONDS, TimeUnit.SECONDS).join();
        try {
            ziti.close().toCompletableFuture().get();
        } catch (ExecutionException e) {
            throw new IllegalStateException("closing never fails", e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            HttpsCalls.wakeWatchdog();
            system.terminate(); // Afterwards no thread of this login is left.
            system.getWhenTerminated()
                    .toCompletableFuture()
                    .thenAccept(_ -> {})
                    .completeOnTimeout(null, LAST_SECONDS, TimeUnit.SECONDS)
                    .join();
        }
    }
}
