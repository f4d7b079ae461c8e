package io.zitipekko.api.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Semantic;
import io.zitipekko.actors.model.entity.ServicePolicy;
import io.zitipekko.actors.model.id.ConfigId;
import io.zitipekko.actors.model.id.ServicePolicyId;
import io.zitipekko.actors.model.type.ServicePolicies;
import io.zitipekko.api.http.answer.ApiError;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** All services have the same host and target, so each overlaps each other. */
@Timeout(60)
final class AccessExportTest {
    private static final int SERVICES = 700;

    private final ExampleNetwork network = new ExampleNetwork();

    @BeforeEach
    void expose() {
        network.identity("host", "hosts");
        network.identity("laptop", "clients");
        ConfigId target =
                network.config("target", "host.v1", "{'protocol': 'tcp', 'address': '192.0.2.5', 'port': 80}");
        for (int i = 0; i < SERVICES; i++) {
            network.service("s" + i, i % 2 == 0 ? "even" : "odd", target);
        }
        allow(PolicyType.BIND, "#hosts", "#all");
    }

    private void allow(PolicyType type, String identities, String services) {
        network.add(
                ServicePolicies.TYPE,
                new ServicePolicy(
                        new ServicePolicyId(type.name()),
                        ExampleNetwork.META,
                        type.name(),
                        type,
                        Semantic.ANY_OF,
                        List.of(identities),
                        List.of(services),
                        List.of()));
    }

    private AccessExport.Page export() {
        return new AccessExport(network.snapshot(), Instant.EPOCH).after("");
    }

    @Test
    void whoeverDialsThemAllHasOneRowForEach() {
        allow(PolicyType.DIAL, "#clients", "#all");

        assertThat(export().rows()).hasSize(SERVICES);
    }

    @Test
    void aRowForEachPairIsRefusedPastTheLimit() {
        allow(PolicyType.DIAL, "#clients", "#even");

        assertThatThrownBy(this::export)
                .isInstanceOfSatisfying(
                        ApiError.class,
                        error -> assertThat(error.reason().toString())
                                .contains("'laptop' would have more than 100000 rows"));
    }
}
