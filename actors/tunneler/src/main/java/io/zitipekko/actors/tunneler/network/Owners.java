package io.zitipekko.actors.tunneler.network;

import io.zitipekko.actors.tunneler.dns.HostNames;
import io.zitipekko.transport.refusal.NetworkName;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * To which network each name belongs, at one moment. Immutable.
 *
 * @param networks their names, in the order in which the machine has joined them
 * @param ofIdentities the network of each identity, by its key
 * @param names empty unless there are several networks
 * @param aliased the host names that have an alias, by their network
 * @param awaited the network for whose services another one waits before it gets new names, by the latter
 * @param isProvisional whether such a wait ends by itself
 * @param damaged the record whose loss keeps all networks from getting names
 * @param withheld the host names and wildcards that no other DNS server may be asked about, even if no service has them now
 */
public record Owners(
        List<String> networks,
        Map<String, String> ofIdentities,
        Map<Name, String> names,
        Map<String, Set<String>> aliased,
        Map<String, String> awaited,
        boolean isProvisional,
        Optional<String> damaged,
        Set<Name> withheld) {
    public static final Owners NONE =
            new Owners(List.of(), Map.of(), Map.of(), Map.of(), Map.of(), false, Optional.empty(), Set.of());

    /** The ways out of a damaged record. */
    public static final String REPAIR =
            "restore it and restart the tunneler, or run 'networks --move-to NETWORK', which gives that network all the names that it offers";

    static final String DOMAIN = "ziti";

    /** As a record has them. */
    public static Owners of(List<Network> stored) {
        Networks networks = new Networks(InstantSource.system());
        networks.restore(stored, () -> {});
        return networks.assignNames(Map.of());
    }

    public boolean areSeveral() {
        return networks.size() > 1;
    }

    /** Empty text for an identity of no known network, such as a router's. */
    public String networkOf(String identity) {
        return ofIdentities.getOrDefault(identity, "");
    }

    /** The network that a message about this identity must name. Empty unless there are several. */
    public Optional<String> toName(String identity) {
        return Optional.ofNullable(ofIdentities.get(identity)).filter(_ -> areSeveral());
    }

    /** Such as " in network acme", to follow what a message is about. */
    public String in(String identity) {
        return toName(identity).map(network -> " in network " + network).orElse("");
    }

    /** The owner of this name, or else of the narrowest wildcard or range above it. Empty unless there are several networks. */
    public Optional<String> of(Name name) {
        return areSeveral() ? ownerIn(names, name) : Optional.empty();
    }

    static Optional<String> ownerIn(Map<Name, String> names, Name name) {
        return name.andWider().filter(names::containsKey).findFirst().map(names::get);
    }

    /** Whether this name leads to the network of this identity. */
    public boolean mayUse(String identity, Name name) {
        return !areSeveral() || networkOf(identity).equals(names.get(name));
    }

    /** A further name for a host that this identity's network has shared with another. */
    public Optional<String> alias(String identity, String host) {
        String network = networkOf(identity);
        return aliased.getOrDefault(network, Set.of()).contains(host)
                ? aliasIn(network, host).filter(alias -> mayUse(identity, Name.host(alias)))
                : Optional.empty();
    }

    /** {@code db.acme.ziti} for {@code db.ziti}, and {@code db.corp.acme.ziti} for {@code db.corp}. Empty if that is too long. */
    static Optional<String> aliasIn(String network, String host) {
        return HostNames.normalized(host.replaceFirst("\\." + DOMAIN + "$", "") + "." + network + "." + DOMAIN);
    }

    /** The host names and wildcards that lie below a wildcard of another network, which must not answer for them. */
    public Stream<Name> enclosed() {
        return names.entrySet().stream()
                .filter(own -> own.getKey().isOfDns())
                .filter(own -> own.getKey()
                        .andWider()
                        .map(names::get)
                        .anyMatch(owner -> owner != null && !owner.equals(own.getValue())))
                .map(Map.Entry::getKey);
    }

    /** The network after the last {@code @} of a name such as {@code db@acme}. */
    public Optional<String> qualifier(String text) {
        int at = text.lastIndexOf('@');
        return Optional.of(text.substring(at + 1)).filter(network -> at > 0 && networks.contains(network));
    }

    /** Why this identity's network does not have the name. */
    public String whyNot(String identity, Name name) {
        String shown = name.kind() == Name.Kind.SERVICE ? NetworkName.of(name.text()) : name.toString();
        return of(name).map(owner -> shown + " belongs to network " + owner)
                .or(() -> damaged.map(
                        file -> shown + " has no known network, because " + file + " is damaged: " + REPAIR))
                .orElseGet(
                        () -> shown + " may belong to network " + awaited.getOrDefault(networkOf(identity), "unknown")
                                + ", which has not listed its services yet");
    }
}
