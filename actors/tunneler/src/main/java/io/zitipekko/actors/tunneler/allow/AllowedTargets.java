package io.zitipekko.actors.tunneler.allow;

import io.zitipekko.actors.tunneler.allow.AllowList.Kind;
import io.zitipekko.actors.tunneler.overlay.Protocol;
import io.zitipekko.bodies.destination.HostTarget;
import io.zitipekko.bodies.destination.PortRange;
import io.zitipekko.transport.address.AddressRange;
import io.zitipekko.transport.address.IpLiteral;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.control.OwnerLimit;
import io.zitipekko.transport.dial.TcpDialer;
import io.zitipekko.transport.text.Cause;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Guards each connection that the network makes a machine open. The addresses that it has checked are the ones that get
 * dialed, so a name cannot lead elsewhere afterwards. Thread-safe.
 */
public final class AllowedTargets {
    private final AllowList limits;
    private final TcpDialer unlimited;
    private final OwnPorts own;
    private final Optional<List<AllowRule>> rules;
    private final Function<String, CompletionStage<List<InetAddress>>> ownName;

    public AllowedTargets(AllowList limits, TcpDialer unlimited) {
        this(limits, unlimited, _ -> CompletableFuture.completedStage(List.of()), new OwnPorts());
    }

    /** @param ownName those addresses of this machine that DNS has for a name, whatever {@code /etc/hosts} says */
    public AllowedTargets(
            AllowList limits,
            TcpDialer unlimited,
            Function<String, CompletionStage<List<InetAddress>>> ownName,
            OwnPorts own) {
        this.own = own;
        this.ownName = ownName;
        this.limits = limits;
        this.unlimited = unlimited;
        this.rules = limits.rules(Kind.TARGET);
    }

    public boolean isOpen() {
        return rules.isEmpty();
    }

    /** A dialer for this port that finds only allowed addresses, and otherwise fails with the missing option. */
    public TcpDialer dialer(int port) {
        return withoutOwnPorts(limited(port), Protocol.TCP, port);
    }

    private TcpDialer withoutOwnPorts(TcpDialer dialer, Protocol protocol, int port) {
        return dialer.withLookup(host -> dialer.addresses(host).thenApply(all -> {
            List<InetAddress> others = all.stream()
                    .filter(address -> !own.includes(protocol, address, port))
                    .toList();
            if (others.isEmpty() && !all.isEmpty()) {
                throw new CompletionException(new TcpDialer.Forbidden(OwnPorts.REFUSAL));
            }
            return others;
        }));
    }

    private TcpDialer limited(int port) {
        return isOpen() ? unlimited : unlimited.withLookup(host -> addresses(host, port));
    }

    /** Like {@link #dialer(int)}, for a server that a client may have chosen from this target. See {@link LocalTargets}. */
    public TcpDialer dialer(HostTarget target, TransportAddress server) {
        return withoutOwnPorts(limited(target, server), Protocol.of(server.type()), server.port());
    }

    private TcpDialer limited(HostTarget target, TransportAddress server) {
        TcpDialer limited = limited(server.port());
        LocalTargets local = new LocalTargets(limits, target, server);
        return local.isChosen()
                ? limited.withLookup(host -> limited.addresses(host).thenCompose(all -> {
                    List<InetAddress> allowed =
                            all.stream().filter(local::allows).toList();
                    return allowed.isEmpty() ? ofOwnName(local) : CompletableFuture.completedStage(allowed);
                }))
                : limited;
    }

    private CompletionStage<List<InetAddress>> ofOwnName(LocalTargets local) {
        if (local.literal().isPresent()) {
            return CompletableFuture.failedStage(new TcpDialer.Forbidden(local.refusal()));
        }
        return new AllowedTargets(limits, unlimited.withLookup(ownName))
                .dialer(local.server().port())
                .addresses(local.server().host())
                .handle((found, refused) -> {
                    List<InetAddress> allowed = refused == null
                            ? found.stream().filter(local::allows).toList()
                            : List.of();
                    if (allowed.isEmpty()) {
                        throw new CompletionException(new TcpDialer.Forbidden(local.refusal()));
                    }
                    return allowed;
                });
    }

    /** Why this server would not be dialed now. Never fails. */
    public CompletionStage<Optional<String>> blocked(String host, int port) {
        return isOpen() ? CompletableFuture.completedStage(Optional.empty()) : refusalIn(addresses(host, port));
    }

    /** Like {@link #blocked(String, int)}, for a server that a client may have chosen from this target. */
    public CompletionStage<Optional<String>> blocked(HostTarget target, TransportAddress server) {
        return new LocalTargets(limits, target, server).isChosen()
                ? refusalIn(dialer(target, server).addresses(server.host()))
                : blocked(server.host(), server.port());
    }

    private static CompletionStage<Optional<String>> refusalIn(CompletionStage<List<InetAddress>> lookup) {
        return lookup.handle((_, failure) -> Optional.ofNullable(failure)
                .map(Throwable::getCause)
                .filter(TcpDialer.Forbidden.class::isInstance)
                .map(Cause::text));
    }

    /** Why a proxy may not be asked for this server. The proxy looks up its name, so the name itself must be allowed. */
    public Optional<String> blockedBehindProxy(HostTarget target, TransportAddress server) {
        Optional<AllowRule> wanted = server(server.host(), server.port());
        if (!isOpen() && wanted.filter(this::isNamed).isEmpty()) {
            return Optional.of(reason("the server", wanted));
        }
        LocalTargets local = new LocalTargets(limits, target, server);
        return local.allowsProxy() ? Optional.empty() : Optional.of(local.refusal());
    }

    /** Whether clients may learn the records of this normalized name, or the name of this IP address. */
    public boolean allowsLookup(String host) {
        Optional<AddressRange> address = IpLiteral.parse(host).map(AllowedTargets::range);
        return isOpen()
                || rules.get().stream()
                        .anyMatch(rule -> address.map(rule::contains).orElseGet(() -> rule.covers(host)));
    }

    private CompletionStage<List<InetAddress>> addresses(String host, int port) {
        Optional<AllowRule> wanted = server(host, port);
        if (wanted.filter(server -> server.ranges().isEmpty() && isNamed(server))
                .isPresent()) {
            return unlimited.addresses(wanted.get().host());
        }
        List<AllowRule> networks = wanted.stream()
                .flatMap(server -> rules.orElseThrow().stream().filter(server::sharesPortWith))
                .filter(rule -> !rule.ranges().isEmpty())
                .toList();
        CompletionStage<List<InetAddress>> found =
                networks.isEmpty() ? CompletableFuture.completedStage(List.of()) : unlimited.addresses(host);
        // A name without an address gets the same refusal, so that clients cannot explore this machine's DNS.
        return found.exceptionally(_ -> List.of()).thenApply(all -> {
            List<InetAddress> allowed = all.stream()
                    .filter(address -> networks.stream().anyMatch(rule -> rule.contains(range(address))))
                    .toList();
            if (allowed.isEmpty()) {
                throw new CompletionException(new TcpDialer.Forbidden(reason("the server", wanted)));
            }
            return allowed;
        });
    }

    /** Whether these limits allow the server without a lookup. */
    public static boolean names(AllowList limits, String host, int port) {
        return limits.rules(Kind.TARGET)
                .map(rules -> server(host, port)
                        .filter(server -> isNamed(rules, server))
                        .isPresent())
                .orElse(true);
    }

    /** Whether a rule has this server without a lookup. */
    private boolean isNamed(AllowRule server) {
        return isNamed(rules.orElseThrow(), server);
    }

    private static boolean isNamed(List<AllowRule> rules, AllowRule server) {
        return rules.stream()
                .filter(server::sharesPortWith)
                .anyMatch(rule -> server.ranges().isEmpty()
                        ? rule.covers(server.host())
                        : server.ranges().stream().anyMatch(rule::contains));
    }

    private static Optional<AllowRule> server(String host, int port) {
        return AllowRule.of(withoutZone(host), new PortRange(port, port))
                .filter(server -> !server.isWildcard() && !host.contains("/"));
    }

    static String withoutZone(String host) {
        String address = host.split("%", 2)[0];
        return address.contains(":") && IpLiteral.matches(address) ? address : host;
    }

    /** A name server may give an IPv4 address in its IPv6 form. */
    static AddressRange range(InetAddress address) {
        return AddressRange.of(IpLiteral.of(address.getAddress()));
    }

    private String reason(String what, Optional<AllowRule> server) {
        return limits.noHost().orElseGet(() -> needed(what, server));
    }

    /** Repeats only a well-formed address, because the owner may paste it into a shell. */
    public static String needed(Kind kind, String what, String host, PortRange ports) {
        return kind.needed(
                what,
                AllowRule.of(withoutZone(host), ports).map(AllowRule::quoted).orElse("HOST"));
    }

    /** Like {@link #needed(Kind, String, String, PortRange)}, for a target. */
    static String needed(String what, Optional<AllowRule> server) {
        return server.map(known -> Kind.TARGET.needed(
                        known.ranges().isEmpty() && !known.isWildcard() ? what + " has no known address or" : what,
                        known.quoted()))
                .orElse(OwnerLimit.malformedTarget(what));
    }
}
