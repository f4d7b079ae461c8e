package io.zitipekko.actors.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class AbsenceTest {
    private static final List<String> DISPUTE = List.of("net1:6310");

    private final List<String> warnings = new ArrayList<>();
    private final Absence absence = new Absence(new FleetPort("member", 6400, Optional.empty()), warnings::add);
    private long nanos;

    @Test
    void aNodeThatIsRemovedInADisputeWaitsAndNamesThePorts() {
        lookAfter(1, List.of());
        lookAfter(1, DISPUTE);

        assertThat(absence.ended()).isTrue();
        assertThat(warnings).singleElement().asString().contains("net1:6310", "member:6400", "firewalls");
    }

    @Test
    void aNodeThatWasPausedRejoinsAtOnceAndBlamesNoFirewall() {
        look(30, List.of());
        lookAfter(30, List.of());
        look(3, DISPUTE);

        assertThat(absence.ended()).isFalse();
        assertThat(warnings).isEmpty();
        assertThat(absence.reason()).isEmpty();
    }

    @Test
    void aPauseExcusesOnlyOneRemoval() {
        lookAfter(1, List.of());
        lookAfter(30, DISPUTE);
        assertThat(absence.ended()).isFalse();

        lookAfter(60, DISPUTE);

        assertThat(absence.ended()).isTrue();
    }

    @Test
    void aPauseIsForgottenOnceTheNodeHasSettled() {
        lookAfter(1, List.of());
        lookAfter(6, List.of());
        look(25, List.of());
        lookAfter(1, DISPUTE);

        assertThat(absence.ended()).isTrue();
    }

    private void look(int times, List<String> opponents) {
        for (int i = 0; i < times; i++) {
            lookAfter(1, opponents);
        }
    }

    private void lookAfter(int seconds, List<String> opponents) {
        nanos += Duration.ofSeconds(seconds).toNanos();
        absence.look(opponents, nanos);
    }
}
