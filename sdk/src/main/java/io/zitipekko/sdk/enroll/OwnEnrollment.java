package io.zitipekko.sdk.enroll;

import io.zitipekko.sdk.Internal;
import io.zitipekko.sdk.ZitiIdentityFile;
import io.zitipekko.transport.pkcs11.Pkcs11Url;
import java.util.Optional;

/** The enrollment of {@code up}. Other identity files often serve OpenZiti's SDKs, which cannot verify connections. */
@Internal
public final class OwnEnrollment {
    private OwnEnrollment() {}

    /** Like {@link Enrollment#withOneTimeToken(String, String, Optional)}, and asks for the mark of an own end. */
    public static ZitiIdentityFile withOneTimeToken(String jwt, String hostName, Optional<Pkcs11Url> key) {
        return Enrollment.withOneTimeToken(jwt, hostName, key, true);
    }
}
