package io.zitipekko.command.server;

import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.command.ssh.OwnSession;
import io.zitipekko.command.systemd.Handover;
import io.zitipekko.command.systemd.Rollback;
import io.zitipekko.command.systemd.ServerUnit;
import io.zitipekko.command.systemd.SystemProgram;
import io.zitipekko.command.systemd.Unit;
import io.zitipekko.local.ServerHome;
import io.zitipekko.pki.PkiFolder;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.Launcher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.ParseResult;

/** {@code server --service}. The unit's user checks the options and writes the files, in the {@link Step}s. Blocks. */
record ServerService(ServerHome home) {
    static final String STEP = "--service-step";

    /** What {@code server} does in place of running. */
    enum Step {
        SETUP,
        FIRST_GUIDE,
        GUIDE
    }

    /** @param parsed the whole command line */
    void install(ParseResult parsed) throws IOException {
        String script = Unit.script();
        ServerUnit.requireOwn();
        Path folder = home.folder();
        List<String> options = ofUnit(parsed.subcommand());
        String unit = ServerUnit.text(script, folder, options);
        ServerUnit.USER.prepare(script);
        boolean first = !Files.exists(home.administratorFile());
        Handover user = new Handover(folder);
        ServerUnit.UNIT.install(new Unit.Change() {
            @Override
            public void narrow(Rollback rollback) throws IOException {
                List<String> stricter = options.stream()
                        .filter(List.of("--strict", "--hardened")::contains)
                        .toList();
                if (!stricter.isEmpty()) {
                    ServerUnit.dropNoStrict();
                    rollback.tell("It may lack " + String.join(" and ", stricter) + ", so repeat the command");
                }
            }

            @Override
            public SystemProgram.Result setUp(Rollback rollback) throws IOException {
                // A restored home is still root's, and the service's user reads its files.
                takeOver();
                for (Path file : List.of(home.controllerFile(), home.routerFile())) {
                    if (Files.exists(file)) {
                        ServerUnit.USER.keep(file, rollback);
                    }
                }
                return user.captured(
                        parsed,
                        words -> words.stream()
                                .map(word -> word.matches("--service(=true)?") ? STEP + "=" + Step.SETUP : word)
                                .toList());
            }

            @Override
            public void write(Rollback rollback) {
                PkiFolder.write(ServerUnit.UNIT.file(), unit, "rw-r--r--");
            }
        });
        ServerUnit.UNIT.printRunning();
        Invocation.out().println();
        Unit.print(user.captured(Stream.concat(
                        Stream.of("server", "--home=" + folder, STEP + "=" + (first ? Step.FIRST_GUIDE : Step.GUIDE)),
                        options.stream())
                .toList()));
        if (SavedLogin.hidesService()) {
            Invocation.out()
                    .println("Root has a saved login, which comes before this server's: end it with '"
                            + Launcher.typed() + " edge logout'.");
        }
    }

    /** The options that only a running server applies. The others change files, and so last by themselves. */
    static List<String> ofUnit(ParseResult server) {
        return server.matchedOptions().stream()
                .filter(option ->
                        List.of("--strict", "--hardened", "--log-formatter").contains(option.longestName()))
                .filter(option -> option.negatable() || !Boolean.FALSE.equals(option.getValue()))
                .map(option -> Boolean.FALSE.equals(option.getValue())
                        ? "--no-strict"
                        : option.longestName() + (option.arity().max() == 0 ? "" : "=" + option.getValue()))
                .distinct()
                .toList();
    }

    private void takeOver() throws IOException {
        Path folder = home.folder();
        Path existing = folder;
        while (!Files.exists(existing, LinkOption.NOFOLLOW_LINKS)) {
            existing = existing.resolve("..").normalize();
        }
        if (!existing.toRealPath().equals(existing)) {
            throw new CommandFailure(
                    "--home " + folder + " leads through a link: name the folder itself, in " + existing.toRealPath());
        }
        if (!ServerUnit.USER.owns(folder)) {
            requireOnlyServer(home);
            // Creates the folder, and fails while a server runs there.
            home.lock().close();
            ServerUnit.USER.takeOver(folder);
        }
    }

    /** All that is in the folder goes to the service's user. */
    static void requireOnlyServer(ServerHome home) throws IOException {
        if (Files.notExists(home.folder())) {
            return;
        }
        try (Stream<Path> content = Files.list(home.folder())) {
            List<String> names = content.map(path -> String.valueOf(path.getFileName()))
                    .filter(name -> !name.equals("lost+found"))
                    .toList();
            boolean ofServer = names.contains("server.lock")
                    && home.folder().getNameCount() > 1
                    && names.stream().noneMatch(List.of(".ssh", ".profile", ".bashrc")::contains);
            if (!names.isEmpty() && !ofServer) {
                throw new CommandFailure(
                        home.folder() + " has other files than a server's, and the service's user would"
                                + " own them: choose a --home of its own");
            }
        }
    }

    void remove() throws IOException {
        ServerUnit.requireOwn();
        if (Files.notExists(ServerUnit.UNIT.file())) {
            Invocation.out().println(ServerUnit.UNIT.name() + " is not installed.");
            return;
        }
        OwnSession.find().requireOutside();
        Path folder = ServerUnit.home().orElseThrow();
        ServerUnit.UNIT.disable(true);
        Invocation.out()
                .println(ServerUnit.UNIT.name() + " has stopped, and is removed. The network stays in " + folder
                        + ". To start it again: " + Launcher.typed() + " server --service --home "
                        + Launcher.quoted(folder.toString()));
    }
}
