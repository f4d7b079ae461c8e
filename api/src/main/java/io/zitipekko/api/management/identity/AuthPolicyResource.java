package io.zitipekko.api.management.identity;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.controller.login.password.PasswordHashing;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.AuthPolicy;
import io.zitipekko.actors.model.entity.AuthPolicyBuilder;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.id.AuthPolicyId;
import io.zitipekko.actors.model.id.ExternalJwtSignerId;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.ExternalJwtSigners;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.api.entity.Shapes;
import io.zitipekko.api.entity.Symbols;
import io.zitipekko.api.http.RequestContext;
import io.zitipekko.api.http.answer.ApiErrors;
import io.zitipekko.api.http.caller.Caller;
import io.zitipekko.api.management.entity.EntityResource;
import io.zitipekko.api.management.entity.Fields;
import io.zitipekko.api.management.entity.ManagementContext;
import io.zitipekko.api.management.entity.Reading;
import io.zitipekko.api.query.SymbolTable;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Authentication policies. protocol/06 section 6.11. */
public final class AuthPolicyResource extends EntityResource<AuthPolicy> {
    private static final String CERT = "primary.cert.allowed";
    private static final String CERT_EXPIRED = "primary.cert.allowExpiredCerts";
    private static final String UPDB = "primary.updb.allowed";
    private static final String LENGTH = "primary.updb.minPasswordLength";
    private static final String SPECIAL = "primary.updb.requireSpecialChar";
    private static final String NUMBER = "primary.updb.requireNumberChar";
    private static final String MIXED = "primary.updb.requireMixedCase";
    private static final String ATTEMPTS = "primary.updb.maxAttempts";
    private static final String LOCKOUT = "primary.updb.lockoutDurationMinutes";
    private static final String EXT_JWT = "primary.extJwt.allowed";
    private static final String SIGNERS = "primary.extJwt.allowedSigners";
    private static final String TOTP = "secondary.requireTotp";
    private static final String SIGNER = "secondary.requireExtJwtSigner";

    private static final SymbolTable<AuthPolicy> SYMBOLS = Symbols.<AuthPolicy>base()
            .string("name", AuthPolicy::name)
            .bool(CERT, AuthPolicy::certAllowed)
            .bool(CERT_EXPIRED, AuthPolicy::certAllowExpired)
            .bool(UPDB, AuthPolicy::updbAllowed)
            .integer(LENGTH, AuthPolicy::updbMinPasswordLength)
            .integer(ATTEMPTS, AuthPolicy::updbMaxAttempts)
            .bool(SPECIAL, policy -> policy.updbComplexity().specialChar())
            .bool(NUMBER, policy -> policy.updbComplexity().numberChar())
            .bool(MIXED, policy -> policy.updbComplexity().mixedCase())
            .bool(EXT_JWT, policy -> policy.extJwt().allowed())
            .bool(TOTP, policy -> policy.secondary().totp())
            .string(SIGNER, AuthPolicyResource::requiredSigner)
            .build();

    public AuthPolicyResource(ManagementContext context) {
        super(context, "auth-policies", "auth-policy", AuthPolicies.TYPE, SYMBOLS, List.of());
    }

    @Override
    protected void describe(AuthPolicy policy, ObjectNode out, Reading reading) {
        out.put("name", policy.name());
        ObjectNode primary = out.putObject("primary");
        primary.putObject("cert")
                .put("allowed", policy.certAllowed())
                .put("allowExpiredCerts", policy.certAllowExpired());
        primary.putObject("updb")
                .put("allowed", policy.updbAllowed())
                .put("minPasswordLength", policy.updbMinPasswordLength())
                .put("requireSpecialChar", policy.updbComplexity().specialChar())
                .put("requireNumberChar", policy.updbComplexity().numberChar())
                .put("requireMixedCase", policy.updbComplexity().mixedCase())
                .put("maxAttempts", policy.updbMaxAttempts())
                .put("lockoutDurationMinutes", policy.updbLockoutMinutes());
        primary.putObject("extJwt")
                .put("allowed", policy.extJwt().allowed())
                .set("allowedSigners", Shapes.texts(policy.extJwt().allowedSigners()));
        ObjectNode secondary =
                out.putObject("secondary").put("requireTotp", policy.secondary().totp());
        if (policy.secondary().requiredSigner() != null) {
            secondary.put("requireExtJwtSigner", requiredSigner(policy));
        }
    }

    /** Most identities use the built-in policy, so it can be changed. */
    @Override
    protected boolean mayChangeSystem() {
        return true;
    }

    /**
     * The policy decides how its identities log in. So callers may change only a policy as whose identities they may
     * act.
     */
    @Override
    protected void checkWrite(RequestContext request, @Nullable AuthPolicy before, @Nullable AuthPolicy after) {
        if (after != null) {
            after.extJwt().allowedSigners().forEach(signer -> checkExists(SIGNERS, signer));
            checkExists(SIGNER, after.secondary().requiredSigner());
        }
        Caller caller = request.requireCaller();
        if (before == null || caller.admin()) {
            return;
        }
        ModelView view = context.model().view();
        for (Identity identity : view.findAll(Identities.TYPE, Identities.BY_AUTH_POLICY, before.id())) {
            caller.barredFrom(identity, view).ifPresent(reason -> {
                throw ApiErrors.notPermitted("identity '" + identity.id() + "' uses this policy and " + reason
                        + ": ask an administrator, or create another policy");
            });
        }
    }

    @Override
    protected AuthPolicy read(Fields<AuthPolicy> fields, String id, Instant now) {
        fields.demand("name", "primary", "primary.cert", CERT_EXPIRED, CERT, "primary.extJwt", EXT_JWT, SIGNERS);
        fields.demand("primary.updb", UPDB, LOCKOUT, ATTEMPTS, LENGTH, MIXED, NUMBER, SPECIAL, "secondary", TOTP);
        return AuthPolicyBuilder.builder()
                .id(new AuthPolicyId(id))
                .meta(fields.meta(now))
                .name(fields.requiredText("name", AuthPolicy::name))
                .certAllowed(fields.requiredBool(CERT, AuthPolicy::certAllowed))
                .certAllowExpired(fields.requiredBool(CERT_EXPIRED, AuthPolicy::certAllowExpired))
                .updbAllowed(fields.requiredBool(UPDB, AuthPolicy::updbAllowed))
                .updbMinPasswordLength(length(fields))
                .updbMaxAttempts(count(
                        fields,
                        ATTEMPTS,
                        fields.before() == null ? 0 : fields.before().updbMaxAttempts()))
                .updbLockoutMinutes(count(
                        fields,
                        LOCKOUT,
                        fields.before() == null ? 0 : fields.before().updbLockoutMinutes()))
                .updbComplexity(new AuthPolicy.PasswordComplexity(
                        fields.requiredBool(
                                SPECIAL, policy -> policy.updbComplexity().specialChar()),
                        fields.requiredBool(
                                NUMBER, policy -> policy.updbComplexity().numberChar()),
                        fields.requiredBool(
                                MIXED, policy -> policy.updbComplexity().mixedCase())))
                .extJwt(new AuthPolicy.ExternalTokens(
                        fields.requiredBool(EXT_JWT, policy -> policy.extJwt().allowed()),
                        fields
                                .texts(
                                        SIGNERS,
                                        policy -> policy.extJwt().allowedSigners().stream()
                                                .map(ExternalJwtSignerId::value)
                                                .toList())
                                .stream()
                                .map(signer -> Fields.id(SIGNERS, signer, ExternalJwtSignerId::new))
                                .toList()))
                .secondary(new AuthPolicy.SecondFactors(
                        fields.requiredBool(TOTP, policy -> policy.secondary().totp()), requiredSigner(fields)))
                .build();
    }

    /** Raises a smaller number to the length of the shortest possible password. */
    private static int length(Fields<AuthPolicy> fields) {
        long length = fields.required(
                LENGTH, value -> Fields.integer(LENGTH, value), policy -> (long) policy.updbMinPasswordLength());
        if (length > PasswordHashing.MAX_LENGTH) {
            throw ApiErrors.inBody(
                    LENGTH,
                    "should be at most " + PasswordHashing.MAX_LENGTH + ", the maximum password length",
                    length);
        }
        return (int) Math.max(PasswordHashing.MIN_LENGTH, length);
    }

    /** Treats a negative number as 0, which means no limit. */
    private static int count(Fields<AuthPolicy> fields, String name, int current) {
        long count = fields.required(name, value -> Fields.integer(name, value), _ -> (long) current);
        return (int) Math.min(Integer.MAX_VALUE, Math.max(0, count));
    }

    private static @Nullable ExternalJwtSignerId requiredSigner(Fields<AuthPolicy> fields) {
        String signer = fields.nullableText(SIGNER, AuthPolicyResource::requiredSigner);
        return signer == null ? null : Fields.id(SIGNER, signer, ExternalJwtSignerId::new);
    }

    private static @Nullable String requiredSigner(AuthPolicy policy) {
        ExternalJwtSignerId signer = policy.secondary().requiredSigner();
        return signer == null ? null : signer.value();
    }

    private void checkExists(String field, @Nullable ExternalJwtSignerId id) {
        if (id != null
                && context.model().view().get(ExternalJwtSigners.TYPE, id).isEmpty()) {
            throw ApiErrors.notFound().because(field, "no external JWT signer has this id", id.value());
        }
    }
}
