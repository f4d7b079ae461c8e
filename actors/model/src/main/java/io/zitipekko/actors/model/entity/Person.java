package io.zitipekko.actors.model.entity;

import io.soabase.recordbuilder.core.RecordBuilder;
import io.zitipekko.actors.model.id.PersonId;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The owner of {@link Device}s. The writer keeps their identities' role attributes and disabled state in step with this
 * entity. Groups are given by their keys.
 *
 * @param name unique, ignoring case. It never changes, because network files refer to it
 * @param providerId null for a local person
 * @param subject unique with the provider; null for a local person, and for a SCIM user who is not linked to a login
 * @param email as the provider gave it, like the next two. Never used to match people
 * @param userName SCIM's; unique with the provider, ignoring case
 * @param scimId the id of the SCIM user whose {@code externalId} is the subject; null if SCIM does not manage the person
 * @param profile further SCIM attributes, which are only given back
 * @param loginGroups from the last login at the provider
 * @param localGroups set by an administrator. The writer drops one as soon as the provider gives it too
 * @param active false if the provider has deactivated the person
 * @param revokedAt set by an administrator, so no provider can undo it
 */
@RecordBuilder
public record Person(
        PersonId id,
        Meta meta,
        String name,
        @Nullable String providerId,
        @Nullable String subject,
        @Nullable String email,
        @Nullable String displayName,
        @Nullable String userName,
        @Nullable String scimId,
        Map<String, Object> profile,
        Set<String> loginGroups,
        Set<String> scimGroups,
        Set<String> localGroups,
        boolean active,
        @Nullable Instant revokedAt)
        implements Entity, PersonBuilder.With {

    public Person {
        profile = Immutable.map(profile);
        loginGroups = Immutable.sorted(loginGroups);
        scimGroups = Immutable.sorted(scimGroups);
        localGroups = Immutable.sorted(localGroups);
    }

    /** The groups that count, sorted. */
    public Set<String> groups() {
        Set<String> groups = providerGroups();
        groups.addAll(localGroups);
        return groups;
    }

    /** Those of them that the provider has given, in a new set. */
    public Set<String> providerGroups() {
        Set<String> groups = new TreeSet<>(scimGroups);
        if (!provisioned()) {
            groups.addAll(loginGroups);
        }
        return groups;
    }

    /** Whether SCIM manages the person. The groups of logins then do not count. */
    public boolean provisioned() {
        return scimId != null;
    }

    /** Without what SCIM has set, except that an inactive person stays so. */
    public Person unprovisioned() {
        return with().scimId(null)
                .userName(null)
                .profile(Map.of())
                .scimGroups(Set.of())
                .build();
    }

    /** Whether all devices are disabled, and no new one may join. */
    public boolean blocked() {
        return !active || revokedAt != null;
    }

    /** Whether an administrator has added them for a provider, and no login has claimed them yet. */
    public boolean isPrepared() {
        return providerId != null && subject == null && scimId == null && email != null;
    }
}
