package io.zitipekko.tunneler.protocol;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;

/**
 * What a command can ask the tunneler of its machine. Any local user may send a request, unless its comment says otherwise. The names of
 * the fields pass between releases: see {@link LocalProtocol}.
 *
 * @param <R> the response
 */
public sealed interface Request<R extends Response> {
    /** The service that the request is about, or an empty string. Of several tunnelers, the one that has it gets the request. */
    default String service() {
        return "";
    }

    record About() implements Request<Response.About> {}

    record Status() implements Request<Response.Status> {}

    record Services() implements Request<Response.Services> {}

    /**
     * Asks for the steps from a program of this machine to the tunneler.
     *
     * @param address empty for the service's first, as in the next two
     */
    record Machine(@Override String service, String address) implements Request<Response.Explanation> {}

    /** Asks for the steps of {@link Machine}, and for those from there to the service. */
    record Explain(@Override String service, String address) implements Request<Response.Explanation> {}

    record Ping(@Override String service, String address) implements Request<Response.Ping> {}

    /** Asks how a program gets to an address. The tunneler refuses an address that no service has. */
    record Connect(String address) implements Request<Response.Proxy> {}

    /** Asks why the identity for an address cannot log in, and what to do. The text is empty if it can. */
    record Refusal(String address) implements Request<Response.Text> {}

    /** Asks what a command needs to reach a service without interception. */
    record Way(@Override String service) implements Request<Response.Way> {}

    /** Lists the local ports that users have asked for. */
    record Forwards() implements Request<Response.Ports> {}

    /**
     * Adds a local port. Only for the tunneler's owner and root.
     *
     * @param waits keeps the port even if its target may neither be used nor asked for now
     * @param pid the process with which the port ends. Without it, the port is kept
     * @param loopback another local address than 127.0.0.1. It counts only with {@code pid}
     */
    record AddForward(String forward, boolean waits, Optional<Long> pid, Optional<String> loopback)
            implements Request<Response.AddedPort> {}

    /**
     * Removes local ports. Only for the tunneler's owner and root.
     *
     * @param forward as it was added, or its local port, its local address or its target
     * @param pid removes only the ports of that process
     */
    record RemoveForward(String forward, Optional<Long> pid) implements Request<Response.Ports> {}

    /** Lists the machine's networks, and marks the one that has the service. */
    record Networks(@Override String service) implements Request<Response.Networks> {}

    /**
     * Gives names to another network. Only for the tunneler's owner and root.
     *
     * @param names empty for all that the network offers
     */
    record MoveNames(String network, List<String> names) implements Request<Response.MovedNames> {}

    /** Lists the SSO logins. The list is empty for all but the tunneler's owner. */
    record Logins() implements Request<Response.Logins> {}

    /** Asks what a login at the provider needs for this identity file. Only for the owner. */
    record LoginTicket(String file) implements Request<Response.LoginTicket> {}

    /** Renews a login with the provider's token. Only for the owner. */
    record Renew(String file, String token) implements Request<Response.Text> {
        @Override
        public String toString() {
            return "Renew[" + file + "]";
        }
    }

    /**
     * Lists the identity's access requests, or makes or ends one. Only for the owner.
     *
     * @param file the identity's, if the machine has several
     * @param path below the client API
     * @param body makes the call a POST
     */
    record AccessRequests(Optional<String> file, String path, Optional<JsonNode> body)
            implements Request<Response.ApiData> {}
}
