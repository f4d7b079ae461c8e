package io.zitipekko.command.local;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.NetworkText;
import io.zitipekko.transport.address.HostPort;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.text.SavedText;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Optional;

/** What a program needs to use a tunneler's proxy on 127.0.0.1. */
public record ProxyClient(int port, Optional<Path> passwordFile) {
    /** What SOCKS5 can carry. */
    private static final int MAX_PASSWORD = 255;

    private static final int MAX_RESPONSE = 8_192;
    /** Longer than the tunneler waits for a dial, so that its reason arrives. */
    private static final int RESPONSE_MILLIS = 120_000;

    public static String password(Path file) {
        try {
            String password = SavedText.read(file, 4_096).strip();
            if (password.lines().count() != 1 || password.getBytes(UTF_8).length > MAX_PASSWORD) {
                throw new CommandFailure(file + " must hold one line of at most " + MAX_PASSWORD
                        + " bytes: correct it, or delete it to get a random password");
            }
            return password;
        } catch (IOException e) {
            throw new CommandFailure("cannot read the proxy's password: " + Explanation.of(e), e);
        }
    }

    /** By HTTP, because SOCKS has no words for a refusal. Blocks, and reads nothing of the service's data. */
    void connect(Socket socket, HostPort target) throws IOException {
        String login = passwordFile.isEmpty()
                ? ""
                : "Proxy-Authorization: Basic "
                        + Base64.getEncoder().encodeToString(("me:" + password(passwordFile.get())).getBytes(UTF_8))
                        + "\r\n";
        try {
            socket.connect(new InetSocketAddress("127.0.0.1", port), RESPONSE_MILLIS);
        } catch (ConnectException refused) {
            throw new IOException("no proxy listens at 127.0.0.1:" + port);
        }
        socket.setSoTimeout(RESPONSE_MILLIS);
        socket.getOutputStream()
                .write(("CONNECT " + target + " HTTP/1.1\r\nHost: " + target + "\r\n" + login + "\r\n")
                        .getBytes(UTF_8));
        InputStream response = socket.getInputStream();
        if (!head(response).startsWith("HTTP/1.1 200 ")) {
            throw new IOException(NetworkText.of(
                    new String(response.readNBytes(MAX_RESPONSE), UTF_8).replaceFirst("^ziti-pekko: ", "")));
        }
        socket.setSoTimeout(0);
    }

    private String head(InputStream response) throws IOException {
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n", head.length() - 4) < 0) {
            int next = response.read();
            if (next < 0 || head.length() == MAX_RESPONSE) {
                throw new IOException("127.0.0.1:" + port + " does not respond as a proxy");
            }
            head.append((char) next);
        }
        return head.toString();
    }
}
