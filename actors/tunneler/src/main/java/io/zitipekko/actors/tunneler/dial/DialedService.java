package io.zitipekko.actors.tunneler.dial;

import io.zitipekko.actors.tunneler.allow.AllowList;
import io.zitipekko.actors.tunneler.allow.AllowedAddresses;
import io.zitipekko.actors.tunneler.config.DialOptions;
import io.zitipekko.actors.tunneler.config.Intercept;
import io.zitipekko.actors.tunneler.network.Name;
import io.zitipekko.actors.tunneler.network.Owners;
import io.zitipekko.actors.tunneler.network.Route;
import io.zitipekko.actors.tunneler.overlay.ServedIdentity;
import io.zitipekko.actors.tunneler.overlay.Service;
import io.zitipekko.transport.refusal.NetworkName;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A service that an identity may dial.
 *
 * @param intercept empty if it has no usable config for that, or if the engine does not intercept
 * @param problem why a config cannot be used, or which of its addresses the machine's limits leave out
 * @param share what other networks leave to it. The intercept has only that
 */
public record DialedService(
        ServedIdentity identity,
        Service service,
        DialOptions options,
        Optional<Intercept> intercept,
        Optional<String> problem,
        Share share) {
    DialedService(
            ServedIdentity identity,
            Service service,
            DialOptions options,
            Optional<Intercept> intercept,
            Optional<String> problem) {
        this(identity, service, options, intercept, problem, Share.whole(service.name()));
    }

    public static DialedService of(ServedIdentity identity, Service service, boolean intercepts, AllowList allowed) {
        DialOptions options = DialOptions.NONE;
        try {
            options = DialOptions.read(service.configs());
            Optional<Intercept> intercept = intercepts ? Intercept.read(service.configs()) : Optional.empty();
            Optional<AllowedAddresses> part = intercept.map(all -> AllowedAddresses.of(all, allowed));
            return new DialedService(
                    identity,
                    service,
                    options,
                    part.flatMap(AllowedAddresses::intercept),
                    part.flatMap(AllowedAddresses::blocked));
        } catch (IllegalArgumentException e) {
            return new DialedService(
                    identity, service, options, Optional.empty(), Optional.of(String.valueOf(e.getMessage())));
        }
    }

    /** The problem, if the machine's limits are its cause. Any other problem may quote the config, and so name any option. */
    public Optional<String> blockedBy(AllowList allowed) {
        try {
            return Intercept.read(service.configs())
                    .flatMap(all -> AllowedAddresses.of(all, allowed).blocked())
                    .filter(reason -> problem.equals(Optional.of(reason)));
        } catch (IllegalArgumentException unusable) {
            return Optional.empty();
        }
    }

    /** Its name and its addresses. */
    public Stream<Name> names() {
        return Stream.concat(
                Stream.of(Name.service(service.name())),
                intercept.stream()
                        .flatMap(config -> Stream.of(
                                        config.names().stream().map(Name::host),
                                        config.domains().stream().map(Name::wildcard),
                                        config.networks().stream().map(Name::range))
                                .flatMap(names -> names)));
    }

    /** Its addresses and subnets. An exit node has none, or it would block the internet while its network is away. */
    Stream<Route> routes() {
        return intercept.stream()
                .flatMap(config -> config.networks().stream()
                        .filter(network -> !network.isLikeDefaultRoute())
                        .flatMap(network -> config.protocols().stream()
                                .flatMap(protocol -> config.ports().stream()
                                        .map(ports -> new Route(network, protocol, ports, config.sources())))));
    }

    /** This service without the names of other networks, and with its aliases. */
    DialedService within(Owners owners, AllowList allowed) {
        String key = identity.key();
        // A service must not pass for that of another network by a name such as db@acme.
        boolean feigns = owners.areSeveral() && owners.qualifier(service.name()).isPresent();
        List<Name> lost = names().filter(name -> !owners.mayUse(key, name)).toList();
        Map<String, String> aliases = new LinkedHashMap<>();
        // A gateway knows a web app only by its own name.
        intercept
                .filter(_ -> service.behindGateway().isEmpty())
                .ifPresent(config -> config.names()
                        .forEach(host -> owners.alias(key, host).ifPresent(alias -> aliases.put(alias, host))));
        if (lost.isEmpty() && aliases.isEmpty() && !feigns) {
            return this;
        }
        Optional<Intercept> left = intercept
                .flatMap(config -> config.at(
                        Stream.concat(owned(config.names(), Name::host, owners).stream(), aliases.keySet().stream())
                                .toList(),
                        owned(config.domains(), Name::wildcard, owners),
                        owned(config.networks(), Name::range, owners)))
                .flatMap(config -> AllowedAddresses.of(config, allowed).intercept());
        aliases.keySet().retainAll(left.map(Intercept::names).orElse(List.of()));
        String name = feigns || lost.contains(Name.service(service.name()))
                ? service.name() + "@" + owners.networkOf(key)
                : service.name();
        return new DialedService(identity, service, options, left, problem, new Share(name, aliases, lost));
    }

    private <T> List<T> owned(List<T> addresses, Function<T, Name> name, Owners owners) {
        return addresses.stream()
                .filter(address -> owners.mayUse(identity.key(), name.apply(address)))
                .toList();
    }

    /** No other service of this machine has it, except the same one for another identity. */
    public String name() {
        return share.name();
    }

    @Override
    public String toString() {
        return "service " + NetworkName.of(name()) + " of " + identity.key();
    }
}
