package io.zitipekko.actors.model.type.people;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.SampleProviders;
import io.zitipekko.actors.model.entity.ExternalJwtSigner;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.type.ExternalJwtSigners;
import io.zitipekko.actors.model.writer.Draft;
import io.zitipekko.actors.model.writer.InMemoryModel;
import java.util.List;
import org.junit.jupiter.api.Test;

class SsoProvidersTest {
    private static final SsoProvider COMPANY = SampleProviders.named("company");

    private final Draft draft = new Draft(InMemoryModel.create().view());

    private ExternalJwtSigner signer() {
        return draft.entities().get(ExternalJwtSigners.TYPE, COMPANY.signerId()).orElseThrow();
    }

    @Test
    void theSignerFollowsItsProviderAndNothingElse() {
        draft.add(new Change.Put<>(SsoProviders.TYPE, COMPANY, null));
        draft.add(new Change.Put<>(SsoProviders.TYPE, COMPANY.withClientId("other"), COMPANY));

        assertThat(signer().audience()).isEqualTo("other");
        for (Change change : List.of(
                new Change.Put<>(ExternalJwtSigners.TYPE, signer().withIssuer("https://evil.test"), signer()),
                new Change.Delete(ExternalJwtSigners.TYPE, COMPANY.signerId()))) {
            assertThatThrownBy(() -> draft.add(change)).hasMessageContaining("system entity");
        }
        draft.add(new Change.Delete(SsoProviders.TYPE, COMPANY.id()));
        assertThat(draft.entities().get(ExternalJwtSigners.TYPE, COMPANY.signerId()))
                .isEmpty();
    }

    @Test
    void refusesSettingsThatWouldAdmitStrangers() {
        SsoProvider open = COMPANY.withDomains(List.of());
        assertThatThrownBy(() -> SsoProviders.check(open)).hasMessageContaining("say who may join");
        assertThatThrownBy(() -> SsoProviders.check(open.withAnyone(true).withPreset(SsoProvider.Preset.GOOGLE)))
                .hasMessageContaining("every Google account");
        draft.add(new Change.Put<>(SsoProviders.TYPE, COMPANY, null));
        assertThatThrownBy(() ->
                        draft.add(new Change.Put<>(SsoProviders.TYPE, COMPANY.withIssuer("https://b.test"), COMPANY)))
                .hasMessageContaining("cannot be changed");
    }
}
