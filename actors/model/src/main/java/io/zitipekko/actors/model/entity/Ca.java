package io.zitipekko.actors.model.entity;

import io.soabase.recordbuilder.core.RecordBuilder;
import io.zitipekko.actors.model.id.CaId;
import io.zitipekko.transport.identity.Fingerprint;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A third party's certificate authority. Its certificates can identify and enroll identities (protocol/06 section 6.8).
 *
 * @param name unique
 * @param fingerprint of the authority's certificate; unique, never changes
 * @param certPem the authority's certificate, followed by its issuers; only the first one is a trust anchor
 * @param verified whether someone has proved possession of the authority's key
 * @param verificationToken the common name that the certificate for this proof must have
 * @param authEnabled whether identities may log in with certificates of this authority
 * @param ottEnrollmentEnabled whether existing identities may enroll with such a certificate and a token
 * @param autoEnrollmentEnabled whether such a certificate may create an identity
 * @param identityRoles role attributes of the identities that it creates
 * @param identityNameFormat format of their names
 * @param externalIdClaim the place of the external id in the certificates; null if they contain none
 */
@RecordBuilder
public record Ca(
        CaId id,
        Meta meta,
        String name,
        Fingerprint fingerprint,
        String certPem,
        boolean verified,
        String verificationToken,
        boolean authEnabled,
        boolean ottEnrollmentEnabled,
        boolean autoEnrollmentEnabled,
        Set<String> identityRoles,
        String identityNameFormat,
        @Nullable ExternalIdClaim externalIdClaim)
        implements Entity, CaBuilder.With {
    /** The default format of names. */
    public static final String DEFAULT_NAME_FORMAT = "[caName]-[commonName]";

    public Ca {
        identityRoles = Immutable.attributes(identityRoles);
    }

    /** Whether identities may log in with certificates of this authority. */
    public boolean admitsLogIn() {
        return verified && authEnabled;
    }

    /** This authority after the proof of its key. */
    public Ca withVerified(Meta touched) {
        return with().meta(touched).verified(true).build();
    }
}
