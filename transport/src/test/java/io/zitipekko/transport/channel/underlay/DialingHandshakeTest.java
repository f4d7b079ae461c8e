package io.zitipekko.transport.channel.underlay;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.group.Underlay;
import io.zitipekko.transport.channel.group.UnderlayGroup;
import io.zitipekko.transport.channel.hello.HandshakeException;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.tls.TlsPeer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

class DialingHandshakeTest {
    @Test
    void theFirstCauseCountsEvenIfTheConnectionIsReportedLate() {
        CompletableFuture<TlsPeer> peer = new CompletableFuture<>();
        CompletableFuture<Throwable> reported = new CompletableFuture<>();
        DialingHandshake handshake =
                new DialingHandshake(Message.of(0, Headers.EMPTY, ""), "", peer, new DialingHandshake.Target() {
                    @Override
                    public UnderlayGroup attach(Underlay underlay, Message result, TlsPeer known) {
                        throw new AssertionError("no Result has arrived");
                    }

                    @Override
                    public void failed(Throwable cause) {
                        reported.complete(cause);
                    }
                });
        Throwable first = new TimeoutException("no hello");

        handshake.failed(first);
        handshake.failed(new HandshakeException("the connection was lost"));
        peer.complete(null);

        assertThat(reported).succeedsWithin(Duration.ofMinutes(1)).isSameAs(first);
    }
}
