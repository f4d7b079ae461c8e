package io.zitipekko.transport.tls;

import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/**
 * Presents a fixed certificate chain to every peer that accepts its type of key. Ignores the peer's list of acceptable
 * authorities. OpenZiti peers leave this list empty; a peer that fills it would otherwise see no certificate at all.
 */
final class OwnKey extends X509ExtendedKeyManager {
    private static final String ALIAS = "own";

    private final X509Certificate[] chain;
    private final PrivateKey key;

    OwnKey(List<X509Certificate> chain, PrivateKey key) {
        this.chain = chain.toArray(new X509Certificate[0]);
        this.key = key;
    }

    List<X509Certificate> chain() {
        return List.of(chain);
    }

    PrivateKey key() {
        return key;
    }

    private @Nullable String aliasFor(String... keyTypes) {
        String own = kind(key.getAlgorithm());
        return Arrays.stream(keyTypes).map(OwnKey::kind).anyMatch(own::equals) ? ALIAS : null;
    }

    /** JSSE has several names for one type of key: EC, EC_EC, EC_RSA; RSA, RSASSA-PSS. */
    private static String kind(String keyType) {
        String upper = keyType.toUpperCase(Locale.ROOT);
        if (upper.startsWith("EC")) {
            return "EC";
        }
        return upper.startsWith("ED") ? "EDDSA" : upper;
    }

    @Override
    public @Nullable String chooseEngineClientAlias(String[] keyTypes, Principal[] issuers, SSLEngine engine) {
        return aliasFor(keyTypes);
    }

    @Override
    public @Nullable String chooseEngineServerAlias(String keyType, Principal[] issuers, SSLEngine engine) {
        return aliasFor(keyType);
    }

    @Override
    public @Nullable String chooseClientAlias(String[] keyTypes, Principal[] issuers, Socket socket) {
        return aliasFor(keyTypes);
    }

    @Override
    public @Nullable String chooseServerAlias(String keyType, Principal[] issuers, Socket socket) {
        return aliasFor(keyType);
    }

    @Override
    public String[] getClientAliases(String keyType, Principal[] issuers) {
        return aliases(keyType);
    }

    @Override
    public String[] getServerAliases(String keyType, Principal[] issuers) {
        return aliases(keyType);
    }

    private String[] aliases(String keyType) {
        return aliasFor(keyType) == null ? new String[0] : new String[] {ALIAS};
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
        return chain.clone();
    }

    @Override
    public PrivateKey getPrivateKey(String alias) {
        return key;
    }
}
