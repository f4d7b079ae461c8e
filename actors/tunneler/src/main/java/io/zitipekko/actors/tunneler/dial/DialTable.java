package io.zitipekko.actors.tunneler.dial;

import io.zitipekko.actors.tunneler.allow.AllowList;
import io.zitipekko.actors.tunneler.config.Intercept;
import io.zitipekko.actors.tunneler.network.Name;
import io.zitipekko.actors.tunneler.network.Networks;
import io.zitipekko.actors.tunneler.network.Owners;
import io.zitipekko.actors.tunneler.network.Route;
import io.zitipekko.actors.tunneler.overlay.Client;
import io.zitipekko.actors.tunneler.overlay.Protocol;
import io.zitipekko.actors.tunneler.overlay.ServedIdentity;
import io.zitipekko.actors.tunneler.overlay.Service;
import io.zitipekko.bodies.destination.PortRange;
import io.zitipekko.transport.address.AddressRange;
import io.zitipekko.transport.address.IpLiteral;
import io.zitipekko.transport.refusal.NetworkName;
import io.zitipekko.transport.text.TypedText;
import java.net.InetAddress;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The services that an engine's identities may dial. Immutable.
 *
 * <p>Where intercepts overlap, the more exact address wins: a name, then the longer wildcard, then the longer prefix.
 * Next comes the smaller port range, as in OpenZiti's C tunneler, and last the order of identities and service names.
 * A wildcard includes its domain itself. All that holds within one network: a name leads only to the network that {@linkplain Networks owns} it.
 */
public final class DialTable {
    public static final DialTable EMPTY =
            new DialTable(List.of(), List.of(), List.of(), new Networks(InstantSource.system()), Owners.NONE);

    /** The ports are the leaves of a binary tree, whose nodes are numbered as in a heap. */
    private static final int LEAF = 1 << 16;

    private record Domain(String name) {
        @Override
        public String toString() {
            return "*." + name;
        }
    }

    /** @param order the service's place in the list */
    private record Rule(DialedService service, Intercept intercept, PortRange ports, int order) {
        boolean matches(Client client) {
            return ports.contains(client.destination().getPort())
                    && intercept.protocols().contains(client.protocol())
                    && intercept.allows(client.source().getAddress());
        }
    }

    private static final Comparator<Rule> BEST = Comparator.comparingInt(
                    (Rule rule) -> rule.ports().high() - rule.ports().low())
            .thenComparingInt(Rule::order);

    private final List<ServedIdentity> identities;
    private final List<DialedService> offered;
    private final List<DialedService> services;
    private final Networks networks;
    private final Owners owners;
    private final Map<String, DialedService> byName = new HashMap<>();
    /**
     * By a name, a {@link Domain} or a {@link AddressRange}, and then by the lowest node above the whole port range. So only
     * rules that overlap share a list.
     */
    private final Map<Object, Map<Integer, List<Rule>>> rules = new HashMap<>();

    private final TreeSet<Integer> prefixLengths = new TreeSet<>(Comparator.reverseOrder());

    private DialTable(
            List<ServedIdentity> identities,
            List<DialedService> offered,
            List<DialedService> services,
            Networks networks,
            Owners owners) {
        this.identities = identities;
        this.offered = offered;
        this.networks = networks;
        this.owners = owners;
        this.services = services;
        for (int i = 0; i < services.size(); i++) {
            DialedService service = services.get(i);
            int order = i;
            byName.putIfAbsent(service.name(), service);
            service.intercept()
                    .ifPresent(intercept ->
                            intercept.ports().forEach(ports -> add(new Rule(service, intercept, ports, order))));
        }
    }

    /** An empty table, whose successors give names to these networks. */
    public static DialTable of(Networks networks) {
        return new DialTable(List.of(), List.of(), List.of(), networks, Owners.NONE);
    }

    /**
     * The table after a change. Reads only the configs that differ from those of this one. New names get their owner.
     *
     * @param intercepts whether to read the services' addresses; the same as for this table
     * @param allowed also the same
     */
    public DialTable next(List<ServedIdentity> identities, boolean intercepts, AllowList allowed) {
        Map<List<String>, DialedService> before = new HashMap<>();
        offered.forEach(service -> before.put(List.of(service.identity().key(), service.name()), service));
        List<DialedService> dialed = new ArrayList<>();
        List<DialedService> urls = new ArrayList<>();
        Map<String, List<Name>> offers = new HashMap<>();
        Map<String, Integer> ranks = networks.ranks();
        for (ServedIdentity identity : identities.stream()
                .sorted(Comparator.comparing(each -> ranks.getOrDefault(each.key(), 0)))
                .toList()) {
            Function<Service, DialedService> read =
                    service -> Optional.ofNullable(before.get(List.of(identity.key(), service.name())))
                            .filter(known -> known.service().configs().equals(service.configs()))
                            .map(known -> new DialedService(
                                    identity, service, known.options(), known.intercept(), known.problem()))
                            .orElseGet(() -> DialedService.of(identity, service, intercepts, allowed));
            if (identity.catalog().problem().isEmpty()) {
                offers.put(identity.key(), new ArrayList<>());
            }
            identity.catalog().services().stream()
                    .filter(Service::mayDial)
                    .sorted(Comparator.comparing(Service::name))
                    .forEach(service -> {
                        dialed.add(read.apply(service));
                        // A URL that the limits leave out is no problem, because browsers still reach it.
                        service.atWebUrl(Intercept.sourcesOf(service.configs()))
                                .map(read)
                                .filter(url -> url.intercept().isPresent())
                                .ifPresent(urls::add);
                    });
        }
        // An address that an administrator has given to a service wins.
        dialed.addAll(urls);
        dialed.forEach(service -> service.names()
                .forEach(offers.computeIfAbsent(service.identity().key(), _ -> new ArrayList<>())::add));
        if (intercepts) {
            Map<String, List<Route>> routes = new HashMap<>();
            dialed.forEach(service -> service.routes()
                    .forEach(routes.computeIfAbsent(service.identity().key(), _ -> new ArrayList<>())::add));
            networks.recordOffers(offers, routes);
        }
        Owners now = networks.assignNames(offers);
        return new DialTable(
                List.copyOf(identities),
                List.copyOf(dialed),
                dialed.stream().map(service -> service.within(now, allowed)).toList(),
                networks,
                now);
    }

    private void add(Rule rule) {
        Intercept intercept = rule.intercept();
        intercept.names().forEach(name -> add(name, rule));
        intercept.domains().forEach(domain -> add(new Domain(domain), rule));
        for (AddressRange network : intercept.networks()) {
            add(network, rule);
            prefixLengths.add(network.prefixLength());
        }
    }

    private void add(Object address, Rule rule) {
        int differing = Integer.SIZE
                - Integer.numberOfLeadingZeros(rule.ports().low() ^ rule.ports().high());
        rules.computeIfAbsent(address, _ -> new HashMap<>(2))
                .computeIfAbsent((LEAF | rule.ports().low()) >> differing, _ -> new ArrayList<>(1))
                .add(rule);
    }

    public List<ServedIdentity> identities() {
        return identities;
    }

    /** By identity, then by name. The URLs of web apps come last. */
    public List<DialedService> services() {
        return services;
    }

    /** The services with all their names, whoever owns those. */
    public List<DialedService> offered() {
        return offered;
    }

    public Networks networks() {
        return networks;
    }

    public Owners owners() {
        return owners;
    }

    /** The identities of one network. */
    public List<ServedIdentity> identitiesOf(String network) {
        return identities.stream()
                .filter(identity -> owners.networkOf(identity.key()).equals(network))
                .toList();
    }

    /** The service of this name, of the first identity that may dial one. {@code NAME@NETWORK} names that of one network. */
    public Optional<DialedService> named(String service) {
        return TypedText.find(service, this::namedExactly);
    }

    private Optional<DialedService> namedExactly(String service) {
        return Optional.ofNullable(byName.get(service))
                .or(() -> owners.qualifier(service)
                        .flatMap(network -> Optional.ofNullable(
                                        byName.get(service.substring(0, service.lastIndexOf('@'))))
                                .filter(found ->
                                        owners.networkOf(found.identity().key()).equals(network))));
    }

    /** Its name for a message: with several networks, always {@code NAME@NETWORK}. */
    public String qualified(DialedService service) {
        return service.service().name()
                + owners.toName(service.identity().key()).map("@"::concat).orElse("");
    }

    /** The network to which this name of a service belongs, even if that does not offer it now. Empty unless there are several. */
    public Optional<String> ownerOf(String service) {
        return owners.qualifier(service).filter(_ -> owners.areSeveral()).or(() -> owners.of(Name.service(service)));
    }

    /** Likewise for a host name or an IP address. */
    public Optional<String> ownerOfHost(String host) {
        return owners.of(IpLiteral.parse(host)
                .map(ip -> Name.range(AddressRange.of(ip)))
                .orElseGet(() -> Name.host(Intercept.normalized(host))));
    }

    /** Likewise for what a client has dialed. */
    public Optional<String> ownerOf(Client client) {
        if (!owners.areSeveral()) {
            return Optional.empty();
        }
        return owners.of(Name.host(Intercept.normalized(client.hostname())))
                .or(() -> Optional.ofNullable(client.destination().getAddress())
                        .flatMap(ip -> owners.of(Name.range(AddressRange.of(ip)))));
    }

    /** Why this network's name leads nowhere, as the end of a sentence. */
    public String lacks(String network) {
        return "belongs to network " + network + ", which "
                + (isAway(network) ? "is not connected" : "does not offer it to this machine");
    }

    /** Whether it is unknown what this network offers. */
    public boolean isAway(String network) {
        return identitiesOf(network).stream()
                .allMatch(identity -> identity.catalog().problem().isPresent());
    }

    /** What a service has lost to another network, and how users reach it. Empty if it has all its names. */
    public Optional<String> detour(DialedService service) {
        Share share = service.share();
        String network = owners.networkOf(service.identity().key());
        return Stream.concat(share.lostAddresses().stream(), share.lost().stream())
                .findFirst()
                .map(lost -> {
                    String way = share.aliases().entrySet().stream()
                            .filter(alias -> lost.equals(Name.host(alias.getValue())))
                            .map(alias -> "at " + alias.getKey())
                            .findFirst()
                            .orElseGet(() -> "by 'forward "
                                    + (lost.kind() == Name.Kind.SERVICE || lost.kind() == Name.Kind.HOST
                                            ? NetworkName.of(service.service().name() + "@" + network) + ":PORT'"
                                            : "HOST@" + network + ":PORT:LOCAL_PORT'"));
                    return (lost.kind() == Name.Kind.SERVICE ? "the service name " : "")
                            + owners.whyNot(service.identity().key(), lost) + ". Reach "
                            + NetworkName.of(service.service().name())
                            + " of network " + network + " " + way;
                });
    }

    /** Whether the service is of this network, if there is one. */
    public boolean isOf(DialedService service, Optional<String> owner) {
        return owner.isEmpty()
                || owner.get().equals(owners.networkOf(service.identity().key()));
    }

    /**
     * Why services lose an address and its ports to another service only by their order, by their names. A more exact
     * address or a smaller range wins on purpose, and is not listed.
     */
    public Map<String, String> hidden() {
        Map<String, String> hidden = new HashMap<>();
        rules.forEach((address, nodes) -> nodes.values().stream()
                .filter(overlapping -> overlapping.size() > 1)
                .forEach(overlapping -> {
                    Map<List<?>, DialedService> winners = new HashMap<>();
                    for (Rule rule : overlapping) {
                        for (Protocol protocol : rule.intercept().protocols()) {
                            DialedService winner = winners.computeIfAbsent(
                                    List.of(
                                            protocol,
                                            rule.ports(),
                                            rule.intercept().sources()),
                                    _ -> rule.service());
                            if (!winner.service()
                                    .id()
                                    .equals(rule.service().service().id())) {
                                hidden.putIfAbsent(
                                        rule.service().name(),
                                        "'" + winner.name() + "' hides it: both use " + protocol.text() + ":" + address
                                                + ":" + rule.ports());
                            }
                        }
                    }
                }));
        return hidden;
    }

    /** The service that intercepts this client. */
    public Optional<DialedService> find(Client client) {
        Optional<String> owner = ownerOf(client);
        for (Object address : addresses(client)) {
            Map<Integer, List<Rule>> nodes = rules.get(address);
            Rule best = nodes == null ? null : best(nodes, client, owner);
            if (best != null) {
                return Optional.of(best.service());
            }
        }
        return Optional.empty();
    }

    private @Nullable Rule best(Map<Integer, List<Rule>> nodes, Client client, Optional<String> owner) {
        Rule best = null;
        for (int node = LEAF | client.destination().getPort(); node > 0; node >>= 1) {
            for (Rule rule : nodes.getOrDefault(node, List.of())) {
                if (rule.matches(client)
                        && isOf(rule.service(), owner)
                        && (best == null || BEST.compare(rule, best) < 0)) {
                    best = rule;
                }
            }
        }
        return best;
    }

    /** The keys under which rules for this client may be, the most exact one first. */
    private List<Object> addresses(Client client) {
        List<Object> keys = new ArrayList<>();
        if (!client.hostname().isEmpty()) {
            String name = Intercept.normalized(client.hostname());
            keys.add(name);
            keys.addAll(domainsOf(name));
        }
        InetAddress ip = client.destination().getAddress();
        if (ip != null) {
            prefixLengths.tailSet(8 * ip.getAddress().length).forEach(length -> keys.add(new AddressRange(ip, length)));
        }
        return keys;
    }

    private static List<Domain> domainsOf(String name) {
        List<Domain> domains = new ArrayList<>(List.of(new Domain(name)));
        for (int dot = name.indexOf('.'); dot >= 0; dot = name.indexOf('.', dot + 1)) {
            domains.add(new Domain(name.substring(dot + 1)));
        }
        return domains;
    }
}
