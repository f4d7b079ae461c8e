package io.zitipekko.command.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.config.MinimalConfigs;
import io.zitipekko.local.ServerHome;
import io.zitipekko.overlay.Commands;
import io.zitipekko.transport.address.FreePorts;
import io.zitipekko.transport.address.TransportAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The routers of the chart and of Compose, which enroll with their controller's token. */
@Tag("slow")
class OwnRoutersIT {
    private static final String TOKEN = "0123456789abcdef0123456789abcdef";

    @TempDir
    Path folder;

    private final int port = FreePorts.neighbors(1);

    private Commands.Result enroll(Commands cli, String name, String token) throws IOException {
        Path volume = Files.createTempDirectory(folder, "router");
        String config = MinimalConfigs.router(
                volume.resolve("router").toString(),
                TransportAddress.tls("r.example", 3022),
                TransportAddress.tls("localhost", port),
                false);
        return cli.attempt(
                "router",
                "enroll",
                Files.writeString(volume.resolve("router.yml"), config).toString(),
                "--own=" + name,
                "--jwt=" + Files.writeString(volume.resolve("token"), token),
                "--ca=" + folder.resolve("net/pki/root-ca/certs/root-ca.cert"));
    }

    private static JsonNode router(Commands cli) {
        var client = cli.login().client();
        return client.get("edge-routers/" + client.resolve("edge-routers", "pod-0"));
    }

    @Test
    void theTokenEnrollsOnlyTheNamedRoutersAndMakesThemTrusted() throws IOException {
        Commands cli = new Commands(folder);
        ServerHome home = new ServerHome(folder.resolve("net"));
        try (Commands.Background _ =
                cli.server(home.folder(), "--address", "localhost:" + port).serving()) {
            assertThat(enroll(cli, "pod-0", TOKEN).err())
                    .as("without the section")
                    .contains("INVALID_ENROLLMENT_TOKEN");
        }
        Path file = Files.writeString(folder.resolve("token"), "");
        Files.writeString(
                home.controllerFile(),
                "ownRouters: {names: [pod-*], tokenFile: '" + file + "'}\n",
                StandardOpenOption.APPEND);
        try (Commands.Background _ = cli.server(home.folder()).serving()) {
            assertThat(enroll(cli, "pod-0", "").err()).as("with an empty file").contains("INVALID_ENROLLMENT_TOKEN");
            Files.writeString(file, TOKEN + "\n");
            assertThat(enroll(cli, "pod-0", TOKEN + "0").err()).contains("INVALID_ENROLLMENT_TOKEN");
            assertThat(enroll(cli, "router1", TOKEN).err()).contains("not among the controller's ownRouters.names");

            assertThat(enroll(cli, "pod-0", TOKEN).code()).isZero();
            assertThat(cli.run("trusted-routers")).contains("pod-0");
            cli.run("edge", "update", "edge-router", "pod-0", "--role-attributes", "east", "--disabled");
            JsonNode before = router(cli);

            assertThat(enroll(cli, "pod-0", TOKEN).code())
                    .as("with a new volume")
                    .isZero();
            JsonNode after = router(cli);
            assertThat(after.path("fingerprint")).isNotEqualTo(before.path("fingerprint"));
            assertThat(List.of("id", "roleAttributes", "disabled"))
                    .allMatch(field -> after.path(field).equals(before.path(field)));
        }
    }
}
