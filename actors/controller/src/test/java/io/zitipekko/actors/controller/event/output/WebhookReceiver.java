package io.zitipekko.actors.controller.event.output;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** A receiver on loopback. It responds as scripted, and then with 204. */
final class WebhookReceiver implements AutoCloseable {
    static final String RESPONSE_BODY = "private-words-of-the-receiver";

    record Post(Map<String, List<String>> headers, String body, long nanoTime) {
        String id() {
            return Objects.requireNonNull(headers.get("webhook-id")).get(0);
        }

        JsonNode json() throws IOException {
            return new ObjectMapper().readTree(body);
        }
    }

    final BlockingQueue<Post> posts = new LinkedBlockingQueue<>();
    private final Queue<HttpHandler> script = new ConcurrentLinkedQueue<>();
    private final HttpServer server;

    WebhookReceiver() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            Map<String, List<String>> headers = new HashMap<>();
            exchange.getRequestHeaders().forEach((name, values) -> headers.put(name.toLowerCase(Locale.ROOT), values));
            String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            HttpHandler scripted = script.poll();
            posts.add(new Post(headers, body, System.nanoTime()));
            if (scripted == null) {
                exchange.sendResponseHeaders(204, -1);
                exchange.close();
            } else {
                scripted.handle(exchange);
            }
        });
        server.start();
    }

    int port() {
        return server.getAddress().getPort();
    }

    WebhookReceiver responds(int status, String... header) {
        script.add(exchange -> {
            if (header.length > 0) {
                exchange.getResponseHeaders().add(header[0], header[1]);
            }
            exchange.sendResponseHeaders(status, RESPONSE_BODY.length());
            exchange.getResponseBody().write(RESPONSE_BODY.getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
        return this;
    }

    void staysSilent() {
        script.add(exchange -> {});
    }

    Post next() throws InterruptedException {
        return Objects.requireNonNull(posts.poll(60, TimeUnit.SECONDS), "no request arrived");
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
