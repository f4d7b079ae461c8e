package io.zitipekko.quickstart;

import io.zitipekko.command.Launcher;
import io.zitipekko.local.NetworkHome;
import java.io.PrintStream;
import java.util.stream.IntStream;

/** Tells which node of a quickstart with several controllers runs in which process, and what to try with them. */
final class ProcessGuide {
    private ProcessGuide() {}

    static void print(ClusteredNetwork network, PrintStream out) {
        NetworkHome home = network.home();
        String leader = network.leader();
        out.println();
        out.println("What runs, each node as a process of its own (logs in "
                + home.folder().resolve("logs") + "):");
        IntStream.range(0, home.controllers())
                .mapToObj(NetworkHome::controllerName)
                .forEach(name -> line(network, out, name, "controller" + (name.equals(leader) ? ", leads" : "")));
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
        out.println("Kill a controller, for example the leader:  kill -9 "
                + network.processes().pid(leader));
        out.println("  Connections go on. Commands go on at another controller if you have logged in before.");
        out.println("  Changes wait one or two seconds for a new leader.");
        out.println("  who leads now:    " + Launcher.typed() + " agent cluster list --pid "
                + network.processes().pid(NetworkHome.controllerName(other)));
        out.println("  start it again:   " + Launcher.typed() + " controller run " + home.controllerFile(led)
                + "   (it catches up by itself; stop it with Ctrl-C)");
        out.println("  With fewer than " + (home.controllers() / 2 + 1)
                + " controllers nothing can be changed, but routers still connect services.");
    }

    private static void line(ClusteredNetwork network, PrintStream out, String name, String role) {
        out.printf("  %-10s process %-8d %s%n", name, network.processes().pid(name), role);
    }
}
