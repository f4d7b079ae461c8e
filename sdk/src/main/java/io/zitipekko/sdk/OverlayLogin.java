package io.zitipekko.sdk;

import io.zitipekko.sdk.auth.ApiException;
import io.zitipekko.sdk.auth.ApiSession;
import io.zitipekko.sdk.auth.Credentials;
import io.zitipekko.sdk.login.LoginException;
import io.zitipekko.sdk.session.RenewedCertificates;
import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.identity.InvalidIdentityException;
import io.zitipekko.transport.identity.KnownRetirements;
import io.zitipekko.transport.identity.TrustAnchors;
import io.zitipekko.transport.library.Libraries;
import io.zitipekko.transport.pkcs11.Pkcs11Exception;
import io.zitipekko.transport.text.Explanation;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The ways to log in to a real network. Each makes an {@link OverlayAccess}, and completes after its first login. */
record OverlayLogin(ClassicActorSystemProvider system, ZitiOptions options) {
    private static final Logger LOG = LoggerFactory.getLogger(OverlayLogin.class);
    private static final Consumer<List<URI>> NOT_STORED = _ -> {};

    /** Never renews the certificate, because there is no place to store the new one. */
    CompletionStage<OverlayAccess> withCertificate(ZitiIdentityFile identity) {
        return access(identity, load(identity, options), NOT_STORED, true).logIn();
    }

    CompletionStage<OverlayAccess> withCredentials(
            ZitiIdentityFile identity, Credentials given, KnownRetirements retired) {
        if (given instanceof Credentials.Certificate certificate) {
            return access(identity, certificate.identity().withRetirements(retired), NOT_STORED, true)
                    .logIn();
        }
        TrustAnchors anchors = identity.trust().with(retired);
        return new OverlayAccess(system.classicSystem(), identity, given, anchors, options, NOT_STORED, true).logIn();
    }

    /**
     * Renews the certificate in this file. A process that ends during a renewal leaves the new certificate pending beside the file, and
     * this login then finishes the renewal.
     */
    CompletionStage<OverlayAccess> fromFile(Path identityFile) throws IOException {
        StoredIdentity stored = new StoredIdentity(identityFile);
        ZitiIdentityFile identity = ZitiIdentityFile.read(identityFile);
        if (identity.identityConfig().isEmpty()) {
            throw noCertificate();
        }
        KnownRetirements retired = StoredIdentity.retirements(identityFile);
        Optional<ZitiIdentityFile> pending = stored.waiting();
        CompletionStage<OverlayAccess> login;
        try {
            login = withRenewal(identity, stored, retired);
        } catch (InvalidIdentityException incomplete) {
            // The process had replaced only one of the key and the certificate.
            return withPendingCertificate(pending.orElseThrow(() -> incomplete), stored, retired);
        }
        return login.exceptionallyCompose(failure -> {
            // The controller had confirmed the new certificate, so it refuses the one in the file.
            boolean refused =
                    ZitiException.unwrapped(failure).getCause() instanceof ApiException api && api.isUnauthorized();
            return refused && pending.isPresent()
                    ? withPendingCertificate(pending.get(), stored, retired)
                    : CompletableFuture.failedStage(failure);
        });
    }

    private CompletionStage<OverlayAccess> withPendingCertificate(
            ZitiIdentityFile pending, StoredIdentity stored, KnownRetirements retired) {
        return withRenewal(pending, stored, retired).thenApply(access -> {
            try {
                if (options.renewal()) {
                    stored.adopt();
                }
            } catch (IOException e) {
                // The login works, and the certificate is still pending at the next start.
                LOG.warn("the renewed certificate cannot be stored: {}", Explanation.of(e));
            }
            return access;
        });
    }

    /** If the options turn renewal off, another process manages the identity, so nothing is written to {@code store}. */
    CompletionStage<OverlayAccess> withRenewal(
            ZitiIdentityFile identity, RenewedCertificates store, KnownRetirements retired) {
        Identity loaded = load(identity, options).withRetirements(retired);
        if (!options.renewal()) {
            return access(identity, loaded, NOT_STORED, true).logIn();
        }
        return access(identity, loaded, store::useControllers, true).logIn().thenApply(access -> {
            access.startRenewal(identity, loaded, store);
            return access;
        });
    }

    /** See {@link TunnelerView#connectForBrowser}. The gateway does not run on that device, so it reports no posture. */
    CompletionStage<OverlayAccess> forBrowser(ZitiIdentityFile identity) {
        return access(identity, load(identity, options), NOT_STORED, false).logIn();
    }

    /** See {@link TunnelerView#connectForDevice}. It reports no posture either. */
    CompletionStage<OverlayAccess> forDevice(ZitiIdentityFile network, Supplier<CompletionStage<ApiSession>> sessions) {
        return sessions.get().thenCompose(first -> {
            OverlayAccess access = access(network, first.routerIdentity(), NOT_STORED, false);
            access.borrowSessions(sessions);
            return access.logIn();
        });
    }

    private OverlayAccess access(
            ZitiIdentityFile network, Identity own, Consumer<List<URI>> onControllers, boolean reportsPosture) {
        return new OverlayAccess(
                system.classicSystem(),
                network,
                new Credentials.Certificate(own),
                own.anchors(),
                options,
                onControllers,
                reportsPosture);
    }

    /** Reads the identity's certificate and key. */
    static Identity load(ZitiIdentityFile identity, ZitiOptions options) {
        return Identity.load(identity.identityConfig().orElseThrow(OverlayLogin::noCertificate))
                .withClock(options.clock());
    }

    private static IllegalArgumentException noCertificate() {
        return new IllegalArgumentException(
                "the identity has no certificate (expected: a certificate, or other credentials to log in with)");
    }

    /** Whether a login that has failed for this reason would fail again. */
    static boolean isPermanent(Throwable cause) {
        return cause instanceof LoginException
                || cause instanceof IllegalArgumentException
                || Pkcs11Exception.isOfLogin(cause)
                || Libraries.isConflict(cause)
                || Stream.of(cause, cause.getCause())
                        .anyMatch(each -> each instanceof ApiException refusal && !refusal.isUnableToServe());
    }
}
