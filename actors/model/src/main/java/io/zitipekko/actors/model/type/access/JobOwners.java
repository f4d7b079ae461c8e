package io.zitipekko.actors.model.type.access;

import io.zitipekko.actors.model.ModelException;
import io.zitipekko.actors.model.entity.JoinRule;
import io.zitipekko.actors.model.entity.JoinRule.Preset;
import java.util.regex.Pattern;

/**
 * Demands that a join rule pins who owns the job. Anybody gets a token from a public platform, with any audience, and chooses
 * most claims. So only known claims count, and only with exact values: no wildcard needs to be judged.
 *
 * @param claims the names of the claims that count
 * @param values the form of their values
 */
record JobOwners(Pattern claims, Pattern values, String expected) {
    /** A name can be registered again after its owner has given it up. */
    private static final String NUMERIC_ID = "[1-9]\\d{0,18}";

    private static final Pattern GITHUB_ISSUER =
            Pattern.compile("(?i)https://(token\\.actions\\..*|[^/]+/_services/token/?)");
    private static final Pattern GITLAB_ISSUER = Pattern.compile("(?i)https://gitlab\\.com/?");

    private JobOwners(String claims, String values, String expected) {
        this(Pattern.compile(claims), Pattern.compile(values), expected);
    }

    /** @throws ModelException if strangers could match the rule */
    static void check(JoinRule rule) {
        JobOwners owners = of(platform(rule));
        if (rule.claims().entrySet().stream()
                .noneMatch(claim -> owners.claims.matcher(claim.getKey()).matches()
                        && claim.getValue().stream().allMatch(owners.values.asMatchPredicate()))) {
            throw new ModelException(
                    ModelException.Kind.INVALID,
                    "the rule pins no owner, so it could admit anybody's jobs: add " + owners.expected,
                    "claims",
                    null);
        }
    }

    /** Another preset does not lift the demands of a known platform. */
    private static Preset platform(JoinRule rule) {
        if (GITHUB_ISSUER.matcher(rule.issuer()).matches()) {
            return Preset.GITHUB;
        }
        return GITLAB_ISSUER.matcher(rule.issuer()).matches() ? Preset.GITLAB : rule.preset();
    }

    private static JobOwners of(Preset preset) {
        return switch (preset) {
            case GITHUB ->
                new JobOwners(
                        "(repository|repository_owner|enterprise)_id",
                        NUMERIC_ID,
                        "the claim repository_id or repository_owner_id with numeric ids only"
                                + " ('gh api repos/OWNER/NAME --jq .id,.owner.id' prints them)");
            case GITLAB ->
                new JobOwners(
                        "(job_)?(project|namespace)_id",
                        NUMERIC_ID,
                        "the claim project_id or namespace_id with numeric ids only (a job has them as $CI_PROJECT_ID"
                                + " and $CI_PROJECT_NAMESPACE_ID)");
            case KUBERNETES ->
                new JobOwners(
                        "sub",
                        "system:serviceaccount:[a-z0-9-]+:[a-z0-9.-]+",
                        "the claim sub=system:serviceaccount:NAMESPACE:NAME, without wildcards");
            case OIDC ->
                new JobOwners(
                        "sub|tid|(?i)(.*[^a-z])?(owner|org|organization|tenant|account|workspace|namespace|project|repository)"
                                + "[_-]?(id|uuid)",
                        "[^*]+",
                        "the claim sub, or the id of an owner such as organization_id or project_id, without wildcards");
        };
    }
}
