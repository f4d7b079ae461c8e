package io.zitipekko.command.run;

import io.zitipekko.command.FullPackage;
import io.zitipekko.command.Passwords;
import io.zitipekko.command.Progress;
import io.zitipekko.command.logging.LogOptions;
import io.zitipekko.config.ControllerConfig;
import io.zitipekko.config.ControllerConfigReader;
import io.zitipekko.node.FirstPassword;
import io.zitipekko.node.age.PrivateKeys;
import io.zitipekko.node.controller.BackupComparison;
import io.zitipekko.node.controller.ControllerImport;
import io.zitipekko.node.controller.ControllerInit;
import io.zitipekko.node.controller.ControllerNode;
import io.zitipekko.node.controller.PasswordReset;
import io.zitipekko.node.controller.StoreComparison;
import io.zitipekko.node.openziti.ModelImport;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Foreground;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.transport.text.ProgramName;
import java.io.Console;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code controller run|backup|restore|import FILE}, {@code controller compare BACKUP FOLDER} and {@code controller edge init|reset-password FILE}. */
@Command(
        name = "controller",
        description = "Run, initialize, import, back up or restore a controller.",
        subcommands = {
            ControllerCommand.Run.class,
            ControllerCommand.Import.class,
            BackupCommands.Backup.class,
            BackupCommands.Restore.class,
            ControllerCommand.Compare.class,
            ControllerCommand.Edge.class
        })
@FullPackage
public final class ControllerCommand {
    private ControllerCommand() {}

    @Command(name = "run", description = "Run a controller in the foreground.")
    public static final class Run implements Callable<Integer> {
        private static final Logger LOG = LoggerFactory.getLogger(Run.class);

        @Parameters(paramLabel = "CONFIG.yml", description = "Controller config file.")
        Path file = Path.of("");

        @Mixin
        LogOptions log = new LogOptions(() -> file);

        @Mixin
        StrictOption strict = new StrictOption();

        @Mixin
        AcceptedOptions accepted = new AcceptedOptions();

        @Override
        public Integer call() {
            accepted.apply(LOG::warn);
            return new ControllerRun(file, () -> CompletableFuture.completedFuture(null)).run(this::ready);
        }

        private void ready(ControllerConfig config, ControllerNode node) {
            if (!new SetupSteps(node.ended()).run("set the strict mode", () -> strict.apply(node))) {
                return;
            }
            if (!node.hasAdministrator()) {
                node.awaitAdministrator();
                LOG.warn(
                        "this controller has no administrator yet, so nobody can log in: run '{} controller edge"
                                + " init {} -u USER'; no restart is needed",
                        ProgramName.typed(),
                        file);
                config.openZitiStore()
                        .ifPresent(store -> LOG.warn(
                                "{} is an OpenZiti controller database: to import it, stop this controller and run '{}"
                                        + " controller import {}'",
                                store,
                                ProgramName.typed(),
                                file));
            }
            ServiceManager.ready();
        }
    }

    @Command(
            name = "compare",
            description = "List the entities deleted, changed or created since a backup. A restore undoes these"
                    + " changes, unless they have ended access.")
    static final class Compare implements Runnable {
        @Parameters(
                index = "0",
                paramLabel = "BACKUP",
                description = "The backup, or the OpenZiti database that this network was imported from.")
        Path backup = Path.of("");

        @Parameters(
                index = "1",
                paramLabel = "FOLDER",
                description = "A newer backup, or the home or data directory of a stopped controller.")
        Path folder = Path.of("");

        @Mixin
        BackupCommands.Decryption decryption = new BackupCommands.Decryption();

        @Override
        public void run() {
            PrivateKeys keys = decryption.keys();
            BackupComparison comparison = Progress.during("comparing", () -> BackupComparison.of(backup, folder, keys));
            BackupCommands.Restore.print(comparison.differences());
            Invocation.err().println("Not compared: " + StoreComparison.NOT_COMPARED + ".");
            comparison
                    .doubts()
                    .forEach(doubt -> Invocation.err().println("warning: this list may miss revocations. " + doubt));
        }
    }

    @Command(
            name = "edge",
            description = "Create the first administrator, or reset a password.",
            subcommands = {Init.class, ResetPassword.class})
    static final class Edge {}

    @Command(
            name = "import",
            description = "Import an OpenZiti controller's database: identities, routers, services and policies, with"
                    + " their ids, certificates and passwords. Stop both controllers first.")
    static final class Import implements Callable<Integer> {
        @Parameters(index = "0", paramLabel = "CONFIG.yml", description = "Controller config file.")
        Path file = Path.of("");

        @Parameters(
                index = "1",
                arity = "0..1",
                paramLabel = "STORE",
                description = "OpenZiti database, ctrl-ha.db or ctrl.db (default: the one named in CONFIG.yml).")
        Path store = Path.of("");

        @Override
        public Integer call() {
            ControllerConfig config = ControllerConfigReader.read(file);
            Path from = store.toString().isEmpty()
                    ? config.openZitiStore()
                            .orElseThrow(() -> new CommandFailure("no OpenZiti database found at the path in " + file
                                    + ": pass its path as the second argument"))
                    : store;
            ModelImport.Result result = Progress.during(
                    "importing " + from, () -> Foreground.await(ControllerImport.run(config, from, Clock.systemUTC())));
            result.counts().forEach((kind, count) -> Invocation.out().printf(Locale.ROOT, "%7d  %s%n", count, kind));
            result.notes().forEach(note -> Invocation.out().println("note: " + note));
            Invocation.out()
                    .println("imported from " + from + "; start with: " + ProgramName.typed() + " controller run "
                            + file);
            return 0;
        }
    }

    @Command(
            name = "reset-password",
            description = "Reset the password of an administrator or any other user. Stop this controller first; in"
                    + " an HA cluster, keep the others running.")
    static final class ResetPassword implements Callable<Integer> {
        @Parameters(paramLabel = "CONFIG.yml", description = "Controller config file.")
        Path file = Path.of("");

        @Option(
                names = {"-u", "--username"},
                description = "Username (default: prompt).")
        String user = "";

        @Option(
                names = {"-p", "--password"},
                description = "New password, 15 to 100 characters (default: prompt).")
        @Nullable
        String password;

        @Option(
                names = "--remove-mfa",
                description =
                        "Also remove the user's MFA enrollment. Logins need no TOTP code until the user enrolls again.")
        boolean removeMfa;

        @Override
        public Integer call() {
            ControllerConfig config = ControllerConfigReader.read(file);
            String name = user.isEmpty() ? Init.userName() : user;
            if (config.cluster().host().isPresent()) {
                Invocation.err()
                        .println(
                                "this controller is in an HA cluster: the change needs quorum, so the other members must be"
                                        + " running");
            }
            Invocation.out()
                    .println(Foreground.await(PasswordReset.reset(
                            config,
                            name,
                            Passwords.given("-p", password, "new password for " + name),
                            removeMfa,
                            Clock.systemUTC())));
            return 0;
        }
    }

    @Command(
            name = "init",
            description = "Initialize a controller and create the first administrator. Works while the controller is"
                    + " running.")
    static final class Init implements Callable<Integer> {
        @Parameters(paramLabel = "CONFIG.yml", description = "Controller config file.")
        Path file = Path.of("");

        @Option(
                names = {"-u", "--username"},
                description = "Username, 4 to 100 characters (default: prompt).")
        String user = "";

        @Option(
                names = {"-p", "--password"},
                description = "Password, 15 to 100 characters (default: prompt).")
        @Nullable
        String password;

        @Option(
                names = {"-n", "--name"},
                description = "Name of the administrator's identity (default: ${DEFAULT-VALUE}).")
        String name = ControllerInit.DEFAULT_NAME;

        @Override
        public Integer call() {
            if (user.isEmpty()) {
                user = userName();
            }
            String chosen = Passwords.given("-p", password, "password for " + user);
            Foreground.await(ControllerInit.init(
                    ControllerConfigReader.read(file), user, chosen, name, FirstPassword::check, Clock.systemUTC()));
            Invocation.out()
                    .println("initialized: administrator '" + user + "' can log in once the controller is running");
            return 0;
        }

        private static String userName() {
            Console console = Invocation.console();
            String typed = console == null ? null : console.readLine("username: ");
            if (typed == null) {
                throw new CommandFailure("no username given: add -u USER");
            }
            return typed.strip();
        }
    }
}
