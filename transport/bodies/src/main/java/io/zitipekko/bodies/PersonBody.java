package io.zitipekko.bodies;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.soabase.recordbuilder.core.RecordBuilder;
import io.zitipekko.bodies.schema.Doc;
import io.zitipekko.bodies.schema.OneOf;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A person, with their groups and devices. */
@RecordBuilder
public record PersonBody(
        @JsonUnwrapped EntityFields entity,
        String name,
        @OneOf({"active", "deactivated", "revoked"}) String state,
        @Nullable String email,
        @Nullable String userName,
        @Nullable String displayName,
        @Nullable String subject,
        @Doc("Null for a person without SSO.") @Nullable String providerId,
        @Nullable String provider,
        @Doc("Whether SCIM manages the person.") boolean provisioned,

        @Doc("Whether the person waits for the first login, which claims them.")
        boolean prepared,

        @Doc("All groups.") List<String> groups,

        @Doc("The groups that an administrator has given, and the provider has not taken over.")
        List<String> localGroups,

        Optional<LocalRights> localRights,
        List<Device> devices) {
    public record Device(
            @Doc("The id of its identity.") String id,
            String name,
            String host,
            String hostName,
            String system,

            @OneOf({"disabled", "invited", "expired", "online", "offline"})
            String state,

            @Nullable Instant lastLogin) {}

    public record Patch(
            @Doc("Must be there. Null keeps them.") Optional<List<String>> localGroups) {}

    public record Preparation(
            @Doc("An e-mail address.") String name,
            Optional<List<String>> localGroups,

            @Doc("By default, the one that has the address's domain.")
            Optional<String> provider,

            @Doc("Adds them although nobody at the provider could claim them now.")
            Optional<Boolean> force) {}

    public record Prepared(PersonBody person, String notice) {}

    public record AccountRequest(
            @Doc("A new person, one who was invited, or one who has an account.")
            String name,

            @Doc("They replace the person's groups, except that of the administrators.")
            Optional<List<String>> localGroups,

            Optional<Boolean> administrator,

            @Doc("Ends their password, their TOTP app and all their logins.")
            Optional<Boolean> reset,

            @Doc("Takes a name that a deleted person had.") Optional<Boolean> force) {}

    public record AccountAnswer(
            PersonBody person,
            boolean administrator,
            @Doc("Missing if only the groups have changed.") Optional<String> link,
            Optional<Instant> expiresAt,

            @Doc("Whether the link replaces an earlier one, or a password and a TOTP app.")
            boolean replaced) {
        @Override
        public String toString() {
            return "AccountAnswer";
        }
    }

    public record Merge(
            @Doc("Id or name of the person who is deleted.") String invited,
            @Doc("Id or name of the person who stays.") String into,

            @Doc(
                    "The name of that person's provider. It is needed if another provider may own the invited person's name.")
            Optional<String> provider,

            @Doc("Merges although the person gains a right that neither of the two has.")
            Optional<Boolean> force) {}
}
