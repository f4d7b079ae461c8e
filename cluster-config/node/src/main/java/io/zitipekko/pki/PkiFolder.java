package io.zitipekko.pki;

import io.zitipekko.transport.identity.InvalidIdentityException;
import io.zitipekko.transport.identity.KeyText;
import io.zitipekko.transport.identity.SpiffeId;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.identity.pem.WholeFile;
import io.zitipekko.transport.pkcs11.Pkcs11Url;
import io.zitipekko.transport.pki.AlternativeNames;
import io.zitipekko.transport.pki.CertificateAuthority;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.pki.Csr;
import io.zitipekko.transport.pki.KeyPairs;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.text.ProgramName;
import io.zitipekko.transport.text.SavedText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPrivateKey;
import java.security.interfaces.RSAPrivateKey;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import javax.security.auth.x500.X500Principal;

/**
 * A folder of certificate authorities and the certificates that they issued. Each authority has its own folder with
 * {@code certs/} and {@code keys/}. {@code NAME.cert} holds one certificate, {@code NAME.chain.pem} adds its issuers up
 * to the root. New keys are in PKCS#8, readable only by their owner, and EC P-256 unless {@link #withRsaKeys} asks for
 * others. A file is always complete.
 */
public final class PkiFolder {
    private static final int MAX_PEM = 16 << 20;
    private static final int MIN_RSA_BITS = 2048;
    private static final int MAX_RSA_BITS = 8192;
    private static final Duration AUTHORITY_VALIDITY = Duration.ofDays(3650);
    private static final Duration LEAF_VALIDITY = Duration.ofDays(365);

    private final Path root;
    private final Clock clock;
    private final boolean replacing;
    private final OptionalInt rsaBits;
    private final Optional<String> keyName;
    private final Optional<Pkcs11Url> token;

    public PkiFolder(Path root) {
        this(root, Clock.systemUTC());
    }

    /** @param clock determines the start of validity of new certificates */
    public PkiFolder(Path root, Clock clock) {
        this(root, clock, false, OptionalInt.empty(), Optional.empty(), Optional.empty());
    }

    private PkiFolder(
            Path root,
            Clock clock,
            boolean replacing,
            OptionalInt rsaBits,
            Optional<String> keyName,
            Optional<Pkcs11Url> token) {
        this.root = root;
        this.clock = clock;
        this.replacing = replacing;
        this.rsaBits = rsaBits;
        this.keyName = keyName;
        this.token = token;
    }

    /**
     * The same folder, but a new server, client or node certificate replaces an existing one with the same name. It
     * keeps the key if the key file exists. So signatures made with that key, such as enrollment tokens, stay valid.
     */
    public PkiFolder replacing() {
        return new PkiFolder(root, clock, true, rsaBits, keyName, token);
    }

    /**
     * The same folder, but new server, client and node certificates get a new RSA key, also if they replace another
     * certificate. Some SDKs of before 2026 cannot verify a controller's signatures with an EC key.
     *
     * @throws PkiException when the size is not 2048 to 8192 bits
     */
    public PkiFolder withRsaKeys(int bits) {
        if (bits < MIN_RSA_BITS || bits > MAX_RSA_BITS) {
            throw new PkiException("an RSA key of " + bits + " bits: choose " + MIN_RSA_BITS + " to " + MAX_RSA_BITS);
        }
        return new PkiFolder(root, clock, replacing, OptionalInt.of(bits), keyName, token);
    }

    /** The same folder, but new server, client and node certificates get a copy of this key of their issuer's folder. */
    public PkiFolder withKey(String name) {
        return new PkiFolder(root, clock, replacing, rsaBits, Optional.of(name), token);
    }

    /** The same folder, but a new authority or certificate gets the key at this URL, and its key file the URL. */
    public PkiFolder withToken(Optional<Pkcs11Url> url) {
        return new PkiFolder(root, clock, replacing, rsaBits, keyName, url);
    }

    /** A URL without an id would otherwise give a node the key of its CA. */
    private KeyPair newKeys(List<X509Certificate> issuers) {
        KeyPair keys = KeyPairs.p256(token);
        for (X509Certificate issuer : issuers) {
            if (issuer.getPublicKey().equals(keys.getPublic())) {
                throw new PkiException(keys.getPrivate() + " belongs to the CA '" + issuer.getSubjectX500Principal()
                        + "': choose another id");
            }
        }
        return keys;
    }

    /** Stores a key for later certificates or requests, and returns its file. Never replaces a key. */
    public Path addKey(String authority, String name, PrivateKey key) {
        authority(authority);
        if (Files.exists(keyFile(authority, name))) {
            throw new PkiException(keyFile(authority, name) + " already exists: choose another --key-file");
        }
        store(authority, name, key);
        return keyFile(authority, name);
    }

    /** Writes a certificate request for a stored key, where OpenZiti writes it, and returns its file. */
    public Path createRequest(String authority, String key, String fileName, X500Principal subject) {
        Path file = certFile(authority, fileName);
        if (Files.exists(file)) {
            throw new PkiException(file + " already exists: choose another --csr-file");
        }
        write(
                file,
                Csr.create(subject, AlternativeNames.NONE, KeyPairs.of(key(authority, key)))
                        .pem(),
                "rw-r--r--");
        return file;
    }

    /** Creates a self-signed root authority. @throws PkiException when the name exists */
    public CertificateAuthority createRoot(String name, String trustDomain) {
        requireAbsent(name);
        CertificateAuthority made = CertificateAuthority.selfSignedRoot(
                commonName(name), newKeys(List.of()), trustDomain, AUTHORITY_VALIDITY);
        store(name, name, made.key());
        store(name, name, made.chain());
        return made;
    }

    /**
     * Creates an authority below {@code issuer}. It may have one further level of authorities below itself, if the issuer
     * allows that.
     *
     * @throws PkiException when the name exists, or the issuer does not or allows no authority
     */
    public CertificateAuthority createIntermediate(String issuer, String name, String trustDomain) {
        return createIntermediate(issuer, name, trustDomain, above -> newKeys(above.chain()));
    }

    /** The same with a key that follows from the issuer's. So controllers that share only the root CA get one intermediate CA. */
    public CertificateAuthority deriveIntermediate(String issuer, String name, String trustDomain) {
        return createIntermediate(
                issuer,
                name,
                trustDomain,
                above -> KeyPairs.derivedP256(
                        secretOf(above.key(), issuer),
                        ("ziti-pekko intermediate CA 1 " + name).getBytes(StandardCharsets.UTF_8)));
    }

    /** The number alone, because the encoding of a key may differ between providers. */
    private static byte[] secretOf(PrivateKey key, String issuer) {
        return switch (key) {
            case ECPrivateKey ec -> ec.getS().toByteArray();
            case RSAPrivateKey rsa -> rsa.getPrivateExponent().toByteArray();
            default ->
                throw new PkiException("no key can be derived from that of CA '" + issuer
                        + "' (expected: an EC or RSA key in a file)");
        };
    }

    private CertificateAuthority createIntermediate(
            String issuer, String name, String trustDomain, Function<CertificateAuthority, KeyPair> keys) {
        requireAbsent(name);
        CertificateAuthority above = authority(issuer, "root");
        int levels = above.levelsBelow();
        if (levels == 0) {
            throw new PkiException("CA '" + issuer
                    + "' allows no intermediate CA below it (pathlen): use it directly, with '--ca-name " + issuer
                    + "' when you create certificates, and in edge.enrollment.signingCert of the controllers'"
                    + " config files");
        }
        CertificateAuthority made = above.issueIntermediate(
                commonName(name), keys.apply(above), trustDomain, Math.min(1, levels - 1), AUTHORITY_VALIDITY);
        store(name, name, made.key());
        store(name, name, made.chain());
        return made;
    }

    /** Creates a server certificate for these host names and addresses. Returns the file of its chain. */
    public Path createServer(
            String issuer,
            String fileName,
            String commonName,
            List<String> dns,
            List<String> ips,
            Optional<SpiffeId> spiffe) {
        return createLeaf(issuer, fileName, commonName, dns, ips, spiffe, Kind.SERVER);
    }

    /** Creates a client certificate. Returns the file of its chain. */
    public Path createClient(String issuer, String fileName, String commonName, Optional<SpiffeId> spiffe) {
        return createLeaf(issuer, fileName, commonName, List.of(), List.of(), spiffe, Kind.CLIENT);
    }

    /** Creates a certificate for both roles, as controllers need it. Returns the file of its chain. */
    public Path createNode(
            String issuer,
            String fileName,
            String commonName,
            List<String> dns,
            List<String> ips,
            Optional<SpiffeId> spiffe) {
        return createLeaf(issuer, fileName, commonName, dns, ips, spiffe, Kind.NODE);
    }

    /** Loads an authority. @throws PkiException when it does not exist */
    public CertificateAuthority authority(String name) {
        return authority(name, name.equals("root-ca") ? "root" : "intermediate");
    }

    /** @param kind the kind of authority that a user would have to make if it is missing */
    private CertificateAuthority authority(String name, String kind) {
        if (!Files.exists(chainFile(name, name))) {
            throw new PkiException("no CA '" + name + "' under " + root + ": create it first with '"
                    + ProgramName.typed() + " pki create " + kind + " --pki-root " + root
                    + " --trust-domain DOMAIN --name " + name + "'");
        }
        try {
            return new CertificateAuthority(
                    Pem.certificates(SavedText.readAscii(chainFile(name, name), MAX_PEM)),
                    KeyText.read(SavedText.readAscii(keyFile(name, name), MAX_PEM)),
                    clock);
        } catch (IOException e) {
            throw new PkiException("CA '" + name + "' under " + root + " cannot be read: " + Explanation.of(e));
        }
    }

    public boolean hasAuthority(String name) {
        return Files.exists(chainFile(name, name));
    }

    public Path certFile(String authority, String name) {
        return root.resolve(authority).resolve("certs").resolve(name + ".cert");
    }

    public Path chainFile(String authority, String name) {
        return root.resolve(authority).resolve("certs").resolve(name + ".chain.pem");
    }

    public Path keyFile(String authority, String name) {
        return root.resolve(authority).resolve("keys").resolve(name + ".key");
    }

    private enum Kind {
        SERVER,
        CLIENT,
        NODE
    }

    private Path createLeaf(
            String issuer,
            String fileName,
            String commonName,
            List<String> dns,
            List<String> ips,
            Optional<SpiffeId> spiffe,
            Kind kind) {
        CertificateAuthority authority = authority(issuer);
        Optional<X509Certificate> old = certificate(issuer, fileName);
        if (old.isPresent() && !replacing) {
            throw new PkiException("certificate '" + fileName + "' already exists, valid until "
                    + old.get().getNotAfter().toInstant() + " (" + chainFile(issuer, fileName)
                    + "): --force replaces it and keeps its key; a different --file creates a second one");
        }
        FileOwner.refusal(chainFile(issuer, fileName)).ifPresent(reason -> {
            throw new PkiException(reason);
        });
        Optional<KeyPair> keptKeys = keptKeys(issuer, fileName, old);
        KeyPair keys = keyName.map(name -> KeyPairs.of(key(issuer, name)))
                .or(() -> keptKeys)
                .orElseGet(() -> rsaBits.isPresent() ? KeyPairs.rsa(rsaBits.getAsInt()) : newKeys(authority.chain()));
        AlternativeNames kept = old.map(IssuedCertificate::names).orElse(AlternativeNames.NONE);
        boolean hosts = !dns.isEmpty() || !ips.isEmpty();
        AlternativeNames names = new AlternativeNames(
                hosts ? dns : kept.dns(),
                hosts ? ips : kept.ips(),
                spiffe.map(SpiffeId::toString).map(List::of).orElse(kept.uris()),
                kept.emails());
        CertificateSubject subject = CertificateSubject.of(commonName, keys.getPublic(), names);
        X509Certificate leaf = switch (kind) {
            case SERVER -> authority.issueServer(subject, LEAF_VALIDITY);
            case CLIENT -> authority.issueClient(subject, LEAF_VALIDITY);
            case NODE -> authority.issueNode(subject, LEAF_VALIDITY);
        };
        List<X509Certificate> chain = new ArrayList<>(List.of(leaf));
        chain.addAll(authority.chain());
        if (keptKeys.isEmpty()) {
            store(issuer, fileName, keys.getPrivate());
        }
        store(issuer, fileName, chain);
        return chainFile(issuer, fileName);
    }

    private Optional<KeyPair> keptKeys(String issuer, String fileName, Optional<X509Certificate> old) {
        return rsaBits.isEmpty() && keyName.isEmpty() && token.isEmpty() && Files.exists(keyFile(issuer, fileName))
                ? Optional.of(key(issuer, fileName))
                        .map(key -> old.map(certificate -> new KeyPair(certificate.getPublicKey(), key))
                                .orElseGet(() -> KeyPairs.of(key)))
                : Optional.empty();
    }

    /** The leaf of a chain; empty if the file does not exist. @throws PkiException when it cannot be read */
    public Optional<X509Certificate> certificate(String authority, String name) {
        Path file = chainFile(authority, name);
        try {
            return Files.exists(file)
                    ? Optional.of(Pem.certificates(Files.readString(file)).getFirst())
                    : Optional.empty();
        } catch (IOException | InvalidIdentityException e) {
            throw new PkiException(file + " exists and cannot be read, so it is not replaced: " + Cause.text(e));
        }
    }

    private PrivateKey key(String authority, String name) {
        Path file = keyFile(authority, name);
        try {
            return KeyText.read(SavedText.readAscii(file, MAX_PEM));
        } catch (IOException | InvalidIdentityException e) {
            throw new PkiException("the key in " + file + " cannot be read: " + Explanation.of(e));
        }
    }

    /** A file that exists keeps its permissions, because other programs may read it. */
    private void store(String authority, String name, PrivateKey key) {
        Path file = keyFile(authority, name);
        try {
            WholeFile.replace(file, KeyText.write(key));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + file + ": " + Explanation.of(e), e);
        }
    }

    private void store(String authority, String name, List<X509Certificate> chain) {
        write(certFile(authority, name), Pem.write(chain.getFirst()), "rw-r--r--");
        write(chainFile(authority, name), Pem.write(chain), "rw-r--r--");
    }

    private void requireAbsent(String name) {
        if (hasAuthority(name)) {
            throw new PkiException(
                    "CA '" + name + "' already exists under " + root + ": choose another name, or another --pki-root");
        }
    }

    private static X500Principal commonName(String name) {
        return new X500Principal("CN=" + name.replaceAll("([,+\"\\\\<>;=])", "\\\\$1"));
    }

    /**
     * Creates the folder of a future file and checks that it is writable. Call this before spending a token or creating
     * an entity, so that the result can be saved.
     */
    public static void requireWritable(Path file) {
        try {
            if (Files.isDirectory(file)) {
                throw new IOException("it is a folder: specify a file in it");
            }
            if (WholeFile.isDevice(file)) {
                if (!Files.isWritable(file)) {
                    throw new AccessDeniedException(file.toString());
                }
                return;
            }
            Path folder = file.toAbsolutePath().getParent();
            Files.createDirectories(folder);
            Files.delete(Files.createTempFile(folder, ".part", ""));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + file + ": " + Explanation.of(e), e);
        }
    }

    /**
     * Writes a complete file: first a temporary file beside it, then a rename. Also used for other secrets of a node.
     */
    public static void write(Path file, String text, String permissions) {
        try {
            WholeFile.replace(file, text, PosixFilePermissions.fromString(permissions));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + file + ": " + Explanation.of(e), e);
        }
    }
}
