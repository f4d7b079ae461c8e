package io.zitipekko.bodies;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.JsonNode;
import io.soabase.recordbuilder.core.RecordBuilder;
import io.zitipekko.bodies.schema.Doc;
import io.zitipekko.bodies.schema.OneOf;
import io.zitipekko.bodies.schema.SchemaRef;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A provider at which people log in. {@link Patch} describes its settings. */
@RecordBuilder
public record SsoProviderBody(
        @JsonUnwrapped EntityFields entity,
        String name,
        String issuer,
        String clientId,
        @SchemaRef("SsoProviderPreset") String preset,
        List<String> scopes,
        List<String> domains,
        List<String> joinGroups,
        boolean anyone,
        boolean trustClaims,

        @Doc("What an administrator must know or check about its claims and its admin group.")
        Optional<String> caution,

        @Nullable String groupsClaim,
        @Nullable String adminGroup,
        long loginPeriodSeconds,
        boolean deviceCodes,
        boolean boundOnly,
        boolean allowsApps,

        @Doc("False only at a controller of 0.7.0 that has trusted routers off.")
        boolean appsVouched,

        String authPolicyId,
        boolean hasClientSecret,

        @Doc("The OIDC prompt that lets a person choose an account.") @OneOf({"select_account", "login"})
        String accountPrompt,

        String groupPrefix,
        @Nullable String heldBack,
        int people,

        @Doc("The number of its people's devices that run OpenZiti's tunnelers.")
        long appDevices,

        @Doc("The revocations at its issuer. They outlast the provider.")
        long revokedAccounts) {
    /** The settings of a POST or PATCH. */
    @RecordBuilder
    public record Patch(
            @SchemaRef("object") Optional<JsonNode> tags,
            Optional<String> name,
            Optional<String> issuer,
            Optional<String> clientId,
            Optional<String> clientSecret,

            @Doc("Default: the product that the issuer's discovery document shows.") @SchemaRef("SsoProviderPreset")
            Optional<String> preset,

            Optional<List<String>> scopes,

            @Doc("Only people with an address in one of these may join.")
            Optional<List<String>> domains,

            @Doc("Only members of one of these may join.") Optional<List<String>> joinGroups,
            @Doc("Lets every account of the provider join.") Optional<Boolean> anyone,

            @Doc("Believes addresses and groups, although the product's users control them by default. Default: false.")
            Optional<Boolean> trustClaims,

            @Doc("Empty for none.") Optional<String> groupsClaim,

            @Doc("Its members may log in as administrators.")
            Optional<String> adminGroup,

            @Doc("After this time a device needs a new login.")
            Optional<Long> loginPeriodSeconds,

            @Doc("Allows logins with a device code.") Optional<Boolean> deviceCodes,

            @Doc("Allows only logins that are bound to the device's key. Default: true, unless deviceCodes is.")
            Optional<Boolean> boundOnly,

            @Doc("Lets OpenZiti's tunnelers log in. Default: whether a router is trusted.")
            Optional<Boolean> allowsApps,

            Optional<String> authPolicyId,

            @Doc("Adds it although its name is that of an organization in a rule, as in group:NAME:TEAM. Not stored.")
            Optional<Boolean> force,

            @Doc("The name of a removed provider, whose groups this one takes over.")
            Optional<String> replaces,

            @Doc(
                    "Whether its groups are the network's local groups of the same names. Otherwise they get a prefix. Needed if local groups are in use. Not stored.")
            Optional<Boolean> sameGroups) {
        @Override
        public String toString() {
            return "SsoProvider.Patch";
        }
    }
}
