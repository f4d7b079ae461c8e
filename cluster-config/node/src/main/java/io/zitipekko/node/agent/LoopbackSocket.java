package io.zitipekko.node.agent;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.zitipekko.transport.identity.pem.WholeFile;
import io.zitipekko.transport.text.SavedText;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.StandardProtocolFamily;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A loopback port that stands in for a Unix socket of one user. A file that only this user can read has the port and two
 * secrets. A client sends the first. The process replies with the second, because another user may have taken the port of one
 * that was killed.
 */
final class LoopbackSocket {
    private static final String HOST = "127.0.0.1";
    private static final int SECRET_LENGTH = 32;
    private static final Pattern CONTENT = Pattern.compile("(\\d{1,18}) ([1-9]\\d{0,4}) (\\w{32}) (\\w{32})");

    private LoopbackSocket() {}

    /** @param longest after this time a request loses its connection */
    static ProcessSocket listen(Path file, ProcessSocket.Requests requests, Duration longest) throws IOException {
        String ofClient = secret();
        String own = secret();
        ServerSocketChannel socket = ServerSocketChannel.open(StandardProtocolFamily.INET);
        try {
            int port = socket.bind(new InetSocketAddress(HOST, 0)).socket().getLocalPort();
            WholeFile.replace(
                    file,
                    ProcessHandle.current().pid() + " " + port + " " + ofClient + " " + own,
                    ProcessSocket.OWNER_ONLY);
        } catch (IOException e) {
            socket.close();
            throw e;
        }
        ProcessSocket.Requests admitted = request -> {
            byte[] given = new byte[SECRET_LENGTH];
            ProcessRequests.read(request, SECRET_LENGTH).get(given);
            if (MessageDigest.isEqual(given, ofClient.getBytes(US_ASCII))) {
                ProcessSocket.write(request, ByteBuffer.wrap(own.getBytes(US_ASCII)));
                requests.answer(request);
            }
        };
        return ProcessSocket.serve(socket, file, ProcessSocket.OWNER_ONLY, admitted, longest);
    }

    private static String secret() {
        byte[] random = new byte[SECRET_LENGTH / 2];
        new SecureRandom().nextBytes(random);
        return HexFormat.of().formatHex(random);
    }

    /**
     * Sends a request, and reads until the process closes the connection. Blocks.
     *
     * @throws ConnectException if the process that wrote the file is gone
     */
    static String text(Path file, Duration timeout, byte[] request) throws IOException {
        Matcher content = CONTENT.matcher(SavedText.read(file, 256));
        if (!content.matches()
                || Integer.parseInt(content.group(2)) > 65_535
                || ProcessHandle.of(Long.parseLong(content.group(1))).isEmpty()) {
            throw new ConnectException(file + " names no running process");
        }
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(new InetSocketAddress(HOST, Integer.parseInt(content.group(2))), (int) timeout.toMillis());
            socket.setSoTimeout((int) timeout.toMillis());
            socket.getOutputStream().write(content.group(3).getBytes(US_ASCII));
            byte[] reply = socket.getInputStream().readNBytes(SECRET_LENGTH);
            if (!MessageDigest.isEqual(reply, content.group(4).getBytes(US_ASCII))) {
                throw new ConnectException("another program has the port in " + file);
            }
            socket.getOutputStream().write(ProcessSocket.MARK);
            socket.getOutputStream().write(request);
            return new String(socket.getInputStream().readNBytes(AgentConnection.MAX_ANSWER), UTF_8);
        }
    }
}
