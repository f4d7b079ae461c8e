package io.zitipekko.actors.tunneler.tproxy;

import io.zitipekko.actors.tunneler.tproxy.InterceptionUnavailableException.Missing;
import io.zitipekko.transport.linux.LibC;
import io.zitipekko.transport.system.SystemError;
import io.zitipekko.transport.text.Cause;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Finds out what interception lacks, and says what to do. */
public final class Preflight {
    private static final int CAP_NET_ADMIN = 12;
    private static final String GRANT =
            "run it as root, or grant the capability (AmbientCapabilities=CAP_NET_ADMIN in a"
                    + " systemd unit, --cap-add NET_ADMIN for a container)";

    private Preflight() {}

    /** Checks what can be known without changing anything. The kernel's features show only when rules are applied. */
    public static void check() throws IOException {
        requireLinux();
        Program.nft();
        Program.ip();
        boolean capable = Files.readAllLines(Path.of("/proc/self/status"), StandardCharsets.ISO_8859_1).stream()
                .filter(line -> line.startsWith("CapEff:"))
                .map(line -> Long.parseUnsignedLong(
                        line.substring("CapEff:".length()).strip(), 16))
                .anyMatch(bits -> (bits >> CAP_NET_ADMIN & 1) == 1);
        if (!capable) {
            throw new InterceptionUnavailableException(
                    Missing.CAPABILITY, "interception needs the capability CAP_NET_ADMIN: " + GRANT);
        }
    }

    public static void requireLinux() throws InterceptionUnavailableException {
        try {
            if (LibC.link()) {
                return;
            }
        } catch (LinkageError e) {
            throw new InterceptionUnavailableException(
                    Missing.LINUX,
                    "interception needs native code, which cannot be loaded. Set -Djna.tmpdir to a writable folder"
                            + " that is not mounted noexec: " + Cause.text(e));
        }
        throw new InterceptionUnavailableException(
                Missing.LINUX,
                "interception needs Linux on x86-64 or ARM64, and this is " + System.getProperty("os.name") + " on "
                        + System.getProperty("os.arch"));
    }

    /** Explains why the first rules were refused. */
    public static InterceptionUnavailableException refused(String reason) {
        return SystemError.NOT_PERMITTED.isNamedIn(reason)
                ? new InterceptionUnavailableException(
                        Missing.CAPABILITY,
                        "nft and ip need CAP_NET_ADMIN for this network namespace (" + reason + "): " + GRANT)
                : new InterceptionUnavailableException(
                        Missing.KERNEL_FEATURE,
                        "the kernel refuses the rules for interception (" + reason + "): it needs Linux 5.6 or newer"
                                + " with policy routing. Load the modules with 'modprobe -a nft_tproxy nft_socket nft_ct"
                                + " nft_fib_inet nft_reject_inet'");
    }
}
