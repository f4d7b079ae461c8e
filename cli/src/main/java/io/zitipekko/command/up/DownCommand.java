package io.zitipekko.command.up;

import io.zitipekko.actors.tunneler.network.Network;
import io.zitipekko.actors.tunneler.tproxy.Tproxy;
import io.zitipekko.command.local.LocalTunneler;
import io.zitipekko.command.local.UpFolder;
import io.zitipekko.command.ssh.OwnSession;
import io.zitipekko.command.ssh.SshClientSetup;
import io.zitipekko.command.systemd.ServiceUser;
import io.zitipekko.command.systemd.SystemProgram;
import io.zitipekko.command.systemd.Unit;
import io.zitipekko.pki.FileOwner;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.TerminalText;
import io.zitipekko.transport.pkcs11.Pkcs11Url;
import io.zitipekko.tunneler.protocol.Response;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code down}: ends what {@code up} runs, and with {@code --forget} also removes what it has stored. */
@Command(name = "down", description = "Disconnect: stop what 'up' runs, also its systemd service. 'up' connects again.")
public final class DownCommand implements Callable<Integer> {
    private static final String LEAVE = "--leave-only";
    private static final String PART = "--part-only";

    @Option(
            names = "--home",
            paramLabel = "FOLDER",
            description = "The state directory of 'up' (default: that of the running tunneler, or the usual one).")
    @Nullable
    Path folder;

    @Option(
            names = "--forget",
            description =
                    "Also delete the keys and the service, and remove a person's device from the network. To join again,"
                            + " you need the URL or a new token.")
    boolean forget;

    @Option(
            names = "--network",
            paramLabel = "NAME",
            description =
                    "With --forget: leave only this network, and stay connected to the others. 'networks' lists them.")
    @Nullable
    String network;

    @Option(
            names = {"-i", "--identity"},
            paramLabel = "FILE",
            description = "With --forget: delete only this identity, and stay connected with the others.")
    @Nullable
    Path identity;

    @Option(names = "--all", description = "With --forget: leave all networks, if this machine is in several.")
    boolean all;

    /** For the service's user, who alone reads the identities: leaves what is chosen, unless that is everything. */
    @Option(names = PART, hidden = true)
    boolean partOnly;

    /** The step of {@code --forget} that the service's user does. */
    @Option(names = LEAVE, hidden = true)
    boolean leaveOnly;

    /** For the removal of the Debian package: exits with 3 if the session passes through this program. */
    @Option(names = "--check-session", hidden = true)
    boolean checkSession;

    @Override
    public Integer call() throws IOException {
        if (checkSession) {
            return OwnSession.find().passesThrough() ? 3 : 0;
        }
        long choices = Stream.of(network != null, identity != null, all)
                .filter(given -> given)
                .count();
        if (choices > 1) {
            throw new CommandFailure("choose one of --network, -i and --all");
        }
        if (choices > 0 && !forget) {
            throw new CommandFailure(
                    "--network, -i and --all need --forget: 'down' alone disconnects from all networks, and keeps their keys");
        }
        UpHome home = new UpHome(folder == null ? usual() : folder);
        if (new UpFolder(home.folder()).isClosed()) {
            throw new CommandFailure(home.folder() + " belongs to another user: run this with sudo");
        }
        if (leaveOnly) {
            return leave(home) ? 0 : 1;
        }
        if (partOnly) {
            departure(home).leavePart();
            return 0;
        }
        if (!home.exists()) {
            Invocation.out().println("'up' has left nothing in " + home.folder() + ".");
            return 0;
        }
        OwnSession.find().requireOutside();
        if (forget && !all && leftPart(home)) {
            return 0;
        }
        if (UpService.owns(home)) {
            // The service can write its lock file, so root does not signal the process that it names.
            UpService.disable(forget);
            Invocation.out().println("The service has stopped, and does not start at boot.");
        } else {
            boolean autostarted = new UserService(home).disable();
            Invocation.out().println(home.stop() || autostarted ? "Disconnected." : "'up' was not running.");
            if (ServiceUser.isRoot() && new UpFolder(home.folder()).equals(UpFolder.OF_ROOT)) {
                SshClientSetup.remove(forget);
            }
        }
        Tproxy.removeLeftovers();
        if (forget) {
            new UpKeys(home).inTokens().forEach(DownCommand::printKeptKey);
            boolean several = home.identityFiles().size() > 1;
            boolean left = leave(home);
            home.delete();
            Invocation.out()
                    .println("The keys in " + home.folder() + " are deleted."
                            + (several ? "" : " " + Departure.outcome("The network", left)));
        }
        return 0;
    }

    static void printKeptKey(Pkcs11Url url) {
        Invocation.out().println("The key at " + url + " stays: delete it with the token's own tool.");
    }

    private Departure departure(UpHome home) {
        return new Departure(home, Optional.ofNullable(network), Optional.ofNullable(identity));
    }

    /** Returns false if the whole home is meant. */
    private boolean leftPart(UpHome home) throws IOException {
        List<Path> before = home.identityFiles();
        if (before.size() < 2 && network == null && identity == null) {
            return false;
        }
        if (UpService.owns(home)) {
            List<String> options = new ArrayList<>(List.of("--forget", PART));
            Optional.ofNullable(network).ifPresent(name -> options.add("--network=" + name));
            Optional.ofNullable(identity)
                    .ifPresent(file ->
                            options.add("--identity=" + (file.getNameCount() == 1 ? file : file.toAbsolutePath())));
            SystemProgram.Result result = asService(home, options);
            if (!result.ok()) {
                throw new CommandFailure(result.output().strip().replaceFirst("(?s).*?ziti-pekko: ", ""));
            }
            print(result);
        } else {
            departure(home).leavePart();
        }
        return !home.identityFiles().containsAll(before);
    }

    private static SystemProgram.Result asService(UpHome home, List<String> options) throws IOException {
        List<String> command = new ArrayList<>(
                List.of(Unit.script(), "down", "--home", home.folder().toString()));
        command.addAll(options);
        return SystemProgram.run("", UpService.USER.command(command));
    }

    private static void print(SystemProgram.Result result) {
        result.output()
                .lines()
                .filter(line -> !line.isBlank())
                .forEach(line -> Invocation.out().println(TerminalText.line(line)));
    }

    /**
     * Returns whether the network has deleted all identities of the home. Root loads none of another user, because an identity
     * can name a PKCS #11 driver. With several identities, it prints the outcome for each.
     */
    private static boolean leave(UpHome home) throws IOException {
        if (home.identityFiles().isEmpty()) {
            return false;
        }
        boolean several = home.identityFiles().size() > 1;
        if (FileOwner.refusal(home.folder()).isEmpty()) {
            List<Network> networks = home.networks();
            boolean leftAll = true;
            for (UpIdentityFile file : home.storedIdentities()) {
                boolean left = file.leave();
                leftAll &= left;
                if (several) {
                    Invocation.out()
                            .println(TerminalText.line(file.path().getFileName() + ": "
                                    + Departure.outcome(Departure.networkOf(file.path(), networks), left)));
                }
            }
            return leftAll;
        }
        if (!UpService.owns(home)) {
            if (several) {
                Invocation.out().println(Departure.outcome("Each network", false));
            }
            return false;
        }
        SystemProgram.Result result = asService(home, List.of(LEAVE));
        if (several) {
            print(result);
        }
        return result.ok();
    }

    private static Path usual() {
        UpFolder own = UpFolder.usual();
        if (new UpHome(own.path()).exists()) {
            return own.path();
        }
        return LocalTunneler.about()
                .flatMap(Response.About::home)
                .map(Path::of)
                .orElse(UpFolder.isRootsClosed() ? UpFolder.OF_ROOT.path() : own.path());
    }
}
