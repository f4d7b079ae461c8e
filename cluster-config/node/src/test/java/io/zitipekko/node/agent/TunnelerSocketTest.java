package io.zitipekko.node.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.transport.system.InstalledFiles;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
final class TunnelerSocketTest {
    @Test
    void commandsFindEachOfAUsersTunnelersAlsoAfterAnotherHasStopped() throws IOException {
        ProcessSocket own = TunnelerSocket.open(
                        false,
                        false,
                        Optional.empty(),
                        (request, _) -> request.equals("db") ? "own" : "{\"error\":\"none\"}")
                .orElseThrow();
        Path ofParent = TunnelerClient.ownFolder()
                .resolve(TunnelerClient.name() + "-"
                        + ProcessHandle.current().parent().orElseThrow().pid());
        ProcessSocket other = ProcessSocket.listen(
                ofParent,
                ProcessSocket.OWNER_ONLY,
                request -> TunnelerSocket.answer(
                        request,
                        TunnelerSocket.Sender.SELF,
                        (text, _) -> text.equals("web") ? "other" : "{\"error\":\"none\"}"),
                Duration.ofSeconds(30));
        try {
            assertThat(TunnelerClient.askAll("db")).hasSize(2);
            assertThat(TunnelerClient.ask("db")).contains("own");
            assertThat(TunnelerClient.ask("web")).contains("other");
            assertThat(TunnelerClient.ask("mail")).contains("{\"error\":\"none\"}");

            other.close();

            assertThat(TunnelerClient.askAll("db")).containsExactly("own");
        } finally {
            other.close();
            own.close();
        }
    }

    @Test
    void idleConnectionsLeaveRoomForARequest(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("socket");
        List<SocketChannel> idle = new ArrayList<>();
        ProcessSocket socket = ProcessSocket.listen(
                file,
                ProcessSocket.OWNER_ONLY,
                request -> ProcessSocket.write(request, ProcessRequests.read(request, 1)),
                Duration.ofSeconds(30));
        try {
            while (idle.size() < 20) {
                idle.add(SocketChannel.open(UnixDomainSocketAddress.of(file)));
            }
            ProcessSocket.write(idle.getLast(), ByteBuffer.wrap(new byte[] {7}));

            assertThat(ProcessRequests.read(idle.getLast(), 1).get()).isEqualTo((byte) 7);
        } finally {
            socket.close();
            for (SocketChannel each : idle) {
                each.close();
            }
        }
    }

    /** Root cannot see the unit's own /tmp, and decides about a rollback by the answer. */
    @Test
    void rootFindsTheSystemsServiceEvenIfItCannotIntercept() throws IOException {
        assertThat(System.getProperty(InstalledFiles.ROOT)).isNotNull();
        Path file = Files.createDirectories(TunnelerClient.SERVICE_FOLDER).resolve(TunnelerClient.name());
        ProcessSocket socket = TunnelerSocket.open(false, true, Optional.empty(), (_, _) -> "connected")
                .orElseThrow();
        try {
            assertThat(file).exists();
            assertThat(Files.getPosixFilePermissions(file)).isEqualTo(ProcessSocket.OWNER_ONLY);
            assertThat(TunnelerClient.ask("{}")).contains("connected");
        } finally {
            socket.close();
        }
    }
}
