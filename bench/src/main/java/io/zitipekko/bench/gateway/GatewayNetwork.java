package io.zitipekko.bench.gateway;

import static io.zitipekko.bodies.json.SharedMapper.JSON;

import com.nimbusds.jose.JOSEException;
import io.zitipekko.bench.Setting;
import io.zitipekko.bench.control.BenchProvider;
import io.zitipekko.bench.process.Launcher;
import io.zitipekko.bench.process.RunningProcess;
import io.zitipekko.local.LocalNetwork;
import io.zitipekko.transport.address.FreePorts;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.pki.AlternativeNames;
import io.zitipekko.transport.pki.CertificateAuthority;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.pki.KeyPairs;
import io.zitipekko.transport.tls.SystemRoots;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import javax.net.ssl.SSLContext;
import javax.security.auth.x500.X500Principal;

/**
 * A server with a heap of 512 MiB, and a host with one web app. Browsers reach it through the gateway, or through
 * oauth2-proxy in front of {@code tunnel proxy}.
 */
final class GatewayNetwork implements AutoCloseable {
    private static final String NAME = "net.example.com";
    private static final String NAVIGATION = "Accept: text/html\r\n";
    private static final String SERVER = "server";

    final int port = FreePorts.neighbors(3);
    final int tunnelPort = port + 1;
    final String gateway = "https://app." + NAME + ":" + port;
    final String rival = "https://app." + NAME + ":" + (port + 2);
    final Path certificate;

    private final BenchApp app = new BenchApp();
    private final BenchProvider provider = new BenchProvider();
    private final Deque<RunningProcess> processes = new ArrayDeque<>();
    private final Path folder;
    private final Launcher launcher;
    private final SSLContext tls;

    GatewayNetwork(Setting setting) throws IOException, JOSEException {
        folder = Files.createDirectories(setting.folder().resolve("gateway"));
        Launcher all = setting.launcher();
        launcher = new Launcher(all.script(), folder, all.javaOptions(), all.wrappers(), all.environment())
                .with(Map.of("ZITI_CONFIG_DIR", file("login")))
                .withOption(SERVER, "-Xmx512m");
        CertificateAuthority ca = CertificateAuthority.selfSignedRoot(
                new X500Principal("CN=bench"), KeyPairs.p256(), "bench", Duration.ofDays(90));
        KeyPair keys = KeyPairs.p256();
        X509Certificate leaf = ca.issueServer(
                CertificateSubject.of(
                        NAME, keys.getPublic(), AlternativeNames.hosts(List.of(NAME, "*." + NAME), List.of())),
                Duration.ofDays(60));
        certificate = Files.writeString(
                folder.resolve("public.pem"),
                Pem.write(List.of(leaf, ca.certificate())) + Pem.write(keys.getPrivate()));
        tls = SystemRoots.tls(SystemRoots.under(List.of(ca.certificate())));
    }

    /** Returns the server. */
    RunningProcess start() throws IOException {
        String[] command = {"server", "--home=" + file("home"), "--address=localhost:" + port, "--router-port=" + port};
        serve(SERVER, "The server is running", command).close();
        Files.delete(folder.resolve(SERVER + ".log"));
        Files.writeString(
                folder.resolve("home/controller.yml"),
                "public: {address: '%s:%s', cert: '%s', key: '%3$s'}\n".formatted(NAME, port, certificate),
                StandardOpenOption.APPEND);
        RunningProcess server = serve(SERVER, "The server is running", command);
        command("sso", "add", "bench", "--issuer", provider.issuer(), "--client-id", "ziti", "--anyone", "--no-trial");
        for (String name : List.of("client", "host")) {
            command("edge", "create", "identity", name, "-o", file(name + ".jwt"));
            command("enroll", file(name + ".jwt"), "-o", file(name + ".json"));
        }
        command("expose", "app", "--on", "host", "--to", Integer.toString(app.port()), "--allow", "#all", "--web");
        serve("host", "hosting service app", "tunnel", "host", "-i", file("host.json"));
        serve("client", ":" + tunnelPort, "tunnel", "proxy", "app:" + tunnelPort, "-i", file("client.json"));
        return server;
    }

    private RunningProcess serve(String role, String ready, String... command) {
        RunningProcess process = launcher.start(role, command);
        processes.push(process);
        awaitLog(process, ready);
        return process;
    }

    private void awaitLog(RunningProcess process, String text) {
        LocalNetwork.awaitUntil(process.role() + " says '" + text + "'", () -> {
            process.requireAlive();
            try {
                return Files.readString(folder.resolve(process.role() + ".log")).contains(text);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private void command(String... words) {
        launcher.start("commands", words).awaitSuccess();
    }

    private String file(String name) {
        return folder.resolve(name).toString();
    }

    HttpConnection connect(String origin, String cookie) throws IOException {
        return new HttpConnection(tls, origin, cookie);
    }

    /** Returns the person's cookie for the app. */
    String logIn(String person) throws IOException {
        String portal = "https://" + NAME + ":" + port;
        HttpConnection.Response sent = get(gateway + "/", "");
        try (HttpConnection connection = connect(portal, "")) {
            connection.send("GET", "/edge/management/v1/sso/providers", "");
            String network = JSON.readTree(connection.expect(200).body())
                    .at("/data/0/network")
                    .asText();
            connection.send(
                    "POST",
                    "/portal/data/session",
                    post(provider.idToken(person, "ziti1.portal." + network + ".." + UUID.randomUUID())));
            connection.send(
                    "POST",
                    "/portal/data/apps/app/login",
                    post(JSON.readTree(connection.expect(200).body())
                            .at("/data/token")
                            .asText()));
            String ticket = get(sent.field("Location"), connection.expect(200).cookies())
                    .field("Location");
            return get(ticket, sent.cookies()).cookies();
        }
    }

    private static String post(String bearer) {
        return "Authorization: Bearer " + bearer + "\r\nContent-Length: 0\r\n";
    }

    private HttpConnection.Response get(String url, String cookie) throws IOException {
        try (HttpConnection connection = connect(url, cookie)) {
            connection.send("GET", url.substring(url.indexOf('/', "https://".length())), NAVIGATION);
            return connection.expect(302);
        }
    }

    /** Starts oauth2-proxy, and returns a person's cookie for it. It keeps its defaults, but logs no request. */
    String startRival() throws IOException {
        RunningProcess process = new Launcher(Path.of("oauth2-proxy"), folder, Map.of())
                .start(
                        "oauth2-proxy",
                        "--provider=oidc",
                        "--oidc-issuer-url=" + provider.issuer(),
                        "--oidc-email-claim=sub",
                        "--client-id=ziti",
                        "--client-secret=bench",
                        "--cookie-secret=" + UUID.randomUUID().toString().substring(0, 32),
                        "--email-domain=*",
                        "--request-logging=false",
                        "--https-address=127.0.0.1:" + URI.create(rival).getPort(),
                        "--tls-cert-file=" + certificate,
                        "--tls-key-file=" + certificate,
                        "--upstream=http://127.0.0.1:" + tunnelPort);
        processes.push(process);
        awaitLog(process, "Cookie settings");
        LocalNetwork.awaitUntil(
                "oauth2-proxy listens",
                () -> FreePorts.obstacle(URI.create(rival).getPort()).isPresent());
        HttpConnection.Response sent = get(rival + "/oauth2/start", "");
        return get(
                        rival + "/oauth2/callback?code=a&"
                                + sent.field("Location").replaceFirst(".*(state=[^&]*).*", "$1"),
                        sent.cookies())
                .cookies();
    }

    @Override
    public void close() throws IOException {
        processes.forEach(RunningProcess::close);
        provider.close();
        app.close();
    }
}
