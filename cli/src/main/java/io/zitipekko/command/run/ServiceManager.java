package io.zitipekko.command.run;

import io.zitipekko.config.ConfigException;
import io.zitipekko.config.ConfigText;
import io.zitipekko.transport.pkcs11.Pkcs11Exception;
import io.zitipekko.transport.refusal.PlainText;
import java.util.Map;

/**
 * Talks to the service manager, and tells whether something starts this process again after its end. Then a restart ends the process, so that a new
 * version takes effect. Otherwise the node starts again within the process.
 */
public final class ServiceManager {
    /** Exit code for a wanted restart. Service managers restart a process that fails, but not one that ends with 0. */
    static final int START_AGAIN = 75;

    /** Exit code of a node that nobody shall start again before an operator has done something. */
    public static final int STAY_STOPPED = 78;

    private static final String OWN_WORD = "ZITI_PEKKO_RESTART";

    private ServiceManager() {}

    /** Tells systemd that a service of {@code Type=notify} has started. Does nothing elsewhere. */
    public static void ready() {
        tell("READY=1");
    }

    /** A router's first status. {@code up --service} waits for it. */
    static void showConnected() {
        tell("STATUS=connected to a controller");
    }

    /** The Debian package reads this, because it must not restart a fleet's router. */
    static void showFleet(String name) {
        tell("STATUS=" + (name.isEmpty() ? "fleet: none" : "fleet member: " + PlainText.of(name)));
    }

    private static void tell(String state) {
        String socket = System.getenv("NOTIFY_SOCKET");
        if (socket != null && !socket.isEmpty()) {
            NotifySocket.send(socket, state);
        }
    }

    /** The exit code of a failed command. A restart cannot repair a faulty config file or a wrong PIN, so a unit then ends as failed. */
    public static int exitCodeAfter(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if ((cause instanceof ConfigException || Pkcs11Exception.isOfLogin(cause)) && startsAgain()) {
                return STAY_STOPPED;
            }
        }
        return 1;
    }

    /** A new process would stop at a mistake in the file. This one still has the former text. */
    static boolean startsAgainWith(ConfigText text) {
        return startsAgain() && text.refusal().isEmpty();
    }

    static boolean startsAgain() {
        return startsAgain(System.getenv(), ProcessHandle.current().pid());
    }

    /** systemd gives its services their process id. Their child processes inherit the variable with that same id. */
    static boolean startsAgain(Map<String, String> environment, long pid) {
        String own = environment.getOrDefault(OWN_WORD, "");
        return own.isEmpty()
                ? environment.getOrDefault("SYSTEMD_EXEC_PID", "").equals(Long.toString(pid))
                : own.equals("exit");
    }
}
