package io.zitipekko.gateway.publicname;

import static io.zitipekko.bodies.json.SharedMapper.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.actors.controller.settings.PublicName;
import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.identity.InvalidIdentityException;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.identity.pem.WholeFile;
import io.zitipekko.transport.pki.KeyPairs;
import io.zitipekko.transport.refusal.PlainText;
import io.zitipekko.transport.retry.Backoff;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.text.SavedText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A certificate that renews itself: within the CA's window, or else after two thirds of its lifetime. The backoff is in a
 * file, so that a server that keeps restarting does not use up the CA's rate limits.
 */
final class AcmeCertificate implements PublicCertificate {
    private static final Logger LOG = LoggerFactory.getLogger(AcmeCertificate.class);
    /** Let's Encrypt allows five failed validations in an hour. */
    private static final Backoff.Policy RETRIES = Backoff.Policy.doubling(Duration.ofMinutes(2), Duration.ofHours(4));

    private static final Duration MAX_RATE_LIMIT = Duration.ofDays(7);
    private static final Duration ASK_EVERY = Duration.ofHours(6);
    private static final Duration MIN_ASK_INTERVAL = Duration.ofMinutes(1);
    private static final Duration NOTICE = Duration.ofDays(14);
    private static final int MAX_FAILURES = 1000;
    private static final int MAX_FILE = 1 << 20;

    private final String host;
    private final PublicName.Acme settings;
    private final Issuer issuer;
    private final LongSupplier generation;
    private final Clock clock;
    /** Has the key and the chain, so that both change at once. */
    private final Path certificateFile;

    private final Path backoffFile;
    private final Backoff backoff = new Backoff(RETRIES);
    private Instant next;
    /** The generation at the last look; negative before the first. */
    private long lookedIn = -1;

    private volatile Optional<Identity> current = Optional.empty();
    private volatile String pem = "";
    private volatile Optional<String> failure = Optional.empty();

    AcmeCertificate(
            String host, PublicName.Acme settings, Path folder, Issuer issuer, LongSupplier generation, Clock clock) {
        this(host, settings, folder, "backoff.json", issuer, generation, clock);
    }

    /**
     * @param backoffName each name in the folder needs its own
     * @param generation of the keys that may be used
     */
    AcmeCertificate(
            String host,
            PublicName.Acme settings,
            Path folder,
            String backoffName,
            Issuer issuer,
            LongSupplier generation,
            Clock clock) {
        this.generation = generation;
        this.host = host;
        this.settings = settings;
        this.issuer = issuer;
        this.clock = clock;
        this.next = clock.instant();
        this.certificateFile = file(folder, host, settings);
        this.backoffFile = folder.resolve(backoffName);
        try {
            if (Files.exists(certificateFile)) {
                String saved = SavedText.readAscii(certificateFile, MAX_FILE);
                current = Optional.of(load(saved));
                pem = saved;
            }
        } catch (IOException | InvalidIdentityException e) {
            LOG.warn("{} is unusable, so a new certificate is ordered: {}", certificateFile, Explanation.of(e));
        }
        readBackoff();
    }

    /** The same for certificates that can stand in for each other. */
    String name() {
        return name(host, settings);
    }

    private static String name(String host, PublicName.Acme settings) {
        return host + " " + settings.directory();
    }

    /** A certificate of a staging server must not outlast the move to the real one. */
    static Path file(Path folder, String host, PublicName.Acme settings) {
        return folder.resolve(UUID.nameUUIDFromBytes(name(host, settings).getBytes(StandardCharsets.UTF_8)) + ".pem");
    }

    /** The key and the chain for other controllers; empty if there is none that they may use. */
    String pem() {
        return isReplaced() ? "" : pem;
    }

    long generation() {
        return generation.getAsLong();
    }

    /** Whether an administrator has replaced its key. It is served until its successor is there, because no other would do. */
    boolean isReplaced() {
        return !pem.isEmpty() && KeyFile.generation(pem) < generation();
    }

    private Identity load(String text) {
        return FileCertificate.load(host, "pem:" + text, "pem:" + text);
    }

    /** Takes another controller's certificate if it is newer, and of the present generation. */
    void adopt(String text) throws IOException {
        X509Certificate offered = Pem.certificates(text).getFirst();
        Comparator<X509Certificate> age =
                Comparator.comparing(X509Certificate::getNotBefore).thenComparing(X509Certificate::getSerialNumber);
        if (KeyFile.generation(text) == generation()
                && (isReplaced()
                        || leaf().filter(own -> age.compare(own, offered) >= 0).isEmpty())) {
            boolean first = leaf().isEmpty();
            use(text);
            if (first) {
                issuer.issuedElsewhere(offered);
            }
        }
    }

    /** Every renewal is overdue by then. */
    boolean isOverdue() {
        return leaf().filter(own -> endsSoon(own, clock.instant())).isPresent();
    }

    static boolean endsSoon(X509Certificate leaf, Instant now) {
        return end(leaf).isBefore(now.plus(min(lifetime(leaf).dividedBy(6), NOTICE)));
    }

    private Optional<X509Certificate> leaf() {
        return current.map(identity -> identity.clientChain().getFirst());
    }

    private void readBackoff() {
        try {
            JsonNode saved = Files.exists(backoffFile)
                    ? JSON.readTree(SavedText.read(backoffFile, MAX_FILE))
                    : JSON.createObjectNode();
            // Other settings may be the remedy.
            if (saved.path("for").asText().equals(subject())) {
                Instant until = Instant.parse(saved.path("until").asText());
                while (backoff.failures() < Math.min(saved.path("failures").asInt(), MAX_FAILURES)) {
                    backoff.next();
                }
                fail(saved.path("reason").asText(), until);
            }
        } catch (IOException | DateTimeException e) {
            LOG.warn("ignoring {}: {}", backoffFile, Explanation.of(e));
        }
    }

    private String subject() {
        return String.join(
                " ",
                host,
                settings.directory().toString(),
                settings.ca().map(Path::toString).orElse(""),
                settings.email().orElse(""));
    }

    @Override
    public Duration look() throws InterruptedException {
        Instant now = clock.instant();
        boolean replacedNow = lookedIn >= 0 && lookedIn != generation() && pem().isEmpty();
        lookedIn = generation();
        // Nothing waits that long, unless the clock was ahead.
        if (replacedNow || !now.isBefore(next) || next.isAfter(now.plus(MAX_RATE_LIMIT))) {
            attempt(now);
        }
        return Duration.between(clock.instant(), next);
    }

    private void attempt(Instant now) throws InterruptedException {
        Optional<X509Certificate> leaf = leaf();
        boolean usable = leaf.isPresent() && !isReplaced();
        Duration delay = backoff.next();
        Instant retry = now.plus(delay);
        try {
            Optional<Issuer.Window> window = Optional.empty();
            try {
                window = usable ? issuer.window(leaf.get()) : window;
            } catch (IOException e) {
                // A CA may forget a certificate, or issue while its renewal information is down.
                Instant due = due(leaf.orElseThrow(), window);
                if (now.isBefore(due)) {
                    retry = earlier(retry, due);
                    throw e;
                }
            }
            if (usable && now.isBefore(due(leaf.get(), window))) {
                Instant ask = window.flatMap(Issuer.Window::askAgain).orElse(now.plus(ASK_EVERY));
                ask = earlier(later(ask, now.plus(MIN_ASK_INTERVAL)), now.plus(ASK_EVERY));
                succeed(earlier(ask, due(leaf.get(), window)));
                return;
            }
            // Beforehand, because the process may not see the order's end. It also proves that the result can be saved.
            saveBackoff("the last order was interrupted", retry);
            KeyPair keys = KeyPairs.p256();
            List<X509Certificate> chain = issuer.issue(keys, leaf);
            use(KeyFile.text(Pem.write(keys.getPrivate()) + Pem.write(chain), generation()));
        } catch (IOException | RuntimeException e) {
            if (e instanceof Issuer.RateLimited limited) {
                retry = later(retry, earlier(limited.until, now.plus(MAX_RATE_LIMIT)));
            }
            String reason = e instanceof IOException ? Cause.text(e) : Explanation.of(e);
            fail(reason, retry);
            try {
                saveBackoff(reason, retry);
            } catch (IOException unsaved) {
                LOG.warn("cannot write {}: {}", backoffFile, Explanation.of(unsaved));
            }
        }
    }

    private void use(String text) throws IOException {
        Identity issued = load(text);
        lookedIn = generation();
        WholeFile.replace(certificateFile, text);
        current = Optional.of(issued);
        pem = text;
        X509Certificate leaf = issued.clientChain().getFirst();
        LOG.info("{} has a new public certificate, valid until {}", host, end(leaf));
        // However urgent the CA's next window is, or however wrong this machine's clock.
        succeed(clock.instant().plus(min(lifetime(leaf).dividedBy(3), Duration.ofHours(1))));
    }

    /** The serial number picks the moment in the window, so that it is random, and the same after a restart. */
    private static Instant due(X509Certificate leaf, Optional<Issuer.Window> window) {
        Instant suggested = window.filter(one -> one.start().isBefore(one.end()))
                .map(one -> one.start()
                        .plus(Duration.between(one.start(), one.end())
                                .dividedBy(100)
                                .multipliedBy(
                                        Math.floorMod(leaf.getSerialNumber().hashCode(), 100))))
                .orElse(end(leaf).minus(lifetime(leaf).dividedBy(3)));
        return earlier(suggested, end(leaf).minus(lifetime(leaf).dividedBy(5)));
    }

    private void succeed(Instant nextLook) throws IOException {
        Files.deleteIfExists(backoffFile);
        backoff.reset();
        failure = Optional.empty();
        next = nextLook;
    }

    private void fail(String reason, Instant retry) {
        next = retry;
        failure = Optional.of("ACME has failed at " + settings.directory().getAuthority() + ": " + PlainText.of(reason)
                + " (retrying at " + retry.truncatedTo(ChronoUnit.SECONDS) + "; to retry now, delete "
                + backoffFile + " and restart)");
    }

    private void saveBackoff(String reason, Instant until) throws IOException {
        WholeFile.replace(
                backoffFile,
                JSON.createObjectNode()
                        .put("for", subject())
                        .put("failures", backoff.failures())
                        .put("until", until.toString())
                        .put("reason", PlainText.of(reason))
                        .toString());
    }

    static Duration lifetime(X509Certificate certificate) {
        return Duration.between(certificate.getNotBefore().toInstant(), end(certificate));
    }

    static Instant end(X509Certificate certificate) {
        return certificate.getNotAfter().toInstant();
    }

    static Duration min(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }

    private static Instant earlier(Instant one, Instant other) {
        return one.isBefore(other) ? one : other;
    }

    private static Instant later(Instant one, Instant other) {
        return one.isAfter(other) ? one : other;
    }

    @Override
    public Optional<Identity> current() {
        return current;
    }

    @Override
    public Optional<String> failure() {
        return failure;
    }
}
