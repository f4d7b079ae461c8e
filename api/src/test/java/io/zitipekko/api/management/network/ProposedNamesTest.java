package io.zitipekko.api.management.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.bodies.destination.Destination;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ProposedNamesTest {
    private final ProposedNames names = new ProposedNames(
            "office",
            Map.of(
                    "nas", List.of("10.0.0.2"),
                    "wiki", List.of("10.0.0.3"),
                    "crm", List.of("10.0.0.3"),
                    "smtp", List.of("10.0.0.5"),
                    "db", List.of("127.0.0.1"),
                    "Office-VNC", List.of("10.0.0.4"),
                    "office-vnc-10-0-0-4", List.of()));

    private List<String> of(String... servers) {
        return names.of(Stream.of(servers)
                .map(server -> server.split(" "))
                .map(words -> new Destination("tcp", words[0], Integer.parseInt(words[1])))
                .map(server -> new ProposedNames.Wanted(server, KnownPorts.name(server)))
                .toList());
    }

    @Test
    void aMachinesNameComesFirstWhereItIsKnown() {
        assertThat(of("10.0.0.2 22", "10.0.0.2 8765", "build.corp.example 443", "10.0.0.3 631", "127.0.0.1 3306"))
                .containsExactly("nas-ssh", "nas-8765", "build-https", "office-printer", "office-mysql");
    }

    @Test
    void noNameSaysItsProtocolTwice() {
        assertThat(of("nfs.corp.example 2049", "ftp2.corp.example 21", "nfs.corp.example 111", "10.0.0.5 25"))
                .containsExactly("nfs", "ftp2", "nfs-rpc", "office-smtp");
    }

    @Test
    void theAddressTellsEqualNamesApart() {
        assertThat(of(
                        "10.0.0.8 3389",
                        "fd00::9 3389",
                        "a.x.example 22",
                        "a.y.example 22",
                        "10.0.0.4 5900",
                        "10.0.0.8 7"))
                .containsExactly(
                        "office-remote-desktop-10-0-0-8",
                        "office-remote-desktop-fd00-9",
                        "office-ssh-a-x-example",
                        "office-ssh-a-y-example",
                        "office-vnc-10-0-0-4-2",
                        "office-10-0-0-8-7");
    }
}
