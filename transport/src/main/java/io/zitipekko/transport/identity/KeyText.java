package io.zitipekko.transport.identity;

import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.pkcs11.Pkcs11Exception;
import io.zitipekko.transport.pkcs11.Pkcs11Key;
import io.zitipekko.transport.pkcs11.Pkcs11Url;
import java.security.PrivateKey;

/** A private key as a key file holds it: PEM, or the {@code pkcs11:} URL of a key in a token. Both are secrets. */
public final class KeyText {
    private KeyText() {}

    /**
     * Blocks for a key in a token.
     *
     * @throws InvalidIdentityException if the text is neither, or the token cannot be used
     */
    public static PrivateKey read(String text) {
        try {
            return Pkcs11Url.is(text) ? Pkcs11Key.open(Pkcs11Url.parse(text)) : Pem.privateKey(text);
        } catch (Pkcs11Exception e) {
            throw new InvalidIdentityException(String.valueOf(e.getMessage()), e);
        }
    }

    public static String write(PrivateKey key) {
        return key instanceof Pkcs11Key inToken ? inToken.url().text() : Pem.write(key);
    }

    /** A result of {@link #write} as a value of an {@link IdentityConfig}. */
    public static String inline(String text) {
        return Pkcs11Url.is(text) ? text : "pem:" + text;
    }
}
