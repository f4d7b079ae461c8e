package io.zitipekko.command.up;

import io.zitipekko.transport.system.OperatingSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** The account of the person who joins with this machine. */
final class DeviceOwner {
    /** Linux keeps it through su and sudo. */
    private static final Path LOGIN_UID = Path.of("/proc/self/loginuid");

    private static final String NO_LOGIN = "4294967295";

    private DeviceOwner() {}

    /** Empty on the systems that do not intercept. */
    static Optional<String> name() {
        return OperatingSystem.isLinux()
                ? Optional.of(of(
                        System.getProperty("user.name"), Optional.ofNullable(System.getenv("SUDO_USER")), loginUid()))
                : Optional.empty();
    }

    /** @param own the user of this process */
    static String of(String own, Optional<String> sudo, Optional<String> loginUid) {
        return own.equals("root") || own.equals(UpService.USER.name())
                ? sudo.or(() -> loginUid.filter(uid -> !uid.equals("0") && !uid.equals(NO_LOGIN)))
                        .orElse("root")
                : own;
    }

    private static Optional<String> loginUid() {
        try {
            return Optional.of(Files.readString(LOGIN_UID).strip());
        } catch (IOException withoutAudit) {
            return Optional.empty();
        }
    }
}
