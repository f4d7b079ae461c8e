package io.zitipekko.sdk;

import io.zitipekko.sdk.session.RenewedCertificates;
import io.zitipekko.transport.identity.KeyText;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Passes each renewed identity to the application, which stores it itself. */
final class HandedIdentity implements RenewedCertificates {
    private final Consumer<ZitiIdentityFile> renewed;
    private ZitiIdentityFile identity;
    private @Nullable ZitiIdentityFile next;

    HandedIdentity(ZitiIdentityFile identity, Consumer<ZitiIdentityFile> renewed) {
        this.identity = identity;
        this.renewed = renewed;
    }

    @Override
    public Optional<ZitiIdentityFile> stored() {
        return Optional.empty();
    }

    @Override
    public void check(boolean withKey) {}

    @Override
    public synchronized void keep(Renewed fresh) {
        next = new ZitiIdentityFile(
                identity.controllers(),
                identity.configTypes(),
                "pem:" + fresh.chainPem(),
                fresh.keyPem().map(KeyText::inline).orElse(identity.key()),
                RenewedCas.added(identity.ca(), fresh.ca()));
    }

    @Override
    public synchronized void adopt() {
        ZitiIdentityFile fresh = next;
        if (fresh != null) {
            renewed.accept(fresh);
            identity = fresh;
            next = null;
        }
    }

    @Override
    public synchronized void useControllers(List<URI> present) {
        // The application gets them together with the next certificate.
        identity = new ZitiIdentityFile(
                KnownControllers.updated(identity.controllers(), present, Set.of()),
                identity.configTypes(),
                identity.cert(),
                identity.key(),
                identity.ca());
    }

    @Override
    public synchronized void recordControllerIds() {
        identity = new ZitiIdentityFile(
                identity.controllers(),
                identity.configTypes(),
                identity.cert(),
                identity.key(),
                RenewedCas.withControllerIds(identity.ca()));
    }

    @Override
    public synchronized void discard() {
        next = null;
    }
}
