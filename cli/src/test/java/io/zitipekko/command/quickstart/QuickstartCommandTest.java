package io.zitipekko.command.quickstart;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.config.ControllerConfig;
import io.zitipekko.config.ControllerConfigReader;
import io.zitipekko.config.RouterConfigReader;
import io.zitipekko.local.NetworkHome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class QuickstartCommandTest {
    private static final Path FOLDER = Path.of("/tmp/net");

    @Test
    void theCommandForTheNextStartNamesWhatDiffersFromTheDefaults() {
        assertThat(QuickstartCommand.sameAgain(new NetworkHome(FOLDER, 1280, 2)))
                .isEqualTo("./ziti-pekko quickstart --home /tmp/net");
        assertThat(QuickstartCommand.sameAgain(new NetworkHome(FOLDER, 5000, 4, 5000, 3)))
                .isEqualTo("./ziti-pekko quickstart --home /tmp/net --port-base 5000 --controllers 3 --routers 4");
        assertThat(QuickstartCommand.sameAgain(new NetworkHome(FOLDER, 1280, 2, 1280, 1, "laptop.example")))
                .isEqualTo("./ziti-pekko quickstart --home /tmp/net --address laptop.example");
    }

    @Test
    void theControllerServesTheConsoleThatLiesInItsHome(@TempDir Path folder) throws IOException {
        NetworkHome home = new NetworkHome(folder, 5000, 1);
        home.prepare();
        assertThat(home.hasConsole()).isFalse();
        assertThat(ControllerConfigReader.read(home.controllerFile(), Clock.systemUTC())
                        .web()
                        .get(0)
                        .pages())
                .isEmpty();

        Path console = Files.createDirectory(folder.resolve("console"));
        Files.writeString(console.resolve("index.html"), "console");
        home.prepare();

        assertThat(home.hasConsole()).isTrue();
        assertThat(ControllerConfigReader.read(home.controllerFile(), Clock.systemUTC())
                        .web()
                        .get(0)
                        .pages())
                .extracting(ControllerConfig.WebPage::location)
                .containsExactly(console);
    }

    @Test
    void otherDevicesConnectAtTheAddressThatTheUserNames(@TempDir Path folder) {
        for (String address : new String[] {"laptop.example", "192.0.2.7", "2001:db8::7"}) {
            NetworkHome home = new NetworkHome(folder.resolve(address.replace(':', '-')), 5000, 1, 5000, 1, address);
            home.prepare();
            home.complete();

            String host = address.contains(":") ? "[" + address + "]" : address;
            assertThat(home.lacksAddress()).isFalse();
            assertThat(ControllerConfigReader.read(home.controllerFile(), Clock.systemUTC())
                            .web()
                            .get(0)
                            .bindPoints())
                    .containsExactly(new ControllerConfig.BindPoint("0.0.0.0", 5000, host + ":5000"));
            assertThat(RouterConfigReader.readForEnrollment(home.routerFile(0))
                            .csr()
                            .toString())
                    .contains("localhost", address);
        }
    }

    @Test
    void aHomeOfThisMachineOnlyHasNoOtherAddress(@TempDir Path folder) {
        NetworkHome home = new NetworkHome(folder, 5000, 1);
        home.prepare();
        home.complete();

        assertThat(home.lacksAddress()).isFalse();
        assertThat(new NetworkHome(folder, 5000, 1, 5000, 1, "laptop.example").lacksAddress())
                .isTrue();
    }

    @Test
    void aHomeIsOnlyForTheNumberOfControllersThatItHas(@TempDir Path folder) {
        NetworkHome three = new NetworkHome(folder, 5000, 1, 5000, 3);
        assertThat(three.holdsOther()).isFalse();
        three.prepare();
        three.complete();

        assertThat(three.holdsOther()).isFalse();
        assertThat(new NetworkHome(folder, 5000, 1).holdsOther()).isTrue();
        assertThat(new NetworkHome(folder, 5000, 1, 5000, 5).holdsOther()).isTrue();
        assertThat(new NetworkHome(folder, 5000, 1, 5000, 2).holdsOther()).isTrue();
    }

    @Test
    void aHomeIsOnlyForItsPortsAndRouters(@TempDir Path folder) throws IOException {
        NetworkHome home = new NetworkHome(folder, 5000, 1);
        home.prepare();
        Files.createFile(
                Files.createDirectories(folder.resolve("routers/router-a")).resolve("ca"));
        assertThat(new NetworkHome(folder, 1280, 2).differs())
                .as("an unfinished network")
                .isFalse();
        home.complete();

        assertThat(home.differs()).isFalse();
        assertThat(new NetworkHome(folder, 1280, 1).differs()).isTrue();
        assertThat(new NetworkHome(folder, 5000, 2).differs()).isTrue();
    }
}
