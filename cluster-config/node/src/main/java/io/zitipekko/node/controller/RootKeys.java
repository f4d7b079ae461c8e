package io.zitipekko.node.controller;

import io.zitipekko.transport.identity.InvalidIdentityException;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.identity.pem.PemBlock;
import io.zitipekko.transport.pki.KeyPairs;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Recognizes the keys of root CAs: by their content, and where they are encrypted, by their place in a PKI folder. A root
 * is self-signed, or it is {@code root-ca}, which a company's CA may have signed.
 */
final class RootKeys {
    private final Set<ByteBuffer> publicKeys = new HashSet<>();
    private final Set<Path> usualFiles = new HashSet<>();

    /** @param texts of the files that may have the roots' certificates */
    RootKeys(Map<Path, String> texts) {
        texts.forEach((file, text) -> {
            Path ca = file.resolve("../..").normalize();
            String name = String.valueOf(ca.getFileName());
            boolean ofCa = file.endsWith("certs/" + name + ".cert") || file.endsWith("certs/" + name + ".chain.pem");
            for (X509Certificate each : certificates(text)) {
                boolean selfSigned = each.getSubjectX500Principal().equals(each.getIssuerX500Principal());
                if (each.getBasicConstraints() >= 0 && (selfSigned || (ofCa && name.equals("root-ca")))) {
                    publicKeys.add(ByteBuffer.wrap(each.getPublicKey().getEncoded()));
                    if (ofCa) {
                        usualFiles.add(ca.resolve("keys").resolve(name + ".key"));
                    }
                }
                // The rest of a chain is about other CAs.
                ofCa = false;
            }
        });
    }

    /** The root's key in the PKI folder that has one of these certificates. Blocks. */
    static Optional<Path> beside(List<Path> certificates) {
        return certificates.stream()
                .map(file -> file.resolve("../../../root-ca/keys/root-ca.key").normalize())
                .filter(Files::isRegularFile)
                .findFirst();
    }

    boolean isIn(Path file, String text) {
        return usualFiles.stream().anyMatch(usual -> file.toString().startsWith(usual.toString())) || isIn(text);
    }

    boolean isIn(String text) {
        return read(text, "PRIVATE KEY", pem -> KeyPairs.of(Pem.privateKey(pem)).getPublic()).stream()
                .anyMatch(key -> publicKeys.contains(ByteBuffer.wrap(key.getEncoded())));
    }

    /** Those that can be read. */
    static List<X509Certificate> certificates(String text) {
        return read(text, "CERTIFICATE", pem -> Pem.certificates(pem).getFirst());
    }

    private static <T> List<T> read(String text, String type, Function<String, T> parse) {
        List<T> found = new ArrayList<>();
        // In a config file, the line breaks may be escaped.
        for (PemBlock block : PemBlock.readAll(text.replace("\\n", "\n"))) {
            byte[] der = block.der();
            try {
                if (der != null && block.type().endsWith(type)) {
                    found.add(parse.apply(Pem.block(block.type(), der)));
                }
            } catch (InvalidIdentityException | IllegalArgumentException unreadable) {
                // Such as an encrypted key.
            }
        }
        return found;
    }
}
