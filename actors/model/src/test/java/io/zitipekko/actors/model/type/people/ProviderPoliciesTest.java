package io.zitipekko.actors.model.type.people;

import static io.zitipekko.actors.model.Samples.THEN;
import static io.zitipekko.actors.model.Samples.put;
import static io.zitipekko.actors.model.Samples.replace;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Change.Put;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.SampleProviders;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.AuthPolicy;
import io.zitipekko.actors.model.entity.AuthPolicy.SecondFactors;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.id.AuthPolicyId;
import io.zitipekko.actors.model.id.ExternalJwtSignerId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.writer.Draft;
import io.zitipekko.actors.model.writer.InMemoryModel;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class ProviderPoliciesTest {
    private static final SsoProvider COMPANY = SampleProviders.named("company");
    private static final Person ANN = Samples.person("ann");
    private static final IdentityId LAPTOP = new IdentityId("laptop");
    private static final SecondFactors TOTP = new SecondFactors(true, null);

    private final InMemoryModel model = InMemoryModel.create();
    private final AuthPolicy usual =
            model.view().get(AuthPolicies.TYPE, AuthPolicies.DEFAULT).orElseThrow();

    @BeforeEach
    void start() {
        commit(put(SsoProviders.TYPE, COMPANY), put(People.TYPE, ANN));
        commit(Devices.create(ANN, LAPTOP, "laptop", AuthPolicies.DEFAULT, THEN, THEN));
    }

    private void commit(Change... changes) {
        commit(List.of(changes));
    }

    private void commit(List<Change> changes) {
        model.propose(new Proposal(changes, Proposal.Author.CONTROLLER))
                .toCompletableFuture()
                .join();
    }

    private AuthPolicy add(String name, AuthPolicy like) {
        AuthPolicy policy = like.withId(new AuthPolicyId(name)).withName(name).withMeta(Samples.META);
        commit(put(AuthPolicies.TYPE, policy));
        return policy;
    }

    private Identity laptop() {
        return model.view().get(Identities.TYPE, LAPTOP).orElseThrow();
    }

    private void giveToProvider(AuthPolicy policy) {
        SsoProvider stored = model.view().get(SsoProviders.TYPE, COMPANY.id()).orElseThrow();
        commit(replace(SsoProviders.TYPE, stored, stored.withAuthPolicyId(policy.id())));
    }

    private void giveToLaptop(AuthPolicy policy) {
        commit(replace(Identities.TYPE, laptop(), laptop().withAuthPolicyId(policy.id())));
    }

    /** What the portal lacks, and what a browser lacks. */
    private List<String> unmet(AuthPolicy like) {
        Put<AuthPolicy> change = new Put<>(AuthPolicies.TYPE, like, usual);
        ModelView view = Draft.assuming(model.view(), change);
        return List.of(
                ProviderPolicies.unmetInPortal(view, COMPANY).orElse(""),
                ProviderPolicies.unmetInBrowser(view, COMPANY).orElse(""));
    }

    @Test
    void thePortalAndBrowsersMeetOnlyWhatALoginAtTheProviderProves() {
        assertThat(unmet(usual)).containsOnly("");
        assertThat(unmet(usual.withSecondary(TOTP)))
                .as("the portal asks for a code")
                .containsOnly("");
        assertThat(unmet(usual.withSecondary(new SecondFactors(false, new ExternalJwtSignerId("other")))))
                .containsOnly("a token of a second signer");
        assertThat(unmet(usual.withExtJwt(new AuthPolicy.ExternalTokens(false, List.of()))))
                .containsOnly("a device's key");
        assertThat(unmet(usual.withSecondary(new SecondFactors(false, COMPANY.signerId()))))
                .containsExactly("", "a token at each login");
        assertThat(unmet(usual.withCertAllowed(false))).containsExactly("", "a token at each login");
    }

    @Test
    void aProvidersPolicyDemandsTotpOfItsDevicesButNotOfTheGateway() {
        IdentityId browsers = new IdentityId("browsers");
        commit(BrowserDevices.login(model.view(), ANN, COMPANY, browsers, THEN, THEN));
        assertThat(ProviderPolicies.demandsTotp(model.view(), COMPANY)).isFalse();
        assertThat(ProviderPolicies.demandsTotp(model.view(), laptop())).isFalse();

        giveToProvider(add("totp", usual.withSecondary(TOTP)));

        ModelView view = model.view();
        assertThat(ProviderPolicies.demandsTotp(
                        view, view.get(SsoProviders.TYPE, COMPANY.id()).orElseThrow()))
                .isTrue();
        assertThat(ProviderPolicies.demandsTotp(view, laptop())).isTrue();
        assertThat(ProviderPolicies.demandsTotp(
                        view, view.get(Identities.TYPE, browsers).orElseThrow()))
                .isFalse();
    }

    @Test
    void aDeviceFollowsItsProviderBothWaysUnlessItHasAStricterPolicy() {
        AuthPolicy totp = add("totp", usual.withSecondary(TOTP));
        giveToProvider(totp);
        assertThat(laptop().authPolicyId()).isEqualTo(totp.id());
        giveToProvider(usual);
        assertThat(laptop().authPolicyId()).isEqualTo(usual.id());
        assertThat(ProviderPolicies.due(model.view(), THEN)).isEmpty();

        giveToLaptop(totp);
        giveToProvider(add("copy", usual));
        assertThat(laptop().authPolicyId()).isEqualTo(totp.id());
    }

    @Test
    void aDevicesOwnPolicyNeverDemandsLessThanItsProviders() {
        AuthPolicy totp = add("totp", usual.withSecondary(TOTP));
        AuthPolicy own = add("own", totp);
        giveToProvider(totp);
        assertThatThrownBy(() -> giveToLaptop(usual)).hasMessageContaining("demands less than 'totp'");

        giveToLaptop(own);
        commit(replace(AuthPolicies.TYPE, own, own.withSecondary(SecondFactors.NONE)));
        assertThat(laptop().authPolicyId()).isEqualTo(totp.id());
    }
}
