package io.zitipekko.actors.controller.diagnosis;

import static io.zitipekko.actors.controller.diagnosis.Names.quoted;
import static io.zitipekko.actors.controller.diagnosis.Step.Kind.ENROLLMENT;
import static io.zitipekko.actors.controller.diagnosis.Step.Kind.LOGIN;
import static io.zitipekko.actors.controller.diagnosis.Step.Kind.MFA;

import io.zitipekko.actors.controller.login.AuthQuery;
import io.zitipekko.actors.controller.login.CertificateLogin;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.AuthPolicy;
import io.zitipekko.actors.model.entity.Authenticator;
import io.zitipekko.actors.model.entity.Ca;
import io.zitipekko.actors.model.entity.Enrollment;
import io.zitipekko.actors.model.entity.ExternalJwtSigner;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Mfa;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.ExternalJwtSignerId;
import io.zitipekko.actors.model.policy.SignerLogins;
import io.zitipekko.actors.model.policy.verdict.EndCause;
import io.zitipekko.actors.model.policy.verdict.Verdict;
import io.zitipekko.actors.model.policy.verdict.Verdicts;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.Authenticators;
import io.zitipekko.actors.model.type.Cas;
import io.zitipekko.actors.model.type.Enrollments;
import io.zitipekko.actors.model.type.ExternalJwtSigners;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Restores;
import io.zitipekko.actors.model.type.StrictModes;
import io.zitipekko.actors.model.type.people.BrowserDevices;
import io.zitipekko.actors.model.type.people.DefaultPassword;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.actors.model.type.people.LoginPeriods;
import io.zitipekko.actors.model.type.people.ProviderPolicies;
import io.zitipekko.actors.model.type.people.TotpApps;
import io.zitipekko.transport.text.Reason;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Whether an identity can log in: enrollment, auth policy and second factors.
 *
 * @param connected whether it has a connection to a router, which proves what only a third party knows
 */
record LoginSteps(ModelView view, Identity identity, boolean connected, Instant now) {

    private static final String INVITE = "Invite it, and run the printed command on its machine:";

    /** The steps up to the first that fails. */
    List<Step> all() {
        List<Step> steps = new ArrayList<>();
        for (Supplier<Step> next : List.<Supplier<Step>>of(this::enrollment, this::login, this::factors)) {
            if (Step.Result.of(steps) != Step.Result.FAILED) {
                steps.add(next.get());
            }
        }
        return steps;
    }

    private String name() {
        return quoted(view, identity);
    }

    private Fixes fixes() {
        return new Fixes(view);
    }

    private List<Authenticator> authenticators() {
        return view.findAll(Authenticators.TYPE, Authenticators.BY_IDENTITY, identity.id());
    }

    private boolean isRouter() {
        return identity.type().equals(Identities.TYPE_ROUTER);
    }

    private AuthPolicy policy() {
        return view.get(AuthPolicies.TYPE, identity.authPolicyId()).orElseThrow();
    }

    /** Whether a third party can vouch for the identity without an enrollment. */
    private boolean isExternal() {
        return SignerLogins.of(view, identity).findAny().isPresent()
                || identity.externalId() != null
                        && policy().certAllowed()
                        && view.all(Cas.TYPE).stream().anyMatch(ca -> ca.admitsLogIn() && ca.externalIdClaim() != null);
    }

    private Step enrollment() {
        if (isRouter()) {
            return ENROLLMENT.ok(name() + " is a router's tunneler, which needs no enrollment of its own");
        }
        if (!authenticators().isEmpty()) {
            return ENROLLMENT.ok(name() + " is enrolled");
        }
        Optional<Instant> expires = view.findAll(Enrollments.TYPE, Enrollments.BY_IDENTITY, identity.id()).stream()
                .map(Enrollment::expiresAt)
                .max(Comparator.naturalOrder());
        if (isExternal() && (expires.isEmpty() || connected)) {
            return ENROLLMENT.ok(
                    name() + " needs no enrollment: an external JWT signer or a third-party CA identifies it");
        }
        return withNewKey(
                ENROLLMENT.failed(name() + " is not enrolled"
                        + expires.map(at -> at.isAfter(now)
                                        ? ", and has not used its token"
                                        : ", and its token has expired")
                                .orElse("")),
                Fixes.line("invite", fixes().ref(identity)));
    }

    private Step withNewKey(Step failed, String invite) {
        return LoginPeriods.provider(view, identity.id()).isPresent()
                ? failed.fix("Its owner runs 'down --forget' on its machine, and joins again with 'up URL'.")
                : failed.fix(INVITE, invite);
    }

    private Step login() {
        if (Verdicts.ofNextLogin(view, identity.id(), now) instanceof Verdict.Ended ended) {
            return refusal(ended.why());
        }
        if (isRouter()) {
            return LOGIN.ok(name() + " is enabled");
        }
        Optional<Step> best = authenticators().stream().map(this::login).min(Comparator.comparing(Step::result));
        if (best.filter(step -> step.result() == Step.Result.OK).isPresent()) {
            return best.get();
        }
        if (isExternal() && connected) {
            return LOGIN.ok(name() + " is logged in");
        }
        // A credential that fails does not rule out a login by a third party.
        return best.filter(step -> step.result() == Step.Result.UNKNOWN || !isExternal())
                .orElseGet(() -> {
                    Step unknown = LOGIN.unknown(
                            best.map(step -> step.text() + "; ").orElse("") + name()
                                    + " is not connected, and only a login shows whether its identity provider or CA accepts it");
                    return best.map(step -> unknown.fixLike(step, step.advice()))
                            .orElse(unknown);
                });
    }

    private Step refusal(EndCause cause) {
        String again = "Let its owner log in again, with 'up' on that device or in the portal.";
        Instant until = identity.disabledUntil();
        return switch (cause) {
            case PERSON_REVOKED, PERSON_DEACTIVATED ->
                Devices.owner(view, identity.id())
                        .flatMap(person -> PeopleSteps.blocked(LOGIN, person, view))
                        .orElseThrow();
            case IDENTITY_DISABLED ->
                LOGIN.failed(name() + " is disabled" + (until == null ? "" : " or locked out until " + until))
                        .fix(
                                "If it should have all its access again, enable it:",
                                Remedy.undoRevocation("name:" + identity.name()),
                                fixes().enable(identity));
            case APPS_FORBIDDEN ->
                LOGIN.failed(name() + " runs OpenZiti's tunneler, which provider '" + provider() + "' does not allow")
                        .fix(
                                "Let its owner join with 'up URL', or allow OpenZiti's tunnelers with 'sso update NAME --apps'.");
            case RESTORE_UNCONFIRMED ->
                LOGIN.failed(Restores.WAITING)
                        .fix("End again what has ended since the backup, and confirm:", "ops confirm-restore");
            case SSO_LOGIN_EXPIRED ->
                LOGIN.failed("the SSO login of " + name() + " expired at "
                                + LoginPeriods.end(view, identity.id()).orElseThrow())
                        .fix(again);
            case LOGGED_OUT -> LOGIN.failed(name() + " was logged out").fix(again);
            case MAY_NOT_JOIN ->
                LOGIN.failed("the owner of " + name() + " may no longer join by provider '" + provider() + "'")
                        .fix(
                                "Check their groups, their address and their SCIM user against 'sso list'. Then they log in again.");
            default -> LOGIN.failed(name() + " may not log in: its " + cause.text());
        };
    }

    private String provider() {
        return LoginPeriods.provider(view, identity.id()).orElseThrow().name();
    }

    private Step login(Authenticator authenticator) {
        AuthPolicy policy = policy();
        String by = "auth policy " + quoted(policy.name());
        if (!(authenticator.credential() instanceof Authenticator.Certificate stored)) {
            if (DefaultPassword.isRefused(view, identity, now)) {
                return LOGIN.failed(Reason.Code.PASSWORD_OFF.with().withoutAdvice())
                        .fix("Log in by SSO, with 'login --browser'. If no administrator can log in,"
                                + " 'controller edge reset-password' lets the password work for an hour."
                                + " It stays on for an administrator who sets up MFA.");
            }
            if (policy.updbAllowed() && StrictModes.isOn(view) && !connected) {
                return LOGIN.unknown(
                                by
                                        + " accepts its password, but this network is strict, so only a login shows whether its client is accepted")
                        .fix("Use a client of ziti-pekko, or log in with a certificate.");
            }
            return policy.updbAllowed()
                    ? LOGIN.ok(by + " accepts its password")
                    : relaxed(LOGIN.failed(by + " does not allow passwords"), "Allow them", "--primary-updb-allowed");
        }
        if (!policy.certAllowed()) {
            return relaxed(LOGIN.failed(by + " does not allow certificates"), "Allow them", "--primary-cert-allowed");
        }
        Optional<X509Certificate> known = Certificates.leaf(stored.pem());
        if (known.isEmpty()) {
            return LOGIN.unknown("the stored certificate of " + name() + " cannot be read");
        }
        X509Certificate leaf = known.get();
        if (!CertificateLogin.acceptsDates(view, identity.id(), leaf, now)) {
            Step failed = LOGIN.failed("the certificate of " + name() + " is only valid from "
                    + leaf.getNotBefore().toInstant() + " to "
                    + leaf.getNotAfter().toInstant());
            return stored.issuedByNetwork() && Authenticators.isExpired(authenticator, now)
                    ? failed.fix(
                            "If its machine is still in the right hands, let it log in and renew:",
                            Certificates.requestRenewal(authenticator))
                    : withNewKey(failed, Fixes.line("invite", fixes().ref(identity), "--re-enroll"));
        }
        if (!stored.issuedByNetwork() && !connected) {
            return view.all(Cas.TYPE).stream().anyMatch(Ca::admitsLogIn)
                    ? LOGIN.unknown(name() + " is not connected, and only a login shows whether the chain of its"
                            + " third-party certificate is trusted")
                    : LOGIN.unknown(
                            "the certificate of " + name() + " was not issued by this network, and no third-party"
                                    + " CA is verified and enabled for authentication");
        }
        return LOGIN.ok(by + " accepts its certificate");
    }

    private Step factors() {
        if (isRouter()) {
            return MFA.ok("not required");
        }
        if (BrowserDevices.isOne(view, identity.id()) && policy().secondary().totp()) {
            return MFA.ok("the portal asks each browser for a TOTP code");
        }
        Optional<Mfa> totp = TotpApps.working(view, identity.id()).stream().max(Comparator.comparing(Mfa::wrongCodes));
        Optional<Person> sharing = TotpApps.sharedBy(view, identity.id());
        if (ProviderPolicies.demandsTotp(view, identity)
                && totp.isEmpty()
                && sharing.isPresent()
                && TotpApps.has(view, identity.id())) {
            return MFA.failed("auth policy " + quoted(policy().name()) + " requires TOTP, but the apps of "
                            + quoted(sharing.get().name()) + " belong to revoked devices")
                    .fix(
                            "Reset the second factor:",
                            Fixes.line(
                                    "api", "DELETE", "people/" + sharing.get().id() + "/mfa"));
        }
        if (ProviderPolicies.demandsTotp(view, identity) && totp.isEmpty()) {
            return MFA.failed("auth policy " + quoted(policy().name()) + " requires TOTP, but " + name()
                            + " has not set it up")
                    .fix("Let the user set up MFA at the next login.");
        }
        boolean asked = AuthQuery.outstanding(view, identity, false, Set.of()).stream()
                .anyMatch(AuthQuery.Totp.class::isInstance);
        if (totp.filter(mfa -> mfa.paused(now)).isPresent() && !connected && asked) {
            return MFA.failed(name() + " gave too many wrong TOTP codes, and must wait until "
                            + totp.get().pausedUntil())
                    .fix("End the wait:", Remedy.undoRevocation("name:" + identity.name()), fixes().enable(identity));
        }
        ExternalJwtSignerId required = policy().secondary().requiredSigner();
        if (required != null) {
            Optional<ExternalJwtSigner> signer = view.get(ExternalJwtSigners.TYPE, required);
            String name = signer.map(ExternalJwtSigner::name).orElse(required.value());
            String text = "a token of external JWT signer " + quoted(name) + " is required";
            if (signer.filter(ExternalJwtSigner::enabled).isEmpty()) {
                return MFA.failed(text + ", but the signer is disabled")
                        .fix(
                                "Enabling the signer would let all its users log in, so find out first why it was disabled.");
            }
            return connected
                    ? MFA.ok(text + ", and was given")
                    : MFA.unknown(text + ", and " + name() + " is not connected");
        }
        return MFA.ok(asked ? name() + " has set up TOTP" : "not required");
    }

    /** Sets one flag in a copy of the policy, because other identities use it or may get it later. */
    private Step relaxed(Step fault, String advice, String flag) {
        AuthPolicy policy = policy();
        Map<String, Object> flags = new LinkedHashMap<>();
        flags.put("--primary-cert-allowed", policy.certAllowed());
        flags.put("--primary-cert-expired-allowed", policy.certAllowExpired());
        flags.put("--primary-ext-jwt-allowed", policy.extJwt().allowed());
        flags.put(
                "--primary-ext-jwt-allowed-signers",
                policy.extJwt().allowedSigners().stream().map(EntityId::value).collect(Collectors.joining(",")));
        flags.put("--primary-updb-allowed", policy.updbAllowed());
        flags.put("--primary-updb-min-length", policy.updbMinPasswordLength());
        flags.put("--primary-updb-max-attempts", policy.updbMaxAttempts());
        flags.put("--primary-updb-lockout-min", policy.updbLockoutMinutes());
        flags.put("--primary-updb-req-special", policy.updbComplexity().specialChar());
        flags.put("--primary-updb-req-numbers", policy.updbComplexity().numberChar());
        flags.put("--primary-updb-req-mixed-case", policy.updbComplexity().mixedCase());
        flags.put("--secondary-req-totp", policy.secondary().totp());
        Optional.ofNullable(policy.secondary().requiredSigner())
                .ifPresent(signer -> flags.put("--secondary-req-ext-jwt-signer", signer.value()));
        flags.put(flag, true);
        String name = fixes().unusedName(AuthPolicies.TYPE, AuthPolicies.BY_NAME, identity.name(), "login");
        List<String> create = new ArrayList<>(List.of("edge", "create", "auth-policy", name));
        flags.forEach((option, set) -> {
            // These are the command's defaults.
            if (!Set.of(false, 0, "").contains(set)) {
                create.add(set.equals(true) ? option : option + "=" + set);
            }
        });
        return fault.fix(
                advice + " for this identity only:",
                Fixes.line(create),
                Fixes.line("edge", "update", "identity", fixes().ref(identity), "--auth-policy", name));
    }
}
