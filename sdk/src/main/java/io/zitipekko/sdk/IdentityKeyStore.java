package io.zitipekko.sdk;

import io.zitipekko.transport.identity.pem.Pem;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The key stores of OpenZiti's SDK for Java (PKCS #12). The entry with the key is named
 * {@code ziti://controller:port/name}. Entries with a certificate alone are trusted authorities.
 */
final class IdentityKeyStore {
    private static final Pattern ALIAS = Pattern.compile("ziti://([^/]+)(/.*)?", Pattern.CASE_INSENSITIVE);

    private IdentityKeyStore() {}

    /** Whether a file begins like a key store. No text does. */
    static boolean is(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] start = in.readNBytes(2);
            return start.length == 2 && start[0] == 0x30 && start[1] < 0;
        }
    }

    static ZitiIdentityFile read(Path file, char[] password) throws IOException {
        byte[] bytes;
        try (InputStream in = Files.newInputStream(file)) {
            bytes = in.readNBytes(IdentityJson.MAX_BYTES + 1);
        }
        if (bytes.length > IdentityJson.MAX_BYTES) {
            throw new IOException("it is larger than " + IdentityJson.MAX_BYTES + " bytes: is it the right file?");
        }
        try {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(new ByteArrayInputStream(bytes), password);
            return identity(store, password);
        } catch (GeneralSecurityException e) {
            throw new IOException("the key store " + file + " cannot be read: " + e.getMessage(), e);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("key store " + file + ": " + e.getMessage(), e);
        }
    }

    private static ZitiIdentityFile identity(KeyStore store, char[] password) throws GeneralSecurityException {
        List<String> aliases = Collections.list(store.aliases());
        List<X509Certificate> authorities = new ArrayList<>();
        for (String alias : aliases) {
            if (store.isCertificateEntry(alias) && store.getCertificate(alias) instanceof X509Certificate authority) {
                authorities.add(authority);
            }
        }
        for (String alias : aliases) {
            Matcher name = ALIAS.matcher(alias);
            if (name.matches() && store.isKeyEntry(alias) && store.getKey(alias, password) instanceof PrivateKey key) {
                List<X509Certificate> chain = Arrays.stream(store.getCertificateChain(alias))
                        .map(X509Certificate.class::cast)
                        .toList();
                return new ZitiIdentityFile(
                        List.of(URI.create("https://" + name.group(1))),
                        List.of(),
                        "pem:" + Pem.write(chain),
                        "pem:" + Pem.write(key),
                        authorities.isEmpty() ? null : "pem:" + Pem.write(authorities));
            }
        }
        throw new IllegalArgumentException(
                "no entry with a private key is named after a controller (expected: ziti://host:port/name)");
    }
}
