package io.zitipekko.actors.controller.enrollment;

import com.nimbusds.jwt.JWTClaimsSet;
import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.entity.Enrollment;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.actors.token.SignedTokens;
import io.zitipekko.transport.identity.RootPins;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Signs the tokens with which identities and routers enroll (protocol/05 section 7.1, protocol/03 section 5.1).
 * Thread-safe.
 */
public final class EnrollmentTokens {
    private final SignedTokens tokens;
    private final String edgeApiAddress;
    private final Supplier<List<String>> controlAddresses;
    private final Supplier<RootPins> roots;
    private final String networkTokenId = UUID.randomUUID().toString();
    /** Empty until somebody asks for it. */
    private volatile String networkToken = "";

    /**
     * @param tokens signs with the key of the certificate that {@code edgeApiAddress} presents
     * @param edgeApiAddress {@code host:port}
     * @param controlAddresses supplies the addresses for routers, this controller's first, e.g.
     *     {@code tls:ctrl.example.com:6262}
     * @param roots supplies the root CAs by which clients verify the other controllers; none for a standalone one
     */
    public EnrollmentTokens(
            SignedTokens tokens,
            String edgeApiAddress,
            Supplier<List<String>> controlAddresses,
            Supplier<RootPins> roots) {
        this.roots = roots;
        this.tokens = tokens;
        this.edgeApiAddress = edgeApiAddress;
        this.controlAddresses = controlAddresses;
    }

    /** The address at which routers find this controller. Empty if none is configured. */
    public String controlAddress() {
        return controlAddresses.get().stream().findFirst().orElse("");
    }

    /** The certificate with which clients verify these tokens. The address of the edge API presents it. */
    public X509Certificate certificate() {
        return tokens.certificate();
    }

    /**
     * Signs the token of an enrollment. Its claims are iss, sub, aud, exp, jti, em, ctrls, and in a cluster z_roots.
     *
     * @param method {@code ott}, {@code updb}, {@code erott}
     * @param subject id of the identity or router
     * @param secret the client sends it back when it enrolls
     * @param expiresAt end of the token, in whole seconds
     */
    public String issue(String method, String subject, String secret, Instant expiresAt) {
        return issue(method, subject, secret, expiresAt, false);
    }

    /** @param ofDevice whether the identity is a person's device */
    String issue(String method, String subject, String secret, Instant expiresAt, boolean ofDevice) {
        return tokens.sign(claims().issuer("https://" + edgeApiAddress)
                .subject(subject)
                .claim("aud", List.of(""))
                .expirationTime(Date.from(expiresAt))
                .jwtID(secret)
                .claim("em", method)
                .claim(Devices.TOKEN_CLAIM, ofDevice ? true : null)
                .claim("ctrls", controlAddresses.get())
                .build());
    }

    /**
     * Whether clients accept the token. They verify it with the key of the certificate that the controller presents at
     * that moment.
     */
    public boolean isAccepted(String jwt) {
        return tokens.isBySigningKey(jwt);
    }

    /** The {@code kid} of a token; empty if it cannot be read. */
    Optional<String> keyOf(String jwt) {
        return SignedTokens.keyOf(jwt);
    }

    /** Signs the token of an existing enrollment again, with the same secret and the same end. */
    String issueAgain(Enrollment enrollment, Entities entities) {
        return issue(
                enrollment.method(),
                subject(enrollment),
                enrollment.token(),
                enrollment.expiresAt(),
                isDevice(enrollment.identityId(), entities));
    }

    static boolean isDevice(@Nullable IdentityId identity, Entities entities) {
        return identity != null && entities.get(Devices.TYPE, identity).isPresent();
    }

    static String subject(Enrollment enrollment) {
        return Objects.toString(enrollment.identityId() != null ? enrollment.identityId() : enrollment.routerId(), "");
    }

    /**
     * Signs a token with which a client finds the enrollment for certificates of a third party's authority. It gives no
     * right by itself ({@code GET /cas/{id}/jwt}).
     *
     * @param id id of the authority
     */
    public String authority(String id) {
        return tokens.sign(claims().issuer("https://" + edgeApiAddress + "/")
                .subject(id)
                .jwtID(id)
                .claim("em", "ca")
                .build());
    }

    /**
     * The token that names the network. It gives no right by itself ({@code GET /network-jwts}). It stays the same until
     * clients would refuse it, because the controller has a new certificate.
     */
    public String network() {
        String token = networkToken;
        if (token.isEmpty() || !isAccepted(token)) {
            String issuer = "https://" + edgeApiAddress + "/";
            token = tokens.sign(claims().issuer(issuer)
                    .subject(issuer)
                    .claim("aud", List.of("openziti-enroller"))
                    .jwtID(networkTokenId)
                    .claim("em", "network")
                    .claim("ctrls", null)
                    .build());
            networkToken = token;
        }
        return token;
    }

    private JWTClaimsSet.Builder claims() {
        List<String> digests = roots.get().digests();
        return new JWTClaimsSet.Builder().claim(RootPins.CLAIM, digests.isEmpty() ? null : digests);
    }
}
