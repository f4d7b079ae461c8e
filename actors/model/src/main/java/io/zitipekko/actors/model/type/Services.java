package io.zitipekko.actors.model.type;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.EntityType.Key;
import io.zitipekko.actors.model.FeatureRules;
import io.zitipekko.actors.model.ModelException;
import io.zitipekko.actors.model.Reference;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.id.ConfigId;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.ServiceId;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The entity type of services (protocol/06 section 6.2). */
public final class Services {
    /** The tag of the entities that {@code expose} has made for a service. Its value is the service's name. */
    public static final String EXPOSED_TAG = "exposedService";

    public static final Key<Service> BY_NAME = new Key<>("name", service -> FieldRules.optional(service.name()));
    public static final Key<Service> BY_CONFIG = new Key<>(
            "configs",
            service -> service.configs().stream().map(ConfigId::value).toList());
    public static final Key<Service> BY_ROLE_ATTRIBUTE =
            new Key<>("roleAttributes", service -> List.copyOf(service.roleAttributes()));

    public static final EntityType<Service> TYPE = EntityType.named("services", Service.class, ServiceId::new)
            .unique(BY_NAME)
            .key(BY_ROLE_ATTRIBUTE)
            .reference(Reference.clean(BY_CONFIG, () -> Configs.TYPE, Services::withoutConfig))
            .sized("roleAttributes", service -> service.roleAttributes().size())
            .sized("configs", service -> service.configs().size())
            .rulesWith(features -> new ServiceRules(features))
            .build();

    /** Names of terminator strategies (protocol/06 section 5.3). */
    public static final Set<String> TERMINATOR_STRATEGIES = Set.of("smartrouting", "weighted", "random", "sticky");

    private Services() {}

    private record ServiceRules(FeatureRules features) implements EntityType.Rules<Service> {
        @Override
        public void check(Service service, @Nullable Service before, Entities entities) {
            Services.check(service, before, entities);
        }

        @Override
        public void checkProposal(List<Change> outcomes, Entities before, Entities after) {
            features.checkServices(outcomes, before, after);
        }

        @Override
        public List<Change> onPut(Service service, @Nullable Service before, Entities entities) {
            List<Change> renamed = before == null || before.name().equals(service.name())
                    ? List.of()
                    : ExposedParts.following(service, entities);
            // The renamed parts include the service, which then comes here again.
            return renamed.isEmpty() ? features.onSelectionChange("@" + service.id(), entities) : renamed;
        }
    }

    private static void check(Service service, @Nullable Service before, Entities entities) {
        FieldRules.name(service.name());
        if (!TERMINATOR_STRATEGIES.contains(service.terminatorStrategy())) {
            throw new ModelException(
                    ModelException.Kind.REFERENCE_NOT_FOUND,
                    "no terminator strategy is named '" + service.terminatorStrategy() + "': expected one of "
                            + String.join(", ", new TreeSet<>(TERMINATOR_STRATEGIES)),
                    "terminatorStrategy",
                    service.terminatorStrategy());
        }
        FieldRules.attributes("roleAttributes", service.roleAttributes());
        if (service.maxIdleTimeMillis() < 0) {
            throw FieldRules.invalid("maxIdleTimeMillis", service.maxIdleTimeMillis(), "expected 0 or more");
        }
        Configs.checkAttached(service.configs(), "service", entities);
        checkEdge(service, before);
    }

    private static void checkEdge(Service service, @Nullable Service before) {
        if (before != null && before.fabricOnly() != service.fabricOnly()) {
            throw FieldRules.invalid(
                    "id",
                    service.id(),
                    "a service cannot change to or from fabric-only: delete it, and create it again");
        }
        if (service.fabricOnly()
                && !(service.roleAttributes().isEmpty() && service.configs().isEmpty())) {
            boolean attributes = !service.roleAttributes().isEmpty();
            throw FieldRules.invalid(
                    attributes ? "roleAttributes" : "configs",
                    attributes ? service.roleAttributes() : service.configs(),
                    "service '" + service.name() + "' is fabric-only");
        }
    }

    private static Service withoutConfig(Service service, EntityId config) {
        return service.with()
                .configs(service.configs().stream()
                        .filter(id -> !id.equals(config))
                        .toList())
                .build();
    }
}
