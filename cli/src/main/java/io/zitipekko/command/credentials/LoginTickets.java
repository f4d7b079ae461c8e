package io.zitipekko.command.credentials;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.transport.identity.LoginNonce;
import io.zitipekko.transport.identity.TrustAnchors;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.tls.SslContexts;
import io.zitipekko.tunneler.protocol.Response;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;

/** Lets a process renew the login of a device whose key it cannot read. The tunneler writes the ticket, and the process uses it. */
public final class LoginTickets {
    private LoginTickets() {}

    static Response.LoginTicket write(
            URI controller, JsonNode signer, TrustAnchors trust, PublicKey key, boolean choose) {
        return new Response.LoginTicket(
                controller.toString(),
                Pem.write(trust.certificates()),
                key.getAlgorithm(),
                Base64.getEncoder().encodeToString(key.getEncoded()),
                choose,
                signer);
    }

    /** Logs in at the provider. */
    public static String token(Response.LoginTicket ticket, CredentialOptions how) {
        return how.ssoToken(
                JsonNodeFactory.instance.arrayNode().add(ticket.signer()),
                ticket.controller(),
                SslContexts.anonymousClientOfControllers(TrustAnchors.of(Pem.certificates(ticket.trust()))),
                LoginNonce.Purpose.RENEW,
                key(ticket),
                ticket::choose);
    }

    private static PublicKey key(Response.LoginTicket ticket) {
        try {
            return KeyFactory.getInstance(ticket.algorithm())
                    .generatePublic(new X509EncodedKeySpec(Base64.getDecoder().decode(ticket.key())));
        } catch (GeneralSecurityException e) {
            throw new CommandFailure("cannot read the device's public key: " + Explanation.of(e), e);
        }
    }
}
