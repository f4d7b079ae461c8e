package io.zitipekko.pki;

import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.identity.IdentityConfig;
import io.zitipekko.transport.identity.SpiffeId;
import io.zitipekko.transport.pkcs11.Pkcs11Url;
import io.zitipekko.transport.pki.CertificateAuthority;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.text.ProgramName;
import io.zitipekko.transport.text.SavedText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PublicKey;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Replaces an intermediate CA in a {@link PkiFolder}, and reissues the certificates in its folder. They keep their keys,
 * names and paths, so no config file changes. The old CA's folder gets the suffix {@code .old}.
 */
public record CaRotation(Path root, String name) {
    /** The folder of the replaced CA. */
    public Path oldFolder() {
        return root.resolve(name + ".old");
    }

    /** The certificate of the replaced CA. */
    public Path oldCertificate() {
        return new PkiFolder(root).chainFile(name + ".old", name);
    }

    /**
     * @param token the place for the new key, if it is not a file
     * @return the certificates that were issued again
     */
    public List<Path> underIssuer(String issuer, Optional<Pkcs11Url> token) {
        refuseLeftovers();
        PkiFolder pki = new PkiFolder(root);
        CertificateAuthority above = pki.authority(issuer);
        if (token.isEmpty() && pki.authority(name).key().getEncoded() == null) {
            throw new PkiException("the key of CA '" + name + "' is in a PKCS #11 token: pass --key with a new id");
        }
        String trustDomain = pki.authority(name)
                .spiffeId()
                .or(above::spiffeId)
                .orElseThrow(() -> new PkiException("neither CA '" + name + "' nor '" + issuer
                        + "' names a trust domain: create the new CA with 'pki create intermediate'"))
                .trustDomain();
        return rotate(() -> pki.withToken(token).createIntermediate(issuer, name, trustDomain));
    }

    /** @param copy the folder of the new CA from another machine */
    public List<Path> toCopyIn(Path copy) {
        refuseLeftovers();
        PkiFolder pki = new PkiFolder(root);
        CertificateAuthority before = pki.authority(name);
        return rotate(() -> {
            for (Path file : List.of(pki.chainFile(name, name), pki.keyFile(name, name))) {
                copy(copy.resolve(root.resolve(name).relativize(file)), file);
            }
            CertificateAuthority fresh = pki.authority(name);
            // Refuses a key that does not match the certificate.
            Identity.load(IdentityConfig.client(
                    pki.chainFile(name, name).toString(),
                    pki.keyFile(name, name).toString(),
                    null));
            if (before.spiffeId().isPresent()
                    && !fresh.spiffeId()
                            .map(SpiffeId::trustDomain)
                            .equals(before.spiffeId().map(SpiffeId::trustDomain))) {
                throw new PkiException(copy + " has the CA of another network (expected: "
                        + before.spiffeId().get() + ")");
            }
        });
    }

    private interface Creation {
        void run() throws IOException;
    }

    private List<Path> rotate(Creation newCa) {
        PkiFolder pki = new PkiFolder(root);
        Path folder = root.resolve(name);
        FileOwner.refusal(pki.chainFile(name, name)).ifPresent(reason -> {
            throw new PkiException(reason);
        });
        try {
            Map<Path, IssuedCertificate> issued = new TreeMap<>();
            for (Path file : files(folder.resolve("certs"))) {
                if (file.toString().endsWith(".chain.pem")) {
                    IssuedCertificate.at(file).ifPresent(leaf -> issued.put(file, leaf));
                }
            }
            PublicKey before = pki.authority(name).certificate().getPublicKey();
            Files.move(folder, oldFolder());
            try {
                newCa.run();
                if (pki.authority(name).certificate().getPublicKey().equals(before)) {
                    throw new PkiException("the new CA has the key that is already in use here (expected: a new key)");
                }
                for (Path key : files(oldFolder().resolve("keys"))) {
                    if (!key.endsWith(name + ".key")) {
                        copy(key, folder.resolve(oldFolder().relativize(key)));
                    }
                }
                for (Map.Entry<Path, IssuedCertificate> each : issued.entrySet()) {
                    copy(oldFolder().resolve(folder.relativize(each.getKey())), each.getKey());
                    each.getValue().renew(List.of(), List.of(), Optional.empty());
                }
            } catch (IOException | RuntimeException e) {
                undo(folder);
                throw e;
            }
            return List.copyOf(issued.keySet());
        } catch (IOException e) {
            throw new PkiException("CA '" + name + "' was not rotated: " + Explanation.of(e));
        }
    }

    private void refuseLeftovers() {
        Path folder = root.resolve(name);
        if (Files.exists(oldFolder())) {
            if (isInterrupted(folder)) {
                throw new PkiException("the last rotation was interrupted: delete " + folder + " if it exists, rename "
                        + oldFolder() + " to it, and run this command again");
            }
            throw new PkiException(oldFolder() + " is left from the last rotation: run '" + ProgramName.typed()
                    + " pki retire " + oldCertificate() + "', and then delete that folder");
        }
    }

    /** The old folder then has the only copy of some files. */
    private boolean isInterrupted(Path folder) {
        try {
            return Stream.concat(
                            files(oldFolder().resolve("keys")).stream(),
                            files(oldFolder().resolve("certs")).stream()
                                    .filter(file -> file.toString().endsWith(".chain.pem")))
                    .anyMatch(file -> !Files.exists(folder.resolve(oldFolder().relativize(file))));
        } catch (IOException e) {
            throw new PkiException(oldFolder() + " is in the way, and holds no CA: " + Explanation.of(e));
        }
    }

    private void undo(Path folder) throws IOException {
        if (Files.exists(folder)) {
            try (Stream<Path> made = Files.walk(folder)) {
                for (Path each : made.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(each);
                }
            }
        }
        Files.move(oldFolder(), folder);
    }

    private static List<Path> files(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(Files::isRegularFile).toList();
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        PkiFolder.write(
                to, SavedText.readAscii(from, 16 << 20), to.toString().endsWith(".key") ? "rw-------" : "rw-r--r--");
    }
}
