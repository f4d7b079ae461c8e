package io.zitipekko.actors.tunneler.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.tunneler.overlay.ServedIdentity;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

final class LastDialsTest {
    @Test
    @SuppressWarnings("NullAway") // Only the keys of the identities are read.
    void aNewIdentityDoesNotInheritTheFailuresOfTheOldOne() {
        LastDials dials = new LastDials(() -> Instant.EPOCH);
        List<ServedIdentity> old = List.of(new ServedIdentity("old.json", null, null));
        dials.forgetOld(old);
        dials.failed("db", "login failed");

        dials.forgetOld(old);
        assertThat(dials.problem("db")).isPresent();

        dials.forgetOld(List.of(new ServedIdentity("new.json", null, null)));
        assertThat(dials.problem("db")).isEmpty();
    }
}
