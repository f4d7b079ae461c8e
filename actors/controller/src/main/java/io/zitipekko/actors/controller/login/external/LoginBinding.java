package io.zitipekko.actors.controller.login.external;

import io.zitipekko.transport.identity.LoginNonce;
import io.zitipekko.transport.identity.LoginNonce.Purpose;
import io.zitipekko.transport.refusal.PlainText;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;

/**
 * What a token is presented for. Its {@link LoginNonce} must say the same. Pure.
 *
 * @param key that of the device which joins or renews
 */
public record LoginBinding(Purpose purpose, Optional<PublicKey> key) {
    /**
     * @param own the CAs of this network
     * @throws SsoRefusal if the login was made for something else
     */
    void check(SsoClaims claims, List<X509Certificate> own) {
        LoginNonce nonce = claims.nonce().flatMap(LoginNonce::parse).orElse(null);
        if (nonce == null) {
            checkUnbound(claims);
            return;
        }
        if (!nonce.purpose().equals(purpose.toString())) {
            throw new SsoRefusal("the login was made for another purpose, '" + PlainText.of(nonce.purpose())
                    + "' (expected: '" + purpose + "'): log in again");
        }
        List<String> digests =
                own.stream().map(ca -> LoginNonce.digest(ca.getPublicKey())).toList();
        // A device may still trust a root that the network has dropped. Its key, which it has proved, names the network
        // too.
        if (purpose == Purpose.RENEW
                ? nonce.cas().stream().noneMatch(digests::contains)
                : !digests.containsAll(nonce.cas())) {
            throw new SsoRefusal("the login was made for another network, or by a client that also trusts other CAs:"
                    + " log in again, with only this network's present CAs");
        }
        if (!nonce.key().equals(key.map(LoginNonce::digest).orElse(""))) {
            throw new SsoRefusal("the login was made for another key: log in again");
        }
    }

    private void checkUnbound(SsoClaims claims) {
        if (key.isEmpty()) {
            throw new SsoRefusal(
                    "the login is not bound to this network, as that of an administrator or the portal must be:"
                            + " use the dashboard, or 'login --browser'");
        }
        if (claims.provider().boundOnly()) {
            throw new SsoRefusal("provider '" + claims.provider().name() + "' allows only logins that are bound to this"
                    + " network: use ziti-pekko's 'up' with a browser, or add OpenZiti's tunneler in the portal");
        }
    }
}
