package io.zitipekko.actors.tunneler.sandbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.jna.Platform;
import io.zitipekko.actors.tunneler.namespace.Host;
import io.zitipekko.actors.tunneler.namespace.Lab;
import io.zitipekko.overlay.Jvm;
import io.zitipekko.overlay.Running;
import io.zitipekko.transport.identity.pem.PinnedFile;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class SandboxIT {
    @TempDir
    static Path folder;

    private static Lab lab;
    private static Host host;
    private static Running shell;

    @BeforeAll
    static void start() throws Exception {
        lab = Lab.open("curl", "dig", "iperf3", "perl");
        host = lab.host();
        Lab.require(host.attempt("unshare -rpf --mount-proc true").exitCode() == 0, "user namespaces are off");
        host.run("echo 'nameserver 10.9.9.9' >/etc/resolv.conf");
        Files.writeString(folder.resolve("job.json"), "key");
        Files.writeString(folder.resolve("job.json.renewed"), "next key");
        Files.writeString(Files.createDirectory(folder.resolve("keys")).resolve("job.key"), "key");
        shell = exec(
                "while read -r line && [ \"$line\" != last ]; do echo \"result: $(eval \"$line\" 2>&1 </dev/null | tr '\\n' ' ')\"; done;"
                        + " trap 'exit 42' TERM; echo waiting; sleep 600 & wait",
                folder + "/job.json",
                folder + "/keys",
                folder + "/keys/job.key");
    }

    @AfterAll
    static void stop() {
        if (lab != null) {
            lab.close();
        }
    }

    /** As user 1000, without any capability. */
    private static Running exec(String script, String... hidden) {
        List<String> command = new ArrayList<>(List.of("unshare", "--map-user=1000", "--map-group=1000"));
        command.addAll(List.of("env", "SECRET=key", "JDK_JAVA_OPTIONS=-Dkept=yes"));
        command.addAll(Jvm.of(TinyExec.class, hidden));
        command.addAll(List.of("--", "bash", "-c", script));
        return host.start(command);
    }

    private static String inside(String line) {
        return shell.send(line)
                .awaitLine("result: ")
                .substring("result: ".length())
                .strip();
    }

    @Test
    void lookUpsConnectionsAndDatagramsArriveAtTheTunneler() {
        assertThat(inside("curl -sS -m 20 web.ziti")).isEqualTo("192.0.0.8 to 100.64.0.9:80");
        assertThat(inside("curl -gsS -m 20 [fd09::1]:81")).endsWith(" to [fd09::1]:81");
        assertThat(inside("dig +short web.ziti; dig +short web.ziti @fd09::1")).isEqualTo("100.64.0.9 100.64.0.9");
        assertThat(inside("cat /etc/resolv.conf")).isEqualTo("nameserver 127.0.0.1");
        assertThat(host.run("cat /etc/resolv.conf")).isEqualTo("nameserver 10.9.9.9");
    }

    @Test
    void theCommandKeepsUserFolderAndEnvironment() throws Exception {
        assertThat(inside("id -u; pwd -P; echo $JDK_JAVA_OPTIONS ${SECRET-unset}"))
                .isEqualTo("1000 " + Path.of("").toRealPath() + " -Dkept=yes unset");
    }

    @Test
    void theMachinesLoopbackAndUnixSocketsAreOutOfReach() throws Exception {
        Path path = folder.resolve("server.sock");
        String overUnixSocket = "curl -s -m 0.2 --unix-socket " + path + " http://server/; echo $?";
        try (Running server = host.start("exec iperf3 -s --forceflush -p 5300");
                ServerSocketChannel unix = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            server.awaitLine("listening");
            unix.bind(UnixDomainSocketAddress.of(path)).configureBlocking(false);

            assertThat(inside("curl -s -m 20 127.0.0.1:5300; echo $?")).isEqualTo("7");
            assertThat(inside(overUnixSocket)).isEqualTo("7");
            assertThat(unix.accept()).isNull();
            host.attempt(overUnixSocket);
            try (var fromOutside = unix.accept()) {
                assertThat(fromOutside).isNotNull();
            }
        }
    }

    @Test
    void noDatagramReachesAUnixSocketOutside() {
        String socket = "perl -MSocket -e 'socket S, AF_UNIX, SOCK_DGRAM, 0; $to = pack_sockaddr_un \"" + folder
                + "/log.sock\"; ";
        try (Running server = host.start("exec " + socket
                + "$| = 1; bind S, $to; print \"bound\\n\"; recv S, $_, 9, 0; print \"from $_\\n\"'")) {
            server.awaitLine("bound");

            inside(socket + "send S, \"inside\", 0, $to'");
            host.run(socket + "send S, \"outside\", 0, $to'");

            assertThat(server.awaitLine("from ")).isEqualTo("from outside");
        }
    }

    @Test
    void hiddenPathsStayEmptyAndTheTunnelerIsInvisible() {
        assertThat(inside(
                        "cd " + folder + "; umount job.json keys 2>/dev/null; cat job.json job.json.renewed; ls keys"))
                .isEmpty();
        assertThat(inside("grep -E 'CapEff|NoNewPrivs' /proc/self/status")).containsPattern("0{16} NoNewPrivs:\\s1");
        assertThat(inside("grep -l 'Tiny[E]xec' /proc/[0-9]*/cmdline 2>/dev/null"))
                .isEmpty();
        assertThat(inside("readlink -v /proc/1/root")).contains("Permission denied");
    }

    @Test
    void theSdkMayNotReplaceAHiddenFile() {
        assertThat(inside("echo started")).isEqualTo("started");

        assertThatThrownBy(() -> PinnedFile.requireFree(folder.resolve("job.json")))
                .hasMessageContaining("'exec' hides it");
    }

    @Test
    void theCommandHasItsOwnUnixSocketsWhereLandlockGuardsTheOthers() {
        String talk = "$s = IO::Socket::UNIX->new(Local => 'own', Listen => 1);"
                + " print IO::Socket::UNIX->new('own') ? 'connected' : 'refused'";

        assertThat(inside("cd " + folder + "; perl -MIO::Socket::UNIX -e \"" + talk.replace("$", "\\$") + "\""))
                .isEqualTo(Landlock.isAvailable() ? "connected" : "refused");
        assertThat(inside("cd " + folder + "; mkdir a b; echo linked >a/f; ln a/f b/f; cat b/f"))
                .isEqualTo("linked");
    }

    @Test
    void theKeyringsAreClosed() {
        int keyctl = Platform.isIntel() ? 250 : 219;

        assertThat(inside("perl -e 'syscall " + keyctl + ", 0, -3, 0; print $!'"))
                .isEqualTo("Function not implemented");
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void aSignalReachesTheCommandAndItsExitCodeComesBack() throws Exception {
        shell.send("last").awaitLine("waiting");
        shell.handle().destroy();

        assertThat(shell.finish().exitCode()).isEqualTo(42);
        PinnedFile.requireFree(folder.resolve("job.json"));
    }

    @Test
    void allChildrenDieWithTheTunneler() {
        Running job = exec("setsid nohup sleep 600 >/dev/null 2>&1 & echo waiting; sleep 600");
        job.awaitLine("waiting");
        List<ProcessHandle> children = job.handle().descendants().toList();

        job.handle().destroyForcibly();

        assertThat(children)
                .hasSizeGreaterThanOrEqualTo(4)
                .allSatisfy(child -> assertThat(child.onExit()).succeedsWithin(30, TimeUnit.SECONDS));
    }

    @Test
    void withoutUserNamespacesTheMessageNamesTheSettings() {
        // The limit belongs to the user namespace that this command creates.
        List<String> command = new ArrayList<>(
                List.of("unshare", "-r", "sh", "-c", "echo 0 >/proc/sys/user/max_user_namespaces; exec \"$@\"", "sh"));
        command.addAll(Jvm.of(TinyExec.class, "--", "true"));

        assertThat(host.start(command).finish().output()).contains("USER_NAMESPACES: ", "user.max_user_namespaces");
    }
}
