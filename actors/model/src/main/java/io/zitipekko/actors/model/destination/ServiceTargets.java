package io.zitipekko.actors.model.destination;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.entity.Config;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.id.ConfigId;
import io.zitipekko.actors.model.type.ConfigTypes;
import io.zitipekko.actors.model.type.Configs;
import io.zitipekko.actors.model.type.ssh.SshService;
import io.zitipekko.bodies.destination.Addresses;
import io.zitipekko.bodies.destination.Destination;
import io.zitipekko.bodies.destination.DialedAddress;
import io.zitipekko.bodies.destination.ExceptedTargets;
import io.zitipekko.bodies.destination.HostTarget;
import io.zitipekko.transport.control.RouteException;
import io.zitipekko.transport.refusal.PlainText;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Where the hosts of a service connect to, by its configs. */
public final class ServiceTargets {
    private static final List<String> HOST_TYPES = List.of("host.v2", "host.v1", "ziti-tunneler-server.v1");

    private ServiceTargets() {}

    /** An identity's own config comes before the service's. */
    public static Optional<JsonNode> config(
            Entities entities, Service service, Optional<Identity> identity, String type) {
        Stream<ConfigId> own = identity.stream()
                .flatMap(known ->
                        known.serviceConfigs().getOrDefault(service.id().value(), Map.of()).values().stream())
                .map(ConfigId::new);
        return Stream.concat(own, service.configs().stream())
                .flatMap(id -> entities.get(Configs.TYPE, id).stream())
                .filter(config -> entities.get(ConfigTypes.TYPE, config.configTypeId())
                        .filter(known -> known.name().equals(type))
                        .isPresent())
                .map(Config::data)
                .findFirst();
    }

    /** The config by which a tunneler hosts the service. */
    public static Optional<JsonNode> hostConfig(Entities entities, Service service, Optional<Identity> host) {
        return HOST_TYPES.stream()
                .flatMap(type -> config(entities, service, host, type).stream())
                .findFirst();
    }

    /** Whether no tunneler hosts the service, because it has no config for that. An application does so with an SDK. */
    public static boolean needsApplication(Entities entities, Service service) {
        return hostConfig(entities, service, Optional.empty()).isEmpty()
                && SshService.of(entities, service).isEmpty();
    }

    /** The targets that are cut out of the service, as they were written. */
    public static List<String> excepted(Entities entities, Service service) {
        return exceptions(entities, service).map(ExceptedTargets::texts).orElse(List.of());
    }

    private static Optional<JsonNode> exceptions(Entities entities, Service service) {
        return entities.count(Configs.TYPE, Configs.BY_TYPE, ExceptedTargets.CONFIG_TYPE) == 0
                ? Optional.empty()
                : config(entities, service, Optional.empty(), ExceptedTargets.CONFIG_TYPE);
    }

    /** One for each terminator. None if a config is unusable, because our tunnelers then do not host the service. */
    public static List<HostTarget> of(Entities entities, Service service, Optional<Identity> host) {
        try {
            ExceptedTargets excepted =
                    exceptions(entities, service).map(ExceptedTargets::read).orElse(ExceptedTargets.NONE);
            return hostConfig(entities, service, host).stream()
                    .flatMap(config -> config.has("terminators")
                            ? config.path("terminators").valueStream()
                            : Stream.of(config))
                    .map(config -> HostTarget.read(config, excepted))
                    .toList();
        } catch (IllegalArgumentException unusable) {
            return List.of();
        }
    }

    /** Whether each client chooses the server's address or port. */
    public static boolean isChosenByClients(Entities entities, Service service) {
        return of(entities, service, Optional.empty()).stream().anyMatch(HostTarget::isChosenByClients);
    }

    /** What the host dials for a client with this app data. Empty if that is unknown, or always the same port of the host itself. */
    public static Optional<Destination> destination(
            Entities entities, Service service, Optional<Identity> host, byte[] appData) {
        List<HostTarget> targets = of(entities, service, host);
        if (targets.stream()
                .allMatch(target -> !target.isChosenByClients()
                        && Addresses.of(target.address()).isLocal())) {
            return Optional.empty();
        }
        try {
            DialedAddress dialed = DialedAddress.read(appData);
            if (dialed.looksUpNames() && !dialed.values().containsKey(DialedAddress.PORT)) {
                return Optional.of(Destination.RESOLVER);
            }
            List<Destination> possible = targets.stream()
                    .flatMap(target -> target.destination(dialed).stream())
                    .distinct()
                    .toList();
            // A circuit does not tell which of a host's terminators it has.
            return possible.size() == 1 ? Optional.of(possible.getFirst()) : Optional.empty();
        } catch (RouteException noJson) {
            return Optional.empty();
        }
    }

    /**
     * Why a service with exceptions may not carry a dial with this app data. Our hosts decide the same. OpenZiti's know no exceptions and
     * may read odd app data in another way, so all that our hosts would refuse is refused for them.
     */
    public static Optional<String> refusal(Entities entities, Service service, Supplier<byte[]> appData) {
        if (exceptions(entities, service).isEmpty() || appData.get().length == 0) {
            return Optional.empty();
        }
        List<HostTarget> targets = of(entities, service, Optional.empty());
        String reason = "its configs are unusable: check " + ExceptedTargets.CONFIG_TYPE;
        for (HostTarget target : targets) {
            try {
                DialedAddress dialed = DialedAddress.read(appData.get());
                if (!dialed.looksUpNames() || dialed.values().containsKey(DialedAddress.PORT)) {
                    target.server(dialed);
                }
                return Optional.empty();
            } catch (RouteException e) {
                reason = PlainText.of(e.getMessage());
            }
        }
        return Optional.of(reason);
    }
}
