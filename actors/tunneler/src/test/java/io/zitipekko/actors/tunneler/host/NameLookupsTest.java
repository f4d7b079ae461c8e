package io.zitipekko.actors.tunneler.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.bodies.destination.ExceptedTargets;
import io.zitipekko.bodies.destination.HostTarget;
import io.zitipekko.bodies.destination.Target;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class NameLookupsTest {
    private static List<String> answered(String to, String... excepted) {
        HostTarget target = HostTarget.read(
                Target.parse(to).hostConfig(), ExceptedTargets.read(ExceptedTargets.config(List.of(excepted))));
        return Stream.of("corp", "a.corp", "b.corp", "acorp", "10.0.0.1", "10.0.0.2", "10.0.1.1")
                .filter(host -> NameLookups.allows(target, host))
                .toList();
    }

    @Test
    void clientsLearnOnlyTheRecordsOfWhatTheyMayDial() {
        assertThat(answered("*.corp:80,443", "a.corp", "b.corp:80")).containsExactly("corp", "b.corp");
        assertThat(answered("10.0.0.0/24", "10.0.0.2")).containsExactly("10.0.0.1");
        assertThat(answered("a.corp:443")).containsExactly("a.corp");
    }
}
