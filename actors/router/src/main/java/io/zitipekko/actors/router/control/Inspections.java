package io.zitipekko.actors.router.control;

import static io.zitipekko.bodies.json.SharedMapper.JSON;

import io.zitipekko.transport.channel.Lane;
import io.zitipekko.transport.control.ControlContentType;
import io.zitipekko.transport.control.proto.InspectRequest;
import io.zitipekko.transport.control.proto.InspectResponse;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Answers a controller's questions about this router (messages 1013 and 1014). Each value has a name; unknown names
 * have no value. The values are registered at start and do not change afterwards. A value is JSON text. Its creation
 * begins on the control channel's thread, so this must be cheap.
 */
public final class Inspections {
    private static final int MAX_NAMES = 128;

    private final Map<String, Supplier<? extends CompletionStage<String>>> values = new HashMap<>();
    private final Map<String, Function<String, Optional<CompletionStage<String>>>> byPrefix = new HashMap<>();

    /** A JSON object with a list of texts as its only field. */
    public static String list(String field, Collection<String> texts) {
        return JSON.valueToTree(Map.of(field, texts)).toString();
    }

    public Inspections on(String name, Supplier<String> value) {
        return onLater(name, () -> CompletableFuture.completedStage(value.get()));
    }

    /** Registers a value that others must be asked for. Its stage never fails. */
    public Inspections onLater(String name, Supplier<? extends CompletionStage<String>> value) {
        values.put(name, value);
        return this;
    }

    /**
     * Registers values whose names begin with this text. The rest of the name says which one is wanted.
     *
     * @param value empty if there is no such value
     */
    public Inspections onEach(String prefix, Function<String, Optional<CompletionStage<String>>> value) {
        byPrefix.put(prefix, value);
        return this;
    }

    private @Nullable CompletionStage<String> value(String name) {
        Supplier<? extends CompletionStage<String>> value = values.get(name);
        if (value != null) {
            return value.get();
        }
        return byPrefix.entrySet().stream()
                .filter(each -> name.startsWith(each.getKey()))
                .findFirst()
                .flatMap(each ->
                        each.getValue().apply(name.substring(each.getKey().length())))
                .orElse(null);
    }

    /** Registers the handler of message 1013. */
    public void connect(ControlMessages messages) {
        messages.on(ControlContentType.INSPECT_REQUEST, InspectRequest.parser(), (from, m, body) -> {
            CompletionStage<InspectResponse.Builder> answer = CompletableFuture.completedStage(
                    InspectResponse.newBuilder().setSuccess(true));
            for (String name :
                    body.getRequestedValuesList().stream().limit(MAX_NAMES).toList()) {
                CompletionStage<String> value = value(name);
                if (value != null) {
                    answer = answer.thenCombine(
                            value,
                            (all, text) -> all.addValues(InspectResponse.InspectValue.newBuilder()
                                    .setName(name)
                                    .setValue(text)));
                }
            }
            answer.thenAccept(all -> from.channel()
                    .reply(Lane.LOW, m, ControlMessages.of(ControlContentType.INSPECT_RESPONSE, all.build())));
        });
    }
}
