package io.zitipekko.command.tunnel;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.tunneler.status.TunnelStatus;
import io.zitipekko.command.run.ReadyPort;
import io.zitipekko.transport.address.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TunnelReadinessTest {
    private final int port = FreePorts.neighbors(1);
    private final TunnelReadiness ready = new TunnelReadiness(new ReadyPort(port));

    @Test
    void itListensOnlyWhileEachServerHasItsTerminator() {
        assertThat(listensWith("", "tcp:db:5432", "not bound")).isFalse();
        assertThat(listensWith("", "tcp:db:5432", "")).isTrue();
        assertThat(listensWith("", "", "its config is unusable")).isTrue();
        assertThat(listensWith("not logged in", "", "")).isFalse();
    }

    private boolean listensWith(String identityProblem, String server, String problem) {
        var hosted = new TunnelStatus.Hosted("db", server, "", 0, "", problem, "", false);
        var identity =
                new TunnelStatus.Identity("key", "db1", "db1", identityProblem, List.of(), List.of(hosted), List.of());
        ready.follow(new TunnelStatus(
                List.of(identity),
                List.of(),
                new TunnelStatus.Counters(0, 0, 0, 0, 0, 0),
                Optional.of(List.of()),
                TunnelStatus.Resuming.NONE));
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return socket.isConnected();
        } catch (IOException refused) {
            return false;
        }
    }
}
