package io.zitipekko.node.agent;

import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class TunnelerClientTest {
    @Test
    @Timeout(30)
    void aSilentTunnelerCostsOnlyTheTimeout(@TempDir Path folder) throws IOException {
        try (ServerSocketChannel silent = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            silent.bind(UnixDomainSocketAddress.of(folder.resolve("s")));

            assertThatIOException()
                    .isThrownBy(() -> TunnelerClient.exchange(folder.resolve("s"), new byte[2], 50))
                    .withMessageStartingWith("no answer within");
        }
    }
}
