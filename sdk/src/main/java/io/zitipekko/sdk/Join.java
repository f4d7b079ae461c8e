package io.zitipekko.sdk;

import io.zitipekko.sdk.enroll.JobEnrollment;
import io.zitipekko.sdk.enroll.NetworkUrl;
import io.zitipekko.transport.system.MachineName;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.text.PastedToken;
import io.zitipekko.transport.text.SavedText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Supplier;

/** How an application without an identity file gets an identity for as long as it runs, as a pod does. */
public final class Join {
    private static final int MAX_TOKEN_BYTES = 64 << 10;

    private final Supplier<ZitiIdentityFile> enrollment;
    private final boolean renewable;

    private Join(Supplier<ZitiIdentityFile> enrollment, boolean renewable) {
        this.enrollment = enrollment;
        this.renewable = renewable;
    }

    /**
     * Joins with an enrollment key of {@code invite --uses}. Each start of the application takes one use.
     *
     * @param keyFile may be read-only, like a mounted secret
     */
    public static Join withKey(Path keyFile) {
        return new Join(() -> JobEnrollment.joinWithKey(token(keyFile), MachineName.read()), true);
    }

    /**
     * Joins by a rule of {@code ci add}. After half of the rule's lifetime, the application joins again as a new identity.
     *
     * @param networkUrl as {@code ci add} prints it
     * @param tokenFile has the platform's OIDC token, whose audience is that URL. It is read at each join
     * @throws ZitiException if the URL is malformed
     */
    public static Join byRule(String networkUrl, String rule, Path tokenFile) {
        NetworkUrl network = NetworkUrl.parse(networkUrl);
        return new Join(() -> JobEnrollment.join(network.networkToken(), rule, token(tokenFile)), false);
    }

    /** Blocks. */
    ZitiIdentityFile enroll() {
        return enrollment.get();
    }

    /** Whether controllers renew the certificate. */
    boolean isRenewable() {
        return renewable;
    }

    private static String token(Path file) {
        PastedToken.refuseAsPath(file);
        String token;
        try {
            token = PastedToken.clean(SavedText.readAscii(file, MAX_TOKEN_BYTES));
        } catch (IOException e) {
            throw new ZitiException("token file " + file + " cannot be read: " + Explanation.of(e), e);
        }
        if (!token.matches("[\\w=-]++\\.[\\w=-]++\\.[\\w=-]++")) {
            throw new ZitiException("token file " + file + " has no token (expected: a signed JWT)");
        }
        return token;
    }
}
