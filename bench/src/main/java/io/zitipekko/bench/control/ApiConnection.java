package io.zitipekko.bench.control;

import static io.zitipekko.bodies.json.SharedMapper.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.bench.BenchException;
import io.zitipekko.transport.text.Cause;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Locale;
import javax.net.ssl.SSLContext;

/**
 * One kept-alive connection to a controller's API. The JDK's client would use more processor time than the measured
 * controller on a machine with two cores. Blocks. Not thread-safe.
 */
public final class ApiConnection implements AutoCloseable {
    /** Path of the client API. */
    public static final String CLIENT = "/edge/client/v1/";
    /** Path of the management API. */
    public static final String MANAGEMENT = "/edge/management/v1/";

    /** Path of the fabric API. */
    static final String FABRIC = "/fabric/v1/";

    private static final String FORM = "application/x-www-form-urlencoded";
    private static final int TIMEOUT_MILLIS = 30_000;

    /** A controller closes connections that are idle for five seconds. */
    private static final Duration MAX_IDLE = Duration.ofSeconds(2);

    private final SSLContext tls;
    private final int port;
    private final String host;
    private final String token;
    private String authorization = "";
    private Socket socket;
    private InputStream in;
    private long lastUsed = System.nanoTime();

    /** @param token token of a session; empty for none */
    public ApiConnection(SSLContext tls, int port, String token) {
        this.tls = tls;
        this.port = port;
        this.host = "localhost:" + port;
        this.token = token;
        try {
            this.socket = open(tls, port);
            this.in = buffered(socket);
        } catch (IOException e) {
            throw new BenchException("the controller cannot be reached: " + Cause.text(e), e);
        }
    }

    private static Socket open(SSLContext tls, int port) throws IOException {
        Socket socket = tls.getSocketFactory().createSocket("localhost", port);
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(TIMEOUT_MILLIS);
        return socket;
    }

    private static InputStream buffered(Socket socket) throws IOException {
        return new BufferedInputStream(socket.getInputStream(), 64 << 10);
    }

    /** Opens an idle connection again before a request. Repeating a failed request instead could execute it twice. */
    private void reopenWhenIdle() throws IOException {
        if (System.nanoTime() - lastUsed > MAX_IDLE.toNanos()) {
            socket.close();
            socket = open(tls, port);
            in = buffered(socket);
        }
    }

    /** Sends this {@code Authorization} header from now on. */
    ApiConnection authorized(String value) {
        authorization = "Authorization: " + value + "\r\n";
        return this;
    }

    public JsonNode get(String path) {
        return parsed(exchange("GET", path, ""));
    }

    public JsonNode post(String path, String body) {
        return parsed(exchange("POST", path, body));
    }

    public JsonNode patch(String path, String body) {
        return parsed(exchange("PATCH", path, body));
    }

    public void delete(String path) {
        exchange("DELETE", path, "");
    }

    private static JsonNode parsed(byte[] body) {
        return json(body).path("data");
    }

    /** The whole answer, for the few calls whose answers have no {@code data}. */
    JsonNode answer(String method, String path, String body) {
        return json(exchange(method, path, body));
    }

    private static JsonNode json(byte[] body) {
        try {
            return JSON.readTree(body);
        } catch (IOException e) {
            throw new BenchException("the response is not JSON: " + Cause.text(e), e);
        }
    }

    /** @param location target of a redirect; empty for other answers */
    private record Answer(String status, String location, byte[] body) {}

    /** The body of the answer. @throws BenchException when the call failed */
    public byte[] exchange(String method, String path, String body) {
        return succeeded(method, path, send(method, path, "application/json", body));
    }

    /** Sends a form and returns the body of the answer. @throws BenchException when the call failed */
    byte[] form(String path, String body) {
        return succeeded("POST", path, send("POST", path, FORM, body));
    }

    /** Sends a request without a body and returns the target of the redirect. @throws BenchException when the answer is no redirect */
    String redirect(String method, String path) {
        Answer answer = send(method, path, FORM, "");
        if (!answer.status().startsWith("HTTP/1.1 302")) {
            throw refused(method, path, answer);
        }
        return answer.location();
    }

    private static byte[] succeeded(String method, String path, Answer answer) {
        if (!answer.status().startsWith("HTTP/1.1 2")) {
            throw refused(method, path, answer);
        }
        return answer.body();
    }

    private static BenchException refused(String method, String path, Answer answer) {
        return new BenchException(method + " " + path + " was refused: "
                + answer.status().substring(9) + ": " + new String(answer.body(), StandardCharsets.UTF_8));
    }

    private Answer send(String method, String path, String type, String body) {
        byte[] content = body.getBytes(StandardCharsets.UTF_8);
        String head = method + " " + path + " HTTP/1.1\r\nHost: " + host + "\r\nAccept: application/json\r\n"
                + (token.isEmpty() ? "" : "zt-session: " + token + "\r\n")
                + authorization
                + (body.isEmpty() ? "" : "Content-Type: " + type + "\r\n")
                + "Content-Length: " + content.length + "\r\n\r\n";
        try {
            byte[] headBytes = head.getBytes(StandardCharsets.ISO_8859_1);
            byte[] request = new byte[headBytes.length + content.length];
            System.arraycopy(headBytes, 0, request, 0, headBytes.length);
            System.arraycopy(content, 0, request, headBytes.length, content.length);
            reopenWhenIdle();
            socket.getOutputStream().write(request);
            String status = line();
            int length = -1;
            String location = "";
            for (String header = line(); !header.isEmpty(); header = line()) {
                String lower = header.toLowerCase(Locale.ROOT);
                if (lower.startsWith("content-length:")) {
                    length = Integer.parseInt(lower.substring(15).strip());
                } else if (lower.startsWith("location:")) {
                    location = header.substring(9).strip();
                } else if (lower.startsWith("transfer-encoding:")) {
                    throw new BenchException(method + " " + path + ": the response is chunked");
                }
            }
            byte[] answer = in.readNBytes(Math.max(0, length));
            lastUsed = System.nanoTime();
            if (answer.length < length) {
                throw new EOFException("the response is truncated");
            }
            return new Answer(status, location, answer);
        } catch (IOException e) {
            throw new BenchException(method + " " + path + ": " + Cause.text(e), e);
        }
    }

    private String line() throws IOException {
        StringBuilder line = new StringBuilder(64);
        for (int c = in.read(); c != '\n'; c = in.read()) {
            if (c < 0) {
                throw new EOFException("the controller closed the connection");
            }
            if (c != '\r') {
                line.append((char) c);
            }
        }
        return line.toString();
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            throw new BenchException("closing a connection: " + Cause.text(e), e);
        }
    }
}
