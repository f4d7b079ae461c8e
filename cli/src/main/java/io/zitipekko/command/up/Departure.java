package io.zitipekko.command.up;

import io.zitipekko.actors.tunneler.network.Name;
import io.zitipekko.actors.tunneler.network.Network;
import io.zitipekko.actors.tunneler.port.Forward;
import io.zitipekko.command.local.LocalTunneler;
import io.zitipekko.pki.FileOwner;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.TerminalText;
import io.zitipekko.tunneler.protocol.Request;
import io.zitipekko.tunneler.service.KeptForwards;
import io.zitipekko.tunneler.service.NetworksFile;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * What {@code down --forget} does with some of a home's identities, while the others stay. A running tunneler notices that their files are
 * gone. Blocks.
 */
record Departure(UpHome home, Optional<String> network, Optional<Path> identity) {

    /**
     * Does nothing if all identities are meant, because the whole home must go then.
     *
     * @throws CommandFailure if the home is in several networks, and none is chosen
     */
    void leavePart() throws IOException {
        List<Network> all = home.networks();
        List<Path> chosen = chosen(all);
        if (chosen.containsAll(home.identityFiles())) {
            return;
        }
        Optional<Network> left = all.stream()
                .filter(each -> each.identities().stream().map(Path::of).allMatch(chosen::contains))
                .findFirst();
        if (left.isPresent()) {
            removePorts(left.get(), all);
            deleteFormerKeys(left.get());
        }
        for (Path file : chosen) {
            UpIdentityFile own = new UpIdentityFile(file);
            new UpKeys(home).urlIn(file).ifPresent(DownCommand::printKeptKey);
            // Root loads no identity of another user, because it can name a PKCS #11 driver.
            boolean deleted = FileOwner.refusal(home.folder()).isEmpty() && own.leave();
            own.delete();
            Invocation.out()
                    .println(TerminalText.line(
                            "The key in " + file + " is deleted. " + outcome(networkOf(file, all), deleted)));
        }
        left.ifPresent(gone ->
                printRest(all.stream().filter(other -> !other.equals(gone)).toList(), gone));
    }

    /** Another network may get the names of these ports, and also the name of their network. */
    private void removePorts(Network gone, List<Network> all) throws IOException {
        KeptForwards kept = new KeptForwards(home.folder());
        boolean running =
                LocalTunneler.askAtHome(home.folder(), new Request.About()).isPresent();
        for (Forward port : kept.leadingTo(List.of(gone), all)) {
            if (running) {
                LocalTunneler.require(new Request.RemoveForward(port.toString(), Optional.empty()));
            } else {
                kept.remove(port);
            }
            printRemoved(port);
        }
    }

    static void printRemoved(Forward port) {
        Invocation.out()
                .println(TerminalText.line("The local port " + port + " is removed, because its network is left."));
    }

    /** An administrator could enable an identity that was set aside. */
    private void deleteFormerKeys(Network gone) throws IOException {
        try (DirectoryStream<Path> former = Files.newDirectoryStream(home.identities(), "*.json.old")) {
            for (Path file : former) {
                if (gone.admits(NetworksFile.membership(file))) {
                    Files.delete(file);
                }
            }
        }
    }

    /** As a sentence begins with it. */
    static String networkOf(Path identity, List<Network> all) {
        return all.stream()
                .filter(each -> each.identities().contains(identity.toString()))
                .map(each -> "Network " + each)
                .findFirst()
                .orElse("Its network");
    }

    static String outcome(String network, boolean deleted) {
        return network
                + (deleted
                        ? " no longer lists this device."
                        : " still lists this machine, until an administrator deletes it.");
    }

    private static void printRest(List<Network> rest, Network gone) {
        if (!rest.isEmpty()) {
            Invocation.out()
                    .println("This machine stays in "
                            + rest.stream().map(Network::name).collect(Collectors.joining(", "))
                            + ". The names of " + gone.name() + " are free. If another network has the same name"
                            + rest.stream()
                                    .flatMap(other -> other.aliased().stream())
                                    .filter(host -> gone.has(Name.host(host)))
                                    .findFirst()
                                    .map(host -> ", such as " + host)
                                    .orElse("")
                            + ", it leads there from now on.");
        }
    }

    private List<Path> chosen(List<Network> all) {
        String known = all.stream().map(Network::toString).collect(Collectors.joining(", "));
        if (identity.isPresent()) {
            Path given = identity.get();
            return List.of(home.identityFiles().stream()
                    .filter(file -> file.equals(given.toAbsolutePath().normalize()) || given.equals(file.getFileName()))
                    .findFirst()
                    .orElseThrow(() -> new CommandFailure(
                            given + " is no identity in " + home.identities() + ": 'networks' lists them")));
        }
        if (network.isPresent()) {
            return all.stream()
                    .filter(each -> each.isCalled(network.get()))
                    .findFirst()
                    .orElseThrow(() -> new CommandFailure("this machine is in no network '" + network.get() + "'"
                            + (all.isEmpty() ? "" : " (expected: " + known + ")")))
                    .identities()
                    .stream()
                    .map(Path::of)
                    .toList();
        }
        if (all.size() > 1) {
            throw new CommandFailure("nothing was changed, because this machine is in " + all.size() + " networks: "
                    + known + ". Add --network NAME to leave one, or --all to leave them all");
        }
        return home.identityFiles();
    }
}
