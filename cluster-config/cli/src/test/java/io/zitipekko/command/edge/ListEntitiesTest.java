package io.zitipekko.command.edge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.zitipekko.command.CommandFailure;
import io.zitipekko.command.edge.EdgeCommand.ListEntities;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class ListEntitiesTest {
    @Test
    void aLockedIdentityIsSeenInTheList() throws IOException {
        ObjectMapper json = new ObjectMapper();

        assertThat(ListEntities.summary(json.readTree("{\"isAdmin\":true,\"disabled\":true,\"disabledUntil\":null}")))
                .isEqualTo("disabled isAdmin=true");
        assertThat(ListEntities.summary(
                        json.readTree("{\"disabled\":true,\"disabledUntil\":\"2026-01-02T03:04:05Z\"}")))
                .isEqualTo("disabled until 2026-01-02T03:04:05Z");
        assertThat(ListEntities.summary(json.readTree("{\"disabled\":false}"))).isEmpty();
    }

    @Test
    void aFilterWithoutQuotesIsExplained() {
        assertThatThrownBy(() -> ListEntities.requireList("limit", "50", ""))
                .isInstanceOf(CommandFailure.class)
                .hasMessage("quote the filter: 'limit 50'");
        assertThatThrownBy(() -> ListEntities.requireList("isAdmin=true", "limit", ""))
                .isInstanceOf(CommandFailure.class);
        assertThatThrownBy(() -> ListEntities.requireList("name", "contains", "web"))
                .hasMessage("quote the filter: 'name contains web'");
        assertThatCode(() -> ListEntities.requireList("service-configs", "alice", "true limit none"))
                .doesNotThrowAnyException();
    }
}
