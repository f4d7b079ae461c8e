package io.zitipekko.command.training;

import io.zitipekko.command.CommandTraining;
import io.zitipekko.command.Main;
import io.zitipekko.command.QuickTraining;
import io.zitipekko.transport.address.HostPort;
import io.zitipekko.transport.text.Explanation;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * One process of the training. Four of them each do what one role does in daily use, and nothing else, because every
 * class in an archive takes memory. The fifth, {@link TrainingNetwork}, sets up their network and supervises them.
 * {@link QuickTraining} needs no network.
 *
 * <pre>
 * network      config files   administrator   routers, identities   links
 * controller                run -------------------------------- with a router ---------- restart
 * command                                   log in, list, create, delete
 * router                                                          run two ---------------
 * tunneler                                                                dial, host, proxy, up
 * </pre>
 */
public final class Training {
    static final Path HOME = Path.of("network");
    static final String USER = "admin";

    private Training() {}

    /** @param args the role; or {@code network} and the process ids of the others, the controller's first */
    public static void main(String[] args) {
        try {
            switch (args[0]) {
                case "network" -> TrainingNetwork.run(List.of(args).subList(1, args.length));
                case "controller" -> controller();
                case "router" -> routers();
                case "tunneler" -> TrainingTraffic.run();
                case "command" -> commands();
                case "quick" -> {
                    QuickTraining.main(args);
                    // An exit would load the JDK's logging.
                    return;
                }
                default -> throw new IllegalArgumentException("unknown role '" + args[0] + "'");
            }
        } catch (Exception e) {
            System.err.println(Explanation.of(e));
            System.exit(1);
        }
        System.exit(0);
    }

    private static void controller() throws IOException, InterruptedException {
        String address = Milestone.CONFIGURED.await();
        String command = "controller run " + HOME.resolve("controller.yml");
        Thread first = start(command);
        // A 'server' and a quickstart have a router in their process.
        Milestone.ROUTERS_ENROLLED.await();
        start("router run " + HOME.resolve("router-c.yml"));
        Milestone.COMMANDS_DONE.await();
        Milestone.TRAFFIC_DONE.await();
        first.interrupt();
        first.join();
        // Most starts find a data directory.
        start(command);
        int port = HostPort.parse(address).port();
        Milestone.until("the controller's restart", () -> listens(port));
        Milestone.RESTARTED.reach();
        Milestone.VERIFIED.await();
    }

    private static void routers() throws IOException, InterruptedException {
        Milestone.ROUTERS_ENROLLED.await();
        start("router run " + HOME.resolve("router-a.yml"));
        start("router run " + HOME.resolve("router-b.yml"));
        Milestone.TRAFFIC_DONE.await();
    }

    private static void commands() throws IOException, InterruptedException {
        String address = Milestone.CONFIGURED.await();
        String password = Milestone.INITIALIZED.await();
        CommandTraining.main(new String[] {
            address, USER, password, Files.createDirectory(Path.of("commands")).toString()
        });
        Milestone.COMMANDS_DONE.reach();
    }

    /** Starts a command that runs until its thread is interrupted. If it ends sooner, this process fails. */
    static Thread start(String command) {
        Thread thread = new Thread(
                () -> {
                    Main.run(command.split(" "));
                    if (!Milestone.TRAFFIC_DONE.isReached()) {
                        System.exit(1);
                    }
                },
                "command");
        thread.start();
        return thread;
    }

    static boolean listens(int port) {
        try (Socket socket = new Socket(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), port)) {
            return socket.isConnected();
        } catch (IOException notYet) {
            return false;
        }
    }
}
