package io.zitipekko.actors.model.policy.verdict;

import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.entity.AuthPolicy;
import io.zitipekko.actors.model.entity.Authenticator;
import io.zitipekko.actors.model.entity.Ca;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.policy.EarlierRevocations;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.Authenticators;
import io.zitipekko.actors.model.type.Cas;
import io.zitipekko.actors.model.type.ExternalJwtSigners;
import io.zitipekko.transport.identity.pem.Pem;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The login behind an SSH command. The command may outlive its API session, so this names each credential with which the identity could
 * have opened that. Its time is given by the revocations that came before it. So it depends on no clock, and is the same for all
 * of a device's commands until something is revoked.
 *
 * @param credentials ids of authenticators, third-party CAs and external signers
 * @param earlier the {@linkplain EarlierRevocations#marks marks} of those revocations
 */
public record CommandOrigin(IdentityId identity, List<String> credentials, String earlier) implements Origin {
    private static final int MAX_TEXT_LENGTH = 65_536;

    public CommandOrigin {
        credentials = List.copyOf(credentials);
    }

    /** A login that begins now. */
    public static CommandOrigin of(Entities entities, Identity identity, Instant now) {
        List<String> credentials = credentials(entities, identity);
        entities.findAll(Authenticators.TYPE, Authenticators.BY_IDENTITY, identity.id()).stream()
                .filter(own -> !now.isBefore(end(entities, own)))
                .forEach(expired -> credentials.remove(expired.id().value()));
        Stream<String> own =
                Stream.of(identity.id().value(), identity.authPolicyId().value());
        return new CommandOrigin(
                identity.id(),
                credentials,
                EarlierRevocations.marks(entities, Stream.concat(own, credentials.stream()), Instant.MIN));
    }

    /** When it stops working by itself; {@link Instant#MAX} if it does not. */
    static Instant end(Entities entities, Authenticator authenticator) {
        return authenticator.credential() instanceof Authenticator.Certificate stored
                        && !AuthPolicies.admitExpired(entities, authenticator.identityId())
                ? Pem.certificates(stored.pem()).getFirst().getNotAfter().toInstant()
                : Instant.MAX;
    }

    /** Those that the identity has now. */
    static List<String> credentials(Entities entities, Identity identity) {
        List<Authenticator> own = entities.findAll(Authenticators.TYPE, Authenticators.BY_IDENTITY, identity.id());
        List<String> ids = new ArrayList<>();
        own.forEach(each -> ids.add(each.id().value()));
        boolean foreignCertificate = own.stream()
                .anyMatch(each ->
                        each.credential() instanceof Authenticator.Certificate stored && !stored.issuedByNetwork());
        if (foreignCertificate || identity.externalId() != null) {
            entities.all(Cas.TYPE).stream()
                    .filter(Ca::admitsLogIn)
                    .forEach(ca -> ids.add(ca.id().value()));
        }
        if (own.isEmpty() || identity.externalId() != null) {
            AuthPolicy policy =
                    entities.get(AuthPolicies.TYPE, identity.authPolicyId()).orElseThrow();
            entities.all(ExternalJwtSigners.TYPE).stream()
                    .map(signer -> signer.id().value())
                    .filter(signer -> FirstFactor.isSigner(entities, policy, signer))
                    .forEach(ids::add);
        }
        return ids;
    }

    /** What a host keeps with the command, beside the identity. */
    public String text() {
        return Stream.concat(Stream.of(earlier), credentials.stream())
                .map(part -> "/" + URLEncoder.encode(part, StandardCharsets.UTF_8))
                .collect(Collectors.joining());
    }

    /** Empty unless this is such a {@link #text}. */
    public static Optional<CommandOrigin> read(IdentityId identity, String text) {
        if (text.length() > MAX_TEXT_LENGTH || !text.startsWith("/")) {
            return Optional.empty();
        }
        try {
            List<String> parts = Stream.of(text.substring(1).split("/", -1))
                    .map(part -> URLDecoder.decode(part, StandardCharsets.UTF_8))
                    .toList();
            return Optional.of(new CommandOrigin(identity, parts.subList(1, parts.size()), parts.getFirst()));
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }
}
