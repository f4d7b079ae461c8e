package io.zitipekko.sdk.enroll;

import io.zitipekko.sdk.Internal;
import io.zitipekko.sdk.ZitiIdentityFile;
import io.zitipekko.transport.pkcs11.Pkcs11Url;
import io.zitipekko.transport.verified.Verification;
import java.security.PublicKey;
import java.util.Optional;
import java.util.function.BiFunction;
import javax.net.ssl.SSLContext;

/** The enrollment of {@code up}. Other identity files often serve OpenZiti's SDKs, which cannot verify connections. */
@Internal
public final class OwnEnrollment {
    private OwnEnrollment() {}

    /** Like {@link Enrollment#withOneTimeToken(String, String, Optional)}, and asks for the mark of an own end. */
    public static ZitiIdentityFile withOneTimeToken(String jwt, String hostName, Optional<Pkcs11Url> key) {
        return Enrollment.withOneTimeToken(jwt, hostName, key, Verification.ownEndParameter());
    }

    /**
     * The same for a new device of a person.
     *
     * @param login gets an ID token for the context that will carry it, and for the new key
     */
    public static ZitiIdentityFile withSsoToken(
            String networkJwt,
            BiFunction<SSLContext, PublicKey, String> login,
            String hostName,
            Optional<Pkcs11Url> key) {
        return Enrollment.withExternalToken(
                networkJwt, login, true, key, "?name=" + Enrollment.encoded(hostName) + Verification.ownEndParameter());
    }

    /** Like {@link #withSsoToken}, for any signer, and without the mark. */
    public static ZitiIdentityFile withExternalToken(
            String networkJwt,
            BiFunction<SSLContext, PublicKey, String> login,
            boolean certificate,
            Optional<Pkcs11Url> key) {
        return Enrollment.withExternalToken(networkJwt, login, certificate, key, "");
    }
}
