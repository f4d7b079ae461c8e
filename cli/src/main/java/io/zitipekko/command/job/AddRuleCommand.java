package io.zitipekko.command.job;

import io.zitipekko.bodies.JoinRuleBodyCreateBuilder;
import io.zitipekko.command.DurationOption;
import io.zitipekko.command.edge.login.JoinUrl;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.sdk.enroll.NetworkUrl;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.Launcher;
import io.zitipekko.terminal.TerminalText;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.text.SavedText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ci add}: creates a join rule, and prints how a job uses it. */
@Command(name = "add", description = "Add a join rule: which jobs may join, and with which roles.")
final class AddRuleCommand implements Runnable {
    private static final int MAX_JWKS_BYTES = 256 << 10;

    @Parameters(paramLabel = "NAME", description = "Name of the rule. The names of its identities begin with it.")
    String name = "";

    @Option(
            names = "--preset",
            paramLabel = "PLATFORM",
            description = "github, gitlab or kubernetes (default: any OIDC issuer).")
    String preset = "oidc";

    @Option(
            names = "--issuer",
            paramLabel = "URL",
            description = "The tokens' issuer. The presets github and gitlab default to the public platform.")
    @Nullable
    String issuer;

    @Option(
            names = "--claim",
            paramLabel = "NAME=VALUE",
            description = "A claim that tokens must have; * matches any text. Repeat a name to allow several values."
                    + " One claim must pin the owner, such as repository_id.")
    List<String> claims = List.of();

    @Option(
            names = "--role",
            paramLabel = "ROLE",
            split = ",",
            description = "Role attribute of the jobs, which policies match as #ROLE. Repeatable.")
    List<String> roles = List.of();

    @Option(
            names = "--lifetime",
            paramLabel = "DURATION",
            description = "When an identity ends even if its job goes on; up to 7d (default: 1h).")
    @Nullable
    String lifetime;

    @Option(names = "--max-jobs", paramLabel = "N", description = "Identities at once, up to 1000 (default: 256).")
    @Nullable
    Integer maxJobs;

    @Option(
            names = "--jwks-file",
            paramLabel = "FILE",
            description = "The issuer's public keys, if controllers cannot fetch them.")
    @Nullable
    Path jwksFile;

    @Option(
            names = "--url",
            paramLabel = "URL",
            description = "The network's URL for jobs, which is also their tokens' audience (default: the"
                    + " public name, or else the controller's address with a CA pin).")
    @Nullable
    String url;

    @Option(
            names = "--replace",
            description = "Replace the rule of this name, if there is one. Its running jobs lose their identities.")
    boolean replace;

    @Override
    public void run() {
        JoinRuleBodyCreateBuilder rule = terms();
        SavedLogin login = SavedLogin.load();
        ManagementClient client = login.client();
        String network = url != null
                ? NetworkUrl.parse(url).toString()
                : JoinUrl.of(login, client)
                        .orElseThrow(() ->
                                new CommandFailure("this login has no root CA to pin, or more than four: add --url"));
        client.create(
                CiCommand.RULES,
                rule.audience(network)
                        .replace(replace ? Optional.of(true) : Optional.empty())
                        .build());

        String source = preset.equalsIgnoreCase("kubernetes") ? " --oidc-token-file FILE" : "";
        String quoted = Launcher.quoted(network);
        Invocation.out().println("added the join rule " + name + ". " + whereFrom(network) + " and runs one of:");
        Invocation.out().println("  ziti-pekko exec --network " + quoted + " --join " + name + source + " -- COMMAND");
        Invocation.out().println("  ziti-pekko up " + quoted + " --join " + name + source);
        if (jwksFile != null) {
            Invocation.err()
                    .println(
                            "warning: the rule keeps the keys of --jwks-file, so jobs are refused once the issuer replaces its key,"
                                    + " as EKS does weekly. If the controllers can reach the issuer, add the rule without the file.");
        }
        if (roles.isEmpty()) {
            Invocation.out().println("The rule has no --role, so only policies for #all apply to its jobs.");
        }
    }

    private String whereFrom(String audience) {
        return switch (preset.toLowerCase(Locale.ROOT)) {
            case "github" -> "A job needs 'permissions: id-token: write',";
            case "kubernetes" -> "A pod needs a projected token for the audience " + audience + ",";
            default -> "A job needs a token for the audience " + audience + " in $" + PlatformToken.VARIABLE + ",";
        };
    }

    private JoinRuleBodyCreateBuilder terms() {
        if (issuer == null && preset.matches("(?i)oidc|kubernetes")) {
            throw new CommandFailure(
                    preset.equalsIgnoreCase("oidc")
                            ? "no platform given: add --preset github, gitlab or kubernetes, or --issuer URL"
                            : "add --issuer: 'kubectl get --raw /.well-known/openid-configuration' prints it");
        }
        Map<String, List<String>> conditions = new LinkedHashMap<>();
        for (String claim : claims) {
            String[] parts = claim.split("=", 2);
            if (parts.length < 2) {
                throw new CommandFailure("--claim " + TerminalText.line(claim) + " (expected: NAME=VALUE)");
            }
            conditions.computeIfAbsent(parts[0].strip(), _ -> new ArrayList<>()).add(parts[1].strip());
        }
        return JoinRuleBodyCreateBuilder.builder()
                .name(name)
                .preset(Optional.of(preset.toLowerCase(Locale.ROOT)))
                .issuer(Optional.ofNullable(issuer))
                .maxJobs(Optional.ofNullable(maxJobs).map(Long::valueOf))
                .claims(conditions)
                .roleAttributes(Optional.of(roles.stream()
                        .map(role -> role.strip().replaceFirst("^#", ""))
                        .toList()))
                .lifetimeSeconds(Optional.ofNullable(lifetime)
                        .map(text -> DurationOption.read("--lifetime", text).toSeconds()))
                .jwks(Optional.ofNullable(jwksFile).map(AddRuleCommand::keys));
    }

    private static String keys(Path file) {
        try {
            String text = SavedText.read(file, MAX_JWKS_BYTES);
            if (text.isBlank()) {
                throw new CommandFailure("--jwks-file " + file + " is empty");
            }
            return text;
        } catch (IOException e) {
            throw new CommandFailure("--jwks-file " + file + " cannot be read: " + Explanation.of(e), e);
        }
    }
}
