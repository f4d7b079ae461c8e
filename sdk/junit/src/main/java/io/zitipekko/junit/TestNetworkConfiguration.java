package io.zitipekko.junit;

import io.zitipekko.sdk.socket.ZitiSockets;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/** The starter uses these sockets instead of logging in. */
@TestConfiguration(proxyBeanMethods = false)
class TestNetworkConfiguration {
    @Bean
    TestNetwork zitiTestNetwork(Environment environment) {
        TestNetwork network = new TestNetwork();
        String service = environment.getProperty("ziti.service-name");
        return service == null ? network : network.service(service);
    }

    @Bean
    ZitiSockets zitiTestSockets(TestNetwork network) {
        return network.identity("application").sockets();
    }
}
