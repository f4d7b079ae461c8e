package io.zitipekko.overlay;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import io.opentelemetry.proto.trace.v1.Span;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;

/** Takes OTLP over HTTP on loopback, and reads it with OpenTelemetry's own Protobuf classes. */
public final class TestCollector implements AutoCloseable {
    /** A span with the attributes of its sender, and the headers of the request that brought it. */
    public record Received(Span span, Map<String, String> resource, Headers headers) {}

    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final List<Received> received = new CopyOnWriteArrayList<>();
    private final AtomicBoolean busy = new AtomicBoolean();

    public TestCollector() throws IOException {
        server.createContext("/v1/traces", this::take);
        server.start();
    }

    private void take(HttpExchange call) throws IOException {
        try (call) {
            ExportTraceServiceRequest request = ExportTraceServiceRequest.parseFrom(call.getRequestBody());
            if (busy.getAndSet(false)) {
                call.sendResponseHeaders(503, -1);
                return;
            }
            for (ResourceSpans sender : request.getResourceSpansList()) {
                Map<String, String> resource = new HashMap<>();
                sender.getResource()
                        .getAttributesList()
                        .forEach(
                                one -> resource.put(one.getKey(), one.getValue().getStringValue()));
                sender.getScopeSpansList().stream()
                        .flatMap(scope -> scope.getSpansList().stream())
                        .forEach(span -> received.add(new Received(span, resource, call.getRequestHeaders())));
            }
            call.sendResponseHeaders(200, -1);
        }
    }

    public String endpoint() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** The next request gets status 503. */
    public void refuseOnce() {
        busy.set(true);
    }

    public List<Received> received() {
        return List.copyOf(received);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
