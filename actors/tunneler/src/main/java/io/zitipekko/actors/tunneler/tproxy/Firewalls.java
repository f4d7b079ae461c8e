package io.zitipekko.actors.tunneler.tproxy;

import io.zitipekko.transport.address.AddressRange;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The rulesets of other programs, one of which drops intercepted packets.
 *
 * @param tables such as {@code inet firewalld}
 */
public record Firewalls(List<String> tables, boolean ufw) {
    public static final Firewalls NONE = new Firewalls(List.of(), false);

    private static final Path LEGACY_TABLES = Path.of("/proc/net/ip_tables_names");

    /** Blocks. */
    public static Firewalls ofThisMachine() throws IOException {
        String chains = Program.nft().run("", "list", "chains");
        List<String> tables = new ArrayList<>(chains.lines()
                .filter(line -> line.startsWith("table ") && !line.contains(Ruleset.TABLE))
                .map(line -> line.substring("table ".length()).replaceFirst(" \\{.*", ""))
                .limit(8)
                .toList());
        if (Files.isReadable(LEGACY_TABLES) && !Files.readString(LEGACY_TABLES).isBlank()) {
            tables.add("iptables-legacy");
        }
        return new Firewalls(tables, chains.contains("chain ufw-before-output "));
    }

    /** A firewall sees an intercepted packet leave by {@code lo} or its usual interface, and arrive on {@code lo}. */
    public String advice(AddressRange range) {
        if (ufw) {
            return "a firewall drops it. For ufw, run 'ufw allow out to " + range + "'";
        }
        return tables.isEmpty()
                ? "a routing rule or an eBPF firewall takes it. See 'ip rule'"
                : "a firewall (" + String.join(", ", tables) + ") drops it. Allow output to " + range
                        + ", and all traffic on lo";
    }
}
