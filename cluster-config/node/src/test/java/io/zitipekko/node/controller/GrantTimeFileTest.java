package io.zitipekko.node.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.controller.cleanup.ExpiringModel;
import io.zitipekko.actors.controller.cleanup.GrantClock;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.Grant;
import io.zitipekko.actors.model.id.GrantId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.type.access.Grants;
import io.zitipekko.actors.model.writer.InMemoryModel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GrantTimeFileTest {
    private final InMemoryModel stored = InMemoryModel.create();

    @TempDir
    Path data;

    /** One run of a controller. */
    private Set<GrantId> expiredAt(Instant time) {
        GrantClock clock = new GrantClock(() -> time, () -> 0);
        Model model = new ExpiringModel(stored, clock);
        GrantTimeFile.open(data, clock).close();
        return model.view().expiredGrants().keySet();
    }

    @Test
    void aRestartWithAnEarlierClockRevivesNoGrant() throws IOException {
        Grant grant = Samples.grant("g1", new IdentityId("bob"), "db");
        stored.propose(Samples.proposal(
                Samples.put(Samples.identity("bob")),
                Samples.put(Samples.service("db")),
                Samples.put(Grants.TYPE, grant)));
        Files.writeString(data.resolve("grant-time"), "damaged");

        assertThat(expiredAt(Samples.THEN)).isEmpty();
        assertThat(expiredAt(grant.expiresAt())).containsExactly(grant.id());
        assertThat(expiredAt(Samples.THEN)).containsExactly(grant.id());

        stored.propose(Samples.proposal(Samples.delete(Grants.TYPE, "g1")));
        expiredAt(Samples.THEN);
        assertThat(data).isEmptyDirectory();
    }
}
