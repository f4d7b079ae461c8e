package io.zitipekko.gateway.publicname;

import io.zitipekko.actors.controller.settings.PublicName;
import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.type.web.KeyReplacements;
import io.zitipekko.actors.model.type.web.KeyReplacements.Keys;
import io.zitipekko.transport.identity.CertificateNames;
import io.zitipekko.transport.identity.InvalidIdentityException;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.identity.pem.WholeFile;
import io.zitipekko.transport.pki.KeyPairs;
import io.zitipekko.transport.refusal.PlainText;
import io.zitipekko.transport.retry.Backoff;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.text.Explanation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The keys in {@code acme/}, and the end of those that an administrator has replaced. What is still to do at the CA is in files,
 * so it outlasts a restart: the outdated keys in {@code accounts/}, and the certificates in {@code revoke/}. One thread calls
 * {@link #follow}, {@link #keep} and {@link #look}, and any thread the others.
 */
final class KeyStock {
    private static final Backoff.Policy RETRIES = Backoff.Policy.doubling(Duration.ofSeconds(5), Duration.ofHours(1));
    private static final int MAX_ACCOUNTS = 200;

    private final Path folder;
    private final Path accountKey;
    private final Path accounts;
    private final Path toRevoke;
    private final PublicName.Acme settings;
    private final Revoker revoker;
    private final Clock clock;
    private final Backoff backoff = new Backoff(RETRIES);
    private Instant next = Instant.MIN;
    private boolean setAside;
    private long accountGeneration;
    private volatile long generation;
    private volatile String account = "";
    private volatile Optional<String> failure = Optional.empty();

    KeyStock(Path folder, PublicName.Acme settings, Revoker revoker, Clock clock) {
        this.folder = folder;
        this.accountKey = folder.resolve(AcmeIssuer.ACCOUNT_KEY);
        this.accounts = folder.resolve("accounts");
        this.toRevoke = folder.resolve("revoke");
        this.settings = settings;
        this.revoker = revoker;
        this.clock = clock;
    }

    /** Of the TLS keys that may be used. It never falls, although the model is behind after a start. */
    long generation() {
        return generation;
    }

    /** This controller's account key; empty until {@link #follow} has succeeded. */
    String account() {
        return account;
    }

    /** Sets aside what the model has outdated, and makes an account key if there is none. */
    void follow(Entities entities) throws IOException {
        long wanted = Math.max(generation, KeyReplacements.generation(entities, Keys.TLS_KEYS));
        if (setAside && wanted == generation) {
            return;
        }
        replaceAccount(KeyReplacements.generation(entities, Keys.ACME_ACCOUNT));
        for (Path file : KeyFile.in(folder, ".pem")) {
            try {
                String text = KeyFile.read(file);
                if (KeyFile.generation(text) < wanted && isOfThisCa(file, text)) {
                    save(toRevoke, text, ".pem");
                }
                generation = Math.max(generation, KeyFile.generation(text));
            } catch (InvalidIdentityException damaged) {
                // Its owner warns of it, and orders another.
                continue;
            }
        }
        generation = Math.max(generation, wanted);
        setAside = true;
        next = Instant.MIN;
    }

    private boolean isOfThisCa(Path file, String text) {
        return CertificateNames.hosts(Pem.certificates(text).getFirst()).stream()
                .anyMatch(host -> file.equals(AcmeCertificate.file(folder, host, settings)));
    }

    private void replaceAccount(long wanted) throws IOException {
        String text = Files.exists(accountKey) ? KeyFile.read(accountKey) : "";
        try {
            if (!text.isEmpty()) {
                save(accounts, text, ".key");
            }
        } catch (InvalidIdentityException e) {
            throw new IOException(accountKey + " is damaged, so restore or delete it: " + Explanation.of(e), e);
        }
        if (text.isEmpty() || KeyFile.generation(text) < wanted) {
            text = KeyFile.text(Pem.write(KeyPairs.p256().getPrivate()), wanted);
            save(accounts, text, ".key");
            WholeFile.replace(accountKey, text);
        }
        accountGeneration = KeyFile.generation(text);
        account = text;
    }

    /** Saves another controller's account key, so that this one can deactivate the account if that one is stolen. */
    void keep(String key) throws IOException {
        if (KeyFile.in(accounts, ".key").size() >= MAX_ACCOUNTS) {
            throw new IOException(accounts + " has " + MAX_ACCOUNTS + " keys: run 'pki replace acme-account'");
        }
        save(accounts, key, ".key");
        if (KeyFile.generation(key) < accountGeneration) {
            next = Instant.MIN;
        }
    }

    private static void save(Path to, String text, String suffix) throws IOException {
        Path file = to.resolve(KeyFile.name(text, suffix));
        if (Files.notExists(file)) {
            WholeFile.replace(file, text);
        }
    }

    /** Revokes and deactivates what is set aside. Blocks, and returns the time until a retry. */
    Optional<Duration> look() throws InterruptedException {
        Instant now = clock.instant();
        // Nothing waits longer, unless the clock was ahead.
        if (!now.isBefore(next) || next.isAfter(now.plus(Duration.ofDays(1)))) {
            failure = endAll();
            next = now.plus(backoff.next());
            if (failure.isEmpty()) {
                backoff.reset();
                next = now.plus(Duration.ofDays(1));
            }
        }
        return failure.map(_ -> Duration.between(clock.instant(), next));
    }

    /** One refusal holds up no other key. */
    private Optional<String> endAll() throws InterruptedException {
        List<Path> files;
        try {
            files = Stream.concat(KeyFile.in(toRevoke, ".pem").stream(), KeyFile.in(accounts, ".key").stream())
                    .toList();
        } catch (IOException e) {
            return Optional.of("cannot read " + folder + ": " + Explanation.of(e));
        }
        Optional<String> failed = Optional.empty();
        for (Path file : files) {
            boolean certificate = file.startsWith(toRevoke);
            try {
                String text = KeyFile.read(file);
                if (certificate) {
                    revoker.revoke(Pem.certificates(text).getFirst(), KeyFile.keys(text));
                    Files.delete(file);
                } else if (KeyFile.generation(text) < accountGeneration) {
                    revoker.close(KeyFile.keys(text));
                    Files.delete(file);
                }
            } catch (IOException | InvalidIdentityException e) {
                failed = Optional.of((certificate
                                ? "a replaced certificate is not revoked"
                                : "a replaced ACME account is not deactivated")
                        + " yet: " + PlainText.of(Cause.text(e)) + " (retrying; to give up, delete "
                        + file + ")");
            }
        }
        return failed;
    }

    /** Why something is still to do at the CA. */
    Optional<String> failure() {
        return failure;
    }

    /** Revokes a certificate whose key it lacks. Any account of the cluster may be the one that can. Blocks. */
    void revoke(X509Certificate certificate) throws IOException, InterruptedException {
        IOException refusal = new IOException("it knows no account of this network");
        for (Path file : KeyFile.in(accounts, ".key")) {
            try {
                if (revoker.revokeAs(KeyFile.keys(KeyFile.read(file)), certificate)) {
                    return;
                }
            } catch (IOException e) {
                refusal = e;
            }
        }
        throw refusal;
    }
}
