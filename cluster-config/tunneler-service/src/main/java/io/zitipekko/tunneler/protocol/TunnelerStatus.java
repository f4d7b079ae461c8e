package io.zitipekko.tunneler.protocol;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.actors.tunneler.intercept.InterceptionStatus;
import io.zitipekko.actors.tunneler.socks.LocalProxy;
import io.zitipekko.actors.tunneler.status.TunnelStatus;
import io.zitipekko.bodies.json.Bodies;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The status of a tunneler's process: its engine and its front ends. The names of the fields are those of {@code tunnel status -j}, and
 * pass between releases. A field that the release before lacks is empty, zero or false.
 *
 * @param limits those of the machine's owner
 * @param portUsers who may use the local ports, if there are any
 * @param logins only {@code up} has them
 * @param shell why the caller's shell keeps programs from services. The command adds it
 */
public record TunnelerStatus(
        @JsonUnwrapped TunnelStatus engine,
        long pid,
        Optional<String> limits,
        Optional<String> portUsers,
        Optional<List<Port>> forwards,
        Optional<InterceptionStatus> interception,
        Optional<List<Login>> logins,
        List<Paths> paths,
        Optional<LocalProxy.Listening> proxy,
        Optional<List<String>> warnings,
        Optional<List<String>> shell) {
    /**
     * A local port.
     *
     * @param forward as {@code forward} takes it
     * @param destination the address that an open port tells the host; empty for its own
     * @param state open, refused, waiting, unusable or unavailable
     * @param lasts kept, command or run
     * @param users who may use it. Only the response to a new port has that
     */
    public record Port(
            String forward,
            String protocol,
            String local,
            String target,
            String service,
            String destination,
            String state,
            String problem,
            String lasts,
            Optional<String> users) {}

    /**
     * The SSO login of an identity, or why it cannot log in.
     *
     * @param expiresAt empty without an SSO login
     */
    public record Login(String file, String person, String expiresAt, boolean expired, boolean refused, String text) {}

    /**
     * How the connections of one service and peer travel.
     *
     * @param direct the open connections that use a direct path now
     * @param address the other end of the direct path; empty if there is none
     */
    public record Paths(
            String service,
            boolean hosted,
            String peer,
            int open,
            int direct,
            long directBytes,
            long routedBytes,
            String address,
            String text) {
        Paths withoutClient() {
            return new Paths(
                    service, hosted, hosted ? "" : peer, open, direct, directBytes, routedBytes, address, text);
        }
    }

    public static TunnelerStatus read(JsonNode json) {
        return Bodies.read(json, TunnelerStatus.class);
    }

    /** Leaves out the refusals and who uses a hosted service, because those are not every local user's business. */
    public TunnelerStatus forEveryUser() {
        return new TunnelerStatus(
                engine.withoutRefusals(),
                pid,
                limits,
                portUsers,
                forwards,
                interception,
                logins,
                paths.stream().map(Paths::withoutClient).toList(),
                proxy,
                warnings,
                shell);
    }

    /** The services that its identities may dial. */
    public Stream<TunnelStatus.Dialed> dialed() {
        return engine.identities().stream().flatMap(identity -> identity.dialed().stream());
    }

    public Stream<Login> eachLogin() {
        return logins.stream().flatMap(List::stream);
    }
}
