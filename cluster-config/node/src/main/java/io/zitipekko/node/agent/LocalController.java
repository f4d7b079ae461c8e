package io.zitipekko.node.agent;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.node.NodeException;
import io.zitipekko.node.cluster.CallLine;
import io.zitipekko.node.cluster.MemberCall;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.text.GoDuration;
import io.zitipekko.transport.text.ProgramName;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** A controller on this machine, which takes calls about its cluster at its {@link ProcessSocket}. Each method blocks. */
public record LocalController(long pid, Path socket) {
    /** A call may take hours, but a process that works says at once which node it is. */
    private static final Duration MAX_FIND_TIMEOUT = Duration.ofSeconds(30);

    /** The controller of a process that the caller has started. Empty until it takes calls. */
    public static Optional<LocalController> running(long pid) {
        Path socket = ProcessSocket.file(ProcessSocket.folder(), pid);
        return AgentConnection.isServed(socket) ? Optional.of(new LocalController(pid, socket)) : Optional.empty();
    }

    /**
     * The controller that a command means.
     *
     * @throws NodeException if none or several match
     */
    public static LocalController find(Optional<Long> pid, Optional<String> nodeId, Duration timeout) {
        AgentProcess found = AgentProcess.find(
                new AgentProcess.Filter(pid, nodeId, Optional.of(ProcessInfo.CONTROLLER)),
                Collections.min(List.of(timeout, MAX_FIND_TIMEOUT)));
        return new LocalController(found.pid(), found.socket());
    }

    /**
     * Any user can make a socket that looks like a controller's. So a password goes only to this user's socket, or to that of the
     * user who runs the chosen process.
     *
     * @param isChosen whether the user has named the process id
     * @throws NodeException if the socket must not get a password
     */
    public void requireTrusted(boolean isChosen) {
        try {
            requireTrusted(isChosen, TunnelerClient.user());
        } catch (IOException e) {
            throw new NodeException("cannot tell who owns " + socket + ": " + Explanation.of(e), e);
        }
    }

    void requireTrusted(boolean isChosen, UserPrincipal sender) throws IOException {
        UserPrincipal owner = Files.getOwner(socket, LinkOption.NOFOLLOW_LINKS);
        Optional<String> runner =
                ProcessHandle.of(pid).flatMap(process -> process.info().user());
        if (!owner.equals(sender) && !(isChosen && runner.equals(Optional.of(owner.getName())))) {
            throw new NodeException("the password was not sent, because " + socket + " belongs to the user "
                    + owner.getName() + ": run this command as the controller's user"
                    + (isChosen ? "" : ", or as root with --pid " + pid));
        }
    }

    /** @throws NodeException with the reason of a refusal, or if the controller does not respond in time */
    public JsonNode call(MemberCall call, Duration timeout) {
        byte[] line = CallLine.of(call).getBytes(StandardCharsets.UTF_8);
        byte[] request = ByteBuffer.allocate(1 + Integer.BYTES + line.length)
                .put(ProcessSocket.MEMBER_CALL)
                .putInt(line.length)
                .put(line)
                .array();
        String name = "the controller (process " + pid + ")";
        String response;
        try {
            response = AgentConnection.text(socket, timeout, request);
        } catch (InterruptedIOException e) {
            throw new NodeException(
                    name + " did not respond within " + GoDuration.text(timeout) + ": it may still finish; see '"
                            + ProgramName.typed() + " agent cluster list', or use a longer --timeout",
                    e);
        } catch (IOException e) {
            throw new NodeException(name + " is not responding: " + Explanation.of(e), e);
        }
        if (response.isEmpty()) {
            throw new NodeException(name + " closed the connection without a response: read its log");
        }
        return CallLine.content(response);
    }
}
