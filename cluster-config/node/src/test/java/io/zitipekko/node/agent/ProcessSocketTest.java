package io.zitipekko.node.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.zitipekko.node.NodeException;
import io.zitipekko.node.cluster.MemberCall;
import io.zitipekko.node.logging.LogLevel;
import io.zitipekko.node.logging.LogLevelSwitch;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.frame.FrameDecoder;
import io.zitipekko.transport.channel.frame.FrameLimits;
import io.zitipekko.transport.channel.frame.MessageFraming;
import io.zitipekko.transport.channel.message.ChannelHeaders;
import io.zitipekko.transport.channel.message.ContentTypes;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.channel.message.Results;
import io.zitipekko.transport.control.ControlContentType;
import io.zitipekko.transport.control.proto.InspectResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.event.Level;

@Isolated("a process has one socket for OpenZiti's commands")
@Timeout(60)
class ProcessSocketTest {
    private static final Path FILE = ProcessSocket.folder()
            .resolve("gops-agent." + ProcessHandle.current().pid() + ".sock");

    private final List<MemberCall> calls = new CopyOnWriteArrayList<>();
    private AgentSocket socket;

    @BeforeEach
    void open() {
        socket = AgentSocket.open(new ProcessInfo("controller", "ctrl1", "v2.1.0"), this::answer);
    }

    @AfterEach
    void close() {
        LogLevelSwitch.connect(null);
        socket.close();
        assertThat(FILE).doesNotExist();
    }

    private CompletionStage<JsonNode> answer(MemberCall call) {
        calls.add(call);
        if (call instanceof MemberCall.Remove) {
            return CompletableFuture.failedFuture(new NodeException("controller 'x' is not a member"));
        }
        if (call instanceof MemberCall.TransferLeadership) {
            throw new NodeException("this controller is standalone");
        }
        JsonNodeFactory json = JsonNodeFactory.instance;
        return CompletableFuture.completedFuture(json.arrayNode()
                .add(json.objectNode()
                        .put("id", "ctrl1")
                        .put("address", "tls:ctrl1:1280")
                        .put("leader", true)));
    }

    private static SocketChannel request(int... operands) throws Exception {
        SocketChannel connection = SocketChannel.open(UnixDomainSocketAddress.of(FILE));
        ByteBuffer bytes =
                ByteBuffer.allocate(ProcessSocket.MARK.length + operands.length).put(ProcessSocket.MARK);
        for (int operand : operands) {
            bytes.put((byte) operand);
        }
        connection.write(bytes.flip());
        return connection;
    }

    private static String text(int... operation) throws Exception {
        try (SocketChannel connection = request(operation)) {
            return new String(Channels.newInputStream(connection).readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** Sends a message over a new channel, after the hello. */
    private static Message ask(Message message) throws Exception {
        return ask(ProcessSocket.CONTROLLER, message);
    }

    private static Message ask(byte process, Message message) throws Exception {
        try (SocketChannel connection = request(ProcessSocket.CHANNEL, process)) {
            FrameDecoder frames = FrameDecoder.forDialer(FrameLimits.RESULT);
            Message hello = send(connection, frames, Message.of(ContentTypes.HELLO, Headers.EMPTY, "agent"), -1);
            assertThat(Results.isSuccess(hello)).isTrue();
            return send(connection, frames, message, 7);
        }
    }

    private static Message send(SocketChannel connection, FrameDecoder frames, Message message, int sequence)
            throws Exception {
        connection.write(
                ByteBuffer.wrap(MessageFraming.encode(message, sequence).toArray()));
        Message answer = frames.next();
        while (answer == null) {
            ByteBuffer bytes = ByteBuffer.allocate(4096);
            assertThat(connection.read(bytes)).isPositive();
            frames.feed(ByteString.fromByteBuffer(bytes.flip()));
            answer = frames.next();
        }
        assertThat(answer.headers().int32(ChannelHeaders.REPLY_FOR)).hasValue(sequence);
        return answer;
    }

    @Test
    void aProcessSaysWhichNodeItIs() throws Exception {
        JsonNode info = new ObjectMapper().readTree(text(ProcessSocket.INFO));

        assertThat(info.get("id").asText()).isEqualTo("ctrl1");
        assertThat(info.get("type").asText()).isEqualTo("controller");
        assertThat(text(ProcessSocket.STATS)).contains("threads: ");
        assertThat(text(ProcessSocket.STACK)).contains("ziti-agent-request");
        assertThat(text(0x10)).contains("does not support request 16");
        assertThat(Files.getPosixFilePermissions(FILE)).isEqualTo(PosixFilePermissions.fromString("rwx------"));
    }

    @Test
    void openZitisRequestSetsTheLogLevel() throws Exception {
        assertThat(text(0x11, 5)).contains("cannot change");
        List<Level> levels = new CopyOnWriteArrayList<>();
        LogLevelSwitch.connect(levels::add);

        assertThat(text(0x11, 5)).isEqualTo("log level set to debug\n");
        assertThat(text(0x11, 0)).isEqualTo("log level set to panic\n");
        assertThat(text(0x11, 7)).contains("unknown log level 7");

        assertThat(levels).containsExactly(Level.DEBUG, Level.ERROR);
    }

    @Test
    void ourCommandSetsTheLogLevelOfTheOneMatchingNode(@TempDir Path folder) throws Exception {
        List<Level> levels = new CopyOnWriteArrayList<>();
        Files.createSymbolicLink(folder.resolve("gops-agent.1.sock"), FILE);
        try (ServerSocketChannel killed = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            killed.bind(UnixDomainSocketAddress.of(folder.resolve("gops-agent.2.sock")));
        }
        AgentProcess only = find(folder, null, null, null);
        assertThatThrownBy(() -> only.setLogLevel(LogLevel.INFO)).hasMessageContaining("did not change");
        LogLevelSwitch.connect(levels::add);

        assertThat(only.setLogLevel(LogLevel.named("Warning"))).isEqualTo("log level set to warn");

        assertThat(levels).containsExactly(Level.WARN);
        assertThatThrownBy(() -> LogLevel.named("loud"))
                .hasMessage("unknown log level 'loud' (expected: panic, fatal, error, warn, info, debug, trace)");
        assertThatThrownBy(() -> find(folder, null, null, "router"))
                .hasMessageContaining("running: controller ctrl1 (process 1)");
        assertThatThrownBy(() -> find(folder, null, "ctrl2", null)).hasMessageContaining("no matching");
        Files.createSymbolicLink(folder.resolve("gops-agent.3.sock"), FILE);
        assertThatThrownBy(() -> find(folder, null, null, null)).hasMessageContaining("several nodes");
        assertThat(find(folder, 3L, "ctrl1", "controller")).hasToString("controller ctrl1 (process 3)");
    }

    @Test
    void aFrozenProcessHidesNoOtherNode(@TempDir Path folder) throws Exception {
        Files.createSymbolicLink(folder.resolve("gops-agent.2.sock"), FILE);
        try (ServerSocketChannel silent = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            silent.bind(UnixDomainSocketAddress.of(folder.resolve("gops-agent.1.sock")));
            // It fails without a timeout, which a busy machine could also cause for the healthy one.
            Thread.startVirtualThread(() -> {
                try (SocketChannel request = silent.accept()) {
                    ProcessRequests.read(request, ProcessSocket.MARK.length + 1);
                    ProcessRequests.write(request, "{");
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });

            AgentProcess.Running running = AgentProcess.running(folder, Optional.empty(), Duration.ofMinutes(1));

            assertThat(running.nodes()).extracting(AgentProcess::pid).containsExactly(2L);
            assertThatThrownBy(running::requireAll)
                    .hasMessageContainingAll("process 1 did not say", "--pid", "controller ctrl1 (process 2)");
        }
    }

    @Test
    void ourCommandGivesUpOnAFrozenProcess(@TempDir Path folder) throws Exception {
        try (ServerSocketChannel frozen = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            frozen.bind(UnixDomainSocketAddress.of(folder.resolve("gops-agent.1.sock")));
            AgentProcess.Filter any = new AgentProcess.Filter(Optional.empty(), Optional.empty(), Optional.empty());

            assertThatThrownBy(() -> AgentProcess.find(folder, any, Duration.ofMillis(10)))
                    .hasMessageContainingAll("process 1", "no answer within");
        }
    }

    private static AgentProcess find(Path folder, Long pid, String id, String type) {
        return AgentProcess.find(
                folder,
                new AgentProcess.Filter(Optional.ofNullable(pid), Optional.ofNullable(id), Optional.ofNullable(type)),
                Duration.ofSeconds(30));
    }

    @Test
    void answersTheCommandsForACluster() throws Exception {
        Message list = ask(Message.of(ClusterRequests.LIST, Headers.EMPTY, ""));
        assertThat(list.contentType()).isEqualTo(ClusterRequests.MEMBERS);
        assertThat(list.bodyText()).contains("ctrl1", "tls:ctrl1:1280");

        Message added = ask(Message.of(
                ClusterRequests.ADD,
                Headers.builder()
                        .string(ClusterRequests.ADDRESS, "tls:ctrl2:1280")
                        .bool(ClusterRequests.VOTER, false)
                        .build(),
                ""));
        assertThat(Results.isSuccess(added)).isTrue();
        // The fields 1 to 3 of a protobuf: user name, password and name.
        byte[] weak = {10, 1, 'u', 18, 1, 'p', 26, 1, 'n'};
        assertThat(Results.isSuccess(ask(Message.of(ClusterRequests.INITIALIZE, Headers.EMPTY, weak))))
                .isFalse();
        byte[] administrator = "\n\1u\22\17fifteen letters\32\1n".getBytes(StandardCharsets.US_ASCII);
        assertThat(Results.isSuccess(ask(Message.of(ClusterRequests.INITIALIZE, Headers.EMPTY, administrator))))
                .isTrue();

        assertThat(calls)
                .containsExactly(
                        new MemberCall.ListMembers(),
                        new MemberCall.Add("tls:ctrl2:1280", false),
                        new MemberCall.Initialize("u", "fifteen letters", "n"));
    }

    @Test
    void aRefusalArrivesWithItsReason() throws Exception {
        Headers id = Headers.builder().string(ClusterRequests.ID, "x").build();

        Message refusal = ask(Message.of(ClusterRequests.REMOVE, id, ""));

        assertThat(Results.isSuccess(refusal)).isFalse();
        assertThat(refusal.bodyText()).isEqualTo("controller 'x' is not a member");
        assertThat(ask(Message.of(ClusterRequests.TRANSFER, id, "")).bodyText())
                .isEqualTo("this controller is standalone");
        assertThat(ask(Message.of(ClusterRequests.ADD, Headers.EMPTY, "")).bodyText())
                .contains("no address");
        assertThat(ask(Message.of(10087, Headers.EMPTY, "")).bodyText()).contains("request 10087");
        assertThat(InspectResponse.parseFrom(ask(Message.of(ControlContentType.INSPECT_REQUEST, Headers.EMPTY, ""))
                                .bodyBytes())
                        .getErrors(0))
                .contains("ziti fabric inspect");
    }

    @Test
    void aRouterSaysThatItDoesNotKnowACommandForRouters() throws Exception {
        socket.close();
        socket = AgentSocket.open(new ProcessInfo("router", "r1", "v2.1.0"), this::answer);

        assertThat(ask(ProcessSocket.ROUTER, Message.of(10070, Headers.EMPTY, ""))
                        .bodyText())
                .contains("request 10070");
    }
}
