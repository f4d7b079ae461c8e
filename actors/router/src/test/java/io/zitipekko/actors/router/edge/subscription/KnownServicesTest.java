package io.zitipekko.actors.router.edge.subscription;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.transport.edge.proto.ServiceChangeSet;
import io.zitipekko.transport.edge.proto.ServiceDef;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.roaringbitmap.RoaringBitmap;

class KnownServicesTest {
    private final KnownServices services = new KnownServices();

    private static ServiceChangeSet list(int from, int end) {
        ServiceChangeSet.Builder list = ServiceChangeSet.newBuilder();
        IntStream.range(from, end)
                .forEach(i -> list.addServices(ServiceDef.newBuilder().setId("s" + i)));
        return list.build();
    }

    @Test
    void servicesThatNoSdkKnowsAreForgotten() {
        services.of(list(10, 100));
        RoaringBitmap known = services.of(list(0, 10));

        services.keepOnly(known);

        assertThat(services.size()).isEqualTo(10);
        assertThat(services.among(List.of(new ServiceId("s3"), new ServiceId("s50")), known))
                .containsExactly(new ServiceId("s3"));
        RoaringBitmap later = services.of(list(200, 210));
        assertThat(RoaringBitmap.andCardinality(known, later)).isZero();
        assertThat(later.last()).isLessThan(20);
    }
}
