package io.zitipekko.node.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.model.entity.Ca;
import io.zitipekko.actors.model.entity.CaBuilder;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.id.CaId;
import io.zitipekko.config.ControllerConfig;
import io.zitipekko.config.ControllerConfigReader;
import io.zitipekko.local.NetworkHome;
import io.zitipekko.transport.address.FreePorts;
import io.zitipekko.transport.identity.CertificateNames;
import io.zitipekko.transport.identity.Fingerprint;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.pki.CertificateAuthority;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.pki.KeyPairs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The certificate of a new controller is good for a year, and its authority for ten. */
class ControllerCertificatesTest {
    @TempDir
    Path folder;

    private final List<String> log = new ArrayList<>();
    private final List<Ca> thirdParties = new ArrayList<>();
    private ControllerConfig file;

    @BeforeEach
    void network() {
        NetworkHome home = new NetworkHome(folder, FreePorts.neighbors(2), 1);
        home.prepare();
        file = ControllerConfigReader.read(home.controllerFile());
    }

    private ControllerCertificates after(int days) {
        return new ControllerCertificates(
                file, () -> thirdParties, Clock.offset(Clock.systemUTC(), Duration.ofDays(days)), log::add);
    }

    private X509Certificate serving() {
        return file.settings().identity().get().serverChains().get(0).leaf();
    }

    @Test
    void renewsTheControllersCertificateInTheLastThirdOfItsLifetime() {
        X509Certificate old = serving();
        after(240).look();
        assertThat(serving()).isEqualTo(old);

        after(280).look();

        assertThat(serving().getPublicKey()).isEqualTo(old.getPublicKey());
        assertThat(CertificateNames.hosts(serving())).isEqualTo(CertificateNames.hosts(old));
        assertThat(serving().getNotAfter().toInstant()).isAfter(Instant.now().plus(Duration.ofDays(640)));
        assertThat(after(280).remaining()).isGreaterThan(Duration.ofDays(360));
        assertThat(log).isEmpty();
    }

    @Test
    void aRenewedCertificateIsValidForDevicesWithALateClock() {
        after(280).look();

        assertThat(serving().getNotBefore().toInstant()).isBefore(Instant.now().plus(Duration.ofDays(279)));
    }

    @ParameterizedTest
    @ValueSource(ints = {400, 3500})
    void replacesACertificateThatItMadeWhileItsClockWasAhead(int days) throws CertificateException {
        after(days).look();
        assertThat(serving().getNotBefore().toInstant()).isAfter(Instant.now());

        after(0).look();

        serving().checkValidity();
        assertThat(log).isEmpty();
    }

    @Test
    void warnsAndRenewsNothingWhileItsClockIsEarlierThanTheAuthority() {
        X509Certificate old = serving();

        after(-400).look();

        assertThat(serving()).isEqualTo(old);
        assertThat(log)
                .singleElement()
                .asString()
                .startsWith("controller certificate 'ctrl1' is not valid before ")
                .contains("clock");
    }

    @Test
    void renewsNothingWithoutTheKeyOfTheAuthority() throws IOException {
        X509Certificate old = serving();
        Files.delete(authorityKey());

        after(350).look();

        assertThat(serving()).isEqualTo(old);
        assertThat(log).singleElement().asString().startsWith("controller certificate 'ctrl1' expires at ");
    }

    private Path authorityKey() {
        return folder.resolve("pki/intermediate-ca/keys/intermediate-ca.key");
    }

    @Test
    void warnsWhenItCannotRenewTheControllersCertificate() throws IOException {
        Files.writeString(authorityKey(), "no key");
        after(240).look();
        assertThat(log).isEmpty();

        ControllerCertificates late = after(350);
        late.look();
        late.look();

        assertThat(log)
                .singleElement()
                .asString()
                .contains(
                        "this controller cannot renew its certificate "
                                + file.certificates().get(0) + ": ",
                        "controller certificate 'ctrl1' expires at ",
                        "; renew it with '",
                        "pki renew " + file.certificates().get(0));
        assertThat(late.remaining()).isBetween(Duration.ofDays(14), Duration.ofDays(15));
    }

    @Test
    void warnsInTheLastMonthOfAThirdPartysAuthority() {
        thirdParties.add(authority("partner", Duration.ofDays(200), true));
        thirdParties.add(authority("disabled", Duration.ofDays(200), false));
        after(165).look();
        assertThat(log).isEmpty();

        after(190).look();

        assertThat(log)
                .singleElement()
                .asString()
                .startsWith("third-party CA 'partner' expires at ")
                .doesNotContain("disabled");
    }

    private static Ca authority(String name, Duration lifetime, boolean admitsLogIn) {
        X509Certificate certificate = CertificateAuthority.selfSignedRoot(
                        CertificateSubject.commonName(name), KeyPairs.p256(), "other", lifetime)
                .certificate();
        return CaBuilder.builder()
                .id(new CaId(name))
                .meta(Entity.Meta.created(Instant.now(), Map.of()))
                .name(name)
                .fingerprint(Fingerprint.of(certificate))
                .certPem(Pem.write(certificate))
                .verified(true)
                .verificationToken("token")
                .authEnabled(admitsLogIn)
                .identityNameFormat(Ca.DEFAULT_NAME_FORMAT)
                .build();
    }

    @Test
    void warnsOfTheSigningAuthorityBeforeIdentitiesRenewTheirCertificates() {
        after(3500).look();
        assertThat(log).isEmpty();

        after(3600).look();

        assertThat(log).singleElement().asString().startsWith("signing CA '").contains("signingCert");
    }

    @Test
    void saysThatACertificateOrTheAuthorityHasEnded() {
        after(3660).look();

        assertThat(log)
                .singleElement()
                .asString()
                .contains("controller certificate 'ctrl1' expired at ", "; signing CA '", "signingCert");
    }
}
