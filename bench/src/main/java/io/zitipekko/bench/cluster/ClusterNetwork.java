package io.zitipekko.bench.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.bench.BenchException;
import io.zitipekko.bench.process.Agent;
import io.zitipekko.bench.process.Launcher;
import io.zitipekko.bench.process.RunningProcess;
import io.zitipekko.local.LocalNetwork;
import io.zitipekko.local.NetworkHome;
import io.zitipekko.management.ManagementException;
import io.zitipekko.node.NodeException;
import io.zitipekko.node.agent.LocalController;
import io.zitipekko.node.cluster.MemberCall;
import io.zitipekko.sdk.ZitiIdentityFile;
import io.zitipekko.transport.address.FreePorts;
import io.zitipekko.transport.text.Cause;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * Three controllers, each a process of its own. On demand also two routers, a client and a host, which know all
 * controllers. Not thread-safe, except for {@link #members(int)}.
 */
public final class ClusterNetwork implements AutoCloseable {
    public static final int CONTROLLERS = 3;
    public static final String USER = "admin";
    static final String SERVICE = "held";
    static final String CLIENT = "client";

    private static final int ROUTERS = 2;
    private static final int PORTS = 3 * CONTROLLERS + ROUTERS;
    private static final Duration CALL_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration SHORT_CALL = Duration.ofSeconds(2);
    private static final long POLL_NANOS = 50_000_000;
    private static final Duration START = Duration.ofMinutes(2);

    private final String password = "cluster-" + new SecureRandom().nextLong();
    private final Launcher launcher;
    private final NetworkHome home;
    private final LocalNetwork setup;
    private final Optional<Cables> cables;
    private final RunningProcess[] controllers = new RunningProcess[CONTROLLERS];
    private final List<AutoCloseable> others = new ArrayList<>();
    private @Nullable Agent client;
    /** Ends the processes when the bench is interrupted. */
    private final Thread stop = new Thread(this::end, "stop");

    /**
     * A controller's own view of itself.
     *
     * @param index newest change of the model that it has applied
     * @param checksum of all changes up to there
     * @param leads whether it leads
     * @param complete whether it reaches all others and finds nothing wrong
     */
    record State(long index, String checksum, boolean leads, boolean complete) {}

    /**
     * Creates the network and waits until it works.
     *
     * @param portBase 0 for any free ports
     * @param options JVM options of each controller
     * @param wired whether the connections between the controllers can be cut, which costs processor time
     */
    ClusterNetwork(Launcher given, Path folder, int portBase, String options, boolean wired) {
        this(given, home(folder, portBase == 0 ? FreePorts.neighbors(PORTS) : portBase), options, wired);
    }

    /** Creates the three controllers of this home. */
    public ClusterNetwork(Launcher given, NetworkHome home, String options, boolean wired) {
        this.home = home;
        home.prepare();
        int addresses = home.portBase() + CONTROLLERS + home.routers();
        int listening = addresses + CONTROLLERS;
        cables = wired ? Optional.of(new Cables(ports(addresses), ports(listening))) : Optional.empty();
        Map<String, String> javaOptions = new HashMap<>(given.javaOptions());
        for (int i = 0; i < CONTROLLERS; i++) {
            javaOptions.merge(
                    NetworkHome.controllerName(i),
                    (wired ? Cables.options(i, listening + i) + " " : "") + options,
                    (own, added) -> own + " " + added);
        }
        launcher = new Launcher(given.script(), given.logs(), javaOptions, given.wrappers(), given.environment());
        setup = new LocalNetwork(home);
        Runtime.getRuntime().addShutdownHook(stop);
        try {
            for (int i = 0; i < CONTROLLERS; i++) {
                start(i);
            }
            form();
            setup.login(USER, password);
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    private static NetworkHome home(Path folder, int port) {
        return new NetworkHome(folder, port, ROUTERS, port, CONTROLLERS);
    }

    private static List<Integer> ports(int first) {
        return IntStream.range(first, first + CONTROLLERS).boxed().toList();
    }

    private <T extends AutoCloseable> T remember(T process) {
        others.add(process);
        return process;
    }

    private void form() {
        call(0, new MemberCall.Initialize(USER, password, "Default Admin"));
        for (int i = 1; i < CONTROLLERS; i++) {
            agent(i);
            String address = "tls:localhost:" + home.controllerPort(i);
            // While everything starts, a busy machine may take too long for a handshake.
            await(NetworkHome.controllerName(i) + " is added", START, () -> {
                call(0, new MemberCall.Add(address, true));
                return true;
            });
        }
        await("all controllers follow the leader", START, () -> states().size() == CONTROLLERS);
    }

    /** Adds the routers, and a host of {@link #SERVICE} with its client. */
    void addRouters() {
        enrollRouters();
        Agent dialing = remember(launcher.startAgent(CLIENT));
        Agent host = remember(launcher.startAgent("host"));
        awaitRouters();
        connect(dialing, CLIENT, "clients");
        connect(host, "host", "hosts");
        var services = Agent.arguments();
        services.putArray("services").add(SERVICE);
        host.call("host", services);
        client = dialing;
    }

    private void enrollRouters() {
        for (int i = 0; i < ROUTERS; i++) {
            setup.enrollRouter(i);
            remember(launcher.start(
                    NetworkHome.routerName(i),
                    "router",
                    "run",
                    home.routerFile(i).toString()));
        }
        List<String> all = List.of("#all");
        setup.createService(SERVICE, true, SERVICE);
        setup.createPolicy("service-policies", "dial", "Dial", List.of("#clients"), List.of("#" + SERVICE));
        setup.createPolicy("service-policies", "bind", "Bind", List.of("#hosts"), List.of("#" + SERVICE));
        setup.createPolicy("edge-router-policies", "clients", "", List.of("#clients"), router(0));
        setup.createPolicy("edge-router-policies", "hosts", "", List.of("#hosts"), router(1));
        setup.createPolicy("service-edge-router-policies", "all", "", List.of("#" + SERVICE), all);
    }

    private static List<String> router(int i) {
        return List.of("#" + NetworkHome.routerAttribute(i));
    }

    private void awaitRouters() {
        await("every router is connected and linked", START, () -> {
            JsonNode routers = setup.management().list("edge-routers", "").path("data");
            return routers.size() == ROUTERS
                    && StreamSupport.stream(routers.spliterator(), false)
                            .allMatch(router -> router.path("isOnline").asBoolean())
                    && !setup.management().links().isEmpty();
        });
    }

    private void connect(Agent agent, String name, String attribute) {
        ZitiIdentityFile one = setup.enrollIdentity(name, attribute);
        ZitiIdentityFile all = new ZitiIdentityFile(
                IntStream.range(0, CONTROLLERS)
                        .mapToObj(i -> URI.create(url(i)))
                        .toList(),
                one.configTypes(),
                one.cert(),
                one.key(),
                one.ca());
        Path file = home.identityFile(name);
        try {
            all.write(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        agent.call("connect", Agent.arguments().put("identity", file.toString()));
    }

    /** Starts a controller. */
    public void start(int i) {
        controllers[i] = launcher.start(
                NetworkHome.controllerName(i),
                "controller",
                "run",
                home.controllerFile(i).toString());
    }

    public RunningProcess controller(int i) {
        return controllers[i];
    }

    public List<RunningProcess> controllers() {
        return List.of(controllers);
    }

    Cables cables() {
        return cables.orElseThrow();
    }

    Agent client() {
        return Objects.requireNonNull(client, "there are no routers yet");
    }

    NetworkHome home() {
        return home;
    }

    public LocalNetwork setup() {
        return setup;
    }

    public String password() {
        return password;
    }

    String url(int controller) {
        return "https://" + home.apiAddress(controller);
    }

    private JsonNode call(int controller, MemberCall call) {
        return agent(controller).call(call, CALL_TIMEOUT);
    }

    private LocalController agent(int i) {
        await(
                NetworkHome.controllerName(i) + " responds",
                START,
                () -> running(i).isPresent());
        return running(i).orElseThrow();
    }

    private Optional<LocalController> running(int i) {
        controllers[i].requireAlive();
        return LocalController.running(controllers[i].pid());
    }

    /** The members as a controller sees them; empty when it does not answer. */
    Optional<JsonNode> members(int i) {
        try {
            return running(i).map(agent -> agent.call(new MemberCall.ListMembers(), SHORT_CALL));
        } catch (NodeException silent) {
            return Optional.empty();
        }
    }

    /** The state of a controller; empty when it does not answer. */
    Optional<State> state(int i) {
        return members(i).flatMap(list -> {
            boolean complete = list.size() == CONTROLLERS;
            State own = null;
            for (JsonNode member : list) {
                complete &= member.path("connected").asBoolean()
                        && member.path("note").asText().isEmpty();
                if (member.path("id").asText().equals(NetworkHome.controllerName(i))) {
                    own = new State(
                            member.path("index").asLong(),
                            member.path("checksum").asText(),
                            member.path("leader").asBoolean(),
                            true);
                }
            }
            return own == null
                    ? Optional.empty()
                    : Optional.of(new State(own.index(), own.checksum(), own.leads(), complete));
        });
    }

    /** The states of those controllers that follow the leader and reach all others. */
    List<State> states() {
        return IntStream.range(0, CONTROLLERS)
                .mapToObj(this::state)
                .flatMap(Optional::stream)
                .filter(State::complete)
                .toList();
    }

    /** The newest change of each controller that follows the leader. */
    List<Long> indexes() {
        return states().stream().map(State::index).toList();
    }

    /** Whether all controllers have the same model and one of them leads. */
    public boolean equal() {
        List<State> states = states();
        return states.size() == CONTROLLERS
                && states.stream().filter(State::leads).count() == 1
                && states.stream().map(State::index).distinct().count() == 1
                && states.stream().map(State::checksum).distinct().count() == 1;
    }

    /** The controller that leads by its own account. */
    int leader() {
        int[] found = {-1};
        await("a leader is elected", START, () -> {
            found[0] = IntStream.range(0, CONTROLLERS)
                    .filter(i -> controllers[i].alive()
                            && state(i).filter(State::leads).isPresent())
                    .findFirst()
                    .orElse(-1);
            return found[0] >= 0;
        });
        return found[0];
    }

    /** Makes a controller the leader, through that controller itself. */
    public void lead(int i) {
        call(i, new MemberCall.TransferLeadership(NetworkHome.controllerName(i)));
    }

    /** @throws BenchException when the condition does not hold in time */
    public static void await(String what, Duration limit, BooleanSupplier condition) {
        long until = System.nanoTime() + limit.toNanos();
        while (!holds(condition)) {
            if (System.nanoTime() > until) {
                throw new BenchException("gave up after " + limit.toSeconds() + " s waiting until " + what);
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    private static boolean holds(BooleanSupplier condition) {
        try {
            return condition.getAsBoolean();
        } catch (NodeException | ManagementException notYet) {
            return false;
        }
    }

    @Override
    public void close() {
        end();
        Runtime.getRuntime().removeShutdownHook(stop);
    }

    private void end() {
        for (AutoCloseable other : others) {
            try {
                other.close();
            } catch (Exception e) {
                throw new BenchException("a process did not exit: " + Cause.text(e), e);
            }
        }
        for (RunningProcess controller : controllers) {
            if (controller != null) {
                controller.resume();
                controller.kill();
            }
        }
        cables.ifPresent(Cables::close);
    }
}
