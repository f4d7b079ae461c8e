package io.zitipekko.command.up;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Undoes {@link UpService}. The user of the service stays, because the package or its files may still need it. */
final class UpUnits {
    private UpUnits() {}

    /** @param remove whether to delete the files that {@code up --service} has written, too */
    static void disable(boolean remove) throws IOException {
        for (String unit : List.of(UpService.TUNNEL_UNIT, UpService.ROUTER_UNIT)) {
            if (UpService.run("", List.of("systemctl", "cat", unit)).ok()) {
                UpService.require("systemctl", "disable", "--now", unit);
            }
            if (remove) {
                Files.deleteIfExists(Path.of("/etc/systemd/system", unit));
            }
        }
        if (remove) {
            Files.deleteIfExists(Path.of("/etc/polkit-1/rules.d/50-ziti-pekko-tunnel.rules"));
            Files.deleteIfExists(Path.of("/etc/polkit-1/localauthority/50-local.d/50-ziti-pekko-tunnel.pkla"));
            Files.deleteIfExists(UpService.PROXY_FILE);
            UpService.require("systemctl", "daemon-reload");
        }
    }
}
