package io.zitipekko.actors.controller.enrollment;

import static io.zitipekko.actors.controller.enrollment.EnrollmentAssertions.SOURCE;
import static io.zitipekko.actors.controller.enrollment.EnrollmentAssertions.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.controller.enrollment.EnrollmentException.Code;
import io.zitipekko.actors.controller.enrollment.Enrollments.EnrolledRouter;
import io.zitipekko.actors.controller.login.NetworkCa;
import io.zitipekko.actors.controller.work.BoundedWork;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.writer.InMemoryModel;
import io.zitipekko.transport.pki.AlternativeNames;
import io.zitipekko.transport.pki.CertificateAuthority;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.pki.Csr;
import io.zitipekko.transport.pki.KeyPairs;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RouterRenewalsTest {
    private static final RouterId ROUTER = new RouterId("r1");
    private static final Instant START = Instant.parse("2030-01-01T00:00:00Z");

    private final InMemoryModel model = InMemoryModel.create();
    private final CertificateAuthority root = CertificateAuthority.selfSignedRoot(
            CertificateSubject.commonName("root"), KeyPairs.p256(), "test", Duration.ofDays(10), at(Duration.ZERO));

    @BeforeEach
    void router() {
        Change router = Samples.put(Samples.router(ROUTER.value(), false));
        model.propose(new Proposal(List.of(router), Proposal.Author.CONTROLLER))
                .toCompletableFuture()
                .join();
    }

    private static Clock at(Duration sinceStart) {
        return Clock.fixed(START.plus(sinceStart), ZoneOffset.UTC);
    }

    private EnrolledRouter renew(Duration sinceStart) {
        CertificateAuthority signer = new CertificateAuthority(root.chain(), root.key(), at(sinceStart));
        String csr = Csr.create(CertificateSubject.commonName(ROUTER.value()), AlternativeNames.NONE, KeyPairs.p256())
                .pem();
        return new RouterRenewals(
                        model,
                        new NetworkCa("test", root.chain(), signer, List.of()),
                        new BoundedWork(Runnable::run, 1, "signing"),
                        new RouterNames(List::of, "localhost:1280"),
                        at(sinceStart))
                .extend(ROUTER, csr, csr, false, SOURCE)
                .toCompletableFuture()
                .join();
    }

    @Test
    void inTheLastWeekOfTheAuthorityARouterWaitsBetweenRenewals() {
        Duration lastWeek = Duration.ofDays(4);
        renew(Duration.ofDays(1));
        renew(lastWeek);

        assertRefused(() -> renew(lastWeek.plusSeconds(1)), Code.SERVER_TOO_MANY_REQUESTS);

        assertThat(renew(lastWeek.plusMinutes(10))).isNotNull();
    }

    @Test
    void earlierARouterMayRenewAtAnyTime() {
        renew(Duration.ofDays(1));

        assertThat(renew(Duration.ofDays(1).plusSeconds(1))).isNotNull();
    }
}
