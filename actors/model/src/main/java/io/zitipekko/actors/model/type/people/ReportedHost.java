package io.zitipekko.actors.model.type.people;

import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.transport.refusal.PlainText;

/**
 * What an identity's program said about its machine at its last login. Nothing in it is proved. Each part is one short line,
 * and empty if it is unknown.
 *
 * @param name the host name
 * @param system such as {@code macOS 15.2}
 */
public record ReportedHost(String name, String system) {
    private static final int MAX_LENGTH = 63;

    public static ReportedHost of(Identity identity) {
        String os = text(identity, "os");
        // Windows 11 calls itself release 10, and that of Linux is the kernel's.
        String system = os.startsWith("Windows") || os.startsWith("MINGW")
                ? "Windows"
                : os.isEmpty() || os.equals("Linux")
                        ? os
                        : (os.replace("Mac OS X", "macOS") + " " + text(identity, "osRelease")).strip();
        return new ReportedHost(text(identity, "hostname"), system);
    }

    private static String text(Identity identity, String field) {
        return identity.envInfo().get(field) instanceof String text
                ? PlainText.of(text.substring(0, Math.min(text.length(), MAX_LENGTH)))
                        .strip()
                : "";
    }
}
