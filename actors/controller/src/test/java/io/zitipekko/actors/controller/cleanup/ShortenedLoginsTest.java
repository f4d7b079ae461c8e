package io.zitipekko.actors.controller.cleanup;

import static io.zitipekko.actors.model.Samples.THEN;
import static io.zitipekko.actors.model.Samples.put;
import static io.zitipekko.actors.model.Samples.replace;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.ModelException;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.SampleProviders;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.Device;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Revocations;
import io.zitipekko.actors.model.type.people.BrowserDevices;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.people.SsoProviders;
import io.zitipekko.actors.model.writer.InMemoryModel;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Ann's laptop and her browser have logged in for a week, and tokens last a day. */
final class ShortenedLoginsTest {
    private static final SsoProvider COMPANY = SampleProviders.named("company");
    private static final Person ANN = Samples.person("ann");
    private static final Instant END = THEN.plusSeconds(3600);

    private final InMemoryModel model = InMemoryModel.create();
    private final ShortenedLogins logins = new ShortenedLogins(Duration.ofDays(1));

    @BeforeEach
    void start() {
        commit(put(SsoProviders.TYPE, COMPANY), put(People.TYPE, ANN));
        commit(Devices.create(ANN, new IdentityId("laptop"), "laptop", AuthPolicies.DEFAULT, THEN, THEN));
        commit(BrowserDevices.login(model.view(), ANN, COMPANY, new IdentityId("browser"), THEN, THEN));
    }

    private void commit(Change... changes) {
        commit(List.of(changes));
    }

    private void commit(List<Change> changes) {
        model.propose(new Proposal(changes, Proposal.Author.CONTROLLER))
                .toCompletableFuture()
                .join();
    }

    private void shortenToAnHourAt(Instant now) {
        commit(replace(
                SsoProviders.TYPE,
                COMPANY,
                COMPANY.withLoginPeriodSeconds(3600).withMeta(COMPANY.meta().touched(now))));
    }

    private List<Change> due(Instant now) {
        return logins.due(model.view(), now).toList();
    }

    @Test
    void aDevicesTokensAreRevokedOnceAtItsNewEnd() {
        assertThat(due(END)).isEmpty();
        shortenToAnHourAt(THEN.plusSeconds(60));
        assertThat(due(END.minusSeconds(1))).isEmpty();

        List<Change> changes = due(END);
        assertThat(due(END)).as("until the changes are committed").isEqualTo(changes);
        commit(changes);

        assertThat(model.view().all(Revocations.TYPE))
                .map(revocation -> revocation.id().value())
                .containsExactly("laptop");
        assertThat(due(END.plusSeconds(1))).isEmpty();
    }

    @Test
    void anEarlierRevocationDoesNotCoverTheTokensThatFollowedIt() {
        commit(Revocations.ofIdentity(
                model.view().get(Identities.TYPE, new IdentityId("laptop")).orElseThrow(), THEN, model.view()));
        shortenToAnHourAt(THEN.plusSeconds(60));

        assertThat(due(END)).isNotEmpty();
    }

    @Test
    void aRenewalAvertsARevocationThatIsUnderWay() {
        shortenToAnHourAt(END);
        List<Change> changes = due(END);
        Device laptop = model.view().get(Devices.TYPE, new IdentityId("laptop")).orElseThrow();
        commit(replace(Devices.TYPE, laptop, laptop.withLastLogin(END)));

        assertThatThrownBy(() -> commit(changes)).hasCauseInstanceOf(ModelException.class);
        assertThat(due(END)).isEmpty();
    }

    @Test
    void nothingIsRevokedOnceAllEarlierTokensHaveExpired() {
        shortenToAnHourAt(END);

        assertThat(due(END.plus(Duration.ofDays(1)))).isNotEmpty();
        assertThat(due(END.plus(Duration.ofDays(1)).plusSeconds(1))).isEmpty();
    }
}
