package io.zitipekko.command.edge.diagnosis;

import com.fasterxml.jackson.databind.node.MissingNode;
import io.zitipekko.bodies.ExplanationBody;
import io.zitipekko.bodies.json.Bodies;
import io.zitipekko.command.JsonOutput;
import io.zitipekko.command.application.Applications;
import io.zitipekko.command.credentials.CredentialOptions;
import io.zitipekko.command.credentials.LoginState;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.command.local.LocalTunneler;
import io.zitipekko.command.local.ShellProxy;
import io.zitipekko.command.local.UpIdentity;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.sdk.login.LoginException;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.Launcher;
import io.zitipekko.transport.text.ProgramName;
import io.zitipekko.tunneler.diagnosis.DialSelection;
import io.zitipekko.tunneler.diagnosis.NetworkHints;
import io.zitipekko.tunneler.diagnosis.Steps;
import io.zitipekko.tunneler.diagnosis.Terminal;
import io.zitipekko.tunneler.diagnosis.TrialDial;
import io.zitipekko.tunneler.protocol.Request;
import io.zitipekko.tunneler.protocol.Response;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code explain}: prints the controller's walk from an identity to a service. */
@Command(
        name = "explain",
        description = "Find out why an identity cannot dial a service, and how to fix it.",
        customSynopsis = {
            "${COMMAND-FULL-NAME} [OPTIONS] SERVICE",
            "   or: ${COMMAND-FULL-NAME} [OPTIONS] IDENTITY SERVICE",
            "   or: ${COMMAND-FULL-NAME} [OPTIONS] -i FILE SERVICE"
        },
        footer = {
            "",
            "Where 'up' has run, the service alone is enough, and this machine is checked, too. An administrator names any identity.",
            "The server gets a trial connection, with at most a TLS handshake. Exits with 0 if every step holds, 1 at a fault, and 3 if a step"
                    + " cannot be checked, or only some of a person's devices can dial."
        })
public final class ExplainCommand implements Callable<Integer> {

    private static final int NOT_CHECKED = 3;
    private static final String INDENT = " ".repeat(9);

    @Parameters(
            arity = "1..2",
            paramLabel = "NAME",
            description =
                    "The identity and the service, by name or id, or only the service. The identity may be person:NAME or group:NAME.")
    List<String> names = List.of();

    @Option(
            names = {"-i", "--identity"},
            paramLabel = "FILE",
            description = "Ask as this identity and dial from this machine. Needs no administrator.")
    @Nullable
    Path file;

    @Mixin
    DialChoice choice = new DialChoice();

    @Mixin
    JsonOutput json = new JsonOutput();

    @Mixin
    CredentialOptions credentials = new CredentialOptions();

    private boolean administrator;

    @Override
    public Integer call() {
        Response.Explanation answer = ask().explanation();
        if (json.isRequested()) {
            json.printData(Bodies.json(answer));
        } else {
            print(answer.body(), answer.unchecked().orElse(List.of()));
        }
        return switch (answer.body().result()) {
            case "ok" -> 0;
            case "unknown" -> NOT_CHECKED;
            default -> 1;
        };
    }

    private Steps ask() {
        String service = names.getLast();
        if (file != null) {
            if (names.size() > 1) {
                throw new CommandFailure("expected: explain IDENTITY SERVICE, or explain -i FILE SERVICE");
            }
            return asUser(
                    file,
                    service,
                    UpIdentity.readable()
                            .filter(file.toAbsolutePath().normalize()::equals)
                            .isPresent());
        }
        if (names.size() > 1 && (SavedLogin.isChosen() || !UpIdentity.exists())) {
            return asAdministrator(names.getFirst(), service);
        }
        if (!UpIdentity.exists()) {
            throw new CommandFailure(
                    "'up' has not run on this machine: name an identity, as in 'explain IDENTITY SERVICE', or add -i FILE");
        }
        Steps own = onThisMachine(service);
        String identity = own.body().identity();
        if (names.size() > 1 && !identity.isEmpty() && !identity.equals(names.getFirst())) {
            throw new CommandFailure("this machine dials as '"
                    + Terminal.text(own.body().displayName().orElse(identity))
                    + "': leave out the identity, or ask about '" + Terminal.text(names.getFirst())
                    + "' on the server");
        }
        return own;
    }

    private Steps asAdministrator(String identity, String service) {
        administrator = true;
        String path = choice.selection().explain(service, true) + "&identity=" + DialSelection.encoded(identity);
        return new Steps(Bodies.read(
                        ManagementClient.object(SavedLogin.load().client().get(path)), ExplanationBody.class))
                .unchecked("the resolver and firewall of its machine, and the server's certificate. There, '"
                        + ProgramName.typed() + " explain " + Launcher.quoted(service) + "' checks them.");
    }

    private Steps onThisMachine(String service) {
        return choice.atTunneler(new Request.Explain(service, choice.address))
                .map(answer -> withShell(Steps.of(answer), service))
                .orElseGet(
                        () -> choice.instance.isEmpty() && UpIdentity.readable().isEmpty()
                                ? withoutTunneler(service)
                                : asUser(UpIdentity.file(), service, true));
    }

    private static Steps withoutTunneler(String service) {
        return Steps.none("", service).failed("tunneler", UpIdentity.notRunning(), "Start the tunneler.");
    }

    /** @param ofUp whether programs depend on the tunneler. Another identity may be that of an application with the SDK */
    private Steps asUser(Path identity, String service, boolean ofUp) {
        Steps steps;
        try {
            steps = Applications.once(
                    identity,
                    credentials,
                    ziti -> new TrialDial(ziti, service, choice.selection()).explain(false, _ -> {}));
        } catch (CommandFailure failure) {
            throw withAdvice(failure, identity);
        }
        Optional<Steps> machine = LocalTunneler.ask(new Request.Machine(service, choice.address))
                .filter(found -> !found.body().steps().isEmpty())
                .map(Steps::of);
        if (machine.isPresent() || (ofUp && LocalTunneler.about().isEmpty())) {
            return withShell(machine.orElseGet(() -> withoutTunneler(service)).followedBy(steps), service);
        }
        return steps.unchecked("whether other programs reach it. No tunneler intercepts it on this machine.");
    }

    /** Adds what the user can do about a failed login. */
    private static CommandFailure withAdvice(CommandFailure failure, Path identity) {
        String reason = String.valueOf(failure.getMessage());
        if (!(failure.getCause() instanceof LoginException)) {
            return NetworkHints.of(reason, Stream.empty())
                    .map(hint -> new CommandFailure(reason + ". " + hint, failure))
                    .orElse(failure);
        }
        try {
            Instant now = Instant.now();
            LoginState state = LoginState.of(identity);
            return state.describe(now, ProgramName.typed() + " up", identity)
                    .filter(_ -> state.isRefused(now))
                    .map(advice -> new CommandFailure(advice, failure))
                    .orElse(failure);
        } catch (IOException unanswered) {
            failure.addSuppressed(unanswered);
            return failure;
        }
    }

    /** The tunneler cannot see the variables of the user's shell. */
    private Steps withShell(Steps steps, String service) {
        ShellProxy shell = new ShellProxy(System.getenv());
        if (shell.isSet() && !steps.hasFailed()) {
            LocalTunneler.status()
                    .flatMap(status -> shell.detour(status, service, choice.address))
                    .ifPresent(detour -> steps.unknown("shell", detour.text(), detour.advice()));
        }
        return steps;
    }

    private static String shown(String result) {
        return result.equals("ok") ? result : result.toUpperCase(Locale.ROOT);
    }

    /** @param last the step whose advice ends the output */
    private static void printDevices(List<ExplanationBody.Device> devices, ExplanationBody.@Nullable Step last) {
        if (devices.size() < 2) {
            return;
        }
        int width = devices.stream()
                .mapToInt(device -> Terminal.text(device.displayName()).length())
                .max()
                .orElseThrow();
        Invocation.out().println();
        for (ExplanationBody.Device device : devices) {
            ExplanationBody.Step obstacle = device.obstacle()
                    .orElseGet(() -> Bodies.read(MissingNode.getInstance(), ExplanationBody.Step.class));
            String result = device.result();
            String line = String.format(
                    Locale.ROOT,
                    "%-8s %-" + width + "s  %s",
                    shown(result),
                    Terminal.text(device.displayName()),
                    Terminal.text(obstacle.text()));
            Invocation.out().println(line.stripTrailing());
            if (result.equals("failed")
                    && device.inUse()
                    && !obstacle.advice().isEmpty()
                    && (last == null || !obstacle.advice().equals(last.advice()))) {
                Invocation.out().println(INDENT + Terminal.text(obstacle.advice()));
                obstacle.commands()
                        .forEach(command -> Invocation.out()
                                .println(INDENT + "  " + ProgramName.typed() + " " + Terminal.text(command)));
            }
        }
    }

    private void print(ExplanationBody answer, List<String> unchecked) {
        ExplanationBody.Step worst = null;
        for (ExplanationBody.Step step : answer.steps()) {
            String result = step.result();
            Invocation.out()
                    .printf(Locale.ROOT, "%-8s %-12s %s%n", shown(result), step.step(), Terminal.text(step.text()));
            if (result.equals("failed") || (worst == null && !result.equals("ok"))) {
                worst = step;
            }
        }
        ConnectionTable.printPath(answer.path());
        ConnectionTable.print(answer.connections());
        printDevices(answer.devices().orElse(List.of()), worst);
        String name = Terminal.text(answer.displayName().orElse(answer.identity()));
        String identity = name.isEmpty() ? "This machine" : "'" + name + "'";
        String service = "'" + Terminal.text(answer.service()) + "'";
        Invocation.out().println();
        if (worst == null) {
            Invocation.out().println(identity + " can dial " + service + ".");
            unchecked.forEach(text -> Invocation.out().println("Unchecked: " + Terminal.text(text)));
            return;
        }
        if (worst.step().equals("devices")) {
            Invocation.out().println(service + " works on only some devices of " + identity + ".");
            return;
        }
        boolean failed = worst.result().equals("failed");
        String advice = !administrator && failed && worst.advice().isEmpty()
                ? "An administrator learns more from '" + ProgramName.typed() + " explain IDENTITY SERVICE'."
                : Terminal.text(worst.advice());
        Invocation.out()
                .println(((failed ? identity + " cannot dial " : "It is not certain that " + identity + " can dial ")
                                + service + ". " + advice)
                        .strip());

        for (String command : worst.commands()) {
            Invocation.out().println("  " + ProgramName.typed() + " " + Terminal.text(command));
        }
    }
}
