package io.zitipekko.actors.controller.session.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.type.ApiSessions;
import io.zitipekko.actors.model.view.ModelState;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Test;

class ActivityTableTest {
    @Test
    void sessionsThatWereDeletedDuringAGapAreForgotten() {
        ActivityTable activity = new ActivityTable(InstantSource.system());
        activity.touch(new ApiSessionId("stays"));
        activity.touch(new ApiSessionId("deleted"));
        ModelState after = ModelState.begin("line")
                .restored(1, List.of(Samples.put(ApiSessions.TYPE, Samples.apiSession("stays", "i", "a"))));

        activity.forgetDeleted(Model.Commit.overGap(ModelState.EMPTY, after));

        assertThat(activity.usedSince(0)).containsOnlyKeys(new ApiSessionId("stays"));
    }
}
