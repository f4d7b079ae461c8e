package io.zitipekko.actors.model.writer;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.ModelException;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.type.Controllers;
import io.zitipekko.actors.model.view.EntityTables;
import org.junit.jupiter.api.Test;

class NewTypesTest {
    private static final EntityType<Service> NEW = EntityType.named("things", Service.class, ServiceId::new)
            .since("0.2.0")
            .build();

    private static EntityTables with(String... versions) {
        EntityTables entities = EntityTables.EMPTY;
        for (String version : versions) {
            entities = entities.with(new Change.Put<>(
                    Controllers.TYPE,
                    Samples.controller(version).with().version(version).build(),
                    null));
        }
        return entities;
    }

    @Test
    void aNewTypeWaitsUntilEachControllerKnowsIt() {
        assertThatThrownBy(() -> NewTypes.check(NEW, with("ziti-pekko-0.2.0", "ziti-pekko-0.1.9")))
                .isInstanceOf(ModelException.class)
                .hasMessageContaining("'ziti-pekko-0.1.9'")
                .hasMessageContaining("upgrade it first (expected: 0.2.0 or later)");
        assertThatThrownBy(() -> NewTypes.check(NEW, with("v2.1.0")))
                .as("the first releases name OpenZiti's version")
                .isInstanceOf(ModelException.class);
        assertThatCode(() ->
                        NewTypes.check(NEW, with("ziti-pekko-0.2.0", "ziti-pekko-0.10.1", "ziti-pekko-development")))
                .doesNotThrowAnyException();
    }
}
