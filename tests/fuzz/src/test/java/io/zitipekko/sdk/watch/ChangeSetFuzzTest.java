package io.zitipekko.sdk.watch;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.zitipekko.fuzz.Bounds;
import io.zitipekko.transport.edge.proto.ChangeOp;
import io.zitipekko.transport.edge.proto.PolicyDef;
import io.zitipekko.transport.edge.proto.ServiceChangeSet;
import io.zitipekko.transport.edge.proto.ServiceDef;
import java.util.stream.Stream;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.params.provider.MethodSource;

/** The services that a router pushes to an SDK. */
class ChangeSetFuzzTest {
    static Stream<byte[]> messages() {
        return Stream.of(ServiceChangeSet.newBuilder()
                .setIndex(7)
                .setPreviousIndex(-1)
                .addServices(ServiceDef.newBuilder().setId("a").setName("echo").addPolicyIds("p"))
                .addServices(ServiceDef.newBuilder().setId("b").setOp(ChangeOp.REMOVED))
                .addPolicies(PolicyDef.newBuilder().setId("p"))
                .build()
                .toByteArray());
    }

    @MethodSource("messages")
    @FuzzTest
    void aChangeSetIsRefusedOrApplied(byte[] bytes) {
        Bounds.hold(bytes.length, () -> {
            try {
                new PushedState().apply(ChangeSet.of(ByteString.fromArrayUnsafe(bytes)));
            } catch (IllegalArgumentException refused) {
                assertThat(refused.getMessage()).contains("change set");
            }
        });
    }
}
