package io.zitipekko.bench.gateway;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.zitipekko.bench.BenchException;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;

/** A browser's connection to a name that leads to loopback. */
final class HttpConnection implements AutoCloseable {
    private static final int TIMEOUT_MILLIS = 120_000;

    final OutputStream out;

    private final Socket socket;
    private final InputStream in;
    private final String host;
    private final String cookie;

    record Response(String head, String body) {
        String field(String name) {
            return HttpConnection.field(head, name);
        }

        /** Its cookies that are not empty, as a request sends them. */
        String cookies() {
            return head.lines()
                    .filter(line -> line.startsWith("Set-Cookie: "))
                    .map(line -> line.substring("Set-Cookie: ".length(), line.indexOf(';')))
                    .filter(pair -> pair.indexOf('=') < pair.length() - 1)
                    .collect(Collectors.joining("; "));
        }
    }

    HttpConnection(SSLContext tls, String url, String cookie) throws IOException {
        URI origin = URI.create(url);
        Socket plain = new Socket(InetAddress.getLoopbackAddress(), origin.getPort());
        plain.setTcpNoDelay(true);
        plain.setSoTimeout(TIMEOUT_MILLIS);
        this.socket = tls.getSocketFactory().createSocket(plain, origin.getHost(), origin.getPort(), true);
        this.in = new BufferedInputStream(socket.getInputStream());
        this.out = socket.getOutputStream();
        this.host = origin.getAuthority();
        this.cookie = cookie;
    }

    /** @param headers whole lines */
    void send(String method, String path, String headers) throws IOException {
        out.write((method + " " + path + " HTTP/1.1\r\nHost: " + host + "\r\nCookie: " + cookie + "\r\n" + headers
                        + "\r\n")
                .getBytes(ISO_8859_1));
    }

    Response expect(int status) throws IOException {
        String head = head(in);
        Response response = new Response(head, new String(in.readNBytes((int) length(head)), ISO_8859_1));
        if (!head.startsWith("HTTP/1.1 " + status)) {
            throw new BenchException(host + " has answered "
                    + head.lines().findFirst().orElse("") + " (expected: " + status + "): " + response.body());
        }
        return response;
    }

    /** For a WebSocket. */
    void echo() throws IOException {
        out.write(1);
        if (in.read() != 1) {
            throw new BenchException("a WebSocket of " + host + " has closed");
        }
    }

    static String head(InputStream in) throws IOException {
        StringBuilder text = new StringBuilder();
        for (int last = 0; last != 0x0d0a0d0a; ) {
            int next = in.read();
            if (next < 0) {
                throw new EOFException("the connection has ended");
            }
            text.append((char) next);
            last = last << 8 | next;
        }
        return text.toString();
    }

    private static String field(String head, String name) {
        int start = head.indexOf("\r\n" + name + ": ");
        return start < 0 ? "" : head.substring(start + name.length() + 4, head.indexOf('\r', start + 2));
    }

    static long length(String head) {
        String length = field(head, "Content-Length");
        return length.isEmpty() ? 0 : Long.parseLong(length);
    }

    static void zeros(OutputStream out, long bytes) throws IOException {
        byte[] part = new byte[1 << 16];
        for (long left = bytes; left > 0; left -= part.length) {
            out.write(part, 0, (int) Math.min(left, part.length));
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
