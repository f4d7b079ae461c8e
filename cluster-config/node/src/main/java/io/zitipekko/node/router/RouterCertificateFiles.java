package io.zitipekko.node.router;

import io.zitipekko.actors.router.CertificateFiles;
import io.zitipekko.node.NodeException;
import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.identity.IdentityConfig;
import io.zitipekko.transport.identity.InvalidIdentityException;
import io.zitipekko.transport.identity.ReloadingIdentity;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.identity.pem.WholeFile;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.text.SavedText;
import io.zitipekko.transport.thread.Background;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The certificate files of a router, named by {@code identity.cert} and {@code identity.server_cert} in its node file.
 * Renewed certificates first wait in files ending in {@code .renewed}. They then replace the old files one after the
 * other. The router can start with any mixture, because both old and new certificates belong to its key.
 */
final class RouterCertificateFiles implements CertificateFiles {
    private static final Logger LOG = LoggerFactory.getLogger(RouterCertificateFiles.class);
    private static final String WAITING = ".renewed";
    private static final int MAX_PEM = 1 << 20;

    private final IdentityConfig config;
    private final ReloadingIdentity identity;
    private volatile Optional<Unconfirmed> unconfirmed = Optional.empty();

    private RouterCertificateFiles(IdentityConfig config, ReloadingIdentity identity) {
        this.config = config;
        this.identity = identity;
    }

    /** Finds renewed certificates from before the last stop, and completes an interrupted replacement. Blocks. */
    static RouterCertificateFiles open(ReloadingIdentity identity) {
        RouterCertificateFiles files = new RouterCertificateFiles(identity.config(), identity);
        try {
            files.resume();
        } catch (IOException | InvalidIdentityException e) {
            LOG.warn("the renewed certificates are unusable, so the current ones stay in use: {}", Explanation.of(e));
        }
        return files;
    }

    private void resume() throws IOException {
        Optional<Path> client = file(config.cert());
        Optional<Path> server = file(config.serverCert());
        if (client.isEmpty() || server.isEmpty()) {
            return;
        }
        if (Files.exists(waiting(client.get()))) {
            unconfirmed = Optional.of(read(Files.readString(waiting(client.get()))));
        } else if (Files.exists(waiting(server.get()))) {
            // The client certificate is replaced first. It was replaced, so the server certificate follows.
            WholeFile.move(waiting(server.get()), server.get());
            identity.reload();
        }
    }

    private Unconfirmed read(String chainPem) {
        Identity own = identity.get();
        return new Unconfirmed(chainPem, own.withClientChain(Pem.certificates(chainPem)));
    }

    @Override
    public CompletionStage<Void> writable() {
        return blocking(() -> {
            for (Path file :
                    new Path[] {required("cert", config.cert()), required("server_cert", config.serverCert())}) {
                // Do exactly what a renewal will do. No other check works for every kind of mount and file system.
                WholeFile.replace(file, Files.readString(file));
            }
        });
    }

    @Override
    public CompletionStage<Void> trust(String caPem) {
        return blocking(() -> {
            Optional<Path> file = file(config.ca());
            if (file.isEmpty() || caPem.isBlank()) {
                return;
            }
            String text = SavedText.readAscii(file.get(), MAX_PEM);
            List<X509Certificate> known = Pem.certificates(text);
            List<X509Certificate> added = Pem.certificates(caPem).stream()
                    .filter(ca ->
                            ca.getSubjectX500Principal().equals(ca.getIssuerX500Principal()) && !known.contains(ca))
                    .toList();
            try {
                if (!added.isEmpty()) {
                    WholeFile.replace(file.get(), text.stripTrailing() + "\n" + Pem.write(added));
                    identity.reload();
                }
            } catch (IOException e) {
                // The renewal must go on, or the router's certificates would expire.
                LOG.warn(
                        "the network has a new root CA: add it to {}, which cannot be written: {}",
                        file.get(),
                        Explanation.of(e));
            }
        });
    }

    @Override
    public CompletionStage<Void> keep(String clientChainPem, String serverChainPem) {
        return blocking(() -> {
            Unconfirmed renewed = read(clientChainPem);
            write(required("server_cert", config.serverCert()), serverChainPem);
            write(required("cert", config.cert()), clientChainPem);
            unconfirmed = Optional.of(renewed);
        });
    }

    private static void write(Path file, String text) throws IOException {
        WholeFile.replace(waiting(file), text, file);
    }

    @Override
    public Optional<Unconfirmed> unconfirmed() {
        return unconfirmed;
    }

    @Override
    public CompletionStage<Void> adopt() {
        return blocking(() -> {
            Path client = required("cert", config.cert());
            Path server = required("server_cert", config.serverCert());
            WholeFile.move(waiting(client), client);
            if (Files.exists(waiting(server))) {
                WholeFile.move(waiting(server), server);
            }
            identity.reload();
            unconfirmed = Optional.empty();
        });
    }

    @Override
    public CompletionStage<Void> discard() {
        return blocking(() -> {
            unconfirmed = Optional.empty();
            Files.deleteIfExists(waiting(required("cert", config.cert())));
            Files.deleteIfExists(waiting(required("server_cert", config.serverCert())));
        });
    }

    private static Path waiting(Path file) throws IOException {
        Path real = WholeFile.real(file);
        return real.resolveSibling(real.getFileName() + WAITING);
    }

    private static Optional<Path> file(@Nullable String value) {
        return value == null ? Optional.empty() : IdentityConfig.file(value);
    }

    private static Path required(String field, @Nullable String value) {
        return file(value)
                .orElseThrow(() -> new NodeException("identity." + field
                        + " in the config file is inline PEM (expected: a file path, so that renewal can replace"
                        + " the file)"));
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
                        throw new NodeException("they cannot be stored: " + Explanation.of(e), e);
                    }
                },
                Background.THREADS);
    }
}
