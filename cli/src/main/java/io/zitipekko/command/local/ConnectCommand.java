package io.zitipekko.command.local;

import io.zitipekko.node.agent.TunnelerClient;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.transport.address.HostPort;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.tunneler.protocol.LocalProtocol;
import io.zitipekko.tunneler.protocol.Request;
import io.zitipekko.tunneler.protocol.Response;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code connect HOST PORT}: netcat for services. It uses the running tunneler, so it needs neither a key nor a login. */
@Command(
        name = "connect",
        description = "Connect standard input and output to a service, as ssh's ProxyCommand. Needs a running 'up'.",
        footer = {"", "Exits with 1 if the connection fails or breaks."})
public final class ConnectCommand implements Callable<Integer> {
    private static final int CONNECT_MILLIS = 30_000;
    private static final String INTERCEPTED = "{\"data\":{}}";
    private static final String BEFORE_PORT = "{\"data\":{\"port\":";
    private static final String AFTER_PORT = "}}";

    @Parameters(index = "0", paramLabel = "HOST", description = "The service's name or IP address, such as box.ziti.")
    String host = "";

    @Parameters(index = "1", paramLabel = "PORT", description = "Its TCP port.")
    int port;

    @Option(
            names = "--proxy-port",
            paramLabel = "PORT",
            description = "Use the proxy at this port of 127.0.0.1, such as that of 'tunnel socks', instead of 'up'.")
    @Nullable
    Integer proxyPort;

    @Option(names = "--password-file", paramLabel = "FILE", description = "With --proxy-port: the proxy's password.")
    @Nullable
    Path passwordFile;

    ConnectCommand() {}

    public ConnectCommand(String host, int port) {
        this.host = host;
        this.port = port;
    }

    @Override
    public Integer call() {
        String name = HostPort.unbracketed(host);
        if (!isHost(name)) {
            throw new CommandFailure("'" + host + "' is no host (expected: a name or an IP address)");
        }
        HostPort target = new HostPort(name, checked(port));
        try {
            return connect(target);
        } catch (CommandFailure failure) {
            throw proxyPort == null ? withRefusal(failure, target) : failure;
        }
    }

    /** Such a name can add nothing to a request. */
    private static boolean isHost(String name) {
        for (int i = 0; i < name.length(); i = name.offsetByCodePoints(i, 1)) {
            if (!Character.isLetterOrDigit(name.codePointAt(i)) && "_.:-".indexOf(name.charAt(i)) < 0) {
                return false;
            }
        }
        return !name.isEmpty() && name.length() <= 254;
    }

    /** A refused login is the cause of whatever has failed after it. Only a failure is worth the question to a controller. */
    private static CommandFailure withRefusal(CommandFailure failure, HostPort target) {
        try {
            return LocalTunneler.ask(new Request.Refusal(target.toString()))
                    .map(Response.Text::text)
                    .filter(refusal -> !refusal.isEmpty())
                    .map(refusal -> new CommandFailure(refusal, failure))
                    .orElse(failure);
        } catch (CommandFailure busy) {
            failure.addSuppressed(busy);
            return failure;
        }
    }

    private int connect(HostPort target) {
        Optional<ProxyClient> proxy = proxy(target);
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            socket.setTcpNoDelay(true);
            if (proxy.isPresent()) {
                proxy.get().connect(socket, target);
            } else {
                socket.connect(new InetSocketAddress(target.host(), target.port()), CONNECT_MILLIS);
            }
            StreamCopy.run(socket, Invocation.in(), Invocation.out(), Invocation.console() != null);
            return 0;
        } catch (IOException e) {
            throw new CommandFailure(
                    "the connection to " + target + " failed: " + Explanation.of(e)
                            + (proxy.isEmpty() ? ". 'ziti-pekko status' has the reason" : ""),
                    e);
        }
    }

    /** Empty if the tunneler intercepts the address. */
    private Optional<ProxyClient> proxy(HostPort target) {
        if (proxyPort != null) {
            return Optional.of(new ProxyClient(checked(proxyPort), Optional.ofNullable(passwordFile)));
        }
        if (passwordFile != null) {
            throw new CommandFailure("--password-file needs --proxy-port: 'up' tells its own file");
        }
        // A Request.Connect, written without a JSON library for the same reason as in proxyIn.
        Optional<String> response = TunnelerClient.ask("{\"request\":\"CONNECT\",\"address\":\"" + target + "\"}");
        if (response.isEmpty()) {
            throw new CommandFailure(UpIdentity.notRunning());
        }
        return proxyIn(response.get());
    }

    /** It knows the two usual responses, because the start of a JSON parser would take longer than all the rest. */
    static Optional<ProxyClient> proxyIn(String response) {
        if (response.equals(INTERCEPTED)) {
            return Optional.empty();
        }
        int port = response.startsWith(BEFORE_PORT) && response.endsWith(AFTER_PORT)
                ? plainPort(response.substring(BEFORE_PORT.length(), response.length() - AFTER_PORT.length()))
                : 0;
        if (port > 0) {
            return Optional.of(new ProxyClient(port, Optional.empty()));
        }
        Response.Proxy proxy = LocalProtocol.readResponse(new Request.Connect(""), response);
        return proxy.port().map(at -> new ProxyClient(at, proxy.passwordFile().map(Path::of)));
    }

    /** The number that one to five ASCII digits spell, or else 0. */
    public static int plainPort(String text) {
        for (char digit : text.toCharArray()) {
            if (digit < '0' || digit > '9') {
                return 0;
            }
        }
        return text.isEmpty() || text.length() > 5 ? 0 : Integer.parseInt(text);
    }

    private static int checked(int port) {
        if (port < 1 || port > 65_535) {
            throw new CommandFailure("port " + port + " (expected: 1 to 65535)");
        }
        return port;
    }
}
