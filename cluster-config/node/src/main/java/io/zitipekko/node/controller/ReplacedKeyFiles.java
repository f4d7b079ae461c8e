package io.zitipekko.node.controller;

import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.EdgeRouter;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.type.EdgeRouters;
import io.zitipekko.actors.model.type.trust.RetiredKeys;
import io.zitipekko.transport.identity.CertificateNames;
import io.zitipekko.transport.identity.Fingerprint;
import io.zitipekko.transport.text.SavedText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The key files of a restored home that the carried-over model no longer accepts. Blocks.
 *
 * @param view the model of the restored network
 */
record ReplacedKeyFiles(Path home, ModelView view) {
    private static final int MAX_PEM = 1 << 20;
    private static final String PKI = "pki";
    private static final String ROOT_KEY = PKI + "/root-ca/keys/root-ca.key";

    /** Returns what an operator should know. */
    List<String> replace(Optional<Path> former) throws IOException {
        discardRouterKeys();
        if (!hasRetiredKey(home.resolve(PKI))) {
            return former
                    .map(path -> path.resolve(ROOT_KEY))
                    .filter(key -> Files.exists(key) && Files.notExists(home.resolve(ROOT_KEY)))
                    .map(key -> "the backup lacks the root CA's key: move " + key
                            + " offline before you delete that folder")
                    .stream()
                    .toList();
        }
        Optional<Path> current = former.map(path -> path.resolve(PKI)).filter(Files::isDirectory);
        if (current.isEmpty()) {
            return List.of(
                    "the backup's PKI has a retired key. If the controller used it, put the current PKI in its place before the start");
        }
        StoreCopy.delete(home.resolve(PKI));
        for (Path file : files(current.get())) {
            Path copy = home.resolve(PKI).resolve(current.get().relativize(file));
            Files.createDirectories(copy.resolveSibling(""), WorkFolder.mode("rwx------"));
            Files.copy(file, copy, StandardCopyOption.COPY_ATTRIBUTES);
        }
        return List.of("the backup's PKI has a retired key, so it was replaced by " + current.get());
    }

    /** A server enrolls its router again if it has no certificate. A deleted router stays so. */
    private void discardRouterKeys() throws IOException {
        Path folder = home.resolve("router");
        Optional<X509Certificate> own = leaf(folder.resolve("client.cert"));
        if (own.flatMap(leaf -> Optional.of(CertificateNames.commonName(leaf))
                        .filter(EntityId::isPossible)
                        .flatMap(id -> view.get(EdgeRouters.TYPE, new RouterId(id)))
                        .map(EdgeRouter::fingerprint)
                        .filter(enrolled -> !enrolled.equals(Fingerprint.of(leaf))))
                .isPresent()) {
            StoreCopy.delete(folder);
        }
    }

    private boolean hasRetiredKey(Path pki) throws IOException {
        if (view.count(RetiredKeys.TYPE) == 0 || !Files.isDirectory(pki)) {
            return false;
        }
        for (Path file : files(pki)) {
            // A rotation keeps the CA before it in such a folder.
            if (!pki.relativize(file).getName(0).toString().endsWith(".old")
                    && leaf(file)
                            .filter(leaf -> RetiredKeys.has(view, leaf.getPublicKey()))
                            .isPresent()) {
                return true;
            }
        }
        return false;
    }

    private static Optional<X509Certificate> leaf(Path file) throws IOException {
        if (!Files.isRegularFile(file) || Files.size(file) > MAX_PEM) {
            return Optional.empty();
        }
        return RootKeys.certificates(SavedText.readAscii(file, MAX_PEM)).stream()
                .findFirst();
    }

    private static List<Path> files(Path folder) throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.filter(Files::isRegularFile).toList();
        }
    }
}
