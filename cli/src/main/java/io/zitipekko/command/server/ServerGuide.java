package io.zitipekko.command.server;

import io.zitipekko.actors.controller.settings.PublicName;
import io.zitipekko.actors.router.RouterSettings;
import io.zitipekko.config.ControllerConfig;
import io.zitipekko.config.ControllerConfigReader;
import io.zitipekko.config.RouterConfigReader;
import io.zitipekko.local.ServerHome;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.Launcher;
import io.zitipekko.transport.address.TransportAddress;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a server prints once it runs. It holds no secret, because a service's output goes to its log.
 *
 * @param router the addresses that the router advertises
 */
record ServerGuide(ServerHome home, ControllerConfig controller, List<TransportAddress> router, boolean hardened) {
    /** How the reader's next commands log in. */
    enum Login {
        NONE("Next, in another terminal:"),
        SAVED("You are logged in. Next, in another terminal:"),
        OF_ROOT("Root is logged in on this machine. Next, as root:");

        private final String next;

        Login(String next) {
            this.next = next;
        }
    }

    /** That of a server that runs in another process. */
    static ServerGuide ofService(ServerHome home, boolean hardened) {
        // A member tells systemd that it is ready after a while, even without its cluster.
        if (!Files.exists(home.administratorFile())) {
            throw new CommandFailure("the server still waits for its cluster: its log says why");
        }
        return new ServerGuide(
                home,
                ControllerConfigReader.readOnce(home.controllerFile()),
                Files.exists(home.routerFile())
                        ? advertised(RouterConfigReader.readForRun(home.routerFile(), new ArrayList<>()))
                        : List.of(),
                hardened);
    }

    static List<TransportAddress> advertised(RouterSettings settings) {
        return Stream.concat(
                        settings.edge().stream()
                                .flatMap(edge -> edge.listeners().stream())
                                .map(RouterSettings.EdgeListener::advertise),
                        settings.link().listeners().stream().map(RouterSettings.LinkListener::advertise))
                .distinct()
                .toList();
    }

    void print(boolean first, Login login) {
        TransportAddress api =
                TransportAddress.parse("tls:" + controller.settings().edgeApi().hostAndPort());
        List<String> lines = new ArrayList<>();
        lines.add("The server is running in " + home.folder() + ".");
        Optional<PublicName> named = controller.settings().publicName();
        lines.add("Its dashboard is at " + named.map(PublicName::url).orElse("https://" + api.hostAndPort())
                + "/dashboard/");
        named.map(PublicName::source)
                .filter(PublicName.Acme.class::isInstance)
                .map(PublicName.Acme.class::cast)
                .ifPresent(acme -> lines.add(
                        "Its certificate comes from " + acme.directory().getHost()
                                + ", under that CA's terms of service. 'status' shows any failure."));
        lines.add("");
        lines.add("Open these TCP ports:");
        boolean shared = router.stream().anyMatch(address -> address.port() == api.port());
        lines.add(row("controller", api.hostAndPort() + (shared ? ", shared with the router" : "")));
        router.stream()
                .filter(address -> address.port() != api.port())
                .forEach(address -> lines.add(row("router", address.hostAndPort())));
        named.ifPresent(name -> lines.add(row("public name", name.address().toString())));
        controller
                .cluster()
                .address()
                .ifPresent(address -> lines.add(row("cluster", address + ", to the other servers only")));
        lines.add("");
        lines.add(login.next);
        if (login == Login.NONE) {
            lines.add(step("log in", "edge login -f " + quoted(home.administratorFile())));
        }
        lines.addAll(first ? firstSteps(named.isPresent()) : List.of(step("check it", "status")));
        lines.add(step("back up", "controller backup " + quoted(home.folder()) + " backup.zip"));
        if (first && Files.exists(home.passwordFile())) {
            lines.add("");
            lines.add(
                    hardened
                            ? "The dashboard and other machines need an SSO login: add accounts or a provider with 'sso add'."
                            : "At the dashboard or from elsewhere, log in as '" + RunningServer.ADMINISTRATOR
                                    + "' with the password in " + home.passwordFile() + ".");
            lines.add("Move " + home.folder().resolve("pki/root-ca/keys") + " offline: no node needs the root key.");
        }
        Invocation.out().println(String.join(System.lineSeparator(), lines));
        if (api.isLoopback()) {
            Invocation.out().println("Only this machine can connect, because the address is " + api.host() + ".");
        } else if (!resolves(api.host())) {
            Invocation.out()
                    .println(api.host()
                            + " does not resolve here yet. Other machines can enroll once it points to this one.");
        }
    }

    /** A network with a public name is meant for people, so its steps are those of the README. */
    static List<String> firstSteps(boolean hasPublicName) {
        String machine = step("add a machine", "invite db1");
        String expose = "expose db --on db1 --to 127.0.0.1:5432 --allow ";
        if (!hasPublicName) {
            return List.of(
                    machine,
                    step("add a user", "invite alice --role staff"),
                    step("add a service", expose + "'#staff'"));
        }
        return List.of(
                step("add accounts", "sso add team --built-in --admin alice"),
                step(
                        "or set up SSO",
                        "sso add company --issuer URL --client-id ID --domain DOMAIN --admin-group admins"),
                step("or add people", "invite --person alice --group engineering"),
                machine,
                step("add a service", expose + "group:engineering"));
    }

    private static boolean resolves(String host) {
        try {
            return InetAddress.getAllByName(host).length > 0;
        } catch (UnknownHostException _) {
            return false;
        }
    }

    private static String step(String what, String command) {
        return row(what, Launcher.typed() + " " + command);
    }

    private static String row(String what, String text) {
        return String.format(Locale.ROOT, "  %-15s%s", what, text);
    }

    private static String quoted(Path path) {
        return Launcher.quoted(path.toString());
    }
}
