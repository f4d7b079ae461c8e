package io.zitipekko.actors.tunneler.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.tunneler.config.HealthCheck;
import io.zitipekko.actors.tunneler.config.HealthCheck.Action;
import io.zitipekko.actors.tunneler.config.HealthCheck.ChangeCost;
import io.zitipekko.actors.tunneler.config.HealthCheck.Effect;
import io.zitipekko.actors.tunneler.config.HealthCheck.MarkHealthy;
import io.zitipekko.actors.tunneler.config.HealthCheck.MarkUnhealthy;
import io.zitipekko.actors.tunneler.config.HealthCheck.SendEvent;
import io.zitipekko.actors.tunneler.config.HealthCheck.Trigger;
import io.zitipekko.actors.tunneler.overlay.Precedence;
import io.zitipekko.actors.tunneler.overlay.Rank;
import io.zitipekko.transport.address.TransportAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

final class VerdictsTest {
    private final Verdicts verdicts = new Verdicts(new Rank(100, Precedence.REQUIRED));
    private final Verdicts.Row row = new Verdicts.Row();
    private Instant now = Instant.EPOCH;

    private static Action on(Trigger trigger, int events, Duration duration, Effect effect) {
        return new Action(trigger, events, duration, effect);
    }

    private boolean result(boolean passed, Action... actions) {
        now = now.plusSeconds(1);
        row.add(passed, now);
        return verdicts.judge(
                new HealthCheck(
                        new HealthCheck.Port(TransportAddress.parse("tcp:localhost:1")),
                        Duration.ofSeconds(1),
                        Duration.ofSeconds(1),
                        List.of(actions)),
                row,
                now);
    }

    private void ranks(int cost, Precedence precedence) {
        assertThat(verdicts.rank()).isEqualTo(new Rank(cost, precedence));
    }

    @Test
    void failuresMakeATerminatorDearerAndThenALastResort() {
        Action[] actions = {
            on(Trigger.FAIL, 3, Duration.ZERO, new MarkUnhealthy()),
            on(Trigger.FAIL, 0, Duration.ZERO, new ChangeCost(10)),
            on(Trigger.PASS, 2, Duration.ZERO, new MarkHealthy()),
            on(Trigger.PASS, 0, Duration.ZERO, new ChangeCost(-20))
        };

        result(false, actions);
        ranks(110, Precedence.REQUIRED);
        result(false, actions);
        result(false, actions);
        ranks(130, Precedence.FAILED);
        result(false, actions);
        ranks(130, Precedence.FAILED);
        result(true, actions);
        ranks(110, Precedence.FAILED);
        result(true, actions);
        ranks(100, Precedence.REQUIRED);
        result(true, actions);
        ranks(100, Precedence.REQUIRED);
    }

    @Test
    void anActionWaitsForItsDuration() {
        Action action = on(Trigger.FAIL, 0, Duration.ofSeconds(2), new MarkUnhealthy());

        result(false, action);
        result(false, action);
        ranks(100, Precedence.REQUIRED);
        result(false, action);
        ranks(100, Precedence.FAILED);
    }

    @Test
    void onlyTheFirstResultOfItsKindIsAChange() {
        Action action = on(Trigger.CHANGE, 0, Duration.ZERO, new SendEvent());

        assertThat(result(false, action)).isTrue();
        assertThat(result(false, action)).isFalse();
        assertThat(result(true, action)).isTrue();
    }
}
