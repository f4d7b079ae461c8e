package io.zitipekko.claims;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.zitipekko.command.Main;
import io.zitipekko.overlay.Commands;
import io.zitipekko.overlay.Jvm;
import io.zitipekko.overlay.MiniOverlay;
import io.zitipekko.overlay.Running;
import io.zitipekko.transport.address.FreePorts;
import io.zitipekko.transport.seeded.Dice;
import io.zitipekko.transport.seeded.SeededRuns;
import io.zitipekko.transport.seeded.Story;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Two servers, and a laptop that runs {@code up} in both, with its proxy and a local port for each name. A member of each network runs
 * {@code up} too. After each step, two rules of {@code docs/guides/tunneler.md} must hold: a name stays with the first network that offers
 * it, and a hosted connection does not enter the tunneler.
 */
final class TwoNetworksRun implements SeededRuns.Run<TwoNetworksRun.Rule> {
    enum Rule {
        NAME,
        HOSTED_CONNECTION
    }

    private static final List<String> NAMES = List.of("db", "wiki", "git");
    private static final String ANSWER = "the answer of ";
    private static final String OWN_SERVER = "laptop";

    /** One network. Each of its services answers with its name. */
    private final class Side {
        final String name;
        final Commands administrator;
        final Commands.Background server;
        final int target = FreePorts.neighbors(1);
        final int membersProxy = FreePorts.neighbors(1);

        /** Whether the laptop may dial each service, or only ask for it. */
        final Map<String, Boolean> offered = new HashMap<>();

        boolean hostsOnLaptop;

        Side(String name) {
            this.name = name;
            administrator = new Commands(folder.resolve(name + "-logins"));
            server = administrator.server(folder.resolve(name), "--address", "localhost:" + FreePorts.neighbors(1));
            answer(name, target);
        }

        void run(String line) {
            administrator.run(line.split(" ", -1));
        }

        void enroll(String machine, String home) {
            Path token = folder.resolve(name + "-" + machine + ".jwt");
            run("invite " + machine + " --role staff -o " + token);
            run("up " + token + " --enroll-only --home " + folder.resolve(home));
        }

        @Override
        public String toString() {
            return name;
        }
    }

    private final Story<Rule> story = new Story<>(_ -> false);
    private final Path folder;
    private final List<HttpServer> targets = new ArrayList<>();
    private final List<Running> members = new ArrayList<>();
    private final List<Side> sides;

    /** The laptop's proxy. Its local ports follow, and then a server of its own. */
    private final int proxy = FreePorts.neighbors(NAMES.size() + 2);

    private final Map<String, Side> owners = new HashMap<>();
    private Running laptop;
    private int markers;

    TwoNetworksRun(Path parent) {
        try {
            folder = Files.createTempDirectory(parent, "");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        sides = List.of(new Side("work"), new Side("other"));
        answer(OWN_SERVER, ownServer());
        for (Side side : sides) {
            side.server.serving();
            side.enroll("laptop", "laptop");
        }
        laptop = startLaptop();
    }

    private int ownServer() {
        return proxy + NAMES.size() + 1;
    }

    private int portOf(String name) {
        return proxy + 1 + NAMES.indexOf(name);
    }

    private void answer(String who, int port) {
        try {
            HttpServer target = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
            target.createContext("/", exchange -> {
                try (exchange) {
                    byte[] body = (ANSWER + who).getBytes(UTF_8);
                    exchange.sendResponseHeaders(200, body.length);
                    exchange.getResponseBody().write(body);
                }
            });
            target.start();
            targets.add(target);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Without CAP_NET_ADMIN, it offers its proxy and leaves this machine's firewall alone. */
    private Running up(String home, int port, Stream<String> options) {
        List<String> command = new ArrayList<>(
                System.getProperty("user.name").equals("root")
                        ? List.of("setpriv", "--bounding-set", "-net_admin")
                        : List.of());
        command.addAll(
                Jvm.of(Main.class, "up", "--home", folder.resolve(home).toString(), "--port", Integer.toString(port)));
        options.forEach(command::add);
        Running up = Running.start(Map.of("TMPDIR", folder.resolve(home).toString()), command);
        up.awaitListening(port);
        return up;
    }

    private Running startLaptop() {
        return up("laptop", proxy, NAMES.stream().map(name -> "--forward=" + name + ":" + portOf(name)));
    }

    @Override
    public Story<Rule> story() {
        return story;
    }

    @Override
    public void step(long seed) {
        Dice dice = new Dice(seed);
        Side side = dice.oneOf(sides);
        String name = dice.oneOf(NAMES);
        try {
            switch (dice.below(12)) {
                case 0 -> restart();
                case 1, 2 -> hostOnLaptop(side);
                case 3 -> withdraw(side, name);
                case 4, 5 -> grant(side, name);
                default -> offer(side, name, owners.containsKey(name) || dice.oneIn(3));
            }
        } catch (Dice.NoCandidate skipped) {
            return;
        }
        settle(side);
        NAMES.forEach(this::checkName);
        sides.stream().filter(each -> each.hostsOnLaptop).forEach(this::checkMember);
    }

    private void restart() {
        story.step("the laptop restarts");
        laptop.close();
        laptop = startLaptop();
        sides.forEach(this::settle);
    }

    private void offer(Side side, String name, boolean allowed) {
        Dice.require(!side.offered.containsKey(name));
        story.step(side + " offers " + name + (allowed ? "" : " on request"));
        side.run("expose %s --on router1 --to 127.0.0.1:%s --port 80 %s #staff"
                .formatted(name, side.target, allowed ? "--allow" : "--requesters"));
        side.offered.put(name, allowed);
        owners.putIfAbsent(name, side);
    }

    private void grant(Side side, String name) {
        Dice.require(!side.offered.getOrDefault(name, true));
        story.step(side + " grants " + name);
        side.run("grant laptop " + name + " --for 1h --reason incident");
        side.offered.put(name, true);
    }

    private void withdraw(Side side, String name) {
        Dice.require(side.offered.containsKey(name));
        story.step(side + " withdraws " + name);
        side.run("unexpose " + name);
        side.offered.remove(name);
    }

    private void hostOnLaptop(Side side) {
        Dice.require(!side.hostsOnLaptop);
        story.step(side + " lets a member reach the laptop's loopback ports");
        side.enroll("member", side + "-member");
        side.run("expose dev --on laptop --to 127.0.0.1:%s-%s --allow member".formatted(proxy, ownServer()));
        members.add(up(side + "-member", side.membersProxy, Stream.empty()));
        side.hostsOnLaptop = true;
    }

    /** A network tells its changes in their order, so the laptop has all of them once it reaches a new service. */
    private void settle(Side side) {
        String marker = "marker" + ++markers;
        side.run("expose %s --on router1 --to 127.0.0.1:%s --port 80 --allow laptop".formatted(marker, side.target));
        awaitAnswer(side.name, proxy, marker + ".ziti:80");
    }

    private void awaitAnswer(String who, int port, String... hops) {
        await(who + " through " + List.of(hops) + " after\n" + story)
                .atMost(MiniOverlay.PATIENCE)
                .pollInSameThread()
                .until(() -> ask(port, hops).equals(who));
    }

    private void checkName(String name) {
        Side owner = owners.get(name);
        Set<String> answers = new HashSet<>(List.of(ask(portOf(name)), ask(proxy, name + ".ziti:80")));
        answers.remove("");
        answers.removeIf(answer -> owner != null && answer.equals(owner.name));
        if (!answers.isEmpty()) {
            story.differs(Rule.NAME, name + " belongs to " + owner + ", but leads to " + answers);
        } else if (owner != null
                && owner.offered.getOrDefault(name, false)
                && !story.differences.containsKey(Rule.NAME)) {
            awaitAnswer(owner.name, portOf(name));
            awaitAnswer(owner.name, proxy, name + ".ziti:80");
        }
    }

    private void checkMember(Side side) {
        awaitAnswer(OWN_SERVER, side.membersProxy, "dev.ziti:" + ownServer());
        Stream.concat(
                        NAMES.stream().map(name -> ask(side.membersProxy, "dev.ziti:" + portOf(name))),
                        Stream.of(ask(side.membersProxy, "dev.ziti:" + proxy, "marker" + markers + ".ziti:80")))
                .filter(answer -> !answer.isEmpty())
                .forEach(answer -> story.differs(
                        Rule.HOSTED_CONNECTION, "a member of " + side + " reaches " + answer + " as the laptop"));
    }

    /** Who answers at this port, after a CONNECT to each hop. Empty if the connection is refused or closed. */
    private static String ask(int port, String... hops) {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(10_000);
            for (String hop : hops) {
                socket.getOutputStream()
                        .write(("CONNECT " + hop + " HTTP/1.1\r\nHost: " + hop + "\r\n\r\n").getBytes(UTF_8));
                if (!head(socket).startsWith("HTTP/1.1 200")) {
                    return "";
                }
            }
            socket.getOutputStream().write("GET / HTTP/1.0\r\n\r\n".getBytes(UTF_8));
            String response = new String(socket.getInputStream().readAllBytes(), UTF_8);
            return response.contains(ANSWER) ? response.substring(response.indexOf(ANSWER) + ANSWER.length()) : "";
        } catch (IOException refused) {
            return "";
        }
    }

    private static String head(Socket socket) throws IOException {
        StringBuilder head = new StringBuilder();
        for (int next;
                head.indexOf("\r\n\r\n") < 0 && (next = socket.getInputStream().read()) >= 0; ) {
            head.append((char) next);
        }
        return head.toString();
    }

    @Override
    public void close() {
        laptop.close();
        members.forEach(Running::close);
        sides.forEach(side -> side.server.close());
        targets.forEach(target -> target.stop(0));
    }
}
