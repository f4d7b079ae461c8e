package io.zitipekko.actors.model.type.access;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.EntityType.Key;
import io.zitipekko.actors.model.ModelException;
import io.zitipekko.actors.model.entity.AuthPolicy;
import io.zitipekko.actors.model.entity.AuthPolicyBuilder;
import io.zitipekko.actors.model.entity.Entity.Meta;
import io.zitipekko.actors.model.entity.JoinRule;
import io.zitipekko.actors.model.id.AuthPolicyId;
import io.zitipekko.actors.model.id.JoinRuleId;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.FieldRules;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.people.ReservedAttributes;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The entity type of join rules. OpenZiti has none. */
public final class JoinRules {
    /**
     * The auth policy of all jobs. The default one accepts expired certificates, but a job's connections must end with its
     * certificate, even while no leader can delete its identity.
     */
    public static final AuthPolicyId AUTH_POLICY = new AuthPolicyId("ziti-pekko-jobs");

    /** One change deletes all identities of a rule. */
    private static final int MAX_JOBS = 1_000;

    private static final int MAX_RULES = 1_000;
    private static final int MAX_PATTERNS = 100;
    private static final int MAX_LENGTH = 1024;
    private static final int MAX_JWKS_LENGTH = 64 << 10;
    private static final Duration MAX_DURATION = Duration.ofDays(7);

    /** Each token of these platforms has such an audience unless its job asks for another. */
    private static final Pattern DEFAULT_AUDIENCE =
            Pattern.compile("(?i)https://(github\\.com|gitlab\\.com|kubernetes\\.default[\\w.]*)([:/].*)?");

    public static final Key<JoinRule> BY_NAME = new Key<>("name", rule -> List.of(rule.name()));

    public static final EntityType<JoinRule> TYPE = EntityType.named("join-rules", JoinRule.class, JoinRuleId::new)
            .unique(BY_NAME)
            .sized("roleAttributes", rule -> rule.roleAttributes().size())
            .rules(new Rules())
            .build();

    private JoinRules() {}

    /**
     * Checks all but the rule's keys, so that a caller need not fetch anything for a rule that is wrong.
     *
     * @throws ModelException naming the field
     */
    public static void checkTerms(JoinRule rule) {
        if (!rule.name().matches("[A-Za-z0-9][\\w.-]{0,62}")) {
            throw FieldRules.invalid("name", rule.name(), "expected up to 63 letters, digits, '.', '_' and '-'");
        }
        if (rule.issuer().isBlank() || rule.issuer().length() > MAX_LENGTH) {
            throw FieldRules.invalid("issuer", rule.issuer(), "expected the claim iss of the platform's tokens");
        }
        checkAudience(rule);
        checkClaims(rule.claims());
        JobOwners.check(rule);
        FieldRules.attributes("roleAttributes", rule.roleAttributes());
        for (String attribute : rule.roleAttributes()) {
            // Also in a network without people, which a rule would otherwise keep from getting any.
            if (ReservedAttributes.isReserved(attribute)) {
                throw FieldRules.invalid(
                        "roleAttributes", attribute, "'group:' and 'person:' are reserved for people's devices");
            }
        }
        if (rule.lifetimeSeconds() < 1 || rule.lifetimeSeconds() > MAX_DURATION.toSeconds()) {
            throw FieldRules.invalid("lifetimeSeconds", rule.lifetimeSeconds(), "expected a second to 7 days");
        }
        if (rule.maxJobs() < 1 || rule.maxJobs() > MAX_JOBS) {
            throw FieldRules.invalid("maxJobs", rule.maxJobs(), "expected 1 to " + MAX_JOBS);
        }
    }

    private static void checkAudience(JoinRule rule) {
        String audience = rule.audience();
        if (audience.length() > MAX_LENGTH
                || !audience.matches("https://[^\\s*]+")
                || DEFAULT_AUDIENCE.matcher(audience).matches()
                || host(audience).equalsIgnoreCase(host(rule.issuer()))) {
            throw FieldRules.invalid(
                    "audience",
                    audience,
                    "expected this network's own https URL, so that no other service's token works");
        }
    }

    private static String host(String url) {
        return url.replaceFirst("^https://([^/#]*).*", "$1");
    }

    private static void checkClaims(Map<String, List<String>> claims) {
        int patterns = claims.values().stream().mapToInt(List::size).sum();
        if (patterns > MAX_PATTERNS) {
            throw FieldRules.invalid("claims", patterns + " values", "expected up to " + MAX_PATTERNS);
        }
        claims.forEach((claim, values) -> {
            if (!isText(claim) || values.isEmpty() || !values.stream().allMatch(JoinRules::isText)) {
                throw FieldRules.invalid(
                        "claims", claim, "expected a name and values of 1 to " + MAX_LENGTH + " characters each");
            }
        });
    }

    private static boolean isText(String text) {
        return !text.isBlank() && text.length() <= MAX_LENGTH;
    }

    private static final class Rules implements EntityType.Rules<JoinRule> {
        @Override
        public void check(JoinRule rule, @Nullable JoinRule before, Entities entities) {
            checkTerms(rule);
            if ((rule.jwks() == null) == (rule.jwksEndpoint() == null)) {
                throw FieldRules.invalid("jwksEndpoint", rule.jwksEndpoint(), "expected either it or jwks");
            }
            if (rule.jwks() != null && rule.jwks().length() > MAX_JWKS_LENGTH) {
                throw FieldRules.invalid("jwks", rule.jwks().length() + " characters", "expected up to 64 KiB");
            }
        }

        @Override
        public void checkCreation(JoinRule rule, Entities entities) {
            if (entities.count(TYPE) >= MAX_RULES) {
                throw new ModelException(
                        ModelException.Kind.INVALID, "the network has " + MAX_RULES + " join rules: remove one first");
            }
        }

        @Override
        public List<Change> onPut(JoinRule rule, @Nullable JoinRule before, Entities entities) {
            if (before != null) {
                // Its jobs have joined under other terms.
                return onDelete(before, entities);
            }
            if (entities.get(AuthPolicies.TYPE, AUTH_POLICY).isPresent()) {
                return List.of();
            }
            Instant now = rule.meta().createdAt();
            AuthPolicy policy = AuthPolicyBuilder.builder()
                    .id(AUTH_POLICY)
                    .meta(new Meta(now, now, Map.of(), true))
                    .name(AUTH_POLICY.value())
                    .certAllowed(true)
                    .updbMinPasswordLength(AuthPolicies.DEFAULT_PASSWORD_LENGTH)
                    .extJwt(new AuthPolicy.ExternalTokens(false, List.of()))
                    .build();
            return List.of(new Change.Put<>(AuthPolicies.TYPE, policy, null));
        }

        @Override
        public List<Change> onDelete(JoinRule rule, Entities entities) {
            return entities.findAll(JobIdentities.TYPE, JobIdentities.BY_RULE, rule.id()).stream()
                    .<Change>map(job -> new Change.Delete(Identities.TYPE, job.id()))
                    .toList();
        }
    }
}
