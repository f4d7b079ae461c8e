package io.zitipekko.sdk.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.sdk.auth.EdgeRouterDetail;
import io.zitipekko.transport.address.TransportAddress;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class RouterListenersTest {
    private static EdgeRouterDetail router(String name, boolean trusted) {
        return new EdgeRouterDetail(name, true, Optional.of(TransportAddress.parse("tls:localhost:3022")), trusted);
    }

    @Test
    void aHostReturnsToATrustedRouterAlthoughOthersHaveTakenItsPlace() {
        EdgeRouterDetail trusted = router("server", true);
        List<EdgeRouterDetail> all = List.of(trusted, router("a", false), router("b", false));
        RouterListeners listeners = new RouterListeners(1);
        assertThat(listeners.take(all, _ -> true)).containsExactly(trusted);
        listeners.failed(trusted);
        assertThat(listeners.takeUntried(all)).containsExactly(all.get(1));

        assertThat(listeners.take(all, _ -> true)).containsExactly(trusted);
        assertThat(listeners.take(all, _ -> true)).isEmpty();
    }
}
