package io.zitipekko.gateway.publicname;

import io.zitipekko.actors.controller.cluster.ControllerCluster;
import io.zitipekko.actors.controller.settings.AcmeKeys;
import io.zitipekko.actors.controller.settings.PublicName;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.type.Controllers;
import io.zitipekko.actors.model.type.web.KeyReplacements;
import io.zitipekko.actors.model.type.web.KeyReplacements.Keys;
import io.zitipekko.transport.identity.CertificateNames;
import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.retry.LogOnce;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.tls.listener.ClientAuth;
import io.zitipekko.transport.tls.listener.TlsServerProtocol;
import io.zitipekko.transport.tls.listener.TlsVersions;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves a controller's public name, and keeps its certificate and those of the web apps on a thread of its own. No failure here reaches the
 * controller: {@link #problem} and the log tell of it. Thread-safe.
 */
public final class PublicSite implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PublicSite.class);
    private static final String VALIDATION = "acme-tls/1";
    /** A machine may sleep, or get the right time only after the start. */
    private static final Duration MAX_SLEEP = Duration.ofMinutes(1);

    private final PublicName name;
    private final Clock clock;
    private final PublicCertificate certificate;
    private final Thread upkeep = new Thread(this::keep, "ziti-public-certificate");
    private final Semaphore news = new Semaphore(0);
    private final Challenges challenges;
    private final SharedCertificate.Inbox inbox;
    /** In the data directory, so that backups have the account's key. */
    private final Path folder;

    /** By host. Empty with a certificate from files, which must cover the apps too. */
    private final Map<String, SharedCertificate> apps = new ConcurrentHashMap<>();

    private final Model model;
    private final Model.Subscription subscription;

    /** Empty with a certificate from files. */
    private final Optional<KeyStock> stock;

    private final Optional<SharedAccounts> accounts;
    private volatile Optional<String> unusableStock = Optional.empty();
    private volatile Set<String> appHosts = Set.of();
    private volatile Runnable beforeValidation = () -> {};
    private volatile Optional<String> notListening = Optional.empty();

    /** Reads the certificate that it has, if any. Blocks. */
    public PublicSite(PublicName name, Path dataDir, ControllerCluster cluster, Model model, Clock clock) {
        this.model = model;
        this.name = name;
        this.clock = clock;
        String host = name.address().host();
        this.folder = dataDir.resolve("acme");
        this.challenges = new Challenges(this::isOwn, cluster);
        this.inbox = new SharedCertificate.Inbox(cluster);
        if (name.source() instanceof PublicName.Acme acme) {
            KeyStock keys = new KeyStock(folder, acme, new AcmeRevoker(acme), clock);
            this.stock = Optional.of(keys);
            this.accounts = Optional.of(new SharedAccounts(acme, keys, cluster, news::release));
            this.certificate = new SharedCertificate(
                    new AcmeCertificate(host, acme, folder, issuer(host, acme), keys::generation, clock),
                    inbox,
                    clock,
                    news::release);
        } else {
            this.stock = Optional.empty();
            this.accounts = Optional.empty();
            this.certificate = new FileCertificate(host, (PublicName.Files) name.source());
        }
        this.subscription = model.subscribe(commit -> {
            if (commit.gap()
                    || commit.changeSet().changes().stream()
                            .anyMatch(change ->
                                    change.type() == KeyReplacements.TYPE || change.type() == Controllers.TYPE)) {
                news.release();
            }
        });
        upkeep.setDaemon(true);
    }

    /** Empty with a certificate from files. */
    public Optional<AcmeKeys> acmeKeys() {
        return stock.map(keys -> new AcmeKeys() {
            @Override
            public List<String> pending() {
                return accounts.orElseThrow().pending(KeyReplacements.generation(model.view(), Keys.TLS_KEYS));
            }

            @Override
            public void revoke(X509Certificate other) throws IOException, InterruptedException {
                try {
                    keys.revoke(other);
                } catch (IOException refused) {
                    List<String> hosts = List.copyOf(CertificateNames.hosts(other));
                    if (hosts.isEmpty() || !hosts.stream().allMatch(PublicSite.this::isOwn)) {
                        throw refused;
                    }
                    // The CA wants proof of each name if another account has ordered it.
                    beforeValidation.run();
                    for (String host : hosts) {
                        issuer(host, (PublicName.Acme) name.source()).validate();
                    }
                    keys.revoke(other);
                }
            }
        });
    }

    /** @param step runs before the CA validates a name for a revocation; may block */
    public void beforeValidation(Runnable step) {
        beforeValidation = step;
    }

    private boolean isOwn(String host) {
        return host.equals(name.address().host())
                || name.gateway().domain().app(host).isPresent();
    }

    private AcmeIssuer issuer(String host, PublicName.Acme acme) {
        return new AcmeIssuer(host, acme, folder, pem -> challenges.publish(host, pem));
    }

    /** @param web serves the requests. Its certificate stands in while there is no public one */
    public List<TlsServerProtocol> protocols(TlsServerProtocol web) {
        return protocols(name.address().host(), web);
    }

    /** The same for the public name or that of a web app. */
    public List<TlsServerProtocol> protocols(String served, TlsServerProtocol web) {
        Optional<String> host = Optional.of(served);
        List<TlsServerProtocol> protocols = new ArrayList<>();
        protocols.add(new TlsServerProtocol(
                web.alpn(),
                () -> certificateOf(served).flatMap(PublicCertificate::current).orElseGet(web.identity()),
                // A browser would ask its user to choose one.
                ClientAuth.NONE,
                TlsServerProtocol::admitEveryone,
                web.handler(),
                web.versions(),
                host));
        if (name.source() instanceof PublicName.Acme) {
            protocols.add(validation(served, () -> challenges.current(served).orElseGet(web.identity())));
        }
        return protocols;
    }

    /** For a name that has no app. Empty unless the CA is validating it, for a revocation. */
    public List<TlsServerProtocol> validation(String host) {
        return challenges.current(host).map(challenge -> validation(host, () -> challenge)).stream()
                .toList();
    }

    private static TlsServerProtocol validation(String host, Supplier<Identity> challenge) {
        return new TlsServerProtocol(
                Set.of(VALIDATION),
                challenge,
                ClientAuth.NONE,
                TlsServerProtocol::admitEveryone,
                _ -> Flow.fromSinkAndSource(Sink.cancelled(), Source.empty()),
                TlsVersions.BOTH,
                Optional.of(host));
    }

    private Optional<PublicCertificate> certificateOf(String host) {
        return host.equals(name.address().host()) || name.source() instanceof PublicName.Files
                ? Optional.of(certificate)
                : Optional.ofNullable(apps.get(host));
    }

    /** Whether a certificate from files has this name, as a wildcard does. */
    public boolean covers(String host) {
        return name.source() instanceof PublicName.Files
                && certificate.current().filter(own -> own.coversHost(host)).isPresent();
    }

    /** Keeps a certificate for each of these names from now on. The gateway must serve them already, or the CA's validation fails. */
    public void keepFor(Set<String> hosts) {
        appHosts = Set.copyOf(hosts);
        news.release();
    }

    /** Reads the certificates that it has for the names of {@link #keepFor}. Blocks. */
    public synchronized void followApps() {
        if (!(name.source() instanceof PublicName.Acme acme)) {
            return;
        }
        Set<String> wanted = appHosts;
        apps.keySet().stream()
                .filter(host -> !wanted.contains(host))
                .toList()
                .forEach(host -> Objects.requireNonNull(apps.remove(host)).close());
        for (String host : wanted) {
            apps.computeIfAbsent(host, _ -> {
                Issuer issuer = acme.directory().equals(PublicName.Acme.LETS_ENCRYPT)
                        ? new NewNames(issuer(host, acme), folder.resolve("new-names"), clock)
                        : issuer(host, acme);
                String backoff = "backoff-" + host.substring(0, host.indexOf('.')) + ".json";
                return new SharedCertificate(
                        new AcmeCertificate(
                                host, acme, folder, backoff, issuer, stock.orElseThrow()::generation, clock),
                        inbox,
                        clock,
                        news::release);
            });
        }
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
                Duration pause = MAX_SLEEP;
                if (followReplacements()) {
                    Optional<Duration> retry = stock.isPresent() ? stock.get().look() : Optional.empty();
                    pause = AcmeCertificate.min(lookAtCertificates(), retry.orElse(pause));
                    tellOthers(unfinished());
                }
                problem()
                        .ifPresentOrElse(
                                text -> warning.log(LOG::warn, "the public name " + name.url() + " " + text),
                                warning::clear);
                long millis = Math.max(1, AcmeCertificate.min(pause, MAX_SLEEP).toMillis());
                if (news.tryAcquire(millis, TimeUnit.MILLISECONDS)) {
                    news.drainPermits();
                }
            }
        } catch (InterruptedException closed) {
            LOG.debug("the certificate of {} is no longer kept", name.url());
        }
    }

    /** False if the keys cannot be kept. Nothing is ordered then, because the account may be a replaced one. */
    private boolean followReplacements() {
        if (stock.isEmpty()) {
            return true;
        }
        KeyStock keys = stock.get();
        String account = keys.account();
        try {
            keys.follow(model.view());
            unusableStock = Optional.empty();
        } catch (IOException e) {
            unusableStock = Optional.of("cannot keep its keys in " + folder + ": " + Explanation.of(e));
            tellOthers(unusableStock);
            return false;
        }
        // The others need an account's key before its first order.
        if (!keys.account().equals(account)) {
            tellOthers(Optional.of("it has only just begun"));
        }
        return true;
    }

    private void tellOthers(Optional<String> pending) {
        accounts.ifPresent(shared -> shared.look(pending.orElse("")));
    }

    private Duration lookAtCertificates() throws InterruptedException {
        Duration pause = certificate.look();
        followApps();
        for (Map.Entry<String, SharedCertificate> app : apps.entrySet()) {
            Optional<String> before = app.getValue().failure();
            pause = AcmeCertificate.min(pause, app.getValue().look());
            app.getValue()
                    .failure()
                    .filter(_ -> before.isEmpty())
                    .ifPresent(text -> LOG.warn("the web app {}: {}", app.getKey(), text));
        }
        return pause;
    }

    /** What remains of a replacement at this controller. */
    private Optional<String> unfinished() {
        return stock.flatMap(KeyStock::failure)
                .or(() -> Stream.concat(Stream.of(name.address().host()), apps.keySet().stream())
                        .flatMap(host -> replaced(host).map(text -> host + " " + text).stream())
                        .findFirst());
    }

    private Optional<String> replaced(String host) {
        return certificateOf(host)
                .filter(own -> own instanceof SharedCertificate shared && shared.isReplaced())
                .map(own -> "still has its replaced key"
                        + own.failure().map(text -> ": " + text).orElse(""));
    }

    /** What is wrong, as the rest of a sentence about the name. */
    public Optional<String> problem() {
        return unusableStock
                .or(() -> problem(name.address().host()))
                .or(() -> stock.flatMap(KeyStock::failure).map(text -> "is not safe yet, because " + text));
    }

    /** The same for the public name or that of a web app. */
    public Optional<String> problem(String host) {
        if (notListening.isPresent()) {
            return notListening.map(reason -> "is not served: " + reason);
        }
        if (name.source() instanceof PublicName.Files && certificate.current().isPresent() && !covers(host)) {
            return Optional.of("is not in the certificate of public.cert: get one that also has *."
                    + name.gateway().domain().name());
        }
        if (replaced(host).isPresent()) {
            return replaced(host);
        }
        Optional<X509Certificate> leaf = certificateOf(host)
                .flatMap(PublicCertificate::current)
                .map(identity -> identity.clientChain().getFirst());
        Optional<String> failure = certificateOf(host).flatMap(PublicCertificate::failure);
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
        subscription.close();
        upkeep.interrupt();
    }
}
