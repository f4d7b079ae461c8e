package io.zitipekko.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import io.zitipekko.junit.TestNetwork;
import io.zitipekko.junit.ZitiTest;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.context.TestContextManager;

/** Spring's own extension needs JUnit 6, so this test does that extension's part. */
final class ZitiTestIT {
    @ZitiTest(
            classes = SampleApplication.class,
            properties = {"ziti.service-name=shop", "ziti.id=/missing.json"})
    static final class ApplicationsTest {
        @Autowired
        TestNetwork network;

        @Autowired
        MeterRegistry metrics;
    }

    @Test
    void oneAnnotationHostsTheApplicationInMemory() throws Exception {
        ApplicationsTest test = new ApplicationsTest();
        TestContextManager spring = new TestContextManager(ApplicationsTest.class);
        spring.prepareTestInstance(test);
        try {
            HttpResponse<String> response = test.network
                    .identity("alice", "billing")
                    .httpClient()
                    .send(
                            HttpRequest.newBuilder(URI.create("http://shop.ziti/caller"))
                                    .build(),
                            HttpResponse.BodyHandlers.ofString());

            assertThat(response.body()).isEqualTo("alice, billing: true, admin: false");
            assertThat(test.metrics
                            .get("ziti.dials")
                            .tags("service", "shop", "side", "host")
                            .functionCounter()
                            .count())
                    .isOne();
        } finally {
            spring.getTestContext().markApplicationContextDirty(null);
        }
    }
}
