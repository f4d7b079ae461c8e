package io.zitipekko.command.tunnel;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.command.KnownHomes;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.local.NetworkHome;
import io.zitipekko.local.ServerHome;
import io.zitipekko.overlay.Commands;
import io.zitipekko.pki.PkiFolder;
import io.zitipekko.transport.address.TransportAddress;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class OwnSecretsIT {
    private Path folder;
    private Commands cli;

    @BeforeEach
    void chooseLogins(@TempDir Path temporary) throws IOException {
        folder = temporary.toRealPath();
        cli = new Commands(folder.resolve("logins"));
    }

    private void create(String... files) throws IOException {
        for (String file : files) {
            Files.createDirectories(folder.resolve(file).getParent());
            Files.createFile(folder.resolve(file));
        }
    }

    private ServerHome server(String name) throws IOException {
        ServerHome home = new ServerHome(folder.resolve(name));
        home.lock().close();
        home.create(TransportAddress.tls("localhost", 1280), 3022, "password");
        return home;
    }

    private List<String> hiddenFrom(String workingDirectory) throws IOException {
        Map<String, String> environment = Map.of(
                "HOME", folder + "/home", "XDG_STATE_HOME", folder + "/state", "STATE_DIRECTORY", folder + "/unit");
        Path work = Files.createDirectories(folder.resolve(workingDirectory));
        return cli.call(() -> OwnSecrets.find(work, environment)).stream()
                .filter(path -> path.startsWith(folder))
                .map(path -> folder.relativize(path).toString())
                .toList();
    }

    @Test
    void theDefaultPlacesAreHiddenButNotAnotherServicesStateDirectory() throws IOException {
        create("home/.config/ziti/a", "home/.local/state/ziti-pekko/a", "state/ziti-pekko/a", "logins/a", "unit/a");

        assertThat(hiddenFrom("work"))
                .containsExactly("home/.config/ziti", "home/.local/state/ziti-pekko", "logins", "state/ziti-pekko");
    }

    @Test
    void aHomeFarAwayIsHiddenWhileItRunsOrOnceItIsKnown() throws IOException {
        ServerHome home = server("far/away");
        assertThat(hiddenFrom("work")).isEmpty();

        Closeable running = home.lock();
        try (running) {
            assertThat(hiddenFrom("work")).containsExactly("far/away");
        }
        cli.printed(() -> KnownHomes.add(home.folder()));

        assertThat(hiddenFrom("work")).containsExactly("far/away", "logins");
    }

    @Test
    void aSavedLoginLeadsToItsKeyAndItsServer() throws IOException {
        ServerHome home = server("far/away");
        create("far/admin.json");

        cli.call(() -> SavedLogin.lasting("https://localhost:1280", home.administratorFile(), "")
                .offer(true));
        assertThat(hiddenFrom("work")).containsExactly("far/away", "logins");
        cli.call(() -> SavedLogin.lasting("https://localhost:1280", folder.resolve("far/admin.json"), "")
                .offer(true));
        assertThat(hiddenFrom("work")).containsExactly("far/admin.json", "logins");
    }

    @Test
    void homesAndCaKeysBelowTheWorkingDirectoryAreFoundButNotTheFilesOfOtherPrograms() throws IOException {
        server("work/a/b/net");
        NetworkHome quickstart = new NetworkHome(folder.resolve("work/demo"), 1280, 1);
        quickstart.prepare();
        quickstart.complete();
        new PkiFolder(folder.resolve("work/pki")).createRoot("ca", "example");
        create("work/up/up.lock", "work/up/identities/a.json", "work/data/network", "work/data/raft/a");
        create("work/game/server.lock", "work/src/raft/a", "work/src/network/a");

        assertThat(hiddenFrom("work"))
                .containsExactly("work/a/b/net", "work/data", "work/demo", "work/pki/ca/keys/ca.key", "work/up");
    }

    @Test
    void aHomeThatHoldsTheWorkingDirectoryKeepsTheUsersFiles() throws IOException {
        server("net");
        create("net/script.sh", "net/server-admin.json");
        List<String> ours =
                List.of("net/admin-password", "net/controller.yml", "net/router.yml", "net/server-admin.json");

        assertThat(hiddenFrom("net")).containsAll(ours).contains("net/pki").hasSize(5);
        assertThat(hiddenFrom("net/pki/job"))
                .containsAll(ours)
                .contains("net/pki/root-ca", "net/pki/intermediate-ca")
                .hasSize(6);
    }

    @Test
    void grantsAreCheckedBeforeTheLogin() {
        assertThat(cli.refusal("exec", "--write", ".", "true")).contains("need --strict");
        assertThat(cli.refusal("exec", "--strict", "--read", folder + "/none", "true"))
                .contains("none does not exist");
        assertThat(cli.refusal("exec", "--strict", "--env", "=secret", "true"))
                .contains("has no name")
                .doesNotContain("secret");
    }
}
