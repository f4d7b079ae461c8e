package io.zitipekko.sdk.session;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.zitipekko.sdk.Internal;
import io.zitipekko.sdk.ZitiException;
import io.zitipekko.sdk.ZitiIdentityFile;
import io.zitipekko.sdk.auth.ApiException;
import io.zitipekko.sdk.session.RenewedCertificates.Renewed;
import io.zitipekko.transport.identity.Fingerprint;
import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.identity.InvalidIdentityException;
import io.zitipekko.transport.identity.KeyText;
import io.zitipekko.transport.identity.TrustAnchors;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.pkcs11.Pkcs11Key;
import io.zitipekko.transport.pki.AlternativeNames;
import io.zitipekko.transport.pki.Csr;
import io.zitipekko.transport.pki.KeyPairs;
import io.zitipekko.transport.retry.LogOnce;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.thread.Background;
import java.io.IOException;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Cancellable;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Renews an identity's certificate in its last 30 days, or when the controller requests it (protocol/05 section 7.6).
 * A certificate that lives shorter than 90 days is renewed in the last third of its life. The key stays the same
 * unless the controller requests a new one. First the controller issues a new certificate, and this class stores it.
 * Then this class confirms the new certificate, which makes the old one invalid. So a crash between the steps loses no
 * valid certificate. Checks the time regularly instead of setting one timer for months. Thread-safe; nothing blocks.
 */
@Internal
public final class IdentityRenewal {
    private static final Logger LOG = LoggerFactory.getLogger(IdentityRenewal.class);
    private static final String AUTHENTICATORS = "/current-identity/authenticators";
    private static final Duration FIRST_RETRY = Duration.ofMinutes(5);
    private static final Duration MAX_RETRY = Duration.ofDays(1);
    /** A renewal makes all copies of the identity file invalid, so it comes late. */
    private static final Duration MAX_LEAD = Duration.ofDays(30);

    private final ControllerClient client;
    private final SessionKeeper keeper;
    private final RenewedCertificates store;
    private final Function<Identity, ControllerClient> clientOf;
    private final Consumer<Identity> use;
    private final Clock clock;
    private final LogOnce warning;
    private final Cancellable looks;
    private final AtomicBoolean busy = new AtomicBoolean();
    private volatile Identity identity;
    private volatile @Nullable Pending pending;
    /** A stored certificate that is older than the one in use, and valid as well. */
    private volatile @Nullable X509Certificate alsoValid;

    private volatile Instant notBefore = Instant.MIN;
    private volatile Duration pause = FIRST_RETRY;

    private record Pending(String authenticator, String chainPem, Identity identity) {}

    /** @param withNewKey whether the controller requests a new key */
    private record Wanted(String authenticator, boolean withNewKey) {}

    /**
     * @param client calls controllers with the valid certificate
     * @param clientOf creates a client that uses the certificate of another identity
     * @param use receives the identity with its new certificate when that certificate is valid
     */
    public IdentityRenewal(
            ActorSystem system,
            Identity identity,
            ControllerClient client,
            SessionKeeper keeper,
            RenewedCertificates store,
            Function<Identity, ControllerClient> clientOf,
            Consumer<Identity> use,
            Clock clock) {
        this.identity = identity;
        this.client = client;
        this.keeper = keeper;
        this.store = store;
        this.clientOf = clientOf;
        this.use = use;
        this.clock = clock;
        this.warning = LogOnce.daily(clock);
        Duration every = system.settings().config().getDuration("ziti.certificates.look-every");
        // The first look comes early, because some applications run only for minutes.
        this.looks =
                system.scheduler().scheduleWithFixedDelay(every.dividedBy(10), every, this::look, system.dispatcher());
    }

    /** Stops the renewals. */
    public void close() {
        looks.cancel();
    }

    private void look() {
        if (clock.instant().isBefore(notBefore) || !busy.compareAndSet(false, true)) {
            return;
        }
        taken().thenCompose(other -> {
                    Pending left = pending;
                    return other
                            ? CompletableFuture.completedStage(true)
                            : left == null ? renewIfWanted() : settle(left).thenApply(_ -> true);
                })
                .whenComplete((renewed, failure) -> {
                    if (failure != null) {
                        failed(ZitiException.unwrapped(failure));
                    } else if (renewed) {
                        pause = FIRST_RETRY;
                        warning.clear();
                        LOG.info("certificate of {} renewed, valid until {}", identity.token(), end());
                    }
                    busy.set(false);
                });
    }

    private void failed(Throwable failure) {
        notBefore = retryAt(clock.instant(), pause, end());
        pause = pause.multipliedBy(4).compareTo(MAX_RETRY) < 0 ? pause.multipliedBy(4) : MAX_RETRY;
        warning.log(
                LOG::warn,
                "the certificate of " + identity.token() + " expires at " + end() + ", and renewal failed: "
                        + Cause.text(failure));
    }

    /**
     * When to try again. Shortly before the certificate ends, the pauses get shorter: an operator may replace the
     * network's authority on its last day, and nobody can renew a certificate that has ended.
     */
    static Instant retryAt(Instant now, Duration pause, Instant end) {
        Duration third = Duration.between(now, end).dividedBy(3);
        if (third.isNegative() || third.compareTo(pause) >= 0) {
            return now.plus(pause);
        }
        return now.plus(third.compareTo(FIRST_RETRY) > 0 ? third : FIRST_RETRY);
    }

    private Instant end() {
        return identity.clientChain().getFirst().getNotAfter().toInstant();
    }

    /**
     * Compares the stored certificate with the one in use. They differ when another process has renewed the certificate,
     * or when the file has come back from a backup. Only a log-in shows which one is valid.
     *
     * @return whether another process has renewed the certificate, and it is now in use here
     */
    private CompletionStage<Boolean> taken() {
        Identity own = identity;
        return CompletableFuture.supplyAsync(
                        () -> store.stored()
                                .flatMap(IdentityRenewal::loaded)
                                .filter(stored ->
                                        stored.token().equals(own.token()) && isOther(leaf(stored), leaf(own))),
                        Background.THREADS)
                .thenCompose(other -> other.isEmpty()
                        ? CompletableFuture.completedStage(false)
                        : compared(other.get().withClock(clock), own))
                .exceptionally(failure -> {
                    LOG.debug(
                            "could not yet confirm that the stored certificate is valid: {}",
                            Cause.text(ZitiException.unwrapped(failure)));
                    return false;
                });
    }

    private boolean isOther(X509Certificate stored, X509Certificate own) {
        return !stored.equals(own) && !stored.equals(alsoValid);
    }

    private CompletionStage<Boolean> compared(Identity stored, Identity own) {
        return logsIn(stored).thenCompose(valid -> {
            if (!valid) {
                return logsIn(own)
                        .thenCompose(ownIsValid -> ownIsValid
                                ? storedAgain(own, stored).thenApply(_ -> false)
                                : CompletableFuture.completedStage(false));
            }
            if (leaf(stored).getNotBefore().before(leaf(own).getNotBefore())) {
                alsoValid = leaf(stored);
                return CompletableFuture.completedStage(false);
            }
            return blocking(store::discard).thenApply(_ -> {
                // The controllers confirm no other certificate any more.
                pending = null;
                identity = stored;
                use.accept(stored);
                return true;
            });
        });
    }

    private CompletionStage<Void> storedAgain(Identity own, Identity refused) {
        boolean sameKey = leaf(refused).getPublicKey().equals(leaf(own).getPublicKey());
        Renewed valid = new Renewed(
                Pem.write(own.clientChain()),
                sameKey ? Optional.empty() : Optional.of(KeyText.write(own.clientKey())),
                "");
        return blocking(() -> {
            store.keep(valid);
            store.adopt();
            LOG.info("the stored certificate of {} was no longer valid: replaced it with the valid one", own.token());
        });
    }

    private static X509Certificate leaf(Identity identity) {
        return identity.clientChain().getFirst();
    }

    private static Optional<Identity> loaded(ZitiIdentityFile stored) {
        try {
            return stored.identityConfig().map(Identity::load);
        } catch (InvalidIdentityException e) {
            // Another process may be replacing the files. The next look finds them whole.
            LOG.debug("the stored identity cannot be used: {}", e.getMessage());
            return Optional.empty();
        }
    }

    /** When the renewal of a certificate is due. */
    static Instant dueAt(X509Certificate leaf) {
        Instant from = leaf.getNotBefore().toInstant();
        Instant end = leaf.getNotAfter().toInstant();
        Duration third = Duration.between(from, end).dividedBy(3);
        return end.minus(third.compareTo(MAX_LEAD) < 0 ? third : MAX_LEAD);
    }

    private CompletionStage<Boolean> renewIfWanted() {
        X509Certificate leaf = identity.clientChain().getFirst();
        boolean due = !clock.instant().isBefore(dueAt(leaf));
        return asked(AUTHENTICATORS, null)
                .thenApply(own -> wanted(own, leaf, due))
                .exceptionallyCompose(failure -> {
                    if (due) {
                        return CompletableFuture.failedStage(ZitiException.unwrapped(failure));
                    }
                    LOG.debug(
                            "could not ask a controller whether the certificate must be renewed: {}",
                            Cause.text(ZitiException.unwrapped(failure)));
                    return CompletableFuture.completedStage(Optional.empty());
                })
                .thenCompose(wanted -> wanted.isEmpty()
                        ? CompletableFuture.completedStage(false)
                        : renew(wanted.get()).thenApply(_ -> true));
    }

    private static Optional<Wanted> wanted(JsonNode own, X509Certificate leaf, boolean due) {
        String fingerprint = Fingerprint.of(leaf).hex();
        for (JsonNode authenticator : own) {
            if (authenticator.path("fingerprint").asText("").equalsIgnoreCase(fingerprint)
                    && authenticator.path("isIssuedByNetwork").asBoolean(false)) {
                boolean newKey = authenticator.path("isKeyRollRequested").asBoolean(false);
                return due || newKey || authenticator.path("isExtendRequested").asBoolean(false)
                        ? Optional.of(new Wanted(authenticator.path("id").asText(), newKey))
                        : Optional.empty();
            }
        }
        if (due) {
            throw new ZitiException("it was not issued by this network: renew it with its issuer");
        }
        return Optional.empty();
    }

    private CompletionStage<Void> renew(Wanted wanted) {
        Identity old = identity;
        X509Certificate leaf = old.clientChain().getFirst();
        return blocking(() -> store.check(wanted.withNewKey())).thenCompose(_ -> {
            KeyPair keys = wanted.withNewKey() ? nextKeys(old) : new KeyPair(leaf.getPublicKey(), old.clientKey());
            Csr csr = Csr.create(leaf.getSubjectX500Principal(), AlternativeNames.NONE, keys);
            return asked(
                            AUTHENTICATORS + "/" + wanted.authenticator() + "/extend",
                            JsonNodeFactory.instance.objectNode().put("clientCertCsr", csr.pem()))
                    .thenCompose(issued -> {
                        String chain = issued.path("clientCert").asText("");
                        Pending fresh = new Pending(
                                wanted.authenticator(),
                                chain,
                                renewed(
                                        old,
                                        keys.getPrivate(),
                                        Pem.certificates(chain),
                                        issued.path("ca").asText("")));
                        Renewed stored = new Renewed(
                                chain,
                                wanted.withNewKey() ? Optional.of(KeyText.write(keys.getPrivate())) : Optional.empty(),
                                issued.path("ca").asText(""));
                        return blocking(() -> store.keep(stored)).thenCompose(_ -> {
                            pending = fresh;
                            return settle(fresh);
                        });
                    });
        });
    }

    /**
     * A token keeps the old key, which works until the renewal is confirmed. The id of the new one derives from the old
     * certificate, so repeated attempts do not fill the token.
     */
    private static KeyPair nextKeys(Identity old) {
        return KeyPairs.p256(
                old.clientKey() instanceof Pkcs11Key inToken
                        ? Optional.of(inToken.url()
                                .withId(HexFormat.of()
                                        .parseHex(Fingerprint.of(leaf(old)).hex(), 0, 16)))
                        : Optional.empty());
    }

    /** @param authorities those that the controllers use now or later, as PEM text; may be blank */
    static Identity renewed(Identity old, PrivateKey key, List<X509Certificate> chain, String authorities) {
        Set<X509Certificate> trusted = new LinkedHashSet<>(old.anchors().certificates());
        if (!trusted.isEmpty() && !authorities.isBlank()) {
            trusted.addAll(Pem.certificates(authorities));
        }
        return Identity.of(
                        chain,
                        key,
                        old.serverChains(),
                        TrustAnchors.of(trusted).with(old.anchors().retirements()))
                .withClock(old.clock())
                // Checks that the controller has certified our key.
                .withClientChain(chain);
    }

    /**
     * Confirms the new certificate and then uses it. When the confirmation fails, an earlier one may have succeeded
     * without its answer arriving. So a log-in with the new certificate checks whether it is valid.
     */
    private CompletionStage<Void> settle(Pending fresh) {
        return asked(
                        AUTHENTICATORS + "/" + fresh.authenticator() + "/extend-verify",
                        JsonNodeFactory.instance.objectNode().put("clientCert", fresh.chainPem()))
                .handle((_, failure) -> failure == null
                        ? CompletableFuture.<Void>completedStage(null)
                        : logsIn(fresh.identity())
                                .thenCompose(counts -> counts
                                        ? CompletableFuture.completedStage(null)
                                        : refused(ZitiException.unwrapped(failure))))
                .thenCompose(settled -> settled)
                .thenCompose(_ -> blocking(store::adopt))
                .thenApplyAsync(_ -> stored(fresh.identity()), Background.THREADS)
                .thenAccept(now -> {
                    pending = null;
                    identity = now;
                    use.accept(now);
                });
    }

    /** The identity as it would be after a restart. Its file decides which authorities count. */
    private Identity stored(Identity fresh) {
        return store.stored()
                .flatMap(IdentityRenewal::loaded)
                .filter(stored -> leaf(stored).equals(leaf(fresh)))
                .map(stored -> stored.withClock(clock))
                .orElse(fresh);
    }

    /**
     * Discards the new certificate only if the controller has rejected it: with 400, or with 409 when no certificate
     * waits for a confirmation any more. After any other failure, the controller may still confirm it later.
     */
    private CompletionStage<Void> refused(Throwable why) {
        if (!(why instanceof ApiException api) || (api.status() != 400 && api.status() != 409)) {
            return CompletableFuture.failedStage(why);
        }
        return blocking(store::discard).thenCompose(_ -> {
            pending = null;
            return CompletableFuture.failedStage(why);
        });
    }

    private CompletionStage<Boolean> logsIn(Identity tried) {
        ControllerClient other = clientOf.apply(tried);
        return other.post("/authenticate?method=cert", JsonNodeFactory.instance.objectNode(), null)
                .thenCompose(session -> other.delete(
                                "/current-api-session", session.path("token").asText(""))
                        .handle((_, _) -> true))
                .exceptionallyCompose(failure ->
                        ZitiException.unwrapped(failure) instanceof ApiException refused && refused.isUnauthorized()
                                ? CompletableFuture.completedStage(false)
                                : CompletableFuture.failedStage(failure));
    }

    private CompletionStage<JsonNode> asked(String path, @Nullable JsonNode body) {
        return keeper.authenticated(
                session -> body == null ? client.get(path, session.token()) : client.post(path, body, session.token()));
    }

    private interface Work {
        void run() throws IOException;
    }

    private static CompletionStage<Void> blocking(Work work) {
        return CompletableFuture.runAsync(
                () -> {
                    try {
                        work.run();
                    } catch (IOException e) {
                        throw new ZitiException("it cannot be stored: " + Explanation.of(e), e);
                    }
                },
                Background.THREADS);
    }
}
