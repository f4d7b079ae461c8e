package io.zitipekko.sdk.socket;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.sdk.Internal;
import io.zitipekko.sdk.ZitiContext;
import io.zitipekko.sdk.ZitiException;
import io.zitipekko.sdk.auth.ServiceDetail;
import io.zitipekko.sdk.dial.DialOptions;
import io.zitipekko.sdk.json.JsonText;
import io.zitipekko.transport.address.AddressPattern;
import io.zitipekko.transport.text.Cause;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.function.UnaryOperator;
import org.apache.pekko.util.ByteString;

/** Finds the service behind an address. Thread-safe. */
@Internal
public final class AddressDial {
    /** A service with the options for dialing it by an address. */
    public record Target(String service, DialOptions options) {}

    private final KnownServices services;

    public AddressDial(ZitiContext ziti) {
        this.services = new KnownServices(
                () -> ziti.services(Intercepts.CONFIG_TYPES)
                        .thenCombine(
                                ziti.identityName(),
                                (listed, name) -> new KnownServices.Listed(new Intercepts(listed), name))
                        .exceptionallyCompose(failure -> CompletableFuture.failedStage(unknown(failure))),
                System::nanoTime);
    }

    private static ConnectException unknown(Throwable failure) {
        Throwable cause = ZitiException.unwrapped(failure);
        ConnectException unknown = new ConnectException("cannot list the services: " + Cause.text(cause));
        unknown.initCause(cause);
        return unknown;
    }

    /** @return fails with {@link IOException} when there is no service, or no controller can say so */
    public CompletionStage<Target> target(InetSocketAddress address) {
        return services.recent()
                .thenCompose(known -> find(known, address)
                        .map(CompletableFuture::completedStage)
                        .orElseGet(() -> services.latest()
                                .thenCompose(latest -> find(latest, address)
                                        .map(CompletableFuture::completedStage)
                                        .orElseGet(() -> CompletableFuture.failedStage(noService(latest, address))))));
    }

    private static Optional<Target> find(KnownServices.Listed listed, InetSocketAddress address) {
        return listed.intercepts()
                .service(address.getHostString(), address.getPort())
                .map(service -> new Target(service.name(), options(service, address, listed.identity())));
    }

    private static IOException noService(KnownServices.Listed listed, InetSocketAddress address) {
        String host = address.getHostString();
        return listed.intercepts().knows(host)
                ? new ConnectException("no service that this identity may dial intercepts port " + address.getPort()
                        + " of '" + host + "'")
                : unknownHost(host);
    }

    private static UnknownHostException unknownHost(String host) {
        return new UnknownHostException(host + ": no service that this identity may dial intercepts it");
    }

    /** The addresses of a host that some service intercepts. Waits for a controller if necessary. */
    List<InetAddress> lookup(String host) throws IOException {
        if (awaited(services.recent()).intercepts().knows(host)
                || awaited(services.latest()).intercepts().knows(host)) {
            return List.of(OverlayAddress.of(host));
        }
        throw unknownHost(host);
    }

    private static KnownServices.Listed awaited(CompletionStage<KnownServices.Listed> listed) throws IOException {
        try {
            return listed.toCompletableFuture().get();
        } catch (ExecutionException e) {
            throw ZitiSocket.failed(ZitiException.unwrapped(e));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new SocketException("Closed by interrupt");
        }
    }

    /** Call this after a failed dial, because the services may have changed. */
    public void forget() {
        services.changed();
    }

    /**
     * The options that the service's {@code intercept.v1} asks for. The host gets the address as app data, as from
     * OpenZiti's tunnelers, because it may forward to that address, and from the source that the config names
     * (protocol/04 section 6).
     *
     * @param identity name of the dialing identity
     */
    static DialOptions options(ServiceDetail service, InetSocketAddress address, String identity) {
        String host = address.getHostString();
        String port = Integer.toString(address.getPort());
        JsonNode intercept = service.config().getOrDefault("intercept.v1", MissingNode.getInstance());
        UnaryOperator<String> filled = template -> template.replace("$dst_hostname", host)
                .replace("$dst_ip", host)
                .replace("$dst_port", port)
                .replace("$dst_protocol", "tcp")
                .replace("$tunneler_id.name", identity);
        ObjectNode data = JsonNodeFactory.instance
                .objectNode()
                .put("dst_protocol", "tcp")
                .put(AddressPattern.isLiteral(host) ? "dst_ip" : "dst_hostname", host)
                .put("dst_port", port);
        String source = filled.apply(intercept.path("sourceIp").asText(""));
        // An application has no address and no data of a tunneler.
        if (!source.isBlank() && source.indexOf('$') < 0) {
            data.put("source_addr", source);
        }
        DialOptions options = DialOptions.DEFAULTS.withAppData(ByteString.fromString(JsonText.of(data)));
        JsonNode wanted = intercept.path("dialOptions");
        int seconds = wanted.path("connectTimeoutSeconds").asInt(0);
        if (seconds > 0) {
            options = options.withTimeout(Duration.ofSeconds(seconds));
        }
        String instance = filled.apply(wanted.path("identity").asText(""));
        return instance.isBlank() ? options : options.withInstance(instance);
    }
}
