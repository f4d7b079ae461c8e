package io.zitipekko.actors.model.type.people;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.SampleProviders;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.AuthPolicy;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.Authenticators;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.writer.Draft;
import io.zitipekko.actors.model.writer.InMemoryModel;
import java.time.Instant;
import org.junit.jupiter.api.Test;

final class DefaultPasswordTest {
    private static final Identity ADMIN = Samples.administrator("admin");
    private static final SsoProvider PLAIN = SampleProviders.named("company");
    private static final SsoProvider ADMINISTERING = PLAIN.withAdminGroup("admins");
    private static final Instant LATER = Instant.ofEpochSecond(Samples.THEN.getEpochSecond() + 86_400);

    private ModelView view = InMemoryModel.create().view();

    private void assume(Change change) {
        view = Draft.assuming(view, change);
    }

    @Test
    void onlyTheDefaultAdministratorsIsOffAndOnlyWithAnAdminGroup() {
        assume(Samples.put(SsoProviders.TYPE, PLAIN));
        assertThat(DefaultPassword.isRefused(view, ADMIN, LATER)).isFalse();
        assertThat(DefaultPassword.end(view, ADMIN, LATER)).isEqualTo(Instant.MAX);

        assume(Samples.put(SsoProviders.TYPE, ADMINISTERING));

        assertThat(DefaultPassword.isRefused(view, ADMIN, Samples.THEN)).isTrue();
        assertThat(DefaultPassword.end(view, ADMIN, LATER)).isEqualTo(Samples.THEN.plusSeconds(3600));
        assertThat(DefaultPassword.isRefused(view, ADMIN.withDefaultAdmin(false), LATER))
                .isFalse();
    }

    @Test
    void aRequiredSignerIsASecondFactor() {
        AuthPolicy usual = view.get(AuthPolicies.TYPE, AuthPolicies.DEFAULT).orElseThrow();
        assume(Samples.put(SsoProviders.TYPE, ADMINISTERING));

        assume(Samples.put(
                AuthPolicies.TYPE, usual.withSecondary(new AuthPolicy.SecondFactors(false, PLAIN.signerId()))));

        assertThat(DefaultPassword.isOff(view, ADMIN)).isFalse();
    }

    @Test
    void aResetCountsForTheHourAfterIt() {
        assume(Samples.put(SsoProviders.TYPE, ADMINISTERING));

        assume(Samples.put(
                Authenticators.TYPE, DefaultPassword.afterReset(Samples.password("p", "admin", "admin"), LATER)));

        assertThat(DefaultPassword.isRefused(view, ADMIN, LATER.minusSeconds(1)))
                .isTrue();
        assertThat(DefaultPassword.isRefused(view, ADMIN, LATER)).isFalse();
        assertThat(DefaultPassword.isRefused(view, ADMIN, LATER.plusSeconds(3599)))
                .isFalse();
        assertThat(DefaultPassword.isRefused(view, ADMIN, LATER.plusSeconds(3600)))
                .isTrue();
        assertThat(DefaultPassword.end(view, ADMIN, LATER)).isEqualTo(LATER.plusSeconds(3600));
    }

    @Test
    void theHourOfItsSessionsBeginsWithTheFirstAdminGroup() {
        SsoProvider first =
                DefaultPassword.remembering(ADMINISTERING.withMeta(PLAIN.meta().touched(LATER)), PLAIN);
        SsoProvider renamed = DefaultPassword.remembering(
                ADMINISTERING.withAdminGroup("root").withMeta(PLAIN.meta().touched(LATER.plusSeconds(60))), first);

        assume(Samples.put(SsoProviders.TYPE, renamed));

        assertThat(DefaultPassword.end(view, ADMIN, LATER)).isEqualTo(LATER.plusSeconds(3600));
        assertThat(DefaultPassword.remembering(renamed.withAdminGroup(null), renamed)
                        .meta()
                        .tags())
                .isEqualTo(PLAIN.meta().tags());
    }

    @Test
    void theNoticeIsOnlyForAnAdminGroupThatTurnsAPasswordOff() {
        assume(Samples.put(Identities.TYPE, Samples.identity("other")));
        assertThat(DefaultPassword.notice(view, ADMINISTERING)).isEmpty();

        assume(Samples.put(Identities.TYPE, ADMIN));

        assertThat(DefaultPassword.notice(view, PLAIN)).isEmpty();
        assertThat(DefaultPassword.notice(view, ADMINISTERING).orElseThrow()).contains("reset-password");
    }
}
