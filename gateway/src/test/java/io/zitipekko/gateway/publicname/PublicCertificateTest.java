package io.zitipekko.gateway.publicname;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.zitipekko.actors.controller.cluster.ControllerCluster;
import io.zitipekko.actors.controller.cluster.MemoryCluster;
import io.zitipekko.actors.controller.settings.GatewaySettings;
import io.zitipekko.actors.controller.settings.PublicName;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.type.web.KeyReplacements;
import io.zitipekko.actors.model.type.web.KeyReplacements.Keys;
import io.zitipekko.actors.model.type.web.WebDomain;
import io.zitipekko.actors.model.writer.InMemoryModel;
import io.zitipekko.overlay.TestClock;
import io.zitipekko.transport.address.HostPort;
import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.identity.TestPki;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.pki.AlternativeNames;
import io.zitipekko.transport.pki.CertificateAuthority;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.pki.KeyPairs;
import io.zitipekko.transport.tls.listener.ClientAuth;
import io.zitipekko.transport.tls.listener.TlsServerProtocol;
import io.zitipekko.transport.tls.listener.TlsVersions;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.apache.pekko.stream.javadsl.Flow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** When certificates are ordered and replaced. {@code tests/system/acme.sh} tests the protocol, with a real ACME server. */
final class PublicCertificateTest {
    private static final String HOST = "net.example.com";
    private static final TestPki PKI = new TestPki("public");
    private static final PublicName.Acme STAGING = acme("https://staging.invalid/dir");

    @TempDir
    Path folder;

    private final TestClock clock = new TestClock();
    private final Instant start = clock.instant();
    /** The time of each order, since the start. */
    private final List<Duration> orders = new ArrayList<>();

    private Optional<Issuer.Window> window = Optional.empty();
    private Optional<IOException> orderFails = Optional.empty();
    private Optional<IOException> windowFails = Optional.empty();
    private String issuedFor = HOST;
    /** Of the keys, as far as each member knows. */
    private final Map<String, Long> generations = new ConcurrentHashMap<>();

    /** What the CA was asked to end. */
    private final List<Object> ended = new ArrayList<>();

    private final InMemoryModel model = InMemoryModel.create();

    private final Revoker revoker = new Revoker() {
        @Override
        public void revoke(X509Certificate certificate, KeyPair keys) throws IOException {
            end(certificate);
        }

        @Override
        public boolean revokeAs(KeyPair account, X509Certificate certificate) {
            return false;
        }

        @Override
        public void close(KeyPair account) throws IOException {
            end(account.getPublic());
        }

        private void end(Object what) throws IOException {
            if (orderFails.isPresent()) {
                throw orderFails.get();
            }
            ended.add(what);
        }
    };

    private final Issuer issuer = new Issuer() {
        @Override
        public Optional<Window> window(X509Certificate certificate) throws IOException {
            if (windowFails.isPresent()) {
                throw windowFails.get();
            }
            return window;
        }

        @Override
        public List<X509Certificate> issue(KeyPair keys, Optional<X509Certificate> replaced) throws IOException {
            orders.add(Duration.between(start, clock.instant()));
            if (orderFails.isPresent()) {
                throw orderFails.get();
            }
            return chain(keys);
        }
    };

    private static PublicName.Acme acme(String directory) {
        return new PublicName.Acme(URI.create(directory), Optional.empty(), Optional.empty());
    }

    private List<X509Certificate> chain(KeyPair keys) {
        CertificateAuthority ca = new CertificateAuthority(PKI.intermediate.chain(), PKI.intermediate.key(), clock);
        return ca.presented(ca.issueServer(
                CertificateSubject.of("leaf", keys.getPublic(), AlternativeNames.hosts(List.of(issuedFor), List.of())),
                Duration.ofDays(90)));
    }

    private AcmeCertificate started(PublicName.Acme settings) {
        return new AcmeCertificate(HOST, settings, folder, issuer, () -> 0, clock);
    }

    private void runUntil(Duration end, AcmeCertificate certificate) throws InterruptedException {
        while (clock.instant().isBefore(start.plus(end))) {
            clock.advance(certificate.look());
        }
    }

    private SharedCertificate member(MemoryCluster cluster, String id) {
        return new SharedCertificate(
                new AcmeCertificate(
                        HOST, STAGING, folder.resolve(id), issuer, () -> generations.getOrDefault(id, 0L), clock),
                new SharedCertificate.Inbox(cluster.join(id)),
                clock,
                () -> {});
    }

    private static void lookUntil(BooleanSupplier done, SharedCertificate... members) {
        await().pollInSameThread().atMost(Duration.ofSeconds(30)).until(() -> {
            for (SharedCertificate member : members) {
                member.look();
            }
            return done.getAsBoolean();
        });
    }

    private static List<X509Certificate> served(PublicCertificate certificate) {
        return certificate.current().map(Identity::clientChain).orElse(List.of());
    }

    @Test
    void aClusterOrdersOnceAlsoWhenItsMembersChangeAndASurvivorRenews() {
        try (MemoryCluster cluster = new MemoryCluster()) {
            SharedCertificate b = member(cluster, "b");
            SharedCertificate c = member(cluster, "c");
            lookUntil(() -> c.current().isPresent(), c, b);
            SharedCertificate a = member(cluster, "a");
            lookUntil(() -> a.current().isPresent(), a, b, c);
            assertThat(orders).hasSize(1);
            List<X509Certificate> first = served(b);
            assertThat(served(a)).isEqualTo(first).isEqualTo(served(c));

            cluster.end("a");
            clock.advance(Duration.ofDays(61));
            lookUntil(() -> !served(c).equals(first), c, b);

            assertThat(orders).hasSize(2);
            assertThat(served(c)).isEqualTo(served(b));
        }
    }

    @Test
    void noMemberHandsAReplacedKeyBackAndOneThatLearnsLateOrdersNothing() throws InterruptedException {
        try (MemoryCluster cluster = new MemoryCluster()) {
            SharedCertificate b = member(cluster, "b");
            SharedCertificate late = member(cluster, "late");
            lookUntil(() -> late.current().isPresent(), b, late);
            List<X509Certificate> stolen = served(b);

            generations.putAll(Map.of("a", 1L, "b", 1L));
            orderFails = Optional.of(new IOException("down"));
            SharedCertificate a = member(cluster, "a");
            lookUntil(() -> a.failure().isPresent() && orders.size() > 1, a, b, late);
            assertThat(a.current()).isEmpty();
            assertThat(served(b)).as("until there is another").isEqualTo(stolen);

            orderFails = Optional.empty();
            clock.advance(Duration.ofMinutes(5));
            lookUntil(() -> !b.isReplaced(), a, b, late);
            orders.clear();
            generations.put("late", 1L);
            lookUntil(() -> !late.isReplaced(), a, b, late);

            assertThat(served(late)).isEqualTo(served(a)).isEqualTo(served(b));
            assertThat(served(late).get(0).getPublicKey())
                    .isNotEqualTo(stolen.get(0).getPublicKey());
            assertThat(orders).isEmpty();
        }
    }

    private void replace(Keys keys) {
        model.propose(new Proposal(KeyReplacements.replace(model.view(), keys, start), Proposal.Author.CONTROLLER))
                .toCompletableFuture()
                .join();
    }

    private KeyStock stock(Path in) throws IOException, InterruptedException {
        KeyStock stock = new KeyStock(in, STAGING, revoker, clock);
        stock.follow(model.view());
        stock.look();
        return stock;
    }

    @Test
    void aReplacedKeyIsRevokedAlsoIfTheCaWasDownUntilAfterARestart() throws IOException, InterruptedException {
        KeyStock stock = stock(folder);
        String account = stock.account();
        AcmeCertificate certificate = new AcmeCertificate(HOST, STAGING, folder, issuer, stock::generation, clock);
        certificate.look();
        started(acme("https://other.invalid/dir")).look();
        X509Certificate stolen = served(certificate).get(0);

        replace(Keys.TLS_KEYS);
        stock.follow(model.view());
        certificate.look();
        orderFails = Optional.of(new IOException("down"));
        assertThat(stock.look()).isPresent();
        assertThat(stock.failure().orElseThrow()).contains("not revoked yet: down");
        assertThat(served(certificate).get(0).getPublicKey()).isNotEqualTo(stolen.getPublicKey());

        orderFails = Optional.empty();
        assertThat(stock(folder).failure()).isEmpty();
        assertThat(stock(folder).account()).isEqualTo(account);
        assertThat(ended).containsExactly(stolen);

        KeyStock behind = new KeyStock(folder, STAGING, revoker, clock);
        behind.follow(InMemoryModel.create().view());
        assertThat(behind.generation()).isEqualTo(1);
    }

    @Test
    void aSurvivorDeactivatesTheAccountOfAStolenMemberAndWaitsForOneThatIsBehind() throws Exception {
        try (MemoryCluster cluster = new MemoryCluster()) {
            Map<String, KeyStock> stocks = new HashMap<>();
            Map<String, SharedAccounts> members = new HashMap<>();
            for (String id : List.of("a", "stolen")) {
                stocks.put(id, stock(folder.resolve(id)));
                members.put(id, new SharedAccounts(STAGING, stocks.get(id), cluster.join(id), () -> {}));
            }
            await().pollInSameThread().until(() -> {
                members.values().forEach(member -> member.look(""));
                return KeyFile.in(folder.resolve("a/accounts"), ".key").size() == 2;
            });
            assertThat(members.get("a").pending(0)).isEmpty();
            cluster.end("stolen");

            replace(Keys.ACME_ACCOUNT);
            KeyStock restarted = stock(folder.resolve("a"));

            assertThat(ended)
                    .containsExactlyInAnyOrderElementsOf(stocks.values().stream()
                            .map(old -> KeyFile.keys(old.account()).getPublic())
                            .toList())
                    .doesNotContain(KeyFile.keys(restarted.account()).getPublic());
            assertThat(restarted.generation()).isEqualTo(1);
            assertThat(members.get("a").pending(1))
                    .containsExactly(
                            "controller 'a' has not confirmed",
                            "controller 'stolen' is unreachable, and follows when it returns");
        }
    }

    @Test
    void everyMemberTellsWhyTheOrderFailsButOnlyOneRetries() {
        orderFails = Optional.of(new IOException("no such name"));
        try (MemoryCluster cluster = new MemoryCluster()) {
            SharedCertificate a = member(cluster, "a");
            SharedCertificate b = member(cluster, "b");

            lookUntil(() -> b.failure().isPresent(), b, a);

            assertThat(b.failure().orElseThrow())
                    .startsWith("at controller 'a', ACME has failed")
                    .contains("no such name");
            assertThat(orders).hasSize(1);
        }
    }

    @Test
    void everyMemberWithTheNameServesAChallengeBeforeTheCaIsAsked() {
        try (MemoryCluster cluster = new MemoryCluster()) {
            Challenges orderer = new Challenges(HOST::equals, cluster.join("a"));
            Challenges same = new Challenges(HOST::equals, cluster.join("b"));
            Challenges other = new Challenges("other.example.com"::equals, cluster.join("c"));
            KeyPair keys = KeyPairs.p256();

            orderer.publish(HOST, Pem.write(keys.getPrivate()) + Pem.write(chain(keys)));

            assertThat(same.current(HOST).orElseThrow().clientKey()).isEqualTo(keys.getPrivate());
            assertThat(other.current(HOST)).isEmpty();
            orderer.publish(HOST, "");
            await().until(() -> same.current(HOST).isEmpty());
        }
    }

    @Test
    void theNewNamesThatAnotherControllerHasOrderedCountToo() throws IOException, InterruptedException {
        NewNames limited = new NewNames(issuer, folder.resolve("new-names"), clock);
        AcmeCertificate other = new AcmeCertificate(HOST, STAGING, folder.resolve("other"), issuer, () -> 0, clock);
        other.look();
        for (int name = 0; name < NewNames.IN_A_WEEK; name++) {
            new AcmeCertificate(HOST, STAGING, folder.resolve("own" + name), limited, () -> 0, clock)
                    .adopt(other.pem());
        }

        assertThatThrownBy(() -> limited.issue(KeyPairs.p256(), Optional.empty()))
                .isInstanceOf(Issuer.RateLimited.class);
    }

    @Test
    void onlySomeNewNamesAreOrderedInAWeekButEveryRenewal() throws IOException, InterruptedException {
        Path file = folder.resolve("new-names");
        for (int name = 0; name < NewNames.IN_A_WEEK; name++) {
            new NewNames(issuer, file, clock).issue(KeyPairs.p256(), Optional.empty());
        }
        AcmeCertificate further =
                new AcmeCertificate(HOST, STAGING, folder, new NewNames(issuer, file, clock), () -> 0, clock);

        runUntil(Duration.ofDays(6), further);
        new NewNames(issuer, file, clock).issue(KeyPairs.p256(), Optional.of(PKI.root.certificate()));
        assertThat(orders).hasSize(NewNames.IN_A_WEEK + 1);
        assertThat(further.failure().orElseThrow()).contains("no order was sent", "wildcard");
        runUntil(Duration.ofDays(8), further);

        assertThat(further.current()).isPresent();
    }

    @Test
    void withoutAWindowItIsRenewedAfterTwoThirds() throws InterruptedException {
        AcmeCertificate certificate = started(STAGING);

        runUntil(Duration.ofDays(100), certificate);

        assertThat(orders).hasSize(2);
        assertThat(orders.get(1).toDays()).isBetween(59L, 60L);
        assertThat(certificate.failure()).isEmpty();
    }

    @Test
    void theWindowOfTheCaComesFirstButNeverTooLate() throws InterruptedException {
        AcmeCertificate certificate = started(STAGING);
        window = days(10, 12);
        while (orders.size() < 2) {
            clock.advance(certificate.look());
        }
        window = days(200, 201);

        runUntil(Duration.ofDays(95), certificate);

        assertThat(orders).hasSize(3);
        assertThat(orders.get(1).toDays()).isBetween(10L, 11L);
        assertThat(orders.get(2).minus(orders.get(1)).toDays()).isBetween(71L, 72L);
    }

    private Optional<Issuer.Window> days(int from, int to) {
        return Optional.of(new Issuer.Window(
                start.plus(Duration.ofDays(from)), start.plus(Duration.ofDays(to)), Optional.empty()));
    }

    @Test
    void aWindowThatIsAlwaysOverCostsOneOrderAnHour() throws InterruptedException {
        window = days(-2, -1);

        runUntil(Duration.ofMinutes(150), started(STAGING));

        assertThat(orders).hasSize(3);
    }

    @Test
    void aRestartKeepsTheCertificateUnlessTheServerIsAnother() throws InterruptedException {
        started(STAGING).look();

        assertThat(started(STAGING).current()).isPresent();
        started(STAGING).look();
        assertThat(orders).hasSize(1);
        assertThat(started(acme("https://real.invalid/dir")).current()).isEmpty();
    }

    @Test
    void failuresBackOffAcrossRestarts() throws InterruptedException {
        orderFails = Optional.of(new IOException("connection\nrefused"));

        for (int minute = 0; minute < 60; minute++) {
            started(STAGING).look();
            clock.advance(Duration.ofMinutes(1));
        }

        assertThat(orders).map(Duration::toMinutes).containsExactly(0L, 2L, 6L, 14L, 30L);
        assertThat(started(STAGING).failure().orElseThrow()).contains("staging.invalid: connection?refused");
        assertThat(started(acme("https://real.invalid/dir")).failure()).isEmpty();
    }

    @Test
    void aRateLimitIsWaitedOut() throws InterruptedException {
        orderFails = Optional.of(new Issuer.RateLimited("too many", start.plus(Duration.ofDays(2))));
        started(STAGING).look();
        orderFails = Optional.empty();
        AcmeCertificate certificate = started(STAGING);

        runUntil(Duration.ofDays(3), certificate);

        assertThat(orders).map(Duration::toDays).containsExactly(0L, 2L);
        assertThat(certificate.failure()).isEmpty();
    }

    @Test
    void aFailingWindowIsReportedAndDelaysNoRenewal() throws InterruptedException {
        AcmeCertificate certificate = started(STAGING);
        windowFails = Optional.of(new IOException("HTTP 503"));

        runUntil(Duration.ofDays(1), certificate);
        assertThat(certificate.failure().orElseThrow()).contains("HTTP 503");
        runUntil(Duration.ofDays(61), certificate);

        assertThat(orders).hasSize(2);
    }

    @Test
    void aCertificateForAnotherNameLeavesTheOldOneInForce() throws InterruptedException {
        AcmeCertificate certificate = started(STAGING);
        certificate.look();
        Optional<Identity> first = certificate.current();
        issuedFor = "other.example.com";

        runUntil(Duration.ofDays(61), certificate);

        assertThat(certificate.current()).isPresent().isEqualTo(first);
        assertThat(certificate.failure().orElseThrow()).contains("is for [other.example.com]");
    }

    @Test
    void damagedFilesAreReplaced() throws IOException, InterruptedException {
        started(STAGING).look();
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : Stream.concat(files, Stream.of(folder.resolve("backoff.json")))
                    .toList()) {
                Files.writeString(file, "{-----BEGIN");
            }
        }

        started(STAGING).look();

        assertThat(orders).hasSize(2);
        assertThat(started(STAGING).current()).isPresent();
    }

    private PublicName.Files files() {
        return new PublicName.Files(
                folder.resolve("cert").toString(), folder.resolve("key").toString());
    }

    private X509Certificate writeFiles() throws IOException {
        KeyPair keys = KeyPairs.p256();
        List<X509Certificate> chain = chain(keys);
        Files.writeString(folder.resolve("cert"), Pem.write(chain));
        Files.writeString(folder.resolve("key"), Pem.write(keys.getPrivate()));
        return chain.get(0);
    }

    @Test
    void filesAreFollowedWhileTheyAreUsable() throws IOException {
        FileCertificate certificate = new FileCertificate(HOST, files());
        assertThat(certificate.failure().orElseThrow()).contains("public.cert");

        X509Certificate written = writeFiles();
        certificate.look();
        assertThat(certificate.failure()).isEmpty();
        Files.writeString(folder.resolve("key"), Pem.write(KeyPairs.p256().getPrivate()));
        certificate.look();

        assertThat(certificate.failure().orElseThrow()).contains("does not match");
        assertThat(certificate.current().orElseThrow().clientChain()).startsWith(written);
    }

    @Test
    void theSiteAsksForNoClientCertificateAndTellsOfAnExpiry() throws IOException {
        X509Certificate written = writeFiles();
        HostPort address = new HostPort(HOST, 443);
        PublicSite site = new PublicSite(
                new PublicName(address, address, files(), GatewaySettings.of(new WebDomain(HOST, 443, Set.of(HOST)))),
                folder,
                ControllerCluster.alone("ctrl1"),
                InMemoryModel.create(),
                clock);
        Identity own = PKI.node("controller");

        List<TlsServerProtocol> protocols =
                site.protocols(TlsServerProtocol.https(() -> own, TlsVersions.BOTH, _ -> Flow.create()));

        assertThat(protocols).singleElement().satisfies(protocol -> {
            assertThat(protocol.clientAuth()).isEqualTo(ClientAuth.NONE);
            assertThat(protocol.serverName()).contains(HOST);
            assertThat(protocol.identity().get().serverChains().get(0).leaf()).isEqualTo(written);
        });
        assertThat(site.problem()).isEmpty();
        clock.advance(Duration.ofDays(80));
        assertThat(site.problem().orElseThrow()).contains("expires at");
        site.start(Optional.of("Permission denied"));
        assertThat(site.problem()).contains("is not served: Permission denied");
    }
}
