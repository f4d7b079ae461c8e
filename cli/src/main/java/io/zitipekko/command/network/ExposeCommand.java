package io.zitipekko.command.network;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.bodies.ExposedService;
import io.zitipekko.bodies.PlanBody;
import io.zitipekko.bodies.PlanRequestBody;
import io.zitipekko.bodies.PlanRequestBodyBuilder;
import io.zitipekko.command.LocalGroups;
import io.zitipekko.command.RoleAttributes;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.TerminalText;
import io.zitipekko.transport.control.OwnerLimit;
import io.zitipekko.transport.identity.InvalidIdentityException;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.text.SavedText;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Stack;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** {@code expose}: a network file with one service in short form. */
@Command(
        name = "expose",
        description = "Make a server reachable as a private service. Creates the service with its configs and policies."
                + " A second call changes the options that it names; '' clears one.",
        footer = "%nExamples:%n  ziti-pekko expose db --on db1 --to 127.0.0.1:5432 --allow '#staff'"
                + "%n  ziti-pekko expose shop --on '#shop' --allow '#billing'")
public final class ExposeCommand extends ServiceCommand {
    @Option(
            names = "--on",
            split = ",",
            paramLabel = "HOST",
            description = "Who hosts the service: identities, routers with a tunneler, or '#attribute'.")
    @Nullable
    List<String> on;

    @Option(
            names = "--to",
            paramLabel = "TARGET",
            description = "Where the hosts connect to: 5432, 10.0.0.5:5432, udp:10.0.0.2:53, tcp+udp:nas.lan:8000-8100,"
                    + " a subnet such as 10.0.0.0/24, or for a web app a URL such as https://nas.lan:8443/start/."
                    + " Without it, an application must host the service with the SDK.")
    @Nullable
    String to;

    @Option(
            names = "--except",
            split = ",(?![\\d-]+(,|$))",
            splitSynopsisLabel = ",",
            paramLabel = "TARGET",
            description =
                    "Parts of a subnet, wildcard or port range that clients cannot reach: 10.0.0.5, 10.0.0.5:5432 or 10.0.0.128/25.")
    @Nullable
    List<String> except;

    @Option(
            names = "--ssh",
            paramLabel = "USER",
            description = "In place of --to: clients log in by SSH as this Unix user, with no key to copy."
                    + " Each host's owner must allow it with 'up --service --allow-ssh USER'.")
    @Nullable
    String ssh;

    @Option(
            names = "--allow",
            split = LocalGroups.COMMA,
            splitSynopsisLabel = ",",
            paramLabel = "WHO",
            description = "Who may dial it: identities, person:NAME, group:NAME, '#attribute' or '#all'.")
    @Nullable
    List<String> allow;

    @Option(
            names = "--requesters",
            split = LocalGroups.COMMA,
            splitSynopsisLabel = ",",
            paramLabel = "WHO",
            description = "Who may ask for access with 'request'. Takes the same values as --allow.")
    @Nullable
    List<String> requesters;

    @Option(
            names = "--approvers",
            split = LocalGroups.COMMA,
            splitSynopsisLabel = ",",
            paramLabel = "WHO",
            description = "Who decides these requests, besides administrators.")
    @Nullable
    List<String> approvers;

    @Option(
            names = "--max-duration",
            paramLabel = "DURATION",
            description = "The longest access that a request may ask for (default: 8h).")
    @Nullable
    String maxDuration;

    @Option(
            names = "--name",
            split = ",",
            paramLabel = "NAME",
            description = "DNS names or IP addresses that clients use (default: SERVICE.ziti).")
    @Nullable
    List<String> name;

    @Option(
            names = "--port",
            paramLabel = "PORT",
            description = "The port that clients use (default: the target's, or 80 without --to).")
    @Nullable
    String port;

    @Option(
            names = "--via",
            split = ",",
            paramLabel = "ROUTER",
            description =
                    "Routers that its clients and hosts may use (default: '#all'). '' creates no router policies.")
    @Nullable
    List<String> via;

    @Option(
            names = "--posture",
            split = ",",
            paramLabel = "CHECK",
            description = "Posture checks that clients must pass.")
    @Nullable
    List<String> posture;

    @Option(
            names = "--verified",
            arity = "0..1",
            paramLabel = "WHEN",
            preprocessor = WithoutValue.class,
            description = "Require both ends of each connection to prove their identity, so that no router can read or"
                    + " forge it: true, false, or auto (default), which requires it from those that can, and keeps"
                    + " the others to trusted routers. Without a value: true, so that OpenZiti's SDKs and tunnelers"
                    + " cannot use the service.")
    @Nullable
    String verified;

    @Option(names = "--no-verified", description = "The same as --verified=false.")
    boolean unverified;

    @Option(
            names = "--direct",
            negatable = true,
            description =
                    "Whether its connections may take direct paths, where the network has them on (default: yes).")
    @Nullable
    Boolean direct;

    @Option(
            names = "--health-check",
            negatable = true,
            description = "Whether its hosts check a single TCP target every 30 seconds (default: yes).")
    @Nullable
    Boolean healthCheck;

    @Option(
            names = "--web",
            negatable = true,
            description =
                    "Also let browsers reach it, at https://SERVICE.PUBLIC-NAME after an SSO login. The controller then sees its plain text.")
    @Nullable
    Boolean web;

    @Option(
            names = "--web-name",
            paramLabel = "LABEL",
            description = "The first label of the web app's name (default: SERVICE).")
    @Nullable
    String webName;

    @Option(
            names = "--web-origin",
            split = ",",
            paramLabel = "ORIGIN",
            description = "Other origins whose pages may send requests to the web app, such as its own SSO provider.")
    @Nullable
    List<String> webOrigins;

    @Option(
            names = "--web-ca",
            paramLabel = "FILE",
            description =
                    "The CA of a web app that speaks HTTPS, or its own certificate (default: the server's system CAs).")
    @Nullable
    String webCa;

    @Option(
            names = "--web-host",
            paramLabel = "NAME",
            description = "The Host header for a web app whose server does not know its public name.")
    @Nullable
    String webHost;

    @Option(
            names = "--web-header",
            paramLabel = "NAME=FILE",
            description =
                    "A fixed header for the web app, such as Authorization. Its value comes from the file, or with"
                            + " - from standard input, and is never shown again. Repeat it for each header.")
    @Nullable
    List<String> webHeaders;

    @Option(
            names = "--web-groups",
            negatable = true,
            description = "Whether the web app's assertions name the person's groups (default: yes).")
    @Nullable
    Boolean webGroups;

    @Option(
            names = "--web-form-path",
            split = ",",
            paramLabel = "PATH",
            description = "Paths of the web app that accept a form of any site, such as /saml/acs.")
    @Nullable
    List<String> webFormPaths;

    @Option(names = "--no-web-trial", description = "Do not let a host request the web app's first page.")
    boolean noTrial;

    /** Keeps {@code expose --verified db} from taking the service for a value. */
    static final class WithoutValue implements IParameterPreprocessor {
        @Override
        @SuppressWarnings("JdkObsolete") // picocli's signature
        public boolean preprocess(Stack<String> rest, CommandSpec command, ArgSpec option, Map<String, Object> info) {
            if (!"=".equals(info.get("separator"))
                    && (rest.isEmpty() || !rest.peek().matches("auto|true|false"))) {
                rest.push("true");
            }
            return false;
        }
    }

    @Option(names = "--configs", split = ",", paramLabel = "CONFIG", description = "Further configs of the service.")
    @Nullable
    List<String> configs;

    @Mixin
    RoleAttributes attributes = new RoleAttributes();

    @Option(
            names = "--rename",
            paramLabel = "NAME",
            description =
                    "Give the service a new name. It keeps its address, grants, history and open connections. An SSH service's old address becomes a --name.")
    @Nullable
    String rename;

    @Option(
            names = "--add",
            description = "Add to the lists that this call names, such as --allow, and keep their entries.")
    boolean add;

    @Option(
            names = "--replace",
            description = "Reset the options that this call does not name, and undo changes by other commands.")
    boolean replace;

    @Override
    PlanRequestBody request() {
        if (add && replace) {
            throw new CommandFailure("--add and --replace contradict each other: leave one out");
        }
        ObjectNode file = JsonNodeFactory.instance.objectNode();
        ObjectNode fields = file.putObject("expose").putObject(service);
        PlanRequestBodyBuilder request = PlanRequestBodyBuilder.builder()
                .file(Optional.of(file))
                .merge(Optional.of(!replace))
                .add(Optional.of(add).filter(given -> given))
                .rename(Optional.ofNullable(rename))
                .trial(Optional.of(!noTrial));
        put(fields, "on", on);
        put(fields, "except", except);
        put(fields, "allow", allow);
        put(fields, "requesters", requesters);
        put(fields, "approvers", approvers);
        put(fields, "maxDuration", maxDuration);
        put(fields, "name", name);
        put(fields, "via", via);
        put(fields, "posture", posture);
        put(fields, "configs", configs);
        put(fields, "roleAttributes", attributes.given());
        put(fields, "webOrigins", webOrigins);
        put(fields, "webFormPaths", webFormPaths);
        put(fields, "webHost", webHost);
        put(fields, "webGroups", webGroups);
        if (webHeaders != null) {
            Map<String, String> values = new LinkedHashMap<>();
            request.webHeaders(Optional.of(values));
            webHeaders.stream().filter(header -> !header.isEmpty()).forEach(header -> read(header, values));
            values.keySet().forEach(fields.putArray("webHeaders")::add);
        }
        put(fields, "direct", direct);
        put(fields, "healthCheck", healthCheck);
        put(fields, "web", web);
        put(fields, "webName", webName);
        if (webCa != null) {
            fields.put("webCa", webCa.isEmpty() ? "" : certificates(webCa));
        }
        if (unverified && verified != null) {
            throw new CommandFailure("--verified and --no-verified contradict each other: leave one out");
        }
        String when = unverified ? "false" : verified;
        if (when != null && when.matches("(?i)true|false")) {
            fields.put("verified", Boolean.parseBoolean(when));
        } else if (when != null) {
            fields.put("verified", when.toLowerCase(Locale.ROOT));
        }
        put(fields, "to", to);
        put(fields, "ssh", ssh);
        if (port != null && port.matches("\\d{1,9}")) {
            fields.put("port", Integer.parseInt(port));
        } else if (port != null) {
            fields.put("port", port.isEmpty() ? null : port);
        }
        return request.build();
    }

    /** No message quotes the option, because people will write the secret itself there. */
    private static void read(String header, Map<String, String> values) {
        String[] parts = header.split("=", 2);
        String advice = "--web-header takes NAME=FILE, such as Authorization=token.txt, or NAME=- for standard input";
        if (parts.length < 2 || !parts[0].matches("[\\w-]+")) {
            throw new CommandFailure(advice);
        }
        try {
            String text = parts[1].equals("-")
                    ? SavedText.decode(Invocation.in().readNBytes(1 << 16))
                    : SavedText.read(Path.of(parts[1]), 1 << 16);
            values.put(parts[0], text.strip());
        } catch (IOException | InvalidPathException _) {
            throw new CommandFailure("the file of the header " + parts[0] + " cannot be read as text: " + advice);
        }
    }

    /** Only they are sent, because the file may have the app's key too. */
    private static String certificates(String file) {
        try {
            return Pem.write(Pem.certificates(SavedText.readAscii(Path.of(file), 1 << 20)));
        } catch (IOException | InvalidIdentityException | InvalidPathException e) {
            throw new CommandFailure("--web-ca " + file + ": " + Explanation.of(e), e);
        }
    }

    private static void put(ObjectNode fields, String key, @Nullable String value) {
        if (value != null) {
            fields.put(key, value);
        }
    }

    private static void put(ObjectNode fields, String key, @Nullable Boolean value) {
        if (value != null) {
            fields.put(key, value);
        }
    }

    private static void put(ObjectNode fields, String key, @Nullable List<String> values) {
        if (values != null) {
            ArrayNode list = fields.putArray(key);
            values.stream().map(String::strip).filter(value -> !value.isEmpty()).forEach(list::add);
        }
    }

    @Override
    void conclude(PlanBody.Effects report) {
        String current = report.renamed().orElse(service);
        ExposedService exposed = report.exposed().orElseThrow();
        String ports = String.join(",", exposed.ports());
        exposed.ssh()
                .filter(login -> !login.logins().isEmpty())
                .ifPresentOrElse(
                        ExposeCommand::printLogins,
                        () -> PlanOutput.println(
                                "Clients reach " + current + " at " + String.join(" and ", exposed.addresses())
                                        + (ports.matches("\\d+") ? ", port " : ", ports ") + ports + "."));
        boolean application = exposed.application().orElse(false);
        if (application) {
            PlanOutput.println(
                    "An application must host it with the SDK. For a server that a tunneler connects to, add: "
                            + PlanOutput.command("expose", current, "--to", "HOST:PORT"));
        }
        exposed.web().ifPresent(app -> printApp(app, current));
        if (!current.equals(service) && String.join(",", exposed.addresses()).equalsIgnoreCase(service + ".ziti")) {
            PlanOutput.println("To move it to " + current.toLowerCase(Locale.ROOT) + ".ziti: "
                    + PlanOutput.command("expose", current, "--name", ""));
        }
        if (exposed.autoVerified().orElse(false) && !new PlanOutput(report, true, false).isLifted()) {
            PlanOutput.println("Between our own clients and SDKs, its connections must be verified.");
        }
        exposed.unenrolledHosts()
                .orElse(List.of())
                .forEach(host -> PlanOutput.println("Its host " + host + " has not enrolled yet: "
                        + (application
                                ? "run 'enroll' with its token, and give the application the identity file. For a new token: "
                                        + PlanOutput.command("invite", host, "-o", "token.jwt")
                                : "run 'up' there with its token. For a new token: "
                                        + PlanOutput.command("invite", host))));
        exposed.refusals()
                .orElse(List.of())
                .forEach(refusal -> Invocation.err()
                        .println(TerminalText.line("warning: '" + refusal.host() + "' will not host it: "
                                + refusal.reason()
                                + ". Its owner must restart it with that option, and repeat the values that 'status' shows there. "
                                + OwnerLimit.TARGET_IN_CHART)));
        exposed.person()
                .or(() -> exposed.clients().orElse(List.of()).stream().findFirst())
                .ifPresent(client -> PlanOutput.println(
                        "Check the whole way with: " + PlanOutput.command("explain", client, current)));
    }

    private static void printLogins(ExposedService.Ssh ssh) {
        int more = ssh.machines() - ssh.logins().size();
        PlanOutput.println("People log in with: ssh " + String.join(", ssh ", ssh.logins())
                + (more > 0 ? ", and " + more + " more" : ""));
    }

    private static void printApp(ExposedService.Web app, String service) {
        PlanOutput.println("Browsers open it at " + app.url() + ", once the DNS record *." + app.domain()
                + " leads to this network's servers.");
        String advice = app.advice().orElse("");
        if (!advice.isEmpty()) {
            Invocation.err().println(TerminalText.line("warning: " + advice));
        } else {
            app.tried()
                    .ifPresent(tried -> PlanOutput.println(
                            tried
                                    ? "Its host has tried it, and it answers."
                                    : "It was not tried, because no host has answered in time. To try again: "
                                            + PlanOutput.command("expose", service)));
        }
        if (app.acme()) {
            PlanOutput.println(
                    "It gets a certificate within seconds; 'status' shows any failure. A public CA publishes the name in certificate transparency logs.");
        }
    }
}
