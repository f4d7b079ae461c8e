package io.zitipekko.node.publicname;

import io.zitipekko.actors.controller.cluster.ControllerCluster;
import io.zitipekko.actors.controller.settings.PublicName;
import io.zitipekko.transport.retry.LogOnce;
import io.zitipekko.transport.tls.listener.ClientAuth;
import io.zitipekko.transport.tls.listener.TlsServerProtocol;
import io.zitipekko.transport.tls.listener.TlsVersions;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves a controller's public name, and keeps its certificate on a thread of its own. No failure here reaches the
 * controller: {@link #problem} and the log tell of it. Thread-safe.
 */
public final class PublicSite implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PublicSite.class);
    private static final String VALIDATION = "acme-tls/1";
    /** A machine may sleep, or get the right time only after the start. */
    private static final Duration LONGEST_SLEEP = Duration.ofMinutes(1);

    private final PublicName name;
    private final Clock clock;
    private final PublicCertificate certificate;
    private final Thread upkeep = new Thread(this::keep, "ziti-public-certificate");
    private final Semaphore news = new Semaphore(0);
    private final Challenges challenges;
    private volatile Optional<String> notListening = Optional.empty();

    /** Reads the certificate that it has, if any. Blocks. */
    public PublicSite(PublicName name, Path dataDir, ControllerCluster cluster, Clock clock) {
        this.name = name;
        this.clock = clock;
        String host = name.address().host();
        // In the data directory, so that backups have the account's key.
        Path folder = dataDir.resolve("acme");
        this.challenges = new Challenges(host, cluster);
        this.certificate = name.source() instanceof PublicName.Acme acme
                ? new SharedCertificate(
                        new AcmeCertificate(
                                host, acme, folder, new AcmeIssuer(host, acme, folder, challenges::publish), clock),
                        cluster,
                        clock,
                        news::release)
                : new FileCertificate(host, (PublicName.Files) name.source());
        upkeep.setDaemon(true);
    }

    /** @param web serves the requests. Its certificate stands in while there is no public one */
    public List<TlsServerProtocol> protocols(TlsServerProtocol web) {
        Optional<String> host = Optional.of(name.address().host());
        List<TlsServerProtocol> protocols = new ArrayList<>();
        protocols.add(new TlsServerProtocol(
                web.alpn(),
                () -> certificate.current().orElseGet(web.identity()),
                // A browser would ask its user to choose one.
                ClientAuth.NONE,
                TlsServerProtocol::admitEveryone,
                web.handler(),
                web.versions(),
                host));
        if (name.source() instanceof PublicName.Acme) {
            protocols.add(new TlsServerProtocol(
                    Set.of(VALIDATION),
                    () -> challenges.current().orElseGet(web.identity()),
                    ClientAuth.NONE,
                    TlsServerProtocol::admitEveryone,
                    peer -> Flow.fromSinkAndSource(Sink.cancelled(), Source.empty()),
                    TlsVersions.BOTH,
                    host));
        }
        return protocols;
    }

    /** @param unbound why its socket is not open; no CA could validate the name then */
    public void start(Optional<String> unbound) {
        notListening = unbound;
        if (unbound.isEmpty()) {
            upkeep.start();
        }
    }

    private void keep() {
        LogOnce warning = LogOnce.daily(clock);
        try {
            while (true) {
                Duration pause = certificate.look();
                problem()
                        .ifPresentOrElse(
                                text -> warning.log(LOG::warn, "the public name " + name.url() + " " + text),
                                warning::clear);
                long millis =
                        Math.max(1, AcmeCertificate.min(pause, LONGEST_SLEEP).toMillis());
                if (news.tryAcquire(millis, TimeUnit.MILLISECONDS)) {
                    news.drainPermits();
                }
            }
        } catch (InterruptedException closed) {
            LOG.debug("the certificate of {} is no longer kept", name.url());
        }
    }

    /** What is wrong, as the rest of a sentence about the name. */
    public Optional<String> problem() {
        if (notListening.isPresent()) {
            return notListening.map(reason -> "is not served: " + reason);
        }
        Optional<X509Certificate> leaf =
                certificate.current().map(identity -> identity.clientChain().get(0));
        Optional<String> failure = certificate.failure();
        if (leaf.isPresent() && failure.isEmpty() && !AcmeCertificate.endsSoon(leaf.get(), clock.instant())) {
            return Optional.empty();
        }
        String state = leaf.map(AcmeCertificate::end)
                .map(end -> "has a certificate that " + (end.isAfter(clock.instant()) ? "expires" : "expired") + " at "
                        + end)
                .orElse("has no certificate yet");
        return Optional.of(Stream.concat(Stream.of(state), failure.stream()).collect(Collectors.joining(": ")));
    }

    @Override
    public void close() {
        upkeep.interrupt();
    }
}
