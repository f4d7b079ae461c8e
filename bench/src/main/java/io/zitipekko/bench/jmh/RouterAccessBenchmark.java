package io.zitipekko.bench.jmh;

import io.zitipekko.actors.model.entity.DeviceState;
import io.zitipekko.actors.model.entity.DeviceStateBuilder;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.router.datamodel.RouterDataModel;
import io.zitipekko.actors.router.datamodel.StreamedDataModel;
import io.zitipekko.transport.control.proto.edge.DataState;
import io.zitipekko.transport.control.proto.edge.DataState.Event;
import io.zitipekko.transport.control.proto.edge.DataState.ServicePolicyChange;
import io.zitipekko.transport.control.proto.edge.DataState.ServicePolicyRelatedEntityType;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Decides at a router whether an identity may dial a service. The model has 10,000 identities, 10,000 services and 1,000 policies, either without
 * posture checks or with three in each policy.
 */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(1)
public class RouterAccessBenchmark {
    private static final int ENTITIES = 10_000;
    private static final int POLICIES = 1_000;

    /** Number of identities that each policy joins with the same number of services. */
    @Param({"100", "5000"})
    public int joined;

    /** Whether policies require posture checks. */
    @Param({"false", "true"})
    public boolean guarded;

    private final RouterDataModel.Posture posture = new RouterDataModel.Posture(
            DeviceStateBuilder.builder()
                    .os(new DeviceState.RunningSystem("linux", "6.1.0", ""))
                    .macAddresses(List.of())
                    .processes(
                            Map.of("/usr/sbin/agent", new DeviceState.RunningProcess(true, "ab".repeat(64), List.of())))
                    .passedMfaAt(Instant.EPOCH)
                    .build(),
            Instant.EPOCH.plusSeconds(60));
    private final StreamedDataModel model = new StreamedDataModel();
    private final IdentityId[] identities = new IdentityId[ENTITIES];
    private final ServiceId[] services = new ServiceId[ENTITIES];
    private int next;

    @Setup
    public void prepare() {
        Random random = new Random(7);
        List<Event> events = new ArrayList<>();
        for (int i = 0; i < ENTITIES; i++) {
            identities[i] = new IdentityId("identity-" + i);
            services[i] = new ServiceId("service-" + i);
            events.add(event().setIdentity(DataState.Identity.newBuilder()
                            .setId(identities[i].value())
                            .setName("identity " + i))
                    .build());
            events.add(event().setService(DataState.Service.newBuilder()
                            .setId(services[i].value())
                            .setName("service " + i))
                    .build());
        }
        events.add(event().setPostureCheck(check("os")
                        .setOsList(DataState.PostureCheck.OsList.newBuilder()
                                .addOsList(DataState.PostureCheck.Os.newBuilder()
                                        .setOsType("Linux")
                                        .addOsVersions(">=5.4.0 <7.0.0"))))
                .build());
        events.add(event().setPostureCheck(check("agent")
                        .setProcess(DataState.PostureCheck.Process.newBuilder()
                                .setOsType("Linux")
                                .setPath("/usr/sbin/agent")
                                .addHashes("ab".repeat(64))))
                .build());
        events.add(event().setPostureCheck(check("mfa")
                        .setMfa(DataState.PostureCheck.Mfa.newBuilder().setTimeoutSeconds(3600)))
                .build());
        for (int p = 0; p < POLICIES; p++) {
            events.add(event().setServicePolicy(DataState.ServicePolicy.newBuilder()
                            .setId("policy-" + p)
                            .setPolicyType(
                                    p % 2 == 0 ? DataState.PolicyType.DIAL_POLICY : DataState.PolicyType.BIND_POLICY))
                    .build());
            events.add(members(p, ServicePolicyRelatedEntityType.RELATED_IDENTITY, "identity-", random));
            events.add(members(p, ServicePolicyRelatedEntityType.RELATED_SERVICE, "service-", random));
            if (guarded) {
                events.add(event().setServicePolicyChange(ServicePolicyChange.newBuilder()
                                .setPolicyId("policy-" + p)
                                .setRelatedEntityType(ServicePolicyRelatedEntityType.RELATED_POSTURE_CHECK)
                                .addAllRelatedEntityIds(List.of("os", "agent", "mfa"))
                                .setAdd(true))
                        .build());
            }
        }
        model.replace(DataState.newBuilder().addAllEvents(events).setEndIndex(1).build());
    }

    private Event members(int policy, ServicePolicyRelatedEntityType type, String prefix, Random random) {
        return event().setServicePolicyChange(ServicePolicyChange.newBuilder()
                        .setPolicyId("policy-" + policy)
                        .setRelatedEntityType(type)
                        .addAllRelatedEntityIds(IntStream.generate(() -> random.nextInt(ENTITIES))
                                .distinct()
                                .limit(joined)
                                .mapToObj(i -> prefix + i)
                                .toList())
                        .setAdd(true))
                .build();
    }

    private static DataState.PostureCheck.Builder check(String id) {
        return DataState.PostureCheck.newBuilder().setId(id).setName(id);
    }

    private static Event.Builder event() {
        return Event.newBuilder().setAction(DataState.Action.CREATE);
    }

    @Benchmark
    public RouterDataModel.Access mayDial() {
        next = next + 1 == ENTITIES ? 0 : next + 1;
        return model.access(identities[next], services[(next * 7 + 3) % ENTITIES], PolicyType.DIAL, posture);
    }
}
