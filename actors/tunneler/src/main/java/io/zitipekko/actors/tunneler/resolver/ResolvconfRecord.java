package io.zitipekko.actors.tunneler.resolver;

import io.zitipekko.actors.tunneler.dns.WantedNames;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Our record at Debian's resolvconf or at openresolv. */
final class ResolvconfRecord implements Registration {
    /** Both put the records of the loopback interface first. */
    private static final String NAME = "lo.ziti-pekko";

    private static final List<String> FOLDERS =
            List.of("run/resolvconf/interface", "run/resolvconf/interfaces", "run/resolvconf/keys");

    private final Machine machine;
    private final InetAddress server;
    private final Watchdog watchdog;
    private boolean added;

    ResolvconfRecord(Machine machine, InetAddress server) throws IOException {
        Path program = machine.program("resolvconf").orElseThrow(() -> new IOException("it is not installed"));
        if (program.toRealPath().endsWith("resolvectl")) {
            throw new IOException(program + " is a part of systemd-resolved");
        }
        if (machine.sharesWithAnotherNetwork("etc/resolv.conf") || machine.sharesWithAnotherNetwork("run/resolvconf")) {
            throw new IOException("it serves another network namespace");
        }
        this.machine = machine;
        this.server = server;
        this.watchdog = new Watchdog(machine, "\"$1\" -d " + NAME, program.toString());
    }

    static boolean isInUse(Machine machine) {
        return machine.text("etc/resolv.conf").contains("resolvconf")
                && machine.program("resolvconf").isPresent();
    }

    /** The files with the other name servers. Those after a loopback address are left out of {@code resolv.conf}. */
    static Stream<String> hiddenSources(Machine machine) {
        if (!exists(machine)) {
            return Stream.empty();
        }
        return Stream.concat(
                FOLDERS.stream()
                        .flatMap(folder -> machine.names(folder).stream().map(name -> folder + "/" + name)),
                Stream.of("etc/resolvconf/resolv.conf.d/base"));
    }

    /** Removes the record of an earlier process. */
    static void sweep(Machine machine) throws IOException {
        if (exists(machine) && !machine.sharesWithAnotherNetwork("run/resolvconf")) {
            machine.run("resolvconf", List.of("-d", NAME), "");
        }
    }

    private static boolean exists(Machine machine) {
        return FOLDERS.stream().anyMatch(folder -> machine.names(folder).contains(NAME));
    }

    @Override
    public boolean keep(WantedNames names) throws IOException {
        if (added) {
            return false;
        }
        machine.run("resolvconf", List.of("-a", NAME), "nameserver " + server.getHostAddress() + "\n");
        added = true;
        return true;
    }

    @Override
    public void doubt() {
        added = false;
    }

    @Override
    public void close() throws IOException {
        sweep(machine);
        watchdog.dismiss();
    }
}
