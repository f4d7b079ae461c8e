package io.zitipekko.pki;

import io.zitipekko.transport.identity.CertificateNames;
import io.zitipekko.transport.identity.InvalidIdentityException;
import io.zitipekko.transport.identity.KeyText;
import io.zitipekko.transport.identity.SpiffeId;
import io.zitipekko.transport.pkcs11.Pkcs11Exception;
import io.zitipekko.transport.pki.AlternativeNames;
import io.zitipekko.transport.pki.KeyPairs;
import io.zitipekko.transport.text.Cause;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A certificate in the folder of the authority that issued it, with that authority's key. So it can be renewed without
 * further questions. OpenZiti's {@code ziti pki} makes the same folders as ours.
 */
public final class IssuedCertificate {
    private static final Pattern FILE = Pattern.compile("(.+)\\.(?:chain\\.pem|cert)");
    private static final String SERVER = "1.3.6.1.5.5.7.3.1";
    private static final String CLIENT = "1.3.6.1.5.5.7.3.2";

    private final PkiFolder folder;
    private final String authority;
    private final String name;
    private final X509Certificate certificate;
    private final X509Certificate issuer;

    private IssuedCertificate(
            PkiFolder folder, String authority, String name, X509Certificate certificate, X509Certificate issuer) {
        this.issuer = issuer;
        this.folder = folder;
        this.authority = authority;
        this.name = name;
        this.certificate = certificate;
    }

    /**
     * Finds the authority of a certificate by the place of its file, {@code AUTHORITY/certs/NAME.chain.pem}. Empty if the
     * file is elsewhere, or its authority's key is.
     */
    public static Optional<IssuedCertificate> at(Path file) {
        return at(file, Clock.systemUTC());
    }

    /**
     * As {@link #at(Path)}.
     *
     * @param clock determines the start of a new certificate's validity
     */
    public static Optional<IssuedCertificate> at(Path file, Clock clock) {
        Path path = file.toAbsolutePath().normalize();
        Matcher name = FILE.matcher(String.valueOf(path.getFileName()));
        Path certs = path.getParent();
        Path home = certs == null ? null : certs.getParent();
        Path root = home == null ? null : home.getParent();
        if (certs == null || home == null || root == null || !certs.endsWith("certs") || !name.matches()) {
            return Optional.empty();
        }
        PkiFolder folder = new PkiFolder(root, clock);
        String authority = String.valueOf(home.getFileName());
        if (!Files.isReadable(folder.keyFile(authority, authority))) {
            return Optional.empty();
        }
        Optional<X509Certificate> issuer = folder.certificate(authority, authority);
        return folder.certificate(authority, name.group(1))
                .filter(leaf -> leaf.getBasicConstraints() < 0
                        && issuer.isPresent()
                        && issuer.get().getSubjectX500Principal().equals(leaf.getIssuerX500Principal()))
                .map(leaf -> new IssuedCertificate(folder, authority, name.group(1), leaf, issuer.get()));
    }

    public X509Certificate certificate() {
        return certificate;
    }

    /** No certificate outlives its authority, so a renewal is of no use if that one ends as early. */
    public boolean canLastLonger(Instant now) {
        Instant limit = issuer.getNotAfter().toInstant();
        return limit.isAfter(now) && limit.isAfter(certificate.getNotAfter().toInstant());
    }

    /**
     * Replaces the certificate by one of the same kind with the same common name and the same key.
     *
     * @param dns new DNS names; if there are no new addresses either, the old ones stay
     * @param spiffe new SPIFFE id; the old one stays if this is empty
     * @return the new certificate
     * @throws PkiException when this user may not replace it, or its key is missing
     */
    public X509Certificate renew(List<String> dns, List<String> ips, Optional<SpiffeId> spiffe) {
        FileOwner.refusal(folder.chainFile(authority, name)).ifPresent(reason -> {
            throw new PkiException(reason);
        });
        keepKey();
        PkiFolder replacing = folder.replacing();
        String commonName = CertificateNames.commonName(certificate);
        boolean server = serves(SERVER);
        if (server && serves(CLIENT)) {
            replacing.createNode(authority, name, commonName, dns, ips, spiffe);
        } else if (server) {
            replacing.createServer(authority, name, commonName, dns, ips, spiffe);
        } else {
            replacing.createClient(authority, name, commonName, spiffe);
        }
        return folder.certificate(authority, name).orElseThrow();
    }

    /** OpenZiti's controllers have one key for two certificates. It may stand under the name of the other one only. */
    private void keepKey() {
        Path own = folder.keyFile(authority, name);
        if (fits(own)) {
            return;
        }
        try (Stream<Path> keys = Files.list(own.getParent())) {
            Path other = keys.filter(this::fits)
                    .findFirst()
                    .orElseThrow(() -> new PkiException("no key in " + own.getParent() + " matches "
                            + folder.chainFile(authority, name) + ": put its key there as " + own.getFileName()
                            + ", or create a new certificate with 'pki create'"));
            PkiFolder.write(own, Files.readString(other), "rw-------");
        } catch (IOException e) {
            throw new UncheckedIOException("the keys in " + own.getParent() + " cannot be read: " + Cause.text(e), e);
        }
    }

    private boolean fits(Path key) {
        try {
            return Files.isRegularFile(key)
                    && KeyPairs.of(KeyText.read(Files.readString(key)))
                            .getPublic()
                            .equals(certificate.getPublicKey());
        } catch (IOException | InvalidIdentityException | IllegalArgumentException noKey) {
            if (noKey.getCause() instanceof Pkcs11Exception token && key.equals(folder.keyFile(authority, name))) {
                throw new PkiException(key + ": " + token.getMessage());
            }
            return false;
        }
    }

    static AlternativeNames names(X509Certificate certificate) {
        List<String> dns = new ArrayList<>();
        List<String> ips = new ArrayList<>();
        List<String> uris = new ArrayList<>();
        List<String> emails = new ArrayList<>();
        try {
            Collection<List<?>> names = certificate.getSubjectAlternativeNames();
            for (List<?> name : names == null ? List.<List<?>>of() : names) {
                switch ((Integer) name.get(0)) {
                    case 1 -> emails.add((String) name.get(1));
                    case 2 -> dns.add((String) name.get(1));
                    case 6 -> uris.add((String) name.get(1));
                    case 7 -> ips.add((String) name.get(1));
                    default -> {
                        // A PKI folder has no other kinds.
                    }
                }
            }
        } catch (CertificateParsingException e) {
            throw new PkiException("the SANs of the old certificate cannot be read: " + e.getMessage());
        }
        return new AlternativeNames(dns, ips, uris, emails);
    }

    private boolean serves(String purpose) {
        try {
            List<String> purposes = certificate.getExtendedKeyUsage();
            return purposes == null || purposes.contains(purpose);
        } catch (CertificateParsingException e) {
            throw new PkiException("the extended key usage of " + folder.chainFile(authority, name)
                    + " cannot be read: " + e.getMessage());
        }
    }
}
