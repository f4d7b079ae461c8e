package io.zitipekko.transport.control;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class OwnerLimitTest {
    /** These are the texts that released hosts send. */
    @Test
    void theRefusalsOfALimitKeepTheirWordsAndNameTheirOption() {
        String ssh = "the Unix user root is outside the machine's limits: it needs --allow-ssh root";
        String nothing = "the machine hosts nothing without --allow-target HOST:PORT, because it is a person's device";
        String malformed = "the server has a malformed address, which no --allow-target can cover";

        assertThat(OwnerLimit.SSH.refusal("the Unix user root", "root")).isEqualTo(ssh);
        assertThat(OwnerLimit.hostsNothing("it is a person's device")).isEqualTo(nothing);
        assertThat(OwnerLimit.malformedTarget("the server")).isEqualTo(malformed);
        assertThat(OwnerLimit.in("dial failed: " + ssh)).contains(OwnerLimit.SSH);
        assertThat(OwnerLimit.in(nothing)).contains(OwnerLimit.TARGET);
        assertThat(OwnerLimit.in(malformed)).contains(OwnerLimit.TARGET);
    }

    @Test
    void aFailureThatOnlyQuotesAnOptionIsNoLimit() {
        assertThat(OwnerLimit.in("cannot connect to --allow-target.example.com:80"))
                .isEmpty();
        assertThat(OwnerLimit.in(new OwnerLimit("--allow-x;reboot").refusal("it", "1")))
                .isEmpty();
    }
}
