package io.zitipekko.actors.tunneler.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zitipekko.actors.tunneler.allow.AllowList;
import io.zitipekko.actors.tunneler.dial.DialTable;
import io.zitipekko.actors.tunneler.network.Membership;
import io.zitipekko.actors.tunneler.network.Networks;
import io.zitipekko.actors.tunneler.overlay.Catalog;
import io.zitipekko.actors.tunneler.overlay.Overlay;
import io.zitipekko.actors.tunneler.overlay.Rank;
import io.zitipekko.actors.tunneler.overlay.ServedIdentity;
import io.zitipekko.actors.tunneler.overlay.Service;
import io.zitipekko.transport.ssh.SshPublicKey;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

final class SshClientFilesTest {

    private static final List<SshPublicKey> KEYS = List.of(SshHostingTest.key(1));
    private static final SshMachine DEPLOY =
            new SshMachine("db1", "deploy", false, "db1.ziti", List.of("db1.ziti"), KEYS);
    private static final SshMachine WEB =
            new SshMachine("web", "deploy", false, "git.web.ziti", List.of("git.ziti", "git.web.ziti"), KEYS);
    private static final SshClientFiles FILES = new SshClientFiles(
            Path.of("/a b/100%/key"), Path.of("/k"), Optional.of("z connect %h %p"), "z connect", false, false);

    private static SshMachine root(boolean ask) {
        return new SshMachine("db1-root", "root", ask, "db1-root.ziti", List.of("db1.ziti", "db1-root.ziti"), KEYS);
    }

    @Test
    void theUserChoosesAmongServicesWithOneName() {
        assertThat(FILES.config(List.of(root(false), DEPLOY), DialTable.EMPTY))
                .startsWith("Match !host *,!db1.ziti user root\n  HostName db1-root.ziti\n  User root\n")
                .contains("\nMatch host db1.ziti\n  User deploy\n")
                .contains(
                        "IdentityFile \"/a b/100%%/key\"", "StrictHostKeyChecking yes", "ProxyCommand z connect %h %p");
    }

    @Test
    void whoMayOnlyAskIsToldTheCommandAndGetsNoHostKey() {
        List<SshMachine> machines = List.of(DEPLOY, root(true));

        assertThat(FILES.config(machines, DialTable.EMPTY))
                .startsWith(
                        "Match !host *,!db1.ziti user root\n  ProxyCommand echo To log in as root, ask for access in the portal, or with: ziti-pekko request db1-root");
        assertThat(FILES.knownHosts(machines)).isEqualTo("db1.ziti " + KEYS.get(0) + "\n");
    }

    @Test
    void anotherNetworkGetsNeitherTheNameOfAMachineNorAKeyForIt() {
        Networks networks = new Networks(InstantSource.system());
        networks.setIdentities(
                List.of(
                        new Membership("a", List.of("a"), List.of("work.test:443")),
                        new Membership("b", List.of("b"), List.of("other.test:443"))),
                false);
        networks.assignNames(Map.of("a", List.of(), "b", List.of()));
        DialTable table = DialTable.of(networks).next(List.of(), true, AllowList.OPEN);
        assertThat(WEB.within(table, "a")).map(SshMachine::names).contains(WEB.names());

        assertThat(WEB.within(table, "b")).isEmpty();
        assertThat(new SshMachine("own", "deploy", false, "own.ziti", List.of("git.ziti", "own.ziti"), WEB.keys())
                        .within(table, "b"))
                .map(SshMachine::names)
                .contains(List.of("git.other.ziti", "own.ziti"));
    }

    @Test
    void anOrdinaryServiceWithAMachinesNameKeepsItsOtherUsers() {
        Service git = new Service(
                "git",
                "git",
                true,
                true,
                false,
                Map.of(
                        "intercept.v1",
                        "{\"protocols\":[\"tcp\"],\"addresses\":[\"git.ziti\"],\"portRanges\":[{\"low\":2222,\"high\":2222}]}"),
                OptionalInt.empty(),
                Optional.empty());
        DialTable table = DialTable.EMPTY.next(
                List.of(new ServedIdentity(
                        "a",
                        Overlay.unavailable(""),
                        new Catalog("a", "", Rank.DEFAULT, List.of(git), Optional.empty()))),
                true,
                AllowList.OPEN);

        assertThat(FILES.config(List.of(WEB), DialTable.EMPTY))
                .contains("Match host git.ziti\n  HostName git.web.ziti\n");
        assertThat(FILES.config(List.of(WEB), table))
                .contains("Match !host *,!git.ziti user deploy\n")
                .doesNotContain("Match host git.ziti\n");
    }

    @Test
    void aPathThatWouldAddALineIsRefused() {
        assertThatThrownBy(() -> FILES.quoted(Path.of("/a\nLocalCommand id"))).hasMessageContaining("--home");
    }

    @Test
    void anAliasWithTheNameAsItsHostNameReachesTheAddressByACommand() {
        SshClientFiles files =
                new SshClientFiles(Path.of("/key"), Path.of("/k"), Optional.empty(), "z connect", false, false);

        assertThat(files.config(List.of(root(false), DEPLOY), DialTable.EMPTY)).startsWith("""
Match !host *,!db1.ziti user root
  HostName db1-root.ziti
  User root
Match !host *,!db1.ziti user root
  HostKeyAlias db1-root.ziti
  ProxyCommand z connect db1-root.ziti 22
  IdentityFile /key
""");
    }

    @Test
    void onWindowsTheIncludeBeginsAtTheUsersFolder() {
        SshClientFiles files =
                new SshClientFiles(Path.of("/key"), Path.of("/k"), Optional.empty(), "z connect", false, true);

        assertThat(files.included(Path.of("/Users/a b/AppData/config"), Path.of("/Users/a b")))
                .isEqualTo("~/AppData/config");
    }
}
