package io.zitipekko.gateway;

import io.zitipekko.actors.controller.ControllerContext;
import io.zitipekko.actors.controller.login.TimeOrderedIds;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.entity.Authenticator;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.id.AuthenticatorId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.type.Authenticators;
import io.zitipekko.actors.model.type.people.BrowserDevices;
import io.zitipekko.actors.model.type.trust.OwnEnds;
import io.zitipekko.transport.identity.Fingerprint;
import io.zitipekko.transport.identity.SpiffeId;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.identity.pem.WholeFile;
import io.zitipekko.transport.identity.trust.Descent;
import io.zitipekko.transport.pki.AlternativeNames;
import io.zitipekko.transport.pki.CertificateAuthority;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.pki.KeyPairs;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.text.SavedText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyPair;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * This controller's certificates for browser devices. Each has a key of its own, so that retiring one spares the others. The
 * keys derive from one secret in the data directory, and so need no files. Thread-safe.
 */
final class DeviceKeys {
    private static final Duration RENEWED_BEFORE_END = Duration.ofDays(30);
    private static final int SECRET_BYTES = 32;

    /** @param cert the chain, like the key in the form of an identity file */
    record Credential(AuthenticatorId id, String cert, String key, X509Certificate ca) {
        @Override
        public String toString() {
            return "Credential[" + id + "]";
        }
    }

    private final ControllerContext controller;
    private final byte[] secret;
    private final TimeOrderedIds ids;

    /** Blocks. A lost or damaged secret only costs new certificates. */
    DeviceKeys(ControllerContext controller, Path file) {
        this.controller = controller;
        this.ids = new TimeOrderedIds(controller.clock());
        try {
            String text = Files.exists(file) ? SavedText.read(file, 1 << 20).strip() : "";
            if (!text.matches("\\p{XDigit}{" + 2 * SECRET_BYTES + "}")) {
                byte[] random = new byte[SECRET_BYTES];
                new SecureRandom().nextBytes(random);
                text = HexFormat.of().formatHex(random);
                WholeFile.replace(file, text + "\n", PosixFilePermissions.fromString("rw-------"));
            }
            this.secret = HexFormat.of().parseHex(text);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot use " + file + ": " + Explanation.of(e), e);
        }
    }

    /** Stores a new certificate if there is no usable one, which needs a leader. Takes milliseconds of CPU. */
    CompletionStage<Credential> of(IdentityId device) {
        ModelView view = controller.model().view();
        Instant now = controller.clock().instant();
        CertificateAuthority signer = controller.settings().trust().signer();
        String self = controller.cluster().self();
        List<Change> changes = new ArrayList<>();
        for (Authenticator old : view.findAll(Authenticators.TYPE, Authenticators.BY_IDENTITY, device)) {
            if (self.equals(old.meta().tags().get(BrowserDevices.CONTROLLER_TAG))
                    && old.credential() instanceof Authenticator.Certificate stored) {
                X509Certificate leaf = Pem.certificates(stored.pem()).getFirst();
                KeyPair keys = keys(old.id());
                if (MessageDigest.isEqual(
                                leaf.getPublicKey().getEncoded(),
                                keys.getPublic().getEncoded())
                        && isCurrent(leaf, signer, now)) {
                    return CompletableFuture.completedStage(credential(old.id(), signer, leaf, keys));
                }
                changes.add(new Change.Delete(Authenticators.TYPE, old.id()));
            }
        }
        AuthenticatorId id = new AuthenticatorId(ids.next());
        KeyPair keys = keys(id);
        AlternativeNames names =
                AlternativeNames.of(SpiffeId.identity(controller.settings().trustDomain(), device.value()));
        X509Certificate leaf = signer.issueClient(
                CertificateSubject.of(device.value(), keys.getPublic(), names), BrowserDevices.CERTIFICATE_LIFETIME);
        Authenticator added = new Authenticator(
                id,
                Entity.Meta.created(now, Map.of(BrowserDevices.CONTROLLER_TAG, self)),
                device,
                new Authenticator.Certificate(Fingerprint.of(leaf), Pem.write(leaf), true, null, null));
        changes.add(new Change.Put<>(Authenticators.TYPE, added, null));
        // Without the mark, it would lift the verification of every service of the person's groups.
        changes.addAll(OwnEnds.after(added, true, view));
        return controller
                .model()
                .propose(new Proposal(changes, Proposal.Author.CONTROLLER))
                .thenApply(_ -> credential(id, signer, leaf, keys));
    }

    private static boolean isCurrent(X509Certificate leaf, CertificateAuthority signer, Instant now) {
        Instant end = leaf.getNotAfter().toInstant();
        // No certificate outlives its CA.
        boolean due = end.isBefore(now.plus(RENEWED_BEFORE_END))
                && end.isBefore(signer.certificate().getNotAfter().toInstant());
        return !due && !now.isBefore(leaf.getNotBefore().toInstant()) && Descent.issued(signer.certificate(), leaf);
    }

    private static Credential credential(
            AuthenticatorId id, CertificateAuthority signer, X509Certificate leaf, KeyPair keys) {
        return new Credential(
                id,
                "pem:" + Pem.write(signer.presented(leaf)),
                "pem:" + Pem.write(keys.getPrivate()),
                signer.certificate());
    }

    private KeyPair keys(AuthenticatorId id) {
        return KeyPairs.derivedP256(secret, id.value().getBytes(StandardCharsets.UTF_8));
    }
}
