package io.zitipekko.command.fleet;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The controller's side of an operation on a whole fleet. */
interface FleetSite {
    /**
     * A router of the fleet.
     *
     * @param ready whether it is online, enabled and has its data model
     * @param connectedAt beginning of its control channel; empty while it is offline
     */
    record Member(
            String id,
            String name,
            boolean online,
            boolean ready,
            boolean disabled,
            boolean quiesced,
            int links,
            int terminators,
            String connectedAt) {}

    /**
     * Links and terminators of a router before the operation, and whether it was quiesced then.
     *
     * @param hosts its hosts, each with the number of its terminators at all routers; empty if they are not known
     */
    record Before(int links, int terminators, boolean quiesced, Map<Host, Integer> hosts) {}

    /**
     * The stored progress of an operation. It lets any administrator continue an interrupted one.
     *
     * @param operation {@code restart}, {@code renew} …
     * @param done ids of the routers that are finished
     * @param underWay the routers that are not back yet, by id
     */
    record Progress(String operation, Set<String> done, Map<String, Before> underWay) {}

    /**
     * An identity that hosts a service.
     *
     * @param identity empty for terminators that an administrator has created
     */
    record Host(String service, String serviceName, String identity) {}

    List<Member> members();

    /** The hosts with a terminator at this router. */
    Set<Host> hostsAt(String router);

    /** The number of terminators that each of these hosts has in the whole network. Hosts without any may be missing. */
    Map<Host, Integer> terminators(Set<Host> hosts);

    /** The unfinished operation. */
    Optional<Progress> progress();

    /** Whether another command is at work on this fleet. */
    boolean busy();

    /**
     * Stores the progress, and holds the fleet for this command for half a minute. Fails while another command holds it.
     */
    void save(Progress progress);

    /** Stores the progress of a command that stops. The next command may go on at once. */
    void leave(Progress progress);

    /** The operation is finished. */
    void clear();

    /** Sends an order to a router, e.g. {@code restart}. */
    void order(String router, String order);
}
