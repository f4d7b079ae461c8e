package io.zitipekko.command;

import io.zitipekko.bodies.json.MalformedResponse;
import io.zitipekko.command.application.HostCommand;
import io.zitipekko.command.application.ProxyCommand;
import io.zitipekko.command.cluster.AgentCommand;
import io.zitipekko.command.cluster.OpsCommand;
import io.zitipekko.command.create.CreateFileCommand;
import io.zitipekko.command.edge.DeleteEntities;
import io.zitipekko.command.edge.EdgeCommand;
import io.zitipekko.command.edge.access.GrantCommand;
import io.zitipekko.command.edge.access.RevokeCommand;
import io.zitipekko.command.edge.diagnosis.ExplainCommand;
import io.zitipekko.command.edge.diagnosis.PingCommand;
import io.zitipekko.command.edge.diagnosis.StatusCommand;
import io.zitipekko.command.edge.list.ListEntities;
import io.zitipekko.command.edge.login.SessionOptions;
import io.zitipekko.command.fleet.FabricCommand;
import io.zitipekko.command.history.HistoryCommand;
import io.zitipekko.command.job.CiCommand;
import io.zitipekko.command.local.ConnectCommand;
import io.zitipekko.command.local.ForwardCommand;
import io.zitipekko.command.local.NetworksCommand;
import io.zitipekko.command.logging.LogOptions;
import io.zitipekko.command.logging.ProcessLog;
import io.zitipekko.command.network.DirectCommand;
import io.zitipekko.command.network.ExportCommand;
import io.zitipekko.command.network.ExposeCommand;
import io.zitipekko.command.network.FileCommand;
import io.zitipekko.command.network.TrustedRoutersCommand;
import io.zitipekko.command.network.UnexposeCommand;
import io.zitipekko.command.network.UnusedCommand;
import io.zitipekko.command.pki.PkiCommand;
import io.zitipekko.command.quickstart.QuickstartCommand;
import io.zitipekko.command.request.DecideCommand;
import io.zitipekko.command.request.RequestCommand;
import io.zitipekko.command.request.RequestsCommand;
import io.zitipekko.command.rest.ApiCommand;
import io.zitipekko.command.run.ControllerCommand;
import io.zitipekko.command.run.RouterCommand;
import io.zitipekko.command.run.ServiceManager;
import io.zitipekko.command.server.InviteCommand;
import io.zitipekko.command.server.ServerCommand;
import io.zitipekko.command.sso.SsoCommand;
import io.zitipekko.command.systemd.Handover;
import io.zitipekko.command.tunnel.ExecCommand;
import io.zitipekko.command.tunnel.TunnelCommand;
import io.zitipekko.command.up.DownCommand;
import io.zitipekko.command.up.UpCommand;
import io.zitipekko.node.HeadStart;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.NetworkText;
import io.zitipekko.terminal.TerminalText;
import io.zitipekko.transport.provider.NativeCryptography;
import io.zitipekko.transport.system.NativeFolder;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.tls.JdkTlsSettings;
import io.zitipekko.transport.tls.engine.EngineSignatures;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.security.Security;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** Entry point of all commands: {@code ziti-pekko COMMAND …}. An error prints one line to standard error and gives an exit code other than 0. */
@Command(
        name = "ziti-pekko",
        description = "A zero-trust overlay network, wire-compatible with OpenZiti.",
        mixinStandardHelpOptions = true,
        // Gives every command the option --help.
        scope = CommandLine.ScopeType.INHERIT,
        synopsisSubcommandLabel = "COMMAND")
@Subcommands({
    QuickstartCommand.class,
    ServerCommand.class,
    InviteCommand.class,
    SsoCommand.class,
    CiCommand.class,
    UpCommand.class,
    DownCommand.class,
    ControllerCommand.class,
    RouterCommand.class,
    PkiCommand.class,
    EdgeCommand.class,
    FabricCommand.class,
    Shortcuts.Login.class,
    ListEntities.OfEdge.class,
    CreateFileCommand.class,
    Shortcuts.Update.class,
    DeleteEntities.OfEdge.class,
    Shortcuts.Enroll.class,
    Shortcuts.Run.class,
    ProxyCommand.class,
    HostCommand.class,
    TunnelCommand.class,
    ExecCommand.class,
    ConnectCommand.class,
    ForwardCommand.class,
    NetworksCommand.class,
    ExplainCommand.class,
    PingCommand.class,
    StatusCommand.class,
    HistoryCommand.class,
    UnusedCommand.class,
    GrantCommand.class,
    RevokeCommand.class,
    AgentCommand.class,
    ExposeCommand.class,
    UnexposeCommand.class,
    DirectCommand.class,
    TrustedRoutersCommand.class,
    RequestCommand.class,
    RequestsCommand.class,
    DecideCommand.Approve.class,
    DecideCommand.Deny.class,
    ExportCommand.class,
    FileCommand.Plan.class,
    FileCommand.Apply.class,
    ApiCommand.class,
    OpsCommand.class,
    BenchCommand.class,
    CompletionCommand.class,
    VersionCommand.class
})
public final class Main {
    /** How long the JDK remembers the addresses of a name, in seconds. It reads this property at its first look-up. */
    private static final String NAMES_REMEMBERED = "networkaddress.cache.ttl";

    /** The commands that use the saved login. */
    private static final Set<String> ADMINISTRATION = Set.of(
            "edge fabric ops login list ls create update delete invite sso ci expose unexpose direct trusted-routers explain status history unused grant revoke export plan apply api pki requests approve deny"
                    .split(" "));

    static {
        // Picocli would look for Groovy, and load the classes of types that no option has.
        System.setProperty("picocli.disable.closures", "true");
        System.setProperty("picocli.converters.excludes", "java\\.(sql|time)\\..*");
    }

    private static final Set<String> TUNNELERS = Set.of("proxy", "host", "tunnel", "up", "exec");

    private Main() {}

    /** What {@code --version} prints. */
    static final class Version implements CommandLine.IVersionProvider {
        @Override
        public String[] getVersion() {
            return new String[] {VersionCommand.line()};
        }
    }

    public static void main(String[] args) {
        // Libraries would write numbers and messages in the system's language, also into files and onto the wire.
        Locale.setDefault(Locale.ENGLISH);
        OptionalInt quick = QuickCommands.run(args);
        if (quick.isEmpty()) {
            NativeFolder.choose();
            HeapTrimmer.startIfWanted();
        }
        int code = quick.isPresent() ? quick.getAsInt() : run(args);
        if (code != 0) {
            System.exit(code);
        }
    }

    /** Runs one command, and returns its exit code. */
    public static int run(String... args) {
        JdkTlsSettings.apply();
        List<String> command = Shortcuts.usual(args);
        if (Set.of("quickstart", "exec").contains(command.get(0))) {
            ProcessLog.quieten();
        }
        boolean node = Set.of("controller", "router").contains(command.get(0));
        if ((node && command.get(1).equals("run") || command.get(0).equals("tunnel")) && isVerbose(args)) {
            System.setProperty(ProcessLog.LEVEL, "DEBUG");
        }
        ProcessLog.start();
        if (node && command.get(1).equals("run")) {
            HeadStart.beforeArguments();
        } else if (TUNNELERS.contains(command.get(0)) && !command.get(1).equals("status")) {
            HeadStart.ofTunneler();
        }
        // The nodes of a quickstart are all on this machine, whatever their address.
        if (!command.get(0).equals("quickstart")) {
            EnvironmentProxy.install(System.getenv());
        }
        return commandLineFor(args).execute(args);
    }

    /** Runs one command with its own streams and logins, and leaves the log and the proxy of the process as they are. */
    public static int run(Invocation invocation, String... args) {
        return invocation.during(() -> commandLineFor(args)
                .setOut(new PrintWriter(Invocation.out(), true, StandardCharsets.UTF_8))
                .setErr(new PrintWriter(Invocation.err(), true, StandardCharsets.UTF_8))
                .execute(args));
    }

    private static int failed(Exception failure, CommandLine command) {
        command.getErr().println(errorLine(failure));
        Explanation.traceIfWanted(failure);
        int own = command.getCommandSpec().exitCodeOnExecutionException();
        return own == CommandLine.ExitCode.SOFTWARE ? ServiceManager.exitCodeAfter(failure) : own;
    }

    static String errorLine(Throwable failure) {
        return "ziti-pekko: " + TerminalText.lines(NetworkText.explain(failure));
    }

    private static boolean isVerbose(String[] args) {
        return Arrays.stream(args).anyMatch(Set.of("-v", "--verbose")::contains);
    }

    /** All commands, for the manual and for completion. */
    public static CommandLine commandLine() {
        return configured(CommandTree.of(Main.class, null));
    }

    /** Only the commands that these arguments need. */
    public static CommandLine commandLineFor(String... args) {
        return configured(CommandTree.of(Main.class, List.of(args)));
    }

    /** Not by inheritance: picocli would ask for the version at once, which searches the jars. */
    private static void addVersion(CommandLine command) {
        command.getCommandSpec().versionProvider(new Version());
        command.getSubcommands().values().forEach(Main::addVersion);
    }

    /** What the help does not need. */
    private static void prepareProcess(List<CommandLine> commands) {
        // A recreated container gets a new address at once, and another host may have its old one by then.
        if (Security.getProperty(NAMES_REMEMBERED) == null) {
            Security.setProperty(NAMES_REMEMBERED, "1");
            Security.setProperty("networkaddress.cache.negative.ttl", "1");
        }
        commands.forEach(LogOptions::apply);
        if (commands.stream().anyMatch(LogOptions::keepsRunning)
                && commands.stream().map(CommandLine::getCommandName).noneMatch(TUNNELERS::contains)) {
            NativeCryptography.install();
        } else if (NativeCryptography.isWanted()) {
            // Commands that need Amazon's provider install it themselves.
            EngineSignatures.install();
        }
    }

    private static CommandLine configured(CommandLine tree) {
        // Picocli would warn of a single quotation mark in a list, where it is part of a name.
        CommandLine.tracer().setLevel(CommandLine.TraceLevel.OFF);
        CommandLine line = tree
                // '@r1' selects an entity in a policy. Picocli must not read arguments from a file 'r1' instead.
                .setExpandAtFiles(false)
                .setHelpFactory(new OptionHelp.Factory())
                // A password may begin with '-'.
                .setAllowOptionsAsOptionParameters(true)
                .setParameterExceptionHandler((e, args) -> {
                    try {
                        LogOptions.apply(e.getCommandLine());
                    } catch (IllegalArgumentException alsoWrong) {
                        e.addSuppressed(alsoWrong);
                    }
                    return new WrongArguments().handleParseException(e, args);
                });
        addVersion(line);
        line.getSubcommands().values().stream()
                .distinct()
                .filter(command -> ADMINISTRATION.contains(command.getCommandName()))
                .forEach(SessionOptions::addTo);
        Overview.replace(line.getCommandSpec().usageMessage());
        line.setExecutionStrategy(parsed -> {
            Integer helped = CommandLine.executeHelpRequest(parsed);
            if (helped != null) {
                return helped;
            }
            QuotedEntries.unquote(parsed);
            OptionalInt handedOver = Handover.runIfNeeded(parsed);
            if (handedOver.isPresent()) {
                return handedOver.getAsInt();
            }
            try {
                prepareProcess(parsed.asCommandLineList());
            } catch (IllegalArgumentException e) {
                throw new CommandLine.ParameterException(parsed.commandSpec().commandLine(), e.getMessage(), e);
            }
            return SessionOptions.during(parsed, () -> execute(parsed));
        });
        line.setExecutionExceptionHandler((e, command, _) -> failed(e, command));
        return line;
    }

    private static int execute(CommandLine.ParseResult parsed) {
        try {
            return new CommandLine.RunLast().execute(parsed);
        } catch (CommandLine.ExecutionException e) {
            if (e.getCause() instanceof MalformedResponse malformed) {
                throw new CommandLine.ExecutionException(
                        e.getCommandLine(), e.getMessage(), new CommandFailure(Explanation.of(malformed), malformed));
            }
            throw e;
        }
    }
}
