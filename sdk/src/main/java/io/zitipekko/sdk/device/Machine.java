package io.zitipekko.sdk.device;

import io.zitipekko.transport.text.Cause;
import java.io.IOException;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the state of this machine. Blocks.
 */
final class Machine {
    private static final Logger LOG = LoggerFactory.getLogger(Machine.class);
    private static final Pattern VERSION = Pattern.compile("(\\d{1,9})\\.(\\d{1,9})(?:\\.(\\d{1,9}))?");
    private static final int MAX_WINDOWS_ANSWER_LENGTH = 1000;

    private final RunningPrograms running = new RunningPrograms();
    private final String osType = osType(System.getProperty("os.name", ""));
    private final String osVersion =
            version(osType.startsWith("Windows") ? windowsVersion() : System.getProperty("os.version", ""));

    /** @param programs paths of the programs that posture checks ask for */
    synchronized MachineState look(Set<String> programs) {
        return new MachineState(osType, osVersion, domain(System.getenv()), macAddresses(), running.look(programs));
    }

    static String osType(String name) {
        String lower = name.toLowerCase(Locale.ROOT);
        if (lower.startsWith("windows")) {
            return lower.contains("server") ? "WindowsServer" : "Windows";
        }
        return lower.startsWith("mac") ? "macOS" : lower.startsWith("linux") ? "Linux" : name;
    }

    /** The first three numbers of a version, because posture checks compare only these. */
    static String version(String text) {
        Matcher numbers = VERSION.matcher(text);
        return numbers.find()
                ? numbers.group(1) + "." + numbers.group(2) + "." + (numbers.group(3) == null ? "0" : numbers.group(3))
                : "0.0.0";
    }

    /** Asks Windows itself, because Java does not know the build number, which identifies the version. */
    private static String windowsVersion() {
        try {
            // Without "/d" the user's AutoRun command runs first, and may print a version of its own.
            Process ver = new ProcessBuilder("cmd.exe", "/d", "/c", "ver").start();
            ver.getOutputStream().close();
            String answer =
                    new String(ver.getInputStream().readNBytes(MAX_WINDOWS_ANSWER_LENGTH), StandardCharsets.US_ASCII);
            ver.waitFor(5, TimeUnit.SECONDS);
            ver.destroy();
            return answer;
        } catch (IOException e) {
            LOG.debug("the version of Windows cannot be read: {}", Cause.text(e));
            return System.getProperty("os.version", "");
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return System.getProperty("os.version", "");
        }
    }

    /**
     * The Windows domain; empty when there is none. In that case Windows gives the computer's own name as the domain.
     */
    static String domain(Map<String, String> environment) {
        String domain = environment.getOrDefault("USERDOMAIN", "");
        return domain.equalsIgnoreCase(environment.getOrDefault("COMPUTERNAME", "")) ? "" : domain;
    }

    private static List<String> macAddresses() {
        Set<String> addresses = new TreeSet<>();
        for (NetworkInterface network : networkInterfaces()) {
            try {
                byte[] address = network.getHardwareAddress();
                if (address != null && address.length > 0) {
                    addresses.add(HexFormat.of().formatHex(address));
                }
            } catch (SocketException e) {
                // Interfaces of containers come and go. The others still count.
                LOG.debug("network interface {} cannot be read: {}", network.getName(), Cause.text(e));
            }
        }
        return List.copyOf(addresses);
    }

    private static List<NetworkInterface> networkInterfaces() {
        try {
            return NetworkInterface.networkInterfaces().toList();
        } catch (SocketException e) {
            LOG.debug("the network interfaces cannot be read: {}", Cause.text(e));
            return List.of();
        }
    }
}
