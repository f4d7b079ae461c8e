package io.zitipekko.command.tunnel;

import io.zitipekko.actors.tunneler.socks.LocalProxy;
import io.zitipekko.command.local.ProxyClient;
import io.zitipekko.terminal.Launcher;
import io.zitipekko.terminal.Shell;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What to type to use the proxy. It holds no password, because a service's output goes to its log.
 *
 * @param program starts this program from any folder
 * @param ofUp whether {@code connect} finds the proxy by itself
 */
record ProxyGuide(Shell shell, String program, boolean ofUp) {
    String text(LocalProxy.Listening proxy, ProxyClient client) {
        Optional<Path> file = client.passwordFile();
        String at = proxy.address();
        List<String> lines = new ArrayList<>();
        lines.add("The SOCKS5 and HTTP proxy at " + at + " leads to your services. "
                + file.map(path -> "It takes any user name, and the password in " + path + ".")
                        .orElse("Only your own programs can use it."));
        lines.add("  curl     " + shell.program("curl") + " -x "
                + file.map(path -> "\"socks5h://me:" + shell.contentOf(path.toString()) + "@" + at + "\"")
                        .orElse("socks5h://" + at)
                + " http://NAME/");
        lines.add("  ssh      " + ssh(client));
        lines.add("  browser  set the automatic proxy configuration URL to " + proxy.pacUrl());
        if (ofUp) {
            lines.add("  others   for a local port, as for psql, run: " + Launcher.typed() + " forward SERVICE:PORT");
        }
        return String.join(System.lineSeparator(), lines);
    }

    private String ssh(ProxyClient client) {
        String command = proxyCommand(client);
        // The releases of PowerShell differ in how they pass double quotes on.
        return shell == Shell.POWERSHELL && command.contains("\"")
                ? "add to the host's entry in .ssh\\config: ProxyCommand " + command
                : "ssh -o " + shell.quoted("ProxyCommand=" + command) + " NAME";
    }

    String connect() {
        return forSsh(program) + " connect";
    }

    String proxyCommand(ProxyClient client) {
        String command = connect();
        if (!ofUp) {
            command += " --proxy-port " + client.port()
                    + client.passwordFile()
                            .map(file -> " --password-file " + forSsh(file.toString()))
                            .orElse("");
        }
        return command + " %h %p";
    }

    /** ssh expands {@code %}. It runs the command with a shell, but on Windows without one. */
    private String forSsh(String word) {
        String escaped = word.replace("%", "%%");
        if (shell == Shell.POSIX) {
            return shell.quoted(escaped);
        }
        return escaped.matches("[\\w.:\\\\/-]+") ? escaped : "\"" + escaped + "\"";
    }
}
