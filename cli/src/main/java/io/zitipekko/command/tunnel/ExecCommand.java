package io.zitipekko.command.tunnel;

import io.zitipekko.actors.tunneler.Engine;
import io.zitipekko.actors.tunneler.EngineSettings;
import io.zitipekko.actors.tunneler.intercept.SandboxedCommand;
import io.zitipekko.actors.tunneler.sandbox.CommandExit;
import io.zitipekko.actors.tunneler.sandbox.Grants;
import io.zitipekko.actors.tunneler.sandbox.Job;
import io.zitipekko.actors.tunneler.sandbox.SignalRelay;
import io.zitipekko.command.application.Applications;
import io.zitipekko.command.application.ConnectionOptions;
import io.zitipekko.command.credentials.CredentialOptions;
import io.zitipekko.command.job.JoinOptions;
import io.zitipekko.command.job.JoinedJob;
import io.zitipekko.command.local.UpIdentity;
import io.zitipekko.node.tunnel.SdkOverlay;
import io.zitipekko.sdk.ZitiContext;
import io.zitipekko.sdk.ZitiIdentityFile;
import io.zitipekko.sdk.ZitiOptions;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Foreground;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.Launcher;
import io.zitipekko.transport.identity.IdentityConfig;
import io.zitipekko.transport.system.OperatingSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import picocli.CommandLine.Command;
import picocli.CommandLine.IModelTransformer;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code exec}: one command that reaches an identity's services and nothing else. */
@Command(
        name = "exec",
        description = "Run one command that reaches an identity's services and nothing else. Needs Linux, but not root."
                + " The exit code is the command's, or 125 if it could not be set up.",
        modelTransformer = ExecCommand.OptionsFirst.class,
        exitCodeOnInvalidInput = ExecCommand.OWN_FAILURE,
        exitCodeOnExecutionException = ExecCommand.OWN_FAILURE)
public final class ExecCommand implements Callable<Integer> {
    /** As in {@code env} and {@code docker run}. */
    static final int OWN_FAILURE = 125;

    private static final int SERVICES_TIMEOUT_SECONDS = 30;

    @Option(
            names = {"-i", "--identity"},
            paramLabel = "FILE",
            description = "Identity file (default: that of 'up'). The command cannot read it.")
    Path identity = Path.of("");

    @Option(
            names = "--hide",
            paramLabel = "PATH",
            description = "File or directory that the command sees as empty, such as ~/.ssh. May be repeated.")
    List<Path> hidden = List.of();

    @Option(
            names = "--strict",
            description =
                    "Also confine files: an empty home, a private /tmp, and the rest read-only but for the working"
                            + " directory. Of the environment, only PATH, HOME, the user, terminal, locale and TZ are passed.")
    boolean strict;

    @Option(
            names = "--read",
            paramLabel = "PATH",
            description = "With --strict: a file or directory to show read-only. May be repeated.")
    List<Path> readable = List.of();

    @Option(
            names = "--write",
            paramLabel = "PATH",
            description = "With --strict: a file, directory or device to show writable. May be repeated.")
    List<Path> writable = List.of();

    @Option(
            names = "--env",
            paramLabel = "NAME[=VALUE]",
            description =
                    "With --strict: a variable to pass or set. With --join: a variable of the OIDC token to pass. May be repeated.")
    List<String> variables = List.of();

    @Option(names = "--network", paramLabel = "URL", description = "With --join: the network's URL.")
    String network = "";

    @Mixin
    JoinOptions join = new JoinOptions();

    @Mixin
    CredentialOptions credentials = new CredentialOptions();

    @Mixin
    ConnectionOptions connections = new ConnectionOptions();

    @Parameters(arity = "1..*", paramLabel = "COMMAND", description = "The program and its arguments.")
    List<String> command = List.of();

    /** All that follows the program's name is for the program. */
    static final class OptionsFirst implements IModelTransformer {
        @Override
        public CommandSpec transform(CommandSpec spec) {
            spec.parser().stopAtPositional(true);
            return spec;
        }
    }

    @Override
    public Integer call() throws IOException {
        if (!OperatingSystem.isLinux()) {
            throw new CommandFailure(
                    "'exec' works only on Linux: run '" + Launcher.typed() + " up', and use its proxy");
        }
        return run(new SignalRelay()).repeat();
    }

    private CommandExit run(SignalRelay signals) throws IOException {
        Optional<Grants> grants = grants();
        if (join.isGiven() || !network.isEmpty()) {
            return runAsJob(signals, grants);
        }
        if (identity.toString().isEmpty()) {
            identity = UpIdentity.file();
            // The directory may also hold an earlier key.
            hidden = Stream.concat(hidden.stream(), Stream.of(identity.resolveSibling("")))
                    .toList();
        }
        // It renews no certificate, because a replaced file would no longer be hidden.
        var login = Applications.loginOnce(identity, credentials, connections.settings());
        return run(signals, login, new Job(command, hiddenPaths(), Set.of(), grants));
    }

    /** The key stays in memory. */
    private CommandExit runAsJob(SignalRelay signals, Optional<Grants> grants) throws IOException {
        if (!join.isGiven() || network.isEmpty() || !identity.toString().isEmpty()) {
            throw new CommandFailure("a job needs both --network URL and --join RULE, and no -i");
        }
        Set<String> secret = new HashSet<>(join.secretVariables());
        variables.forEach(variable -> secret.remove(variable.split("=", 2)[0]));
        Job job = new Job(command, hiddenPaths(), secret, grants);
        ZitiIdentityFile file = join.join(network);
        JoinedJob joined = new JoinedJob(file, () -> {});
        joined.atExpiry(() -> {});
        ZitiOptions options = connections.settings().apply(ZitiOptions.DEFAULTS.withRenewal(false));
        return joined.during(() -> run(signals, system -> ZitiContext.connect(system, file, options), job));
    }

    private static CommandExit run(
            SignalRelay signals, Function<ActorSystem<?>, CompletionStage<ZitiContext>> login, Job job)
            throws IOException {
        ActorSystem<Void> system = Applications.newSystem();
        CompletableFuture<ZitiContext> ziti = login.apply(system).toCompletableFuture();
        try (Engine engine = Engine.start(system, EngineSettings.BARE.withIntercepts())) {
            var _ = ziti.thenAccept(context -> engine.add("job", SdkOverlay.following(system, context)));
            try (SandboxedCommand sandbox = new SandboxedCommand(system, engine.dials(), job)) {
                Foreground.await(ziti);
                awaitServices(engine);
                signals.forwardTo(sandbox::signal);
                return Foreground.await(sandbox.run());
            }
        } finally {
            if (!ziti.cancel(false) && !ziti.isCompletedExceptionally()) {
                Foreground.hasStopped(Applications.logOut(ziti.join()));
            }
            system.terminate();
        }
    }

    private Optional<Grants> grants() {
        if (!strict
                && !(readable.isEmpty()
                        && writable.isEmpty()
                        && join.secretVariables().containsAll(variables))) {
            throw new CommandFailure(
                    "--read, --write and --env need --strict: without it, the command has all of them");
        }
        requireExisting("--read", readable);
        requireExisting("--write", writable);
        if (variables.stream().anyMatch(variable -> variable.isEmpty() || variable.startsWith("="))) {
            throw new CommandFailure("--env has no name (expected: NAME or NAME=VALUE)");
        }
        return strict ? Optional.of(new Grants(readable, writable, variables)) : Optional.empty();
    }

    private static void requireExisting(String option, List<Path> paths) {
        for (Path path : paths) {
            if (!Files.exists(path)) {
                throw new CommandFailure(option + " " + path + " does not exist");
            }
        }
    }

    private List<Path> hiddenPaths() throws IOException {
        requireExisting("--hide", hidden);
        List<Path> secrets = new ArrayList<>(List.of(Invocation.logins()));
        (join.isGiven() ? join.secretPath() : Optional.of(identity)).ifPresent(secrets::add);
        secrets.addAll(OwnSecrets.find(Path.of(""), System.getenv()));
        credentials.tokenFile().ifPresent(secrets::add);
        // A pipe has been read to its end.
        if (Files.isRegularFile(identity)) {
            ZitiIdentityFile file = ZitiIdentityFile.read(identity);
            Stream.of(file.cert(), file.key())
                    .flatMap(Stream::ofNullable)
                    .forEach(value -> IdentityConfig.file(value).ifPresent(secrets::add));
        }
        return Stream.concat(
                        hidden.stream(),
                        secrets.stream().filter(path -> Files.isRegularFile(path) || Files.isDirectory(path)))
                .toList();
    }

    private static void awaitServices(Engine engine) {
        CompletableFuture<Boolean> known = new CompletableFuture<>();
        engine.dials().subscribe(table -> {
            if (table.identities().stream()
                    .anyMatch(served -> served.catalog().problem().isEmpty())) {
                known.complete(true);
            }
        });
        if (!known.completeOnTimeout(false, SERVICES_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .join()) {
            throw new CommandFailure(
                    "no controller has listed the identity's services within " + SERVICES_TIMEOUT_SECONDS + " s");
        }
    }
}
