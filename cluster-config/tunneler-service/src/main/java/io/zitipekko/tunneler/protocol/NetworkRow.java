package io.zitipekko.tunneler.protocol;

import io.zitipekko.terminal.CommandFailure;
import java.nio.file.Path;
import java.util.List;

/**
 * A network of this machine, as a tunneler tells it.
 *
 * @param address of its first controller
 * @param files those of its identities
 * @param connected those of the files that the network serves
 * @param problem why it does not serve the others
 * @param shared the names of its services that belong to other networks, each in a sentence
 * @param meant whether it has the service that the request names, or lets this machine ask for it
 */
public record NetworkRow(
        String name,
        String address,
        List<String> files,
        List<String> connected,
        String problem,
        List<String> shared,
        boolean meant) {

    /**
     * The identity that acts for this machine there. One that the network refuses gives way to one that works.
     *
     * @throws CommandFailure if several could
     */
    public Path identity() {
        List<String> choices = connected.isEmpty() ? files : connected;
        if (choices.size() != 1) {
            throw new CommandFailure("this machine has " + choices.size() + " identities in network " + name
                    + ": choose one with -i FILE, as a user who can read it. They are " + String.join(", ", choices));
        }
        return Path.of(choices.getFirst());
    }
}
