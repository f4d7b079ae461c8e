package io.zitipekko.command.quickstart.company;

import static io.zitipekko.bodies.json.SharedMapper.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.nimbusds.jose.JOSEException;
import io.zitipekko.command.Passwords;
import io.zitipekko.local.ServerHome;
import io.zitipekko.pki.PkiFolder;
import io.zitipekko.sdk.http.HttpAnswer;
import io.zitipekko.sdk.http.HttpsCalls;
import io.zitipekko.sdk.socket.ZitiSockets;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.identity.LoginNonce;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.pki.AlternativeNames;
import io.zitipekko.transport.pki.CertificateAuthority;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.pki.KeyPairs;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.tls.SslContexts;
import java.io.Closeable;
import java.io.IOException;
import java.io.PrintStream;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Sets up a small company with the commands that an administrator would type, so that its history has only what has happened. Everything
 * listens on loopback, and nothing outlives the process.
 */
public final class SampleCompany {
    /** Browsers take every name below localhost for loopback. */
    private static final String NAME = "company.localhost";

    private static final String LIMITS =
            "The sample is for the browser alone. No device can join, and 'office' hosts only its two services.";
    private static final int MAX_RESPONSE_SIZE = 1 << 20;
    private static final Pattern TOKEN = Pattern.compile("eyJ[\\w.-]+");

    private final Path folder;
    private final int port;
    private final String url;
    private final OwnCommands commands;
    private final StopSignal stop;
    private final PrintStream out = Invocation.out();

    /** @param folder is empty */
    public SampleCompany(Path folder, int port, StopSignal stop) {
        this.stop = stop;
        this.folder = folder;
        this.port = port;
        this.url = "https://" + NAME + ":" + port;
        this.commands = new OwnCommands(folder.resolve("logins"));
    }

    /**
     * Returns when the company has stopped. A signal during the start takes effect after the current step.
     *
     * @param once whether to stop right after the start
     * @param ready runs when the company waits for its visitor
     */
    public void run(boolean once, Runnable ready) {
        try (ExampleProvider login = new ExampleProvider(url + "/dashboard/", tour(), LIMITS);
                LoopbackSite wiki = SampleWiki.start();
                LoopbackSite reports = new LoopbackSite();
                commands) {
            reports.on("/", exchange -> LoopbackSite.reply(exchange, 200, "text/plain", "All is well.\n"));
            out.println("Starting a sample company in " + folder + ". It is gone when you stop it.");
            startServer();
            if (!goesOnAfter("a server")) {
                return;
            }
            addPeople(login);
            if (!goesOnAfter("four people in groups, with a trial login")) {
                return;
            }
            addServices(wiki.address(), reports.address());
            if (!goesOnAfter("the machine 'office', with the TCP service 'reports' and the web app 'wiki'")) {
                return;
            }
            monitor();
            askAsDave(login);
            if (!goesOnAfter("a connection from the machine 'monitor', and a request from dave")) {
                return;
            }
            if (once) {
                out.println("The company has started, and stops now. For the tour, leave out --once.");
                return;
            }
            invite();
            ready.run();
            stop.await();
        } catch (IOException | JOSEException e) {
            throw new CommandFailure("the sample company cannot be set up: " + Explanation.of(e), e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean goesOnAfter(String step) {
        if (stop.hasCome()) {
            return false;
        }
        out.println("  " + step);
        return true;
    }

    private List<String> tour() {
        return List.of(
                "In the dashboard, click 'Log in with example', and choose alice. A request from dave is waiting.",
                "In a private window, log in to " + url + "/portal/ as bob, and ask for the wiki.",
                "In the dashboard, approve bob's request under 'Requests and grants'.",
                "In the portal, open the wiki under 'Services'. It holds a live connection.",
                "In the dashboard, end bob's grant, and watch that connection close.",
                "Find each of these steps under 'Activity'.");
    }

    private void startServer() throws IOException {
        ServerHome home = new ServerHome(folder.resolve("server"));
        Closeable lock = home.lock();
        try (lock) {
            home.create(TransportAddress.parse("tls:localhost:" + port), port, Passwords.random());
        }
        KeyPair keys = KeyPairs.p256();
        Duration life = Duration.ofDays(365);
        CertificateAuthority ca = CertificateAuthority.selfSignedRoot(
                CertificateSubject.commonName("Sample company"), KeyPairs.p256(), NAME, life);
        X509Certificate leaf = ca.issueServer(
                CertificateSubject.of(
                        NAME, keys.getPublic(), AlternativeNames.hosts(List.of(NAME, "*." + NAME), List.of())),
                life.minusDays(1));
        Path certificate = home.folder().resolve("public.pem");
        PkiFolder.write(certificate, Pem.write(leaf) + Pem.write(keys.getPrivate()), "rw-------");
        Files.writeString(
                home.controllerFile(),
                """

        public: {address: '%s:%s', interface: '%s:%2$s', cert: %s, key: %4$s}
        backup: {enabled: false}
        """.formatted(NAME, port, LoopbackSite.HOST, TextNode.valueOf(certificate.toString())),
                StandardOpenOption.APPEND);
        // A real team moves this key offline.
        Files.delete(home.folder().resolve("pki/root-ca/keys/root-ca.key"));
        commands.start("The server is running", "server --hardened --home %s", home.folder());
        commands.run("edge update auth-policy default --primary-cert-expired-allowed=false");
        commands.run("api PUT company -f %s", "name=Sample company");
    }

    private void addPeople(ExampleProvider login) {
        commands.run(
                "sso add example --issuer %s --client-id %s --domain %s --admin-group admins --login-period 12h --no-trial",
                login.issuer(), ExampleProvider.CLIENT, Account.DOMAIN);
        Account.ALL.forEach(account ->
                commands.run("sso prepare %s --group %s", account.address(), String.join(",", account.groups())));
    }

    private void addServices(String wiki, String reports) throws IOException {
        Path office = enroll("office", commands.run("invite office"));
        commands.start("", "tunnel host -i %s --allow-target %s", office, wiki + "," + reports);
        String access = " --allow group:engineering --requesters group:support --approvers group:leads";
        commands.run("expose reports --on office --to %s --port 80" + access, reports);
        commands.run("expose wiki --on office --to %s --port 80 --web --no-web-trial" + access, wiki);
        commands.await("status");
    }

    private void monitor() throws IOException {
        Path monitor = enroll("monitor", commands.run("invite monitor"));
        commands.run("expose reports --add --allow monitor");
        try (ZitiSockets ziti = ZitiSockets.connect(monitor);
                Socket socket = ziti.dial("reports")) {
            socket.getOutputStream().write("GET / HTTP/1.0\r\n\r\n".getBytes(StandardCharsets.UTF_8));
            socket.getInputStream().readAllBytes();
        }
    }

    /** He logs in to the portal and asks there, as his browser would. */
    private void askAsDave(ExampleProvider login) throws IOException, JOSEException, InterruptedException {
        String cas = Files.readString(folder.resolve("server/pki/root-ca/certs/root-ca.cert"));
        String nonce = LoginNonce.of(LoginNonce.Purpose.PORTAL, Pem.certificates(cas), Optional.empty())
                .fresh();
        HttpsCalls portal =
                new HttpsCalls(SslContexts.anonymousClientOfControllers(cas), Duration.ofMinutes(1), MAX_RESPONSE_SIZE);
        String session = post(portal, "session", login.idToken(Account.DAVE, nonce), JSON.createObjectNode())
                .path("token")
                .asText();
        String service = JSON.readTree(commands.run("api GET %s", "services?filter=name=\"reports\""))
                .findPath("data")
                .path(0)
                .path("id")
                .asText();
        post(
                portal,
                "requests",
                session,
                JSON.createObjectNode()
                        .put("service", service)
                        .put("durationSeconds", 7200)
                        .put("reason", "A customer asks for last month's figures"));
    }

    private JsonNode post(HttpsCalls portal, String path, String token, JsonNode body)
            throws IOException, InterruptedException {
        HttpAnswer answer = portal.sendAndWait(
                "POST",
                URI.create("https://localhost:" + port + "/portal/data/" + path),
                Map.of("Authorization", "Bearer " + token, "Content-Type", "application/json"),
                body.toString());
        if (answer.status() / 100 != 2) {
            throw new IOException("the portal has refused dave: " + answer.body());
        }
        return JSON.readTree(answer.body()).path("data");
    }

    /** @return the identity file */
    private Path enroll(String name, String invitation) throws IOException {
        Path home = folder.resolve(name);
        commands.run(
                "up %s --enroll-only --home %s",
                TOKEN.matcher(invitation).results().findFirst().orElseThrow().group(), home);
        try (Stream<Path> files = Files.list(home.resolve("identities"))) {
            return files.filter(file -> file.toString().endsWith(".json"))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private void invite() {
        out.printf("%nOpen %s/dashboard/%n", url);
        out.println("No public CA signs a certificate for localhost, so your browser warns, and again for the wiki.");
        out.println("Click 'Advanced' there, and go on to the site. Both sites are on this machine.");
        out.println();
        List<String> steps = tour();
        IntStream.range(0, steps.size()).forEach(step -> out.println("  " + (step + 1) + ". " + steps.get(step)));
        out.println();
        out.println(LIMITS);
        out.println("To try commands or your own services, run the quickstart without --company.");
        out.println("Ctrl-C stops the company.");
    }
}
