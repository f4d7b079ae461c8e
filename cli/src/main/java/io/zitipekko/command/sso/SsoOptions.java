package io.zitipekko.command.sso;

import io.zitipekko.bodies.SsoProviderBodyPatchBuilder;
import io.zitipekko.command.DurationOption;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.sdk.json.JsonText;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.text.SavedText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The settings that {@code sso add} and {@code sso update} share. */
final class SsoOptions {
    @Option(names = "--client-id", paramLabel = "ID", description = "The client that you registered at the provider.")
    @Nullable
    String clientId;

    @Option(
            names = "--client-secret-file",
            paramLabel = "FILE",
            description = "File with the client's secret, if it has one, as at Google. It stays at the controllers.")
    @Nullable
    Path secretFile;

    @Option(
            names = "--domain",
            split = ",",
            paramLabel = "DOMAIN",
            description = "Who may join: people with a verified address in one of these domains.")
    List<String> domains = List.of();

    @Option(
            names = "--group",
            paramLabel = "GROUP",
            description =
                    "Who may join: members of one of these groups. With --domain, both must hold. May be repeated.")
    List<String> groups = List.of();

    @Option(names = "--anyone", description = "Who may join: everybody who can log in at the provider.")
    boolean anyone;

    @Option(
            names = "--admin-group",
            paramLabel = "GROUP",
            description =
                    "Its members administer the network, with 'login --browser' and in the dashboard. Empty for none.")
    @Nullable
    String adminGroup;

    @Option(
            names = "--trust-claims",
            negatable = true,
            description =
                    "Believe all addresses and groups of Gitea, Forgejo, GitLab or Zitadel. Safe only if sign-up is closed there, and"
                            + " users can neither change their address nor create groups (default: no).")
    @Nullable
    Boolean trustClaims;

    @Option(names = "--login-period", paramLabel = "DURATION", description = "How long a login lasts (default: 7d).")
    @Nullable
    String period;

    @Option(
            names = "--device-codes",
            negatable = true,
            description = "Offer logins by device code, which are easier to phish (default: no).")
    @Nullable
    Boolean deviceCodes;

    @Option(
            names = "--bound-only",
            negatable = true,
            description =
                    "Refuse logins that are not bound to this network: device codes, and OpenZiti's tunnelers that join by URL"
                            + " (default: yes, unless you add --device-codes).")
    @Nullable
    Boolean boundOnly;

    @Option(
            names = "--apps",
            negatable = true,
            description =
                    "Allow OpenZiti's tunnelers, for Macs, PCs and phones. --no-apps also locks out those that have joined (default: yes if a router is trusted).")
    @Nullable
    Boolean apps;

    @Option(
            names = "--groups-claim",
            paramLabel = "CLAIM",
            description = "The claim with the groups, or 'none' (default: by preset).")
    @Nullable
    String groupsClaim;

    @Option(
            names = "--scopes",
            split = ",",
            paramLabel = "SCOPE",
            description = "Scopes besides openid (default: by preset).")
    List<String> scopes = List.of();

    @Option(
            names = "--auth-policy",
            paramLabel = "NAME",
            description = "Auth policy for all logins of its people (default: default).")
    @Nullable
    String authPolicy;

    boolean hasRule() {
        return anyone || !domains.isEmpty() || !groups.isEmpty();
    }

    /** The given settings. A rule on who may join replaces the whole former one. */
    SsoProviderBodyPatchBuilder given(ManagementClient client) {
        SsoProviderBodyPatchBuilder body = SsoProviderBodyPatchBuilder.builder();
        if (anyone && !(domains.isEmpty() && groups.isEmpty())) {
            throw new CommandFailure("--anyone contradicts --domain and --group: choose one rule");
        }
        if (hasRule()) {
            body.anyone(Optional.of(anyone)).domains(Optional.of(domains)).joinGroups(Optional.of(groups));
        }
        return body.scopes(Optional.of(scopes).filter(some -> !some.isEmpty()))
                .clientId(Optional.ofNullable(clientId))
                .clientSecret(Optional.ofNullable(secretFile).map(SsoOptions::secret))
                .adminGroup(Optional.ofNullable(adminGroup))
                .trustClaims(Optional.ofNullable(trustClaims))
                .deviceCodes(Optional.ofNullable(deviceCodes))
                .boundOnly(Optional.ofNullable(boundOnly))
                .allowsApps(Optional.ofNullable(apps))
                .groupsClaim(Optional.ofNullable("none".equals(groupsClaim) ? "" : groupsClaim))
                .authPolicyId(Optional.ofNullable(authPolicy).map(name -> client.resolve("auth-policies", name)))
                .loginPeriodSeconds(Optional.ofNullable(period)
                        .map(text -> DurationOption.read("--login-period", text).toSeconds()));
    }

    /** Google offers the secret as a JSON file. */
    private static String secret(Path file) {
        try {
            String text = SavedText.read(file, 64 << 10).strip();
            return JsonText.orMissing(text).findPath("client_secret").asText(text);
        } catch (IOException e) {
            throw new CommandFailure("--client-secret-file cannot be read: " + Explanation.of(e), e);
        }
    }
}
