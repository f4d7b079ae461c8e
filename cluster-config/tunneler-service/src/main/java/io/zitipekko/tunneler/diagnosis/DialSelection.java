package io.zitipekko.tunneler.diagnosis;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.bodies.ExplanationBody;
import io.zitipekko.bodies.destination.DialedAddress;
import io.zitipekko.bodies.json.Bodies;
import io.zitipekko.sdk.ZitiContext;
import io.zitipekko.sdk.dial.DialOptions;
import io.zitipekko.sdk.dial.OutgoingConnection;
import io.zitipekko.sdk.dial.RouteTrace;
import io.zitipekko.terminal.Foreground;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.util.ByteString;

/**
 * Says which dial of a service is meant, and makes it as a tunneler would.
 *
 * @param instance that of the host; empty for any
 * @param address empty for the service's first
 */
public record DialSelection(String instance, String address) {
    public static final DialSelection DEFAULT = new DialSelection("", "");

    /** A dial to this address, at any host. */
    public static DialSelection at(String address) {
        return new DialSelection("", address);
    }

    /** The path of the operation that explains this dial. */
    public String explain(String service, boolean trial) {
        return "diagnosis/explain" + query(service) + "&address=" + encoded(address) + "&trial=" + trial;
    }

    public String query(String service) {
        return "?service=" + encoded(service) + "&instance=" + encoded(instance);
    }

    public static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    /** The app data and the instance that a tunneler would send with this dial. */
    CompletionStage<ExplanationBody> planned(ZitiContext ziti, String service) {
        return ziti.get(explain(service, false))
                // OpenZiti's controllers lack the operation. Any other failure also fails the dial, with its own
                // reason.
                .exceptionally(_ -> MissingNode.getInstance())
                .thenApply(answer -> Bodies.read(answer, ExplanationBody.class));
    }

    /** Dials as a tunneler would. */
    public CompletionStage<RouteTrace> dial(ZitiContext ziti, String service) {
        return planned(ziti, service).thenCompose(planned -> dial(ziti, service, planned));
    }

    CompletionStage<RouteTrace> dial(ZitiContext ziti, String service, ExplanationBody planned) {
        return ziti.trace(service, options(planned));
    }

    /** A connection as a program gets it. Blocks. */
    Flow<ByteString, ByteString, CompletionStage<OutgoingConnection>> connection(ZitiContext ziti, String service) {
        return ziti.outgoingConnection(service, options(Foreground.await(planned(ziti, service))));
    }

    private DialOptions options(ExplanationBody planned) {
        ObjectNode appData = JsonNodeFactory.instance.objectNode();
        planned.appData().forEach(appData::put);
        if (!appData.isEmpty()) {
            appData.put(DialedAddress.TRIAL, "true");
        }
        String host = planned.instance().filter(chosen -> !chosen.isEmpty()).orElse(instance);
        DialOptions options =
                DialOptions.DEFAULTS.withAppData(ByteString.fromString(appData.isEmpty() ? "" : appData.toString()));
        return host.isEmpty() ? options : options.withInstance(host);
    }
}
