package io.zitipekko.actors.tunneler.ssh;

import io.zitipekko.actors.tunneler.dial.DialTable;
import io.zitipekko.actors.tunneler.network.Name;
import io.zitipekko.actors.tunneler.network.Owners;
import io.zitipekko.bodies.SshMachines;
import io.zitipekko.bodies.SshOffer;
import io.zitipekko.transport.ssh.SshNames;
import io.zitipekko.transport.ssh.SshPublicKey;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * One Unix user on one machine, as a controller lists it.
 *
 * @param ask whether the service must be requested first
 * @param names what people type; includes the address
 * @param keys host keys; none if its owner does not allow the user
 */
public record SshMachine(
        String service, String user, boolean ask, String address, List<String> names, List<SshPublicKey> keys) {

    /** Empty unless each word is safe in {@code ssh_config} and in a shell, whatever the controller has sent. */
    static Optional<SshMachine> read(SshMachines.Machine row) {
        SshOffer offer = row.offer();
        SshMachine machine = new SshMachine(
                offer.service(),
                offer.user(),
                offer.ask(),
                offer.address(),
                Stream.concat(row.names().stream(), Stream.of(offer.address()))
                        .filter(SshNames::isName)
                        .distinct()
                        .toList(),
                row.keys().stream()
                        .flatMap(key -> SshPublicKey.tryParse(key).stream())
                        .toList());
        return machine.service.matches("[A-Za-z0-9][A-Za-z0-9_.-]{0,250}")
                        && SshNames.isUser(machine.user)
                        && SshNames.isName(machine.address)
                ? Optional.of(machine)
                : Optional.empty();
    }

    /** This machine without the names of other networks. Empty if no address leads to it. */
    Optional<SshMachine> within(DialTable table, String identity) {
        Owners owners = table.owners();
        Predicate<String> own = name -> table.networks().assignName(identity, Name.host(name));
        Optional<String> alias = owners.alias(identity, address).filter(SshNames::isName);
        Stream<String> reached = names.stream()
                .flatMap(name -> Stream.concat(
                        Stream.of(name).filter(own), table.networks().assignAlias(identity, name).stream()))
                .filter(SshNames::isName);
        List<String> left = Stream.concat(reached, alias.stream()).distinct().toList();
        String called = owners.mayUse(identity, Name.service(service))
                        || (ask && owners.of(Name.service(service)).isEmpty())
                ? service
                : service + "@" + owners.networkOf(identity);
        return Optional.of(address)
                .filter(own)
                .or(() -> alias)
                .map(at -> new SshMachine(called, user, ask, at, left, keys));
    }

    boolean isUsable() {
        return !ask && !keys.isEmpty();
    }

    String howToAsk(boolean needsSudo) {
        return "To log in as " + user + ", ask for access in the portal, or with: " + (needsSudo ? "sudo " : "")
                + "ziti-pekko request " + service.replace("@", " --network ") + " --for 1h --reason TEXT";
    }
}
