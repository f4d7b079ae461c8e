package io.zitipekko.command.request;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.tunneler.sandbox.SignalRelay;
import io.zitipekko.bodies.AccessRequestBody;
import io.zitipekko.bodies.AccessRequestBodyBuilder;
import io.zitipekko.command.local.LocalTunneler;
import io.zitipekko.sdk.ZitiException;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.Launcher;
import io.zitipekko.terminal.NetworkText;
import io.zitipekko.terminal.TerminalText;
import io.zitipekko.transport.address.AddressPattern;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.text.ProgramName;
import io.zitipekko.transport.thread.Background;
import io.zitipekko.tunneler.diagnosis.Steps;
import io.zitipekko.tunneler.protocol.Request;
import io.zitipekko.tunneler.protocol.Response;
import io.zitipekko.tunneler.protocol.TunnelerStatus;
import java.io.File;
import java.io.IOException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Access that lasts for one command. However this process is told to end, it gives the access back first. If it is killed, the grant
 * expires. Its own messages go to standard error, because the output belongs to the command. Blocks. One instance for each command.
 */
final class CommandAccess {
    /** As of {@code env} and {@code timeout}, so that scripts can tell these from the command's own codes. */
    static final int NOT_APPROVED = 125;

    private static final int CANNOT_RUN = 126;
    private static final int NOT_FOUND = 127;
    private static final int SIGINT = 2;
    private static final Map<String, Integer> SIGNALS = Map.of("INT", SIGINT, "TERM", 15, "HUP", 1);
    private static final Duration ASK_EVERY = Duration.ofSeconds(1);
    private static final Duration OUTAGE = Duration.ofMinutes(2);
    private static final int ATTEMPTS_TO_END = 5;

    private final RequestApi api;
    private final DeviceReach reach;
    private final Optional<String> network;
    private final CompletableFuture<Integer> signal = new CompletableFuture<>();
    private volatile @Nullable Process running;

    /** @param network empty unless the machine has several identities */
    CommandAccess(RequestApi api, DeviceReach reach, Optional<String> network) {
        this.network = network;
        this.api = api;
        this.reach = reach;
    }

    /** @return the exit code */
    int run(ObjectNode ask, List<String> command) {
        boolean windows = System.getProperty("os.name").startsWith("Windows");
        String path = System.getenv("PATH");
        if (!windows && path != null && new CommandWords(command).lacksProgram(path)) {
            say("ziti-pekko: there is no program " + command.getFirst() + ", so nothing was requested");
            return NOT_FOUND;
        }
        SIGNALS.forEach((name, number) -> {
            if (!(windows && name.equals("HUP"))) {
                SignalRelay.handle(name, () -> onSignal(number));
            }
        });
        ShownRequest request = new ShownRequest(api.post().apply(RequestApi.COLLECTION, ask));
        try {
            say("Waiting for an approver"
                    + network.map(name -> " in network " + name).orElse("") + ", who can run: " + ProgramName.typed()
                    + " approve " + Launcher.quoted(request.id()));
            AccessRequestBody decided = awaitDecision(request.body());
            if (signal.isDone()) {
                return 128 + signal.join();
            }
            if (decided.grantExpiresAt().isEmpty()) {
                say("ziti-pekko: the command has not run, because " + refusal(decided));
                return NOT_APPROVED;
            }
            say("Approved by " + decided.decidedBy().orElse("") + ", until the command ends, or until "
                    + decided.grantExpiresAt().get().truncatedTo(ChronoUnit.SECONDS) + ".");
            new ShownRequest(decided).printWarning("warning: ");
            String service = decided.serviceName() + network.map("@"::concat).orElse("");
            if (reach != DeviceReach.NO_TUNNELER) {
                awaitTunneler(service);
                if (network.isPresent() && isMisdirected(new CommandWords(command), awaitWay(service))) {
                    return NOT_APPROVED;
                }
            }
            ProcessBuilder process = new ProcessBuilder(command).inheritIO();
            try (CommandPorts ports = new CommandPorts()) {
                if (reach == DeviceReach.LED) {
                    process.command(
                            new CommandWay(new CommandWords(command), process.environment(), ports, CommandAccess::say)
                                    .rewriteFor(awaitWay(service)));
                }
                return execute(process);
            }
        } finally {
            end(request);
        }
    }

    private static String refusal(AccessRequestBody request) {
        return request.status().equals("approved")
                ? "the grant has ended already"
                : request.status().equals("expired")
                        ? "nobody has decided the request in time"
                        : "the request was " + request.status()
                                + request.decidedBy().map(name -> " by " + name).orElse("")
                                + request.comment()
                                        .filter(text -> !text.isEmpty())
                                        .map(text -> ": " + text)
                                        .orElse("");
    }

    /** A terminal sends Ctrl-C to the command too, and that may go on, as psql does. */
    private void onSignal(int number) {
        Process command = running;
        if (command == null) {
            signal.complete(number);
        } else if (number != SIGINT) {
            command.destroy();
        }
    }

    private AccessRequestBody awaitDecision(AccessRequestBody made) {
        String path = RequestApi.byFilter("id=\"" + made.id() + "\"");
        AccessRequestBody request = made;
        long answered = System.nanoTime();
        while (request.status().equals("pending") && pause(ASK_EVERY)) {
            try {
                JsonNode found = api.get().apply(path);
                request = found.isEmpty()
                        ? AccessRequestBodyBuilder.builder(request)
                                .status("deleted")
                                .build()
                        : new ShownRequest(found.get(0)).body();
                answered = System.nanoTime();
            } catch (CommandFailure | ZitiException e) {
                // A decision can take hours, so a restart of the controller must not cost the request.
                if (System.nanoTime() - answered > OUTAGE.toNanos()) {
                    throw e;
                }
            }
        }
        return request;
    }

    /** The tunneler hears of the grant a moment after this process, and then still has to set up the service's name. */
    private void awaitTunneler(String service) {
        await(
                Duration.ofSeconds(20),
                () -> LocalTunneler.status().stream()
                                .flatMap(TunnelerStatus::dialed)
                                .anyMatch(row -> row.service().equals(service))
                        || (network.isPresent()
                                && LocalTunneler.ask(new Request.Way(service))
                                        .flatMap(Response.Way::intercept)
                                        .isPresent()));
        await(
                Duration.ofSeconds(2),
                () -> LocalTunneler.ask(new Request.Machine(service, ""))
                        .map(Steps::of)
                        .filter(Steps::hasFailed)
                        .isEmpty());
    }

    /** Whether the command names an address of the service that leads to another network. It says so. */
    private boolean isMisdirected(CommandWords command, Response.Way way) {
        if (way.detour().isEmpty()) {
            return false;
        }
        List<AddressPattern> lost = way.lost().stream().map(AddressPattern::new).toList();
        boolean named = reach != DeviceReach.AS_IS
                && !command.mentions(host -> lost.stream()
                                .anyMatch(address -> address.precision(host).isPresent()))
                        .isEmpty();
        say((named ? "ziti-pekko: the command has not run, because " : "warning: ")
                + NetworkText.of(way.detour().get()));
        return named;
    }

    /** An SSH service can be used only when the tunneler has written ssh's files. */
    private Response.Way awaitWay(String service) {
        Request.Way request = new Request.Way(service);
        await(
                Duration.ofSeconds(10),
                () -> LocalTunneler.require(request).intercept().isPresent());
        return LocalTunneler.require(request);
    }

    /** After the limit, the command's own error says more than this process could. */
    private void await(Duration limit, BooleanSupplier ready) {
        long began = System.nanoTime();
        boolean goesOn = true;
        while (goesOn && !ready.getAsBoolean()) {
            goesOn = System.nanoTime() - began < limit.toNanos() && pause(Duration.ofMillis(100));
        }
    }

    /** @return false if a signal has come */
    private boolean pause(Duration time) {
        return signal.copy()
                        .completeOnTimeout(0, time.toMillis(), TimeUnit.MILLISECONDS)
                        .join()
                == 0;
    }

    private int execute(ProcessBuilder process) {
        List<String> command = process.command();
        if (signal.isDone()) {
            return 128 + signal.join();
        }
        try {
            Process started = process.start();
            running = started;
            var _ = signal.thenRun(started::destroy);
            return started.onExit().join().exitValue();
        } catch (IOException e) {
            say("ziti-pekko: " + command.getFirst() + " cannot be started: "
                    + Explanation.of(Objects.requireNonNullElse(e.getCause(), e)));
            return command.getFirst().contains("/") && new File(command.getFirst()).exists() ? CANNOT_RUN : NOT_FOUND;
        }
    }

    private void end(ShownRequest request) {
        for (int attempt = 1; ; attempt++) {
            try {
                var _ = api.post()
                        .apply(
                                RequestApi.COLLECTION + "/" + request.id() + "/end",
                                JsonNodeFactory.instance.objectNode());
                return;
            } catch (CommandFailure | ZitiException e) {
                if (attempt == ATTEMPTS_TO_END) {
                    say("warning: request " + request.id()
                            + " could not be ended, so its access lasts until it expires, or until you give it back in the portal: "
                            + NetworkText.explain(e));
                    return;
                }
                CompletableFuture.runAsync(() -> {}, Background.after(Duration.ofSeconds(1)))
                        .join();
            }
        }
    }

    static void say(String line) {
        Invocation.err().println(TerminalText.line(line));
    }
}
