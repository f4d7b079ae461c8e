package io.zitipekko.actors.model.type;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.entity.Company;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.id.CompanyId;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The entity type of the company's name. A network has at most one. */
public final class Companies {
    public static final EntityType<Company> TYPE =
            EntityType.named("companies", Company.class, CompanyId::new).build();

    private static final CompanyId ID = new CompanyId("company");
    private static final int MAX_LENGTH = 60;

    private Companies() {}

    /** Empty until an administrator has given one. */
    public static Optional<String> name(Entities entities) {
        return entities.get(TYPE, ID).map(Company::name);
    }

    /** @param name empty to remove it */
    public static List<Change> rename(String name, Entities entities, Instant now) {
        if (!name.matches("\\P{Cc}{0," + MAX_LENGTH + "}")) {
            throw FieldRules.invalid(
                    "name",
                    FieldRules.shortened(name, MAX_LENGTH),
                    "expected one line of up to " + MAX_LENGTH + " characters");
        }
        if (name.equals(name(entities).orElse(""))) {
            return List.of();
        }
        Company before = entities.get(TYPE, ID).orElse(null);
        Entity.Meta meta = before == null
                ? Entity.Meta.created(now, Map.of())
                : before.meta().updated(now, Map.of());
        return List.of(
                name.isEmpty()
                        ? new Change.Delete(TYPE, ID)
                        : new Change.Put<>(TYPE, new Company(ID, meta, name), before));
    }
}
