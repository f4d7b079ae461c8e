package io.zitipekko.transport.channel.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.transport.channel.ChannelKind;
import io.zitipekko.transport.channel.Lane;
import io.zitipekko.transport.channel.hello.UnderlayInfo;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class UnderlaySetTest {
    private final List<String> woken = new ArrayList<>();

    private record Idle(UnderlayInfo info, boolean isLight, List<String> woken) implements Underlay {
        @Override
        public boolean tryWake() {
            return woken.add(info.type());
        }

        @Override
        public void resume() {
            throw new UnsupportedOperationException();
        }

        @Override
        public void shutDown(String reason) {
            throw new UnsupportedOperationException();
        }
    }

    private void acknowledge(ChannelKind kind, boolean lightData) {
        UnderlaySet.empty(kind, true)
                .with(new Idle(new UnderlayInfo(1, kind.firstType(), null), lightData, woken))
                .with(new Idle(new UnderlayInfo(2, kind.highType(), null), true, woken))
                .wake(Lane.HIGH);
    }

    @Test
    void anAcknowledgementJoinsLightTrafficOnALink() {
        acknowledge(ChannelKind.LINK, true);

        assertThat(woken).containsExactly("link.default");
    }

    @Test
    void anAcknowledgementAvoidsBulkData() {
        acknowledge(ChannelKind.LINK, false);

        assertThat(woken).containsExactly("link.ack");
    }

    @Test
    void aControlChannelKeepsItsLanesApart() {
        acknowledge(ChannelKind.CONTROL, true);

        assertThat(woken).containsExactly("ctrl.high");
    }
}
