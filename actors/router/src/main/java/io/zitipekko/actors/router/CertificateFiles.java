package io.zitipekko.actors.router;

import io.zitipekko.transport.identity.Identity;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Stores a router's certificates. Renewed ones are first written beside the current ones. They replace these once a
 * controller has confirmed them. So the router has valid certificates even if it stops in between. Thread-safe, and no
 * method blocks. Failures have a reason that people can read.
 */
public interface CertificateFiles {
    /**
     * Renewed certificates that a controller may have confirmed or not.
     *
     * @param chainPem client certificate chain as the controller issued it
     * @param identity the router's identity with this chain, for connections to controllers
     */
    record Unconfirmed(String chainPem, Identity identity) {}

    /** For a router without certificate files. Its certificates cannot be renewed. */
    CertificateFiles NONE = new CertificateFiles() {
        @Override
        public CompletionStage<Void> writable() {
            return CompletableFuture.failedFuture(new IllegalStateException("they are not stored in files"));
        }

        @Override
        public CompletionStage<Void> keep(String clientChainPem, String serverChainPem) {
            return writable();
        }

        @Override
        public CompletionStage<Void> trust(String caPem) {
            return writable();
        }

        @Override
        public Optional<Unconfirmed> unconfirmed() {
            return Optional.empty();
        }

        @Override
        public CompletionStage<Void> adopt() {
            return writable();
        }

        @Override
        public CompletionStage<Void> discard() {
            return CompletableFuture.completedFuture(null);
        }
    };

    /** Completes if renewed certificates can be written. */
    CompletionStage<Void> writable();

    /**
     * Adds the network's new root CAs. The former ones stay, because a controller sends a new root long before it uses it.
     *
     * @param caPem blank if the controller has sent none
     */
    CompletionStage<Void> trust(String caPem);

    /** Writes renewed certificates beside the current ones. */
    CompletionStage<Void> keep(String clientChainPem, String serverChainPem);

    /** Certificates that were kept and neither adopted nor discarded, even before the last start. */
    Optional<Unconfirmed> unconfirmed();

    /** Replaces the current certificates with the kept ones. */
    CompletionStage<Void> adopt();

    /** Deletes the kept certificates. */
    CompletionStage<Void> discard();
}
