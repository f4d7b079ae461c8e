package io.zitipekko.local;

import io.zitipekko.pki.PkiFolder;
import io.zitipekko.transport.identity.CertificateNames;
import io.zitipekko.transport.identity.SpiffeId;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The certificates of {@code quickstart} and {@code server}, under the default names of {@code pki create}. Existing ones are kept. */
record NetworkPki(PkiFolder folder, String trustDomain) {
    static final String ROOT = "root-ca";
    static final String INTERMEDIATE = "intermediate-ca";

    void createAuthorities() {
        if (!folder.hasAuthority(ROOT)) {
            folder.createRoot(ROOT, trustDomain);
        }
        if (!folder.hasAuthority(INTERMEDIATE)) {
            folder.createIntermediate(ROOT, INTERMEDIATE, trustDomain);
        }
    }

    /** The certificate also covers loopback, because a machine behind NAT may not reach its own public address. */
    void createController(String name, String host) {
        if (!Files.exists(folder.chainFile(INTERMEDIATE, name))) {
            folder.createNode(
                    INTERMEDIATE,
                    name,
                    name,
                    names("localhost", host),
                    addresses("127.0.0.1", "::1", host),
                    Optional.of(SpiffeId.controller(trustDomain, name)));
        }
    }

    /** The DNS names among these hosts. */
    static List<String> names(String... hosts) {
        return Stream.of(hosts)
                .filter(host -> CertificateNames.literalAddress(host) == null)
                .distinct()
                .toList();
    }

    /** The IP addresses among these hosts. */
    static List<String> addresses(String... hosts) {
        return Stream.of(hosts)
                .filter(host -> CertificateNames.literalAddress(host) != null)
                .distinct()
                .toList();
    }
}
