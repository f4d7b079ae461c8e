package io.zitipekko.node.agent;

import io.zitipekko.node.cluster.CallLine;
import io.zitipekko.node.cluster.MemberCalls;
import io.zitipekko.node.logging.LogLevel;
import io.zitipekko.node.logging.LogLevelSwitch;
import io.zitipekko.transport.control.StackDump;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Optional;
import java.util.function.Supplier;

/** Reads and answers the requests on a {@link ProcessSocket}. Blocks. */
record ProcessRequests(ProcessInfo info, MemberCalls members, Supplier<String> status) {
    /** A request without the mark gets no answer. */
    void answer(SocketChannel request) throws IOException {
        ByteBuffer head = read(request, ProcessSocket.MARK.length + 1);
        byte[] mark = new byte[ProcessSocket.MARK.length];
        head.get(mark);
        if (!MessageDigest.isEqual(mark, ProcessSocket.MARK)) {
            return;
        }
        byte operation = head.get();
        switch (operation) {
            case ProcessSocket.INFO -> write(request, info.json());
            case ProcessSocket.STACK -> write(request, StackDump.ofProcess());
            case ProcessSocket.STATS, ProcessSocket.MEMORY -> write(request, ProcessReport.stats());
            case ProcessSocket.VERSION -> write(request, "Java " + Runtime.version() + "\n");
            case ProcessSocket.SET_LOG_LEVEL ->
                write(request, setLogLevel(read(request, 1).get()) + "\n");
            case ProcessSocket.TUNNEL_STATUS -> write(request, status.get());
            case ProcessSocket.MEMBER_CALL -> write(request, memberCall(request));
            case ProcessSocket.CHANNEL -> serve(request);
            // The newer request for capabilities has no other answer from a process that does not know it.
            case 0x16 -> {}
            default ->
                write(request, "this process is not written in Go, and does not support request " + operation + "\n");
        }
    }

    private String memberCall(SocketChannel request) throws IOException {
        int length = read(request, Integer.BYTES).getInt();
        if (length < 0 || length > CallLine.MAX_LENGTH) {
            throw new IOException("the call has " + length + " bytes (expected: at most " + CallLine.MAX_LENGTH + ")");
        }
        String line = StandardCharsets.UTF_8.decode(read(request, length)).toString();
        return CallLine.answer(line, false, members).toCompletableFuture().join();
    }

    private static String setLogLevel(byte code) {
        Optional<LogLevel> level = LogLevel.ofCode(code);
        if (level.isEmpty()) {
            return LogLevel.unknown(code);
        }
        return LogLevelSwitch.set(level.get())
                ? ProcessSocket.LOG_LEVEL_SET + " to " + level.get()
                : "this program cannot change its log level";
    }

    private void serve(SocketChannel request) throws IOException {
        byte wanted = read(request, 1).get();
        byte own = info.isController() ? ProcessSocket.CONTROLLER : ProcessSocket.ROUTER;
        if (wanted == ProcessSocket.ANY
                || wanted == own && !info.type().equals(ProcessSocket.TUNNELER)
                || wanted == ProcessSocket.ROUTER && RoutersOfProcess.isPresent()) {
            new AgentChannel(request, info.id(), new ClusterRequests(members)).serve();
        } else {
            write(request, "this process is a " + info.type());
        }
    }

    static ByteBuffer read(SocketChannel from, int length) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(length);
        while (bytes.hasRemaining()) {
            if (from.read(bytes) < 0) {
                throw new IOException(
                        "the request was truncated after " + bytes.position() + " of " + length + " bytes");
            }
        }
        return bytes.flip();
    }

    static void write(SocketChannel to, String text) throws IOException {
        ProcessSocket.write(to, ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8)));
    }
}
