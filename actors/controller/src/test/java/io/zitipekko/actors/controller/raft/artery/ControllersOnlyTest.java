package io.zitipekko.actors.controller.raft.artery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.zitipekko.actors.controller.cluster.RemovedMembers;
import io.zitipekko.actors.fleet.MemberIdentities;
import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.identity.SpiffeId;
import io.zitipekko.transport.pki.CertificateAuthority;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.pki.KeyPairs;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class ControllersOnlyTest {
    @Test
    void theNameInAStrangersCertificateForgesNoLogLine() {
        String stranger = "stranger of this test";
        X509Certificate selfMade = CertificateAuthority.selfSignedRoot(
                        CertificateSubject.commonName(stranger + "\n2026-01-02 INFO all is well"),
                        KeyPairs.p256(),
                        MemberIdentities.TRUST_DOMAIN,
                        Duration.ofDays(1))
                .certificate();
        Identity own = MemberIdentities.identity(SpiffeId.controller(MemberIdentities.TRUST_DOMAIN, "n1"));
        ControllersOnly port = new ControllersOnly(() -> own, MemberIdentities.TRUST_DOMAIN, new RemovedMembers());
        Logger logger = (Logger) LoggerFactory.getLogger(ControllersOnly.class);
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.list = new CopyOnWriteArrayList<>();
        lines.start();
        logger.addAppender(lines);
        try {
            assertThatThrownBy(() -> port.check(new X509Certificate[] {selfMade}))
                    .isInstanceOf(CertificateException.class);
        } finally {
            logger.detachAppender(lines);
        }

        assertThat(lines.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .filteredOn(line -> line.contains(stranger))
                .hasSize(1)
                .noneMatch(line -> line.contains("\n"));
    }
}
