package io.zitipekko.actors.controller.diagnosis;

import static io.zitipekko.actors.model.Samples.THEN;
import static io.zitipekko.actors.model.Samples.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.SampleProviders;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Semantic;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.access.Grants;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.people.SsoProviders;
import io.zitipekko.actors.model.type.trust.TrustedRouters;
import io.zitipekko.actors.model.writer.InMemoryModel;
import java.util.List;
import org.junit.jupiter.api.Test;

final class VerificationGapsTest {
    private final InMemoryModel model = InMemoryModel.create();

    private void change(List<Change> changes) {
        model.propose(Samples.proposal(changes.toArray(Change[]::new)))
                .toCompletableFuture()
                .join();
    }

    private void expose(String service, String role) {
        change(List.of(
                put(Samples.service(service)),
                put(Samples.servicePolicy(
                        service, PolicyType.DIAL, Semantic.ANY_OF, List.of(role), List.of("@" + service)))));
    }

    @Test
    void itNamesEachIdentityWithoutProofUntilARouterIsTrusted() {
        change(List.of(Samples.untrustedRouter()));
        Person alice = Samples.person("alice", "staff");
        change(List.of(put(SsoProviders.TYPE, SampleProviders.named("company")), put(People.TYPE, alice)));
        change(Devices.create(alice, new IdentityId("phone"), "phone", AuthPolicies.DEFAULT, THEN, THEN));
        change(List.of(
                put(Samples.certificate("of-phone", "phone")),
                put(Samples.identity("kiosk")),
                put(Samples.certificate("of-kiosk", "kiosk")),
                put(Samples.identity("clerk")),
                put(Samples.password("of-clerk", "clerk", "clerk")),
                put(Samples.router("office", true))));
        expose("wiki", "#group:admins");
        change(Grants.create(Samples.grant("g1", alice.id(), "wiki")));
        expose("menu", "@kiosk");
        expose("till", "@clerk");
        expose("lan", "@office");

        assertThat(VerificationGaps.lifted(model.view()).orElseThrow().text())
                .contains("of 'menu', 'till', 'wiki' is optional for 'alice-phone-", "'clerk', 'kiosk':")
                .contains("'trusted-routers --add ROUTER'");

        change(TrustedRouters.add(model.view(), Samples.router("edge", false), "", THEN));

        assertThat(VerificationGaps.lifted(model.view())).isEmpty();
        assertThat(VerificationGaps.optional(model.view())).isEmpty();
    }
}
