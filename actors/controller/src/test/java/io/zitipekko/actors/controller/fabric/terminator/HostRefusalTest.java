package io.zitipekko.actors.controller.fabric.terminator;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.PostureCheck;
import io.zitipekko.actors.model.entity.Semantic;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.policy.verdict.Origin;
import io.zitipekko.actors.model.policy.verdict.Use;
import io.zitipekko.actors.model.policy.verdict.Verdicts;
import io.zitipekko.actors.model.writer.InMemoryModel;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class HostRefusalTest {
    /** A router reports no posture. */
    @Test
    void tellsThatAPolicyWithPostureChecksDoesNotCount() {
        InMemoryModel model = InMemoryModel.create();
        model.propose(new Proposal(
                        List.of(
                                Samples.put(Samples.identity("r1")),
                                Samples.put(Samples.service("web")),
                                Samples.put(Samples.postureCheck("checked", new PostureCheck.Domains(List.of("corp")))),
                                Samples.put(Samples.guarded(
                                        Samples.servicePolicy(
                                                "bind",
                                                PolicyType.BIND,
                                                Semantic.ANY_OF,
                                                List.of("@r1"),
                                                List.of("@web")),
                                        "@checked"))),
                        Proposal.Author.CONTROLLER))
                .toCompletableFuture()
                .join();

        String text = HostRefusal.text(
                model.view(),
                new IdentityId("r1"),
                new ServiceId("web"),
                new RouterId("r1"),
                Verdicts.of(
                                model.view(),
                                new Origin.Tunneler(new IdentityId("r1")),
                                Use.of(new ServiceId("web"), PolicyType.BIND),
                                Instant.now())
                        .cause()
                        .orElseThrow());

        assertThat(text)
                .isEqualTo("no service policy without posture checks allows identity 'r1' to host service 'web'");
    }
}
