package io.zitipekko.command.request;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.actors.tunneler.config.Intercept;
import io.zitipekko.actors.tunneler.overlay.Protocol;
import io.zitipekko.bodies.destination.PortRange;
import io.zitipekko.command.local.ProxyClient;
import io.zitipekko.command.request.CommandWords.Mention;
import io.zitipekko.command.request.CommandWords.Span;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.NetworkText;
import io.zitipekko.terminal.Shell;
import io.zitipekko.transport.address.HostPort;
import io.zitipekko.transport.address.IpLiteral;
import io.zitipekko.tunneler.protocol.Response;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Leads a command to a service without interception. ssh gets {@code connect}, web programs get the proxy, and all others get local
 * ports. So names stay as they are wherever a host key, a certificate or a virtual host depends on them. One instance for each command.
 */
final class CommandWay {
    static final String HOST_VARIABLE = "ZITI_SERVICE_HOST";
    static final String PORT_VARIABLE = "ZITI_SERVICE_PORT";

    /** Opens local ports for the command. */
    interface Ports {
        /**
         * @param anyNumber whether the command can be told another port than the target's
         * @throws CommandFailure if there is none
         */
        HostPort open(HostPort target, Protocol protocol, boolean anyNumber);
    }

    private final CommandWords command;
    private final Map<String, String> environment;
    private final Ports ports;
    private final Consumer<String> say;
    private final Map<Span, String> replacements = new HashMap<>();
    /** The words to add, by the index of the word that they follow. */
    private final Map<Integer, List<String>> additions = new TreeMap<>(Comparator.reverseOrder());

    private final Map<HostPort, HostPort> opened = new HashMap<>();

    /** @param environment that of the command, which this changes */
    CommandWay(CommandWords command, Map<String, String> environment, Ports ports, Consumer<String> say) {
        this.command = command;
        this.environment = environment;
        this.ports = ports;
        this.say = say;
    }

    /**
     * Returns the command to run.
     *
     * @param way the tunneler's response for the service
     */
    List<String> rewriteFor(Response.Way way) {
        if (command.hasOwnWay() || way.intercept().map(JsonNode::isEmpty).orElse(true)) {
            return command.words();
        }
        Intercept service = Intercept.read(
                        Map.of("intercept.v1", way.intercept().orElseThrow().toString()))
                .orElseThrow();
        // A service for all addresses has those of this machine too.
        Predicate<String> hosts = host -> service.has(host)
                && IpLiteral.parse(host)
                        .filter(ip -> ip.isLoopbackAddress() || ip.isAnyLocalAddress())
                        .isEmpty();
        String url = way.url().orElse("").replaceFirst(":[0-9]+$", "");
        List<String> schemes = command.webSchemes(hosts.or(host -> url.equals("https://" + host)));
        boolean overSsh = command.runs(CommandWords.OVER_SSH)
                && schemes.isEmpty()
                && command.words().stream().noneMatch(word -> word.startsWith("rsync://") || word.startsWith("git://"));
        if (way.ssh().isPresent()) {
            way.sshConfig().ifPresent(file -> giveToSsh("-F", file));
        } else if ((overSsh || command.runs(CommandWords.SSH)) && command.names(hosts)) {
            giveToSsh("-o", "ProxyCommand=" + way.connect() + " %h %p");
        } else if (!schemes.isEmpty() && command.client().isEmpty()) {
            giveProxy(schemes, way.proxy());
        } else {
            givePorts(service, hosts);
        }
        return changed();
    }

    /** A later {@code -F} of the user wins. */
    private void giveToSsh(String option, String value) {
        if (command.runs(CommandWords.SSH)) {
            additions.put(command.program(CommandWords.SSH).orElseThrow(), List.of(option, value));
        } else if (command.runs(CommandWords.OVER_SSH)) {
            String line = "ssh " + option + " " + Shell.POSIX.quoted(value);
            environment.putIfAbsent("GIT_SSH_COMMAND", line);
            environment.putIfAbsent("RSYNC_RSH", line);
        }
    }

    private void giveProxy(List<String> schemes, Response.Proxy proxy) {
        String login = proxy.passwordFile()
                .map(file -> "me:"
                        + URLEncoder.encode(ProxyClient.password(Path.of(file)), StandardCharsets.UTF_8)
                                .replace("+", "%20")
                        + "@")
                .orElse("");
        Map<String, String> variables = new HashMap<>(Map.of("no_proxy", "localhost,127.0.0.1,::1"));
        schemes.forEach(scheme -> variables.put(
                scheme + "_proxy",
                "http://" + login + "127.0.0.1:" + proxy.port().orElseThrow()));
        variables.forEach((name, value) -> {
            environment.put(name, value);
            environment.put(name.toUpperCase(Locale.ROOT), value);
        });
        say.accept("The command gets the tunneler's proxy, which leads only to your services, in "
                + schemes.stream().map(scheme -> scheme + "_proxy").collect(Collectors.joining(" and ")) + ".");
    }

    private void givePorts(Intercept service, Predicate<String> hosts) {
        Optional<DatabaseClient> client = command.client();
        boolean libpq = client.filter(DatabaseClient::isLibpq).isPresent();
        List<Mention> mentions = command.mentions(hosts);
        String ofVariable = Intercept.normalized(environment.getOrDefault("PGHOST", ""));
        if (libpq && mentions.isEmpty() && hosts.test(ofVariable) && !hasHostOption()) {
            mentions = List.of(new Mention(ofVariable, new Span(0, 0, 0), Optional.empty(), false));
        }
        // The variables of libpq hold one address, and would send a second server's connections there too.
        boolean byVariables = libpq && mentions.size() == 1;
        mentions.forEach(mention -> givePort(service, mention, byVariables));
        if (mentions.isEmpty()) {
            service.addresses().stream()
                    .filter(address -> !address.contains("/") && !address.startsWith("*"))
                    .findFirst()
                    .ifPresent(host ->
                            onlyPort(service).ifPresent(port -> open(service, new HostPort(host, port), true)));
        }
    }

    private boolean hasHostOption() {
        return command.words().stream().anyMatch(word -> word.matches("(?s)-h.*|--host.*|.*host(addr)?=.*|.*://.*"));
    }

    private void givePort(Intercept service, Mention mention, boolean byVariables) {
        Optional<DatabaseClient> client = command.client();
        Optional<Span> given = mention.port()
                .or(() -> command.portOf(
                        mention, number -> service.ports().stream().anyMatch(range -> range.contains(number))));
        Optional<Integer> port = given.map(command::number)
                .or(() -> onlyPort(service))
                .or(() -> Optional.ofNullable(environment.get("PGPORT"))
                        .filter(text -> byVariables && text.matches("[0-9]{1,5}"))
                        .map(Integer::valueOf))
                .or(() -> client.or(() -> ofScheme(mention)).map(DatabaseClient::usualPort));
        if (port.isEmpty()) {
            say.accept("warning: the command gets no way to " + mention.host() + ", because it names no port");
            return;
        }
        open(
                        service,
                        new HostPort(mention.host(), port.get()),
                        given.isPresent() || mention.isUrl() || client.isPresent())
                .ifPresent(local -> {
                    String number = Integer.toString(local.port());
                    given.ifPresent(span -> replacements.put(span, number));
                    if (byVariables) {
                        environment.put("PGHOSTADDR", local.host());
                        environment.put("PGPORT", number);
                        return;
                    }
                    replacements.put(
                            mention.at(), local.host() + (given.isEmpty() && mention.isUrl() ? ":" + number : ""));
                    if (given.isEmpty() && !mention.isUrl()) {
                        client.ifPresent(
                                known -> additions.put(mention.at().word(), List.of(known.portOption(), number)));
                    }
                });
    }

    private Optional<DatabaseClient> ofScheme(Mention mention) {
        String word = command.words().get(mention.at().word());
        return DatabaseClient.KNOWN.stream()
                .filter(client -> word.matches("(?:.*[=:])?(?:" + client.schemes() + ")://.*"))
                .findFirst();
    }

    private static Optional<Integer> onlyPort(Intercept service) {
        return Optional.of(service.ports().getFirst())
                .filter(range -> service.ports().size() == 1 && range.low() == range.high())
                .map(PortRange::low);
    }

    /** Without a port the command still runs, because it may have another way. */
    private Optional<HostPort> open(Intercept service, HostPort target, boolean anyNumber) {
        Protocol protocol = service.protocols().contains(Protocol.TCP) ? Protocol.TCP : Protocol.UDP;
        try {
            return Optional.of(opened.computeIfAbsent(target, _ -> {
                HostPort local = ports.open(target, protocol, anyNumber);
                if (opened.isEmpty()) {
                    environment.put(HOST_VARIABLE, local.host());
                    environment.put(PORT_VARIABLE, Integer.toString(local.port()));
                }
                say.accept("For the command, " + target + " is at " + local + ".");
                return local;
            }));
        } catch (CommandFailure e) {
            say.accept("warning: the command gets no way to " + target + ": " + NetworkText.explain(e));
            return Optional.empty();
        }
    }

    private List<String> changed() {
        List<String> words = new ArrayList<>(command.words());
        replacements.entrySet().stream()
                .sorted(Map.Entry.comparingByKey(
                        Comparator.comparingInt(Span::start).reversed()))
                .forEach(entry -> {
                    Span span = entry.getKey();
                    String word = words.get(span.word());
                    words.set(
                            span.word(),
                            word.substring(0, span.start()) + entry.getValue() + word.substring(span.end()));
                });
        additions.forEach((after, more) -> words.addAll(after + 1, more));
        return words;
    }
}
