package io.zitipekko.command.quickstart;

import io.zitipekko.local.NetworkHome;
import io.zitipekko.terminal.Launcher;
import java.io.PrintStream;
import java.util.stream.IntStream;

/** Tells which node of a quickstart with several controllers runs in which process, and what to try with them. */
final class ProcessGuide {
    private ProcessGuide() {}

    static void print(ClusteredNetwork network, PrintStream out) {
        NetworkHome home = network.home();
        String leader = network.leader();
        out.println();
        out.println(
                "Each node runs as a separate process (logs in " + home.folder().resolve("logs") + "):");
        IntStream.range(0, home.controllers())
                .mapToObj(NetworkHome::controllerName)
                .forEach(name -> line(network, out, name, "controller" + (name.equals(leader) ? ", leader" : "")));
        IntStream.range(0, home.routers())
                .mapToObj(NetworkHome::routerName)
                .forEach(name -> line(network, out, name, "router"));
        int other = IntStream.range(0, home.controllers())
                .filter(i -> !NetworkHome.controllerName(i).equals(leader))
                .findFirst()
                .orElseThrow();
        int led = IntStream.range(0, home.controllers())
                .filter(i -> NetworkHome.controllerName(i).equals(leader))
                .findFirst()
                .orElseThrow();
        out.println();
        out.println("To try failover, kill the leader:  kill -9 "
                + network.processes().pid(leader));
        out.println("  Connections stay open. If you are already logged in, commands fail over to another"
                + " controller.");
        out.println("  Writes pause for a second or two while a new leader is elected.");
        out.println("  show the leader:  " + Launcher.typed() + " agent cluster list --pid "
                + network.processes().pid(NetworkHome.controllerName(other)));
        out.println("  restart it:       " + Launcher.typed() + " controller run " + home.controllerFile(led)
                + "   (it catches up automatically; stop it with Ctrl-C)");
        out.println("  With fewer than " + (home.controllers() / 2 + 1)
                + " controllers there is no quorum: writes fail, but dials still work.");
    }

    private static void line(ClusteredNetwork network, PrintStream out, String name, String role) {
        out.printf("  %-10s process %-8s %s%n", name, network.processes().pid(name), role);
    }
}
