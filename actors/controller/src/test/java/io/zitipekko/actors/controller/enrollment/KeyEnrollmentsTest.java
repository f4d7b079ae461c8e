package io.zitipekko.actors.controller.enrollment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zitipekko.actors.controller.cluster.TestCluster;
import io.zitipekko.actors.controller.session.SessionWorld;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.EnrollmentKey;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.type.EnrollmentKeys;
import io.zitipekko.actors.model.type.Ephemeral;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.transport.pki.AlternativeNames;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.pki.Csr;
import io.zitipekko.transport.pki.KeyPairs;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

class KeyEnrollmentsTest {
    private static final TestCluster CLUSTER = new TestCluster("a", "b");
    private static final SessionWorld FIRST = new SessionWorld(Duration.ofMinutes(30), CLUSTER.of("a"));
    private static final SessionWorld SECOND = new SessionWorld(Duration.ofMinutes(30), CLUSTER.of("b"), FIRST);
    private static final String CSR = Csr.create(
                    CertificateSubject.commonName("any"), AlternativeNames.NONE, KeyPairs.p256())
            .pem();

    @AfterAll
    static void stop() {
        SECOND.close();
        FIRST.close();
    }

    /** Its secret is its name. */
    private static EnrollmentKey key(String name, int maxUses, long validSeconds) {
        EnrollmentKey key = Samples.enrollmentKey(name)
                .with()
                .maxUses(maxUses)
                .uses(0)
                .expiresAt(Instant.now().plusSeconds(validSeconds))
                .secretHash(KeyEnrollments.hash(name))
                .build();
        FIRST.put(Samples.put(EnrollmentKeys.TYPE, key));
        return key;
    }

    private static CompletableFuture<Identity> enroll(SessionWorld at, String secret, String host) {
        return at.sessions
                .enrollments()
                .enrollOtt(secret, host, CSR, false, false, new Proposal.Source("rest", "edge", "", "", ""))
                .thenApply(enrolled -> at.model
                        .view()
                        .get(Identities.TYPE, enrolled.identityId())
                        .orElseThrow())
                .toCompletableFuture();
    }

    @Test
    void machinesThatEnrollAtOnceAtTwoControllersUseAKeyExactlyUpToItsLimit() {
        EnrollmentKey key = key("many", 50, 600);

        List<CompletableFuture<String>> results = IntStream.range(0, 80)
                .mapToObj(i -> enroll(i % 2 == 0 ? FIRST : SECOND, "many", "same")
                        .handle((identity, failure) -> failure == null ? identity.name() : failure.getMessage()))
                .toList();

        List<String> answers = results.stream().map(CompletableFuture::join).toList();
        assertThat(answers)
                .filteredOn(answer -> answer.startsWith("many-same-"))
                .hasSize(50)
                .doesNotHaveDuplicates();
        assertThat(answers).filteredOn(answer -> answer.contains("is used up")).hasSize(30);
        assertThat(FIRST.model.view().get(EnrollmentKeys.TYPE, key.id())).contains(key.withUses(50));
    }

    @Test
    void aClaimedHostNameSelectsNeitherAnIdentityNorARole() {
        key("ci", 9, 600);
        FIRST.put(Samples.put(Samples.identity("db1", "ci-db1", new String[] {"databases"})));

        Identity plain = enroll(FIRST, "ci", "DB1.example.net").join();
        Identity odd =
                enroll(FIRST, "ci", "#all\n@\u001b[2J" + "x".repeat(5000)).join();

        assertThat(plain.name()).matches("ci-db1-[0-9a-f]{8}");
        assertThat(odd.name()).matches("ci-all2jx{1,63}-[0-9a-f]{8}");
        assertThat(plain.roleAttributes()).containsExactly("ci");
        assertThat(Ephemeral.timeout(plain)).contains(Duration.ofHours(1));
    }

    @Test
    void anExpiredOrDeletedKeyEnrollsNobodyAndNeitherDoesAStoredHash() {
        key("old", 9, -1);
        key("gone", 9, 600);
        FIRST.delete(EnrollmentKeys.TYPE, "gone");
        String stored = key("stored", 9, 600).secretHash();

        assertThatThrownBy(enroll(FIRST, "old", "")::join).hasMessageContaining("key expired");
        assertThatThrownBy(enroll(FIRST, "gone", "")::join).hasMessageContaining("token is not valid");
        assertThatThrownBy(enroll(FIRST, stored, "")::join).hasMessageContaining("token is not valid");
    }
}
