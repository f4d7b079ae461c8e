package io.zitipekko.actors.tunneler.namespace;

import io.zitipekko.actors.tunneler.tproxy.Program;
import io.zitipekko.overlay.Running;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/**
 * Hosts and links for tests that change rules, routes or resolvers. Each {@link Host} lives only as long as a pipe from
 * this JVM, so nothing is left even if the JVM is killed. An ordinary user's hosts share a user namespace, in which
 * root is the only user; {@code -Dziti.test.userns=true} makes root's do the same.
 */
public final class Lab implements AutoCloseable {
    private static final boolean ROOT =
            "root".equals(System.getProperty("user.name")) && !Boolean.getBoolean("ziti.test.userns");

    private final List<Host> hosts = new ArrayList<>();
    private final Running users;

    private Lab() {
        users = ROOT
                ? null
                : Running.launcher(List.of("unshare", "--map-root-user", "sh", "-c", "echo mapped; exec cat"));
        if (users != null) {
            users.awaitLine("mapped");
        }
    }

    /**
     * Skips the test if this machine allows no namespaces or lacks a program. With {@code CI_NAMESPACES=required} it
     * fails instead.
     *
     * @param programs those that the test runs, beside bash, nft and ip
     */
    public static Lab open(String... programs) {
        require("Linux".equals(System.getProperty("os.name")), "this is not Linux");
        Stream.concat(Stream.of("bash", "unshare", "nsenter", "setpriv", "nft", "ip"), Stream.of(programs))
                .forEach(name -> require(Program.find(name).isPresent(), "the program " + name + " is missing"));
        String trial = "PATH=$PATH:/usr/sbin:/sbin; unshare " + (ROOT ? "" : "-r") + " -nmpf --mount-proc sh -c"
                + " 'ip link add type veth && nft \"add table inet t; add chain inet t c; add rule inet t c"
                + " meta l4proto tcp tproxy to :1\"'";
        Running.Result result = Running.launcher(List.of("sh", "-c", trial)).finish();
        require(result.exitCode() == 0, "no namespaces with veth and TPROXY: " + result.output());
        return new Lab();
    }

    /** Skips or fails the test as {@link #open} does. */
    public static void require(boolean condition, String otherwise) {
        if (!condition) {
            if ("required".equals(System.getenv("CI_NAMESPACES"))) {
                throw new AssertionError("CI_NAMESPACES=required, but " + otherwise);
            }
            System.err.println("Skipping tests in network namespaces: " + otherwise);
            Assumptions.abort(otherwise);
        }
    }

    /** A new host, which has only its loopback interface. */
    public synchronized Host host() {
        Host host = new Host(
                users == null
                        ? List.of()
                        : List.of("--user=/proc/" + users.launcherPid() + "/ns/user", "--preserve-credentials"));
        hosts.add(host);
        return host;
    }

    @Override
    public synchronized void close() {
        hosts.forEach(Host::close);
        if (users != null) {
            users.close();
        }
    }
}
