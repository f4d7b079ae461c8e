package io.zitipekko.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.pekko.http.javadsl.model.HttpEntity;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.junit.jupiter.api.Test;

class WaitingApiTest {
    @Test
    void saysThatAnotherControllerMayGetTheChange() {
        HttpResponse refusal = WaitingApi.refusal("it is waiting for quorum, a majority");

        assertThat(refusal.status().intValue()).isEqualTo(503);
        assertThat(((HttpEntity.Strict) refusal.entity()).getData().utf8String())
                .contains(
                        "it is waiting for quorum, a majority",
                        "nothing was changed",
                        "\"reason\":{\"code\":\"NOTHING_CHANGED\"");
    }
}
