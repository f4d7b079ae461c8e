package io.zitipekko.transport.tls.stage;

import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.pekko.Done;

/**
 * The materialized value of a {@link TlsStage}.
 *
 * @param handshake completes when data may flow, or fails with a {@link TlsException} that names the reason
 * @param terminated completes when the stage has stopped for any reason
 * @param abort ends both sides at once, with this reason
 */
public record TlsLifecycle(
        CompletionStage<TlsHandshake> handshake, CompletionStage<Done> terminated, Consumer<TlsException> abort) {}
