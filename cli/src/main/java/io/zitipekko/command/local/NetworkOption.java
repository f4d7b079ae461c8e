package io.zitipekko.command.local;

import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.tunneler.protocol.NetworkRow;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option that chooses among the networks of {@code up}, for a command that acts as this machine. */
public final class NetworkOption {
    @Option(
            names = "--network",
            paramLabel = "NAME",
            description = "The network of 'up' to use, if this machine is in several. 'networks' lists them.")
    @Nullable
    String name;

    public boolean isGiven() {
        return name != null;
    }

    /**
     * Empty if there is no choice to make. Blocks.
     *
     * @param file that of {@code -i}
     * @param service without the option, its network is meant. May be empty, or {@code NAME@NETWORK}
     */
    public Optional<NetworkRow> choose(@Nullable Path file, String service) {
        if (file != null && name != null) {
            throw new CommandFailure("choose one of -i and --network");
        }
        if (file != null || (name == null && !UpIdentity.areSeveral())) {
            return Optional.empty();
        }
        List<NetworkRow> all = MachineNetworks.all(name == null ? service : "");
        if (name != null) {
            return Optional.of(MachineNetworks.called(all, name));
        }
        List<NetworkRow> meant = all.stream()
                .filter(row -> all.size() == 1 || row.meant() || service.endsWith("@" + row.name()))
                .toList();
        if (meant.size() != 1) {
            throw new CommandFailure("this machine is in " + all.size() + " networks (" + MachineNetworks.list(all)
                    + "): choose one with --network NAME");
        }
        return Optional.of(meant.getFirst());
    }

    /** The identity that a command must log in with. Blocks. */
    public Path identity(@Nullable Path file) {
        Optional<Path> chosen = choose(file, "").map(NetworkRow::identity);
        return file != null ? file : UpIdentity.file(chosen);
    }
}
