package io.zitipekko.node.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.zitipekko.node.NodeException;
import io.zitipekko.node.cluster.CallLine;
import io.zitipekko.node.cluster.MemberCall;
import io.zitipekko.node.cluster.MemberCalls;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("takes the socket of this process")
class AgentSocketTest {
    private static final long PID = ProcessHandle.current().pid();
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final MemberCall LIST = new MemberCall.ListMembers();

    @TempDir
    Path folder;

    private static AgentSocket open(Path folder, MemberCalls calls) {
        return AgentSocket.open(
                folder,
                Duration.ofMillis(1),
                new ProcessRequests(new ProcessInfo("controller", "ctrl1", "v2.1.0"), calls, () -> ""));
    }

    private static MemberCalls responding(String text) {
        return _ -> CompletableFuture.completedFuture(new TextNode(text));
    }

    private static LocalController controller(Path folder) {
        return new LocalController(PID, ProcessSocket.file(folder, PID));
    }

    @Test
    void aControllerTakesCallsOnceItsTempFolderIsUsable() throws IOException {
        Path later = folder.resolve("later");
        LocalController controller = controller(later);

        try (AgentSocket _ = open(later, responding("served"))) {
            Files.createDirectory(later);

            await().until(() -> Files.exists(controller.socket()));
            assertThat(controller.call(LIST, TIMEOUT).asText()).isEqualTo("served");
        }
        assertThat(controller.socket()).doesNotExist();
    }

    @Test
    void theFirstNodeOfAProcessKeepsTheSocket() {
        try (AgentSocket _ = open(folder, responding("first"))) {
            open(folder, responding("second")).close();

            assertThat(controller(folder).call(LIST, TIMEOUT).asText()).isEqualTo("first");
        }
    }

    @Test
    void aControllerTakesTheSocketFromARouterOfItsProcess() {
        ProcessRequests router =
                new ProcessRequests(new ProcessInfo("router", "r1", "v2.1.0"), responding("router"), () -> "");

        try (AgentSocket first = AgentSocket.open(folder, TIMEOUT, router);
                AgentSocket _ = open(folder, responding("controller"))) {
            first.close();

            assertThat(controller(folder).call(LIST, TIMEOUT).asText()).isEqualTo("controller");
        }
    }

    @Test
    void theSocketOfAKilledProcessIsNotServed() throws IOException {
        Path left = folder.resolve("left");
        try (ServerSocketChannel socket = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            socket.bind(UnixDomainSocketAddress.of(left));
            assertThat(AgentConnection.isServed(left)).isTrue();
        }

        assertThat(left).exists();
        assertThat(AgentConnection.isServed(left)).isFalse();
    }

    @Test
    void aCallThatTakesTooLongMayStillFinish() {
        CompletableFuture<JsonNode> response = new CompletableFuture<>();
        try (AgentSocket _ = open(folder, _ -> response)) {
            assertThatThrownBy(() -> controller(folder).call(LIST, Duration.ofMillis(50)))
                    .hasMessageContainingAll("did not respond within 50ms", "may still finish");
        } finally {
            response.complete(new TextNode("late"));
        }
    }

    @Test
    void aControllerThatEndsDuringACallIsNoSuccess() throws IOException {
        LocalController controller = controller(folder);
        int length = ProcessSocket.MARK.length
                + 1
                + Integer.BYTES
                + CallLine.of(LIST).length();
        ProcessSocket.Requests silent = request -> ProcessRequests.read(request, length);

        try (ProcessSocket _ = ProcessSocket.listen(controller.socket(), ProcessSocket.OWNER_ONLY, silent, TIMEOUT)) {
            assertThatThrownBy(() -> controller.call(LIST, TIMEOUT)).hasMessageContaining("without a response");
        }
    }

    @Test
    void aCallThatIsTooLongIsNotRead() throws IOException {
        byte[] request = ByteBuffer.allocate(1 + Integer.BYTES)
                .put(ProcessSocket.MEMBER_CALL)
                .putInt(CallLine.MAX_LENGTH + 1)
                .array();

        try (AgentSocket _ = open(folder, responding("served"))) {
            assertThat(AgentConnection.text(controller(folder).socket(), TIMEOUT, request))
                    .isEmpty();
        }
    }

    @Test
    void aPasswordGoesOnlyToASocketOfThisUserOrOfTheChosenProcess() throws IOException {
        Path socket = Files.createFile(folder.resolve("socket"));
        UserPrincipal owner = Files.getOwner(socket);
        UserPrincipal another = () -> "another";
        LocalController running = new LocalController(PID, socket);
        LocalController impostor = new LocalController(Integer.MAX_VALUE, socket);

        assertThatCode(() -> running.requireTrusted(false, owner)).doesNotThrowAnyException();
        assertThatCode(() -> running.requireTrusted(true, another)).doesNotThrowAnyException();
        assertThatThrownBy(() -> running.requireTrusted(false, another))
                .isInstanceOf(NodeException.class)
                .hasMessageContainingAll("the password was not sent", "--pid");
        assertThatThrownBy(() -> impostor.requireTrusted(true, another))
                .hasMessageContaining("the password was not sent");
    }
}
