package io.zitipekko.claims;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.controller.ControllerContext;
import io.zitipekko.actors.controller.login.NetworkCa;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.type.ConfigTypes;
import io.zitipekko.actors.model.type.Configs;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.router.datamodel.RouterDataModel;
import io.zitipekko.local.LocalNetwork;
import io.zitipekko.local.NetworkHome;
import io.zitipekko.node.controller.StoreCopy;
import io.zitipekko.overlay.Commands;
import io.zitipekko.overlay.MiniOverlay;
import io.zitipekko.overlay.PublicNames;
import io.zitipekko.overlay.WebClient;
import io.zitipekko.overlay.WebServer;
import io.zitipekko.provider.FakeProvider;
import io.zitipekko.sdk.ZitiIdentityFile;
import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.identity.LoginNonce;
import io.zitipekko.transport.identity.TestPki;
import io.zitipekko.transport.identity.TrustAnchors;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.pki.AlternativeNames;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.pki.Csr;
import io.zitipekko.transport.tls.SslContexts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.PublicKey;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.net.ServerSocketFactory;
import javax.net.ssl.SSLContext;

/** The real side of a run: a controller with a public name, and a router whose tunneler hosts the {@link #targets}. */
final class Network implements AutoCloseable {
    static final String ROUTER = NetworkHome.routerName(0);

    private static final String OPERATOR = "operator";
    private static final String OPERATORS_PASSWORD = "the-password-of-the-operator";

    final FakeProvider provider = new FakeProvider();
    final List<WebServer> targets = new ArrayList<>();
    final MiniOverlay overlay;
    /** The words of each command that has run, and each request with its method, for {@link Coverage}. */
    final Set<String> used = ConcurrentHashMap.newKeySet();

    private final TestPki publicCa = new TestPki("public");
    private final LocalNetwork nodes;
    private final TrustAnchors trust;
    private final String marker;
    private Api nobody;
    private int starts;

    Network() {
        provider.keys.addEc("quick");
        try {
            while (targets.size() < 3) {
                targets.add(new WebServer(ServerSocketFactory.getDefault()));
            }
            overlay = MiniOverlay.empty(1, home -> PublicNames.add(home, publicCa, "{}"));
            nodes = overlay.network();
            Path file = nodes.home().routerFile(0);
            Files.writeString(
                    file,
                    Files.readString(file)
                            .replace("\nlisteners:\n", "\nlisteners:\n  - {binding: tunnel, options: {mode: host}}\n"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        trust = nodes.enrollIdentity("marker").trust();
        marker = overlay.identityId("marker");
        nobody = api(SslContexts.anonymousClient(trust));
        addOperator();
        nodes.enrollRouter(0, true);
        nodes.startRouter(0);
    }

    int port() {
        return nodes.home().controllerPort(0);
    }

    Api api(SSLContext tls) {
        return new Api(tls, port(), used);
    }

    Api api(ZitiIdentityFile client) {
        return api(SslContexts.client(Identity.load(client.identityConfig().orElseThrow())));
    }

    Api nobody() {
        return nobody;
    }

    /** How often the controller has been started again, which ends all connections. */
    int starts() {
        return starts;
    }

    WebClient browser() {
        return PublicNames.browser(publicCa, port());
    }

    ControllerContext controller() {
        return nodes.controller().context();
    }

    /** The steps read ids here, as an administrator would in a list. No claim is judged by it. */
    ModelView view() {
        return controller().model().view();
    }

    Instant now() {
        return overlay.clock().instant();
    }

    void pass(Duration time) {
        overlay.clock().advance(time);
    }

    Path folder() {
        return nodes.home().folder();
    }

    Path write(String name, String text) {
        try {
            return Files.writeString(folder().resolve(name), text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Path dataDirectory() {
        return folder().resolve("controller");
    }

    /** Runs a command of the administrator. Its words are separated by spaces, and {@code ''} is an empty one. */
    Commands.Result attempt(String line) {
        used.add(line);
        return overlay.commands()
                .attempt(Stream.of(line.split(" +"))
                        .map(word -> word.equals("''") ? "" : word)
                        .toArray(String[]::new));
    }

    /** The output of a command that must succeed. */
    String run(String line) {
        Commands.Result result = attempt(line);
        assertThat(result.code()).as(() -> line + ": " + result).isZero();
        return result.out();
    }

    Api.Caller administrator() {
        return nobody.legacy(overlay.commands().login().token());
    }

    /** The problems and warnings of a network file that has only these tests. */
    String findings(List<String> tests) {
        JsonNode plan = administrator()
                .post(
                        Api.MANAGEMENT + "network/plan",
                        tests.stream()
                                .map(test -> "'" + test + "'")
                                .collect(
                                        Collectors.joining(",", "{'all':true,'file':{'name':'tests','tests':[", "]}}")))
                .data();
        return plan.path("problems").toString() + plan.path("warnings");
    }

    /** The default administrator's password ends with a provider's admin group. */
    private void addOperator() {
        ObjectNode identity = JsonNodeFactory.instance
                .objectNode()
                .put("name", OPERATOR)
                .put("type", "Default")
                .put("isAdmin", true);
        ObjectNode password = JsonNodeFactory.instance
                .objectNode()
                .put("method", "updb")
                .put(
                        "identityId",
                        overlay.management()
                                .create("identities", identity)
                                .path("id")
                                .asText())
                .put("username", OPERATOR)
                .put("password", OPERATORS_PASSWORD);
        overlay.management().create("authenticators", password);
    }

    /** A jump of the clock and a restore end the administrator's session. */
    void logInAgain() {
        run("edge login %s -u %s -p %s -y --no-oidc".formatted(nodes.home().apiUrl(), OPERATOR, OPERATORS_PASSWORD));
    }

    /**
     * Stops the nodes, and starts them with this data directory in place of the controller's.
     *
     * @param withFormer whether the controller's stays beside it
     */
    void restart(Path data, boolean withFormer) throws IOException {
        nodes.stopRouter(0);
        nodes.stopController();
        Path former = dataDirectory().resolveSibling(dataDirectory().getFileName() + ".old");
        StoreCopy.delete(former);
        Files.move(dataDirectory(), former);
        if (!withFormer) {
            StoreCopy.delete(former);
        }
        Files.move(data, dataDirectory());
        nodes.startController();
        nodes.startRouter(0);
        starts++;
        nobody = api(SslContexts.anonymousClient(trust));
        logInAgain();
    }

    /** Waits until the router has every change so far, and hosts what it may. It gets the changes in their order. */
    void settle() {
        String name = "marker-" + view().index();
        administrator()
                .call("PATCH", Api.MANAGEMENT + "identities/" + marker, "{'name':'" + name + "'}")
                .data();
        RouterDataModel atRouter = nodes.router(0).running().model();
        await("the router has each change, and hosts its services")
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(5))
                .atMost(MiniOverlay.PATIENCE)
                .until(() -> atRouter.identity(new IdentityId(marker))
                                .filter(identity -> identity.name().equals(name))
                                .isPresent()
                        && view().all(Services.TYPE).stream()
                                .filter(service -> !service.name().equals(SshHost.SERVICE))
                                .allMatch(service -> isHosted(service) == routerMayHost(service)));
    }

    boolean isHosted(Service service) {
        return !controller().fabric().terminators(service.id()).isEmpty();
    }

    private boolean routerMayHost(Service service) {
        ModelView view = view();
        IdentityId router = view.find(Identities.TYPE, Identities.BY_NAME, ROUTER)
                .orElseThrow()
                .id();
        return hostConfig(service).isPresent() && view.policies().allows(router, service.id(), PolicyType.BIND);
    }

    Optional<Service> service(String name) {
        return view().find(Services.TYPE, Services.BY_NAME, name);
    }

    private Optional<JsonNode> hostConfig(Service service) {
        return service.configs().stream()
                .flatMap(id -> view().get(Configs.TYPE, id).stream())
                .filter(config -> view().get(ConfigTypes.TYPE, config.configTypeId())
                        .filter(type -> type.name().equals("host.v1"))
                        .isPresent())
                .map(config -> (JsonNode) config.data())
                .findFirst();
    }

    /** The number of the one target to which a service leads. Empty for a subnet, and for SSH. */
    Optional<Integer> target(Service service) {
        return hostConfig(service)
                .flatMap(config -> IntStream.range(0, targets.size())
                        .filter(each ->
                                targets.get(each).port() == config.path("port").asInt())
                        .boxed()
                        .findFirst());
    }

    String nonce(LoginNonce.Purpose purpose, Optional<PublicKey> key) {
        return LoginNonce.of(purpose, NetworkCa.of(controller().settings()).own(), key)
                .fresh();
    }

    static String csr(KeyPair keys) {
        Csr csr = Csr.create(CertificateSubject.commonName("device"), AlternativeNames.NONE, keys);
        return JsonNodeFactory.instance.objectNode().put("clientCsr", csr.pem()).toString();
    }

    ZitiIdentityFile identityFile(String chain, KeyPair keys) {
        return nodes.keepIdentity("last", Pem.certificates(chain), keys.getPrivate());
    }

    @Override
    public void close() {
        overlay.close();
        provider.close();
        for (WebServer target : targets) {
            try {
                target.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
