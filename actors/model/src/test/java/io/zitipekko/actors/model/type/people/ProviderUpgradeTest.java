package io.zitipekko.actors.model.type.people;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.SampleProviders;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.writer.Draft;
import io.zitipekko.actors.model.writer.InMemoryModel;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class ProviderUpgradeTest {
    private static final SsoProvider SAFE = SampleProviders.named("company").withBoundOnly(true);
    private static final SsoProvider GITEA = SAFE.withEndpoints(
                    new SsoProvider.Endpoints("https://git.test/login/oauth/keys", "a", "t"))
            .withDomains(List.of())
            .withJoinGroups(List.of("staff", "acme:staff"))
            .withAdminGroup("admins");
    private static final String TEAM = Groups.key("", "acme:staff");

    private ModelView view = InMemoryModel.create().view();

    private Optional<ProviderUpgrade> upgrade(SsoProvider provider, String... switches) {
        return ProviderUpgrade.of(view, provider, List.of(switches), Samples.THEN);
    }

    /** Stores the provider, and then its upgrade. */
    private List<String> apply(SsoProvider provider, String... switches) {
        view = Draft.assuming(view, Samples.put(SsoProviders.TYPE, provider));
        ProviderUpgrade upgrade = upgrade(provider, switches).orElseThrow();
        Draft draft = new Draft(view);
        upgrade.changes().forEach(draft::add);
        view = draft.view();
        assertThat(upgrade(stored())).as("a second upgrade").isEmpty();
        return upgrade.notices();
    }

    private SsoProvider stored() {
        return view.get(SsoProviders.TYPE, SAFE.id()).orElseThrow();
    }

    private void add(Person person) {
        view = Draft.assuming(view, Samples.put(People.TYPE, person));
    }

    private Set<String> groups(String person) {
        return People.byId(view, person).orElseThrow().groups();
    }

    @Test
    void anAdministratorsChoicesStay() {
        SsoProvider unbound = SAFE.withBoundOnly(false);

        assertThat(List.of(
                        SAFE,
                        GITEA.withTrustClaims(true),
                        unbound.withDeviceCodes(true),
                        ProviderUpgrade.chosen(unbound)))
                .allMatch(provider -> upgrade(provider).isEmpty());
        assertThat(ProviderUpgrade.chosen(ProviderUpgrade.chosen(unbound).withBoundOnly(true)))
                .isEqualTo(SAFE);
    }

    @Test
    void loginsThatWereUnboundByDefaultAreBound() {
        assertThat(apply(SAFE.withBoundOnly(false))).singleElement().asString().contains("only bound logins");

        assertThat(stored().boundOnly()).isTrue();
    }

    @Test
    void aFormerSwitchIsNamedAndLeavesDeviceCodesWorking() {
        assertThat(apply(SAFE.withBoundOnly(false).withDeviceCodes(true), "--no-fresh-login"))
                .singleElement()
                .asString()
                .contains("--no-fresh-login");

        assertThat(stored().boundOnly()).isFalse();
    }

    @Test
    void whoeverLosesRightsIsNamed() {
        add(Samples.person("stranger").withLoginGroups(Set.of("staff", "admins")));
        add(Samples.person("claimant").withLoginGroups(Set.of()).withLocalGroups(Set.of("staff", "admins", "oncall")));
        add(Samples.person("demoted").withLoginGroups(Set.of(TEAM, "admins")));
        add(Samples.person("kept").withLoginGroups(Set.of(TEAM)).withLocalGroups(Set.of("admins")));
        add(Samples.person("outside").withLoginGroups(Set.of("admins")));
        add(Samples.person("revoked").withLoginGroups(Set.of("staff")).withRevokedAt(Samples.THEN));
        add(Samples.person("prepared")
                .withSubject(null)
                .withEmail("p@example.com")
                .withLoginGroups(Set.of())
                .withLocalGroups(Set.of("admins")));

        assertThat(apply(GITEA))
                .satisfiesExactly(
                        product -> assertThat(product).startsWith("is gitea"),
                        demoted -> assertThat(demoted).contains(": 'claimant', 'demoted', 'stranger'."),
                        out -> assertThat(out).contains(": 'claimant', 'stranger'."),
                        rule -> assertThat(rule).contains("ORG:TEAM"));
        assertThat(ClaimTrust.problem(view, stored()).orElseThrow()).endsWith(": 'claimant', 'outside', 'stranger'");

        assertThat(stored().boundOnly()).isTrue();
        assertThat(groups("stranger")).isEmpty();
        assertThat(groups("claimant")).containsExactly("oncall");
        assertThat(groups("kept")).containsExactlyInAnyOrder(TEAM, "admins");
        assertThat(groups("prepared")).containsExactly("admins");
    }
}
