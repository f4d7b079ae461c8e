package io.zitipekko.command.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.zitipekko.actors.tunneler.namespace.Host;
import io.zitipekko.actors.tunneler.namespace.Lab;
import io.zitipekko.command.Main;
import io.zitipekko.command.up.LineCommands;
import io.zitipekko.overlay.Jvm;
import io.zitipekko.overlay.Running;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The recipes of docs/guides/ci.md, with a real kube-apiserver and an imitation of GitHub and GitLab. */
@Tag("nightly")
final class JobsIT {
    private static final Duration PATIENCE = Duration.ofSeconds(120);
    private static final String FORGE = "https://10.0.0.1:4443";
    private static final String CLUSTER = "https://10.0.0.1:6443";
    private static final List<String> GITHUB = List.of(
            "ACTIONS_ID_TOKEN_REQUEST_URL=" + FORGE + "/idtoken?api-version=2.0",
            "ACTIONS_ID_TOKEN_REQUEST_TOKEN=asking");

    private static final String KEYS = """
            openssl req -x509 -newkey rsa:2048 -nodes -keyout tls.key -out tls.pem -subj /CN=lab -addext subjectAltName=IP:10.0.0.1
            openssl genrsa -out forge.key 2048
            openssl genrsa -out accounts.key 2048
            echo 'admin,admin,1,system:masters' >users.csv""";

    /** An echo at 7000, and the keys and tokens of both platforms. */
    private static final String SERVERS = """
            exec python3 -uc '
            import base64, http.server, json, socketserver, ssl, subprocess, threading, time, urllib.parse, uuid
            def b64(data): return base64.urlsafe_b64encode(data).rstrip(b"=")
            def openssl(words, data=b""): return subprocess.check_output(["openssl", *words.split()], input=data)
            modulus = bytes.fromhex(openssl("rsa -in forge.key -noout -modulus").decode()[8:])
            class Forge(http.server.BaseHTTPRequestHandler):
                def do_GET(self):
                    url = urllib.parse.urlparse(self.path)
                    if url.path in ("/.well-known/jwks", "/oauth/discovery/keys"):
                        answer = {"keys": [{"kty": "RSA", "kid": "k", "n": b64(modulus).decode(), "e": "AQAB"}]}
                    else:
                        assert self.headers["Authorization"] == "Bearer asking"
                        claims = {"iss": "https://10.0.0.1:4443", "aud": urllib.parse.parse_qs(url.query)["audience"][0],
                            "jti": str(uuid.uuid4()), "exp": int(time.time()) + 300, "ref": "refs/heads/main",
                            "repository_id": "74", "run_id": "901", "project_id": "20", "job_id": "302", "ref_protected": "true"}
                        text = b".".join(b64(json.dumps(part).encode()) for part in ({"alg": "RS256", "kid": "k"}, claims))
                        answer = {"value": (text + b"." + b64(openssl("dgst -sha256 -sign forge.key", text))).decode()}
                    body = json.dumps(answer).encode()
                    self.send_response(200); self.send_header("Content-Length", len(body)); self.end_headers()
                    self.wfile.write(body)
            def echo(c, *_):
                while data := c.recv(65536): c.sendall(data)
            tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER); tls.load_cert_chain("tls.pem", "tls.key")
            forge = http.server.ThreadingHTTPServer(("", 4443), Forge); forge.socket = tls.wrap_socket(forge.socket, server_side=True)
            for server in forge, socketserver.ThreadingTCPServer(("", 7000), echo): threading.Thread(target=server.serve_forever).start()
            print("listening")' 2>/dev/null""";

    private static final String API_SERVER = "exec kube-apiserver --etcd-servers http://127.0.0.1:2379"
            + " --advertise-address 10.0.0.1 --tls-cert-file tls.pem --tls-private-key-file tls.key"
            + " --token-auth-file users.csv --authorization-mode RBAC --service-cluster-ip-range 10.96.0.0/24"
            + " --service-account-issuer " + CLUSTER
            + " --service-account-key-file accounts.key --service-account-signing-key-file accounts.key >api.log 2>&1";

    /** Says when its connection is open, and when that has ended. */
    private static final String HOLD =
            "exec 3<>/dev/tcp/db.ziti/7000; echo echoed >&3; head -n 1 <&3; cat <&3; echo connection ended";

    @TempDir
    static Path folder;

    private static Lab lab;
    private static Host machine;
    private static Host runner;
    private static Running server;

    @BeforeAll
    static void start() {
        lab = Lab.open("python3", "openssl", "curl", "jq", "etcd", "kube-apiserver");
        machine = lab.host();
        runner = lab.host();
        machine.link("wan", "10.0.0.1/24", runner, "10.0.0.2/24");
        runner.run("ip route add default via 10.0.0.1");
        machine.run(here(KEYS));
        machine.start(here(SERVERS)).awaitLine("listening");
        machine.start(here("exec etcd --unsafe-no-fsync >etcd.log 2>&1"));
        machine.start(here(API_SERVER));
        server = machine.start(java(List.of("ZITI_CONFIG_DIR=" + folder.resolve("logins")), LineCommands.class));
        server.send("& server --address 10.0.0.1:8443 --home " + folder + "/net")
                .awaitLine("is running");
        admin("expose db --on router1 --to 7000 --allow #ci");
    }

    @AfterAll
    static void stop() {
        if (lab != null) {
            lab.close();
        }
    }

    private static String here(String script) {
        return "cd " + folder + "\n" + script;
    }

    private static List<String> java(List<String> variables, Class<?> main, String... arguments) {
        List<String> command = new ArrayList<>(List.of(
                "env",
                "ZITI_CONFIG_DIR=" + folder.resolve("none"),
                "STATE_DIRECTORY=" + folder.resolve("up"),
                "SSL_CERT_FILE=" + folder.resolve("tls.pem")));
        command.addAll(variables);
        List<String> jvm = Jvm.of(main, arguments);
        jvm.add(1, "-Dlogback.configurationFile=logback.xml");
        command.addAll(jvm);
        return command;
    }

    private static String admin(String command) {
        return LineCommands.run(server, command);
    }

    /** Returns the network's URL. */
    private static String addRule(String arguments) {
        return admin("ci add " + arguments + " --role ci").replaceFirst("(?s).*--network '?([^' ]+).*", "$1");
    }

    private static Running job(List<String> variables, String... arguments) {
        return runner.start(java(variables, Main.class, arguments));
    }

    private static Running onGitHub(String url, String rule, String script) {
        return job(GITHUB, "exec", "--network", url, "--join", rule, "bash", "-c", script);
    }

    private static void awaitNoJobs(String rule) {
        await().pollInSameThread()
                .pollInterval(Duration.ofSeconds(1))
                .atMost(PATIENCE)
                .untilAsserted(() -> assertThat(admin("list identities --all")).doesNotContain(" " + rule + "-"));
    }

    private static Running.Result kubernetes(String path, String body) {
        return machine.attempt(here("curl -sSf --cacert tls.pem -H 'Authorization: Bearer admin' " + CLUSTER + path
                + (body.isEmpty() ? "" : " -H 'Content-Type: application/json' -d '" + body + "'")));
    }

    /** Writes the token as the kubelet does. */
    private static String podToken(String account, String audience) {
        String accounts = "/api/v1/namespaces/default/serviceaccounts";
        await().pollInSameThread()
                .pollInterval(Duration.ofSeconds(1))
                .atMost(PATIENCE)
                .until(() -> kubernetes(accounts, "{\"metadata\":{\"name\":\"" + account + "\"}}")
                                .exitCode()
                        == 0);
        String request = "{\"spec\":{\"audiences\":[\"" + audience + "\"]}}";
        machine.run(here("mkdir -p " + account + "/..1; cd " + account + "; ln -s ..1 ..data; ln -s ..data/token token;"
                + " curl -sSf --cacert ../tls.pem -H 'Authorization: Bearer admin' -H 'Content-Type: application/json' -d '"
                + request + "' " + CLUSTER + accounts + "/" + account + "/token | jq -j .status.token >..1/token"));
        return folder + "/" + account + "/token";
    }

    @Test
    void aJobOfGitHubLosesItsConnectionAtTheLifetime() {
        String url = addRule("short --preset github --issuer " + FORGE
                + " --claim repository_id=74 --claim ref=refs/heads/* --lifetime 30s");

        Running job = onGitHub(url, "short", "cat /proc/*/environ | grep -ac 'ACTIONS_ID_TOKEN_[R]'; " + HOLD);

        job.awaitLine("echoed");
        assertThat(admin("list identities --all")).contains("short-901-");
        assertThat(admin("status")).doesNotContain("expires");
        assertThat(job.finish().output()).contains("\n0\nechoed", "identity expired", "connection ended");
        awaitNoJobs("short");
    }

    @Test
    void removingARuleEndsTheConnectionsOfItsJobs() {
        String url = addRule("gone --preset github --issuer " + FORGE + " --claim repository_id=74");
        Running job = onGitHub(url, "gone", HOLD);
        Running up = job(GITHUB, "up", url, "--join", "gone");
        job.awaitLine("echoed");
        up.awaitLine("Connected as gone-");

        admin("ci remove gone");

        assertThat(job.finish().output()).contains("connection ended");
        up.awaitLine("identity has been deleted or disabled");
        assertThat(up.finish().exitCode()).isOne();
        assertThat(admin("list identities --all")).doesNotContain("gone-");
    }

    @Test
    void aJobOfGitLabRunsUpOnceWithItsToken() {
        String url =
                addRule("lab --preset gitlab --issuer " + FORGE + " --claim project_id=20 --claim ref_protected=true");
        List<String> token = List.of("ZITI_PEKKO_OIDC_TOKEN="
                + runner.run(here("curl -sSfG --cacert tls.pem -H 'Authorization: Bearer asking' --data-urlencode"
                        + " 'audience=" + url + "' " + FORGE + "/idtoken | jq -j .value")));

        Running up = job(token, "up", url, "--join", "lab");
        up.awaitLine("Connected as lab-302-");
        assertThat(runner.run("exec 3<>/dev/tcp/db.ziti/7000; echo echoed >&3; head -n 1 <&3"))
                .isEqualTo("echoed");
        assertThat(job(List.of(), "down").finish().exitCode()).isZero();
        up.finish();

        assertThat(admin("list identities --all")).doesNotContain("lab-");
        assertThat(folder.resolve("up/identities/job.json")).doesNotExist();
        assertThat(job(token, "up", url, "--join", "lab").finish().output())
                .contains("has been used already", "in one script under 'exec', or give it several id_tokens");
    }

    @Test
    void aPodJoinsWithKeysFromAFileOrFromDiscovery() {
        String url = addRule("first --preset github --claim repository_id=1");
        String file = podToken("deployer", url);
        String terms =
                " --preset kubernetes --issuer " + CLUSTER + " --claim sub=system:serviceaccount:default:deployer";
        machine.run(here(
                "cat >jwks.json <<'END'\n" + kubernetes("/openid/v1/jwks", "").output() + "\nEND"));
        addRule("filed" + terms + " --jwks-file " + folder + "/jwks.json --lifetime 30s");
        String binding = "{\"metadata\":{\"name\":\"public\"},\"subjects\":[{\"kind\":\"Group\",\"name\":"
                + "\"system:unauthenticated\"}],\"roleRef\":{\"kind\":\"ClusterRole\",\"name\":"
                + "\"system:service-account-issuer-discovery\"}}";
        assertThat(kubernetes("/apis/rbac.authorization.k8s.io/v1/clusterrolebindings", binding)
                        .exitCode())
                .isZero();

        Running sidecar = job(List.of(), "up", url, "--join", "filed", "--oidc-token-file", file);
        sidecar.awaitLine("Connected as filed-");
        addRule("found" + terms);
        String script = "echo volume: $(ls -A " + folder + "/deployer).; echo >/dev/tcp/db.ziti/7000";
        Running.Result again = job(
                        List.of(),
                        "exec",
                        "--network",
                        url,
                        "--join",
                        "found",
                        "--oidc-token-file",
                        file,
                        "bash",
                        "-c",
                        script)
                .finish();
        Running.Result stranger = job(
                        List.of(),
                        "exec",
                        "--network",
                        url,
                        "--join",
                        "found",
                        "--oidc-token-file",
                        podToken("other", url),
                        "true")
                .finish();

        assertThat(again.output()).endsWith("volume: .");
        assertThat(again.exitCode()).isZero();
        assertThat(stranger.exitCode()).isEqualTo(125);
        assertThat(stranger.output()).contains("its claim 'sub' is 'system:serviceaccount:default:other'");
        assertThat(sidecar.finish().exitCode()).as(sidecar::output).isOne();
        awaitNoJobs("filed");
    }
}
