package io.zitipekko.local;

import static io.zitipekko.bodies.json.SharedMapper.JSON;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.controller.status.LinkStatus;
import io.zitipekko.config.ControllerConfigReader;
import io.zitipekko.config.RouterConfigReader;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.node.NodeException;
import io.zitipekko.node.controller.ControllerInit;
import io.zitipekko.node.controller.ControllerNode;
import io.zitipekko.node.router.RouterEnrollment;
import io.zitipekko.node.router.RouterNode;
import io.zitipekko.sdk.ZitiIdentityFile;
import io.zitipekko.sdk.enroll.Enrollment;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.text.SavedText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BooleanSupplier;

/**
 * A controller and routers in this process, started from real node files in a {@link NetworkHome}. Each node can be
 * stopped and started again, as the scenario tests do. Methods that use the management API also work for nodes in other
 * processes. Blocks. After a log-in, several threads may handle different routers, identities and services; all other
 * methods are for a single thread.
 */
public final class LocalNetwork implements AutoCloseable, NetworkNodes {
    private static final int MAX_PEM = 16 << 20;
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final NetworkHome home;
    private final Clock clock;
    private final Map<Integer, RouterNode> routers = new ConcurrentSkipListMap<>();
    private @org.jspecify.annotations.Nullable ControllerNode controller;
    private @org.jspecify.annotations.Nullable ManagementClient management;

    public LocalNetwork(NetworkHome home) {
        this(home, Clock.systemUTC());
    }

    /** @param clock clock of all nodes */
    public LocalNetwork(NetworkHome home, Clock clock) {
        this.home = home;
        this.clock = clock;
    }

    public NetworkHome home() {
        return home;
    }

    /** Creates the store with its administrator. Call it once, before the first start. */
    public void init(String user, String password) {
        await(ControllerInit.init(
                ControllerConfigReader.read(home.controllerFile(), clock),
                user,
                password,
                ControllerInit.DEFAULT_NAME,
                clock));
    }

    @Override
    public void startNew(String user, String password) {
        startNewController(user, password);
    }

    @Override
    public boolean startAgain(String user, String password) {
        startController();
        return true;
    }

    @Override
    public void runRouter(int i) {
        startRouter(i);
    }

    /** Does the work of {@link #init} and {@link #startController} in half the time. */
    public void startNewController(String user, String password) {
        controller = await(ControllerNode.startNew(
                ControllerConfigReader.read(home.controllerFile(), clock), user, password, clock));
    }

    public void startController() {
        controller = await(ControllerNode.start(ControllerConfigReader.read(home.controllerFile(), clock), clock));
    }

    public void stopController() {
        if (controller != null) {
            await(controller.stop());
            controller = null;
        }
    }

    public ControllerNode controller() {
        if (controller == null) {
            throw new IllegalStateException("the controller is not running");
        }
        return controller;
    }

    /** Logs in. The following calls use this administrator. */
    public ManagementClient login(String user, String password) {
        String ca = read(home.authorities());
        management = new ManagementClient(home.apiUrl(), ManagementClient.login(home.apiUrl(), ca, user, password), ca);
        return management;
    }

    public ManagementClient management() {
        if (management == null) {
            throw new IllegalStateException("not logged in");
        }
        return management;
    }

    /** Creates a router at the controller and enrolls it. */
    public void enrollRouter(int i) {
        enrollRouter(i, false);
    }

    public void enrollRouter(int i, boolean tunneler) {
        ObjectNode body =
                JSON.createObjectNode().put("name", NetworkHome.routerName(i)).put("isTunnelerEnabled", tunneler);
        body.set("roleAttributes", texts(NetworkHome.routerAttribute(i), "public"));
        String id = management().create("edge-routers", body).path("id").asText();
        String jwt =
                management().get("edge-routers/" + id).path("enrollmentJwt").asText();
        RouterEnrollment.enroll(RouterConfigReader.readForEnrollment(home.routerFile(i)), jwt);
    }

    public RouterNode startRouter(int i) {
        RouterNode node = await(
                RouterNode.start(RouterConfigReader.readForRun(home.routerFile(i), new ArrayList<>(), clock), clock));
        routers.put(i, node);
        return node;
    }

    public RouterNode router(int i) {
        return Objects.requireNonNull(routers.get(i), "router " + i + " was not started");
    }

    public void stopRouter(int i) {
        await(router(i).stop());
    }

    /** Waits until all routers are connected to the controller and to each other. */
    @Override
    public void awaitMesh() {
        awaitUntil(
                "every router is connected and linked",
                () -> routers.values().stream()
                                .allMatch(r ->
                                        !r.running().connections().connected().isEmpty()
                                                && (r.running().edge().isEmpty()
                                                        || r.running()
                                                                        .model()
                                                                        .position()
                                                                        .index()
                                                                > 0)
                                                && r.running().links().size() >= routers.size() - 1)
                        && controllerSees(routers.size()));
    }

    /** A controller also lists failed links for a while, and two routers may have dialed each other. */
    static long linkedPairs(List<LinkStatus> links) {
        return links.stream()
                .filter(link -> link.state() == LinkStatus.State.CONNECTED)
                .map(link -> Set.of(link.source(), link.dest()))
                .distinct()
                .count();
    }

    private boolean controllerSees(int expected) {
        return controller != null
                && linkedPairs(controller.context().fabric().links()) >= expected * (expected - 1) / 2
                && controller.context().model().view().all(io.zitipekko.actors.model.type.EdgeRouters.TYPE).stream()
                                .filter(r -> controller
                                        .context()
                                        .fabric()
                                        .router(r.id())
                                        .isPresent())
                                .count()
                        >= expected;
    }

    /** Creates and enrolls an identity. {@link NetworkHome#identityFile} names its file. */
    public ZitiIdentityFile enrollIdentity(String name, String... attributes) {
        ObjectNode body =
                JSON.createObjectNode().put("name", name).put("type", "Default").put("isAdmin", false);
        body.set("roleAttributes", texts(attributes));
        body.putObject("enrollment").put("ott", true);
        String id = management().create("identities", body).path("id").asText();
        String jwt = management()
                .get("identities/" + id)
                .path("enrollment")
                .path("ott")
                .path("jwt")
                .asText();
        return kept(name, Enrollment.withOneTimeToken(jwt));
    }

    /**
     * Writes an identity file from a certificate, its issuers and its key. {@link NetworkHome#identityFile} names the
     * file.
     */
    public ZitiIdentityFile keepIdentity(String name, List<X509Certificate> chain, PrivateKey key) {
        return kept(
                name,
                new ZitiIdentityFile(
                        List.of(URI.create(home.apiUrl())),
                        List.of(),
                        "pem:" + Pem.write(chain),
                        "pem:" + Pem.write(key),
                        "pem:" + read(home.authorities())));
    }

    private ZitiIdentityFile kept(String name, ZitiIdentityFile identity) {
        try {
            Files.createDirectories(home.identityFile(name).getParent());
            identity.write(home.identityFile(name));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + home.identityFile(name) + ": " + Explanation.of(e), e);
        }
        return identity;
    }

    /** Creates a service. Returns its id. */
    public String createService(String name, boolean encrypted, String... attributes) {
        ObjectNode body = JSON.createObjectNode().put("name", name).put("encryptionRequired", encrypted);
        body.set("roleAttributes", texts(attributes));
        return management().create("services", body).path("id").asText();
    }

    public void turnDirectPaths(boolean on) {
        management().call("PUT", "direct-paths", JSON.createObjectNode().put("enabled", on));
    }

    /** Creates a policy of one of the three kinds. Returns its id. */
    public String createPolicy(String collection, String name, String type, List<String> left, List<String> right) {
        ObjectNode body = JSON.createObjectNode().put("name", name).put("semantic", "AnyOf");
        switch (collection) {
            case "service-policies" -> {
                body.put("type", type);
                body.set("identityRoles", texts(left.toArray(String[]::new)));
                body.set("serviceRoles", texts(right.toArray(String[]::new)));
            }
            case "edge-router-policies" -> {
                body.set("identityRoles", texts(left.toArray(String[]::new)));
                body.set("edgeRouterRoles", texts(right.toArray(String[]::new)));
            }
            case "service-edge-router-policies" -> {
                body.set("serviceRoles", texts(left.toArray(String[]::new)));
                body.set("edgeRouterRoles", texts(right.toArray(String[]::new)));
            }
            default -> throw new IllegalArgumentException("collection: '" + collection + "' (expected: a policy type)");
        }
        return management().create(collection, body).path("id").asText();
    }

    /** Waits for a condition that other threads fulfill. @throws NodeException when it takes too long */
    public static void awaitUntil(String what, BooleanSupplier condition) {
        awaitUntil(what, TIMEOUT, condition);
    }

    public static void awaitUntil(String what, Duration patience, BooleanSupplier condition) {
        Polling.until(what, patience, condition);
    }

    /** Stops everything, routers first. */
    @Override
    public void close() {
        List<CompletableFuture<?>> stopping = new ArrayList<>();
        routers.values().forEach(r -> stopping.add(r.stop().toCompletableFuture()));
        await(CompletableFuture.allOf(stopping.toArray(CompletableFuture[]::new)));
        routers.clear();
        stopController();
    }

    private static ArrayNode texts(String... items) {
        ArrayNode out = JSON.createArrayNode();
        for (String s : items) {
            out.add(s);
        }
        return out;
    }

    private static String read(java.nio.file.Path file) {
        try {
            return SavedText.readAscii(file, MAX_PEM);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file + ": " + Explanation.of(e), e);
        }
    }

    private static <T> T await(CompletionStage<T> work) {
        try {
            return work.toCompletableFuture().join();
        } catch (CompletionException e) {
            Throwable cause = Cause.of(e);
            throw new NodeException(Explanation.of(cause), cause);
        }
    }
}
