package io.zitipekko.command.tunnel;

import io.zitipekko.actors.tunneler.EngineSettings;
import io.zitipekko.actors.tunneler.allow.AllowList;
import io.zitipekko.actors.tunneler.allow.PortUsers;
import io.zitipekko.actors.tunneler.intercept.InterceptionSettings;
import io.zitipekko.actors.tunneler.port.Forward;
import io.zitipekko.actors.tunneler.port.PortSettings;
import io.zitipekko.command.application.ConnectionOptions;
import io.zitipekko.command.credentials.CredentialOptions;
import io.zitipekko.command.logging.LogOptions;
import io.zitipekko.command.run.LimitOptions;
import io.zitipekko.command.ssh.UpSsh;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.tunneler.service.KeptForwards;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options of every command that runs a tunneler. Its hidden options are OpenZiti's flags that have no effect here. */
final class TunnelOptions {
    private static final Logger LOG = LoggerFactory.getLogger(TunnelOptions.class);

    @Option(
            names = {"-i", "--identity"},
            paramLabel = "FILE",
            description = "Identity file. May be repeated.")
    List<Path> files = List.of();

    @Option(
            names = "--identity-dir",
            paramLabel = "DIR",
            description = "Directory of identity files (*.json). Files may be added and removed while it runs.")
    @Nullable
    Path directory;

    /** {@code Main} reads it, before anything is logged. */
    @Option(
            names = {"-v", "--verbose"},
            description = "Log at debug level.")
    boolean verbose;

    @Option(
            names = {
                "--svcPollRate",
                "--default-connections",
                "--control-connections",
                "--cli-agent-addr",
                "--cli-agent-alias"
            },
            hidden = true)
    List<String> ignored = List.of();

    @Option(
            names = {"--cli-agent", "--sdk-flow-control"},
            arity = "0..1",
            hidden = true)
    List<Boolean> ignoredSwitches = List.of();

    @Mixin
    CredentialOptions credentials = new CredentialOptions();

    @Mixin
    ConnectionOptions connections = new ConnectionOptions();

    @Mixin
    LimitOptions limits = new LimitOptions();

    @Mixin
    LogOptions log = new LogOptions();

    @Spec(Spec.Target.MIXEE)
    @Nullable
    CommandSpec command;

    /** The state directory, if {@code up} runs this tunneler. */
    Optional<Path> home = Optional.empty();

    /** Those of {@code up}, for the kinds that have no option here. */
    AllowList stored = AllowList.OPEN;

    /** Those of {@code up --forward}, and those that {@code up} keeps. */
    List<Forward> forwarded = List.of();

    /** Whom the local ports of {@link #engine} serve. */
    PortUsers portUsers = PortUsers.OWN;

    /** The engine of a tunneler that does everything. */
    EngineSettings engine(InterceptionSettings settings) {
        String dialer = "this identity";
        EngineSettings all = settings.applyTo(EngineSettings.BARE, dialer);
        return all.withHosting(all.hosting().orElseThrow().withSsh(home.flatMap(UpSsh::server)))
                .withPorts(new PortSettings(forwarded, KeptForwards.LOOPBACK, settings.udpIdle(), dialer, portUsers));
    }

    /** Starts the engine, and returns when the identities of {@code -i} are logged in. */
    RunningTunnel start(EngineSettings settings) {
        return start(settings, (_, _) -> () -> CompletableFuture.completedStage(Done.done()));
    }

    /** As above, with a front end that starts before the first login. */
    RunningTunnel start(EngineSettings settings, RunningTunnel.FrontEnd frontEnd) {
        if (files.isEmpty() && directory == null) {
            throw new CommandFailure("no identity: add -i FILE or --identity-dir DIR");
        }
        if (directory != null && !Files.isDirectory(directory)) {
            throw new CommandFailure("--identity-dir " + directory + " is not a directory");
        }
        warnOfIgnored();
        AllowList allowed = limits.given().withDirect(connections.direct()).over(stored);
        return RunningTunnel.start(
                settings.allowing(allowed),
                files,
                Optional.ofNullable(directory),
                home,
                credentials,
                connections.settings(allowed.allowsDirect()),
                frontEnd);
    }

    private void warnOfIgnored() {
        if (command == null) {
            return;
        }
        Set<String> hidden = command.options().stream()
                .filter(option -> option.hidden())
                .flatMap(option -> Stream.of(option.names()))
                .collect(Collectors.toSet());
        command.commandLine().getParseResult().expandedArgs().stream()
                .map(argument -> argument.split("=", 2)[0])
                .filter(hidden::contains)
                .distinct()
                .forEach(flag -> LOG.warn("{} has no effect here", flag));
    }
}
