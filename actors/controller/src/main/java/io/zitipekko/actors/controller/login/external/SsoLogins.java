package io.zitipekko.actors.controller.login.external;

import io.zitipekko.actors.controller.login.TimeOrderedIds;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.ModelException;
import io.zitipekko.actors.model.ModelException.Kind;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.entity.Device;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.PersonId;
import io.zitipekko.actors.model.id.SsoProviderId;
import io.zitipekko.actors.model.policy.verdict.EndCause;
import io.zitipekko.actors.model.policy.verdict.Verdicts;
import io.zitipekko.actors.model.type.people.ChosenNames;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.actors.model.type.people.FreshLogins;
import io.zitipekko.actors.model.type.people.GroupNames;
import io.zitipekko.actors.model.type.people.LocalGroups;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.people.PreparedPeople;
import io.zitipekko.actors.model.type.people.RevokedAccounts;
import io.zitipekko.actors.model.type.people.ScimTokens;
import io.zitipekko.actors.model.type.people.SsoAdministrators;
import io.zitipekko.actors.model.type.people.SsoProviders;
import io.zitipekko.actors.model.type.trust.SpentNonces;
import io.zitipekko.actors.model.type.trust.SpentTokens;
import io.zitipekko.bodies.LocalRights;
import io.zitipekko.transport.identity.LoginNonce;
import io.zitipekko.transport.refusal.PlainText;
import io.zitipekko.transport.retry.Backoff;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.text.Reason;
import io.zitipekko.transport.thread.Timers;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The logins of people at their SSO provider. One proposal spends the token, stores the person with their groups, and does
 * what the login is for. So a token works once, whichever controllers are asked. Refuses with {@link SsoRefusal}.
 * Thread-safe.
 */
public final class SsoLogins {
    /** For one person, while the records of their tokens are kept. */
    static final int MAX_LOGINS = 30;

    /** From a token's iat. The record outlasts the token's freshness, because the clocks of controllers differ. */
    private static final Duration KEPT = SsoClaims.FRESH.plus(SsoClaims.SKEW);

    private static final int ATTEMPTS = 10;
    private static final Backoff.Policy RETRY = Backoff.Policy.doubling(Duration.ofMillis(5), Duration.ofMillis(200));

    private final Model model;
    private final Supplier<List<X509Certificate>> cas;
    private final TimeOrderedIds ids;
    private final InstantSource clock;
    private final Timers timers;

    SsoLogins(Model model, Supplier<List<X509Certificate>> cas, InstantSource clock, Timers timers) {
        this.model = model;
        this.cas = cas;
        this.ids = new TimeOrderedIds(clock);
        this.clock = clock;
        this.timers = timers;
    }

    /** What a login is for. It may be asked again with a newer state. */
    @FunctionalInterface
    public interface Purpose {
        /** @throws SsoRefusal if this person may not do it */
        List<Change> changes(Person person, ModelView view, Instant now);
    }

    /** Refuses what the state of this controller already rules out, before the caller does costly work. */
    public void check(SsoProvider provider, ExternalTokens.Verified token) {
        person(provider, token, LoginNonce.Purpose.JOIN, model.view(), clock.instant());
    }

    /** @param refusal empty if the account may join */
    public record Verdict(String refusal, boolean administrator, Optional<LocalRights> localRights) {}

    /** What a login with this token would find. Changes nothing, and the provider need not be stored. */
    public Verdict trial(SsoProvider provider, ExternalTokens.Verified token) {
        ModelView view = model.view();
        try {
            Person person = person(provider, token, LoginNonce.Purpose.TRIAL, view, clock.instant());
            checkMayJoin(view, token.of(provider), person);
            return new Verdict(
                    "", SsoAdministrators.includes(view, provider, person), LocalGroups.rights(view, person));
        } catch (SsoRefusal refusal) {
            return new Verdict(refusal.reason().withoutAdvice(), false, Optional.empty());
        }
    }

    /** Completes when this controller has the login's changes. */
    public CompletionStage<Void> logIn(
            SsoProvider provider,
            ExternalTokens.Verified token,
            LoginBinding binding,
            Proposal.@Nullable Source source,
            Purpose purpose) {
        return CompletableFuture.completedStage(new Backoff(RETRY)).thenCompose(backoff -> {
            binding.check(token.of(provider), cas.get());
            return attempt(provider.id(), token, binding, source, purpose, backoff);
        });
    }

    private CompletionStage<Void> attempt(
            SsoProviderId id,
            ExternalTokens.Verified token,
            LoginBinding binding,
            Proposal.@Nullable Source source,
            Purpose purpose,
            Backoff backoff) {
        ModelView view = model.view();
        Instant now = clock.instant();
        SsoProvider provider =
                view.get(SsoProviders.TYPE, id).orElseThrow(() -> new SsoRefusal("the SSO provider was removed"));
        Person person = person(provider, token, binding.purpose(), view, now);
        Person stored = view.get(People.TYPE, person.id()).orElse(null);
        List<Change> changes = new ArrayList<>();
        Instant forgotten = token.of(provider).issuedAt().plus(KEPT);
        changes.add(SpentTokens.spend(token.text(), person.id(), forgotten, now));
        boundNonce(token.of(provider))
                .ifPresent(nonce ->
                        changes.addAll(SpentNonces.spend(view, person, account(token.of(provider)), nonce, now)));
        if (!person.equals(stored)) {
            changes.add(
                    new Change.Put<>(People.TYPE, person.withMeta(person.meta().touched(now)), stored));
        }
        Proposal.Author author = new Proposal.Author("person", person.id().value(), person.name(), source);
        try {
            checkMayJoin(view, token.of(provider), person);
            changes.addAll(purpose.changes(person, view, now));
        } catch (SsoRefusal refusal) {
            // Somebody who has left a group or a domain loses it, even if that is why they are refused.
            return stored == null
                            || stored.isPrepared()
                            || (stored.providerGroups().equals(person.providerGroups())
                                    && Objects.equals(stored.email(), person.email()))
                    ? CompletableFuture.failedStage(refusal)
                    : model.propose(new Proposal(changes, author))
                            .handle((_, failure) -> failure == null ? refusal : failure)
                            .thenCompose(CompletableFuture::failedStage);
        }
        return model.propose(new Proposal(changes, author))
                .<Void>thenApply(_ -> null)
                .exceptionallyCompose(failure -> {
                    if (SpentTokens.isReplay(failure)) {
                        throw replayed();
                    }
                    if (ModelException.is(failure, Kind.INVALID)) {
                        throw new SsoRefusal(Cause.text(failure));
                    }
                    if (!ModelException.is(failure, Kind.CONFLICT, Kind.NOT_UNIQUE, Kind.NOT_FOUND)
                            || backoff.failures() + 1 >= ATTEMPTS) {
                        return CompletableFuture.failedStage(failure);
                    }
                    Executor later = timers.after(backoff.next());
                    return CompletableFuture.runAsync(() -> {}, later)
                            .thenCompose(_ -> attempt(id, token, binding, source, purpose, backoff));
                });
    }

    /** The token's person, as this login would store them. Addresses get reused, so one finds only somebody who is prepared. */
    private Person person(
            SsoProvider provider,
            ExternalTokens.Verified token,
            LoginNonce.Purpose purpose,
            ModelView view,
            Instant now) {
        SsoClaims claims = token.of(provider);
        claims.checkIssued(now);
        if (SpentTokens.has(view, token.text())
                || boundNonce(claims)
                        .filter(nonce -> SpentNonces.has(view, account(claims), nonce))
                        .isPresent()) {
            throw replayed();
        }
        Optional<Person> known = People.bySubject(view, provider.id().value(), claims.subject())
                .or(() -> claims.email()
                        .flatMap(address -> PreparedPeople.claimedByLogin(view, provider, address))
                        .map(prepared -> prepared.withSubject(claims.subject())));
        // The new address of somebody who is known is stored, although they are then refused.
        if (known.isEmpty() || claims.domain().isEmpty()) {
            claims.checkDomain();
        }
        known.ifPresent(person -> checkAllowed(person, claims, purpose, view, now));
        checkNotRevoked(token, view);
        if (ScimTokens.provisions(view, provider.id())) {
            // Without a look at the groups claim, which Entra leaves out for somebody in many groups.
            return known.filter(Person::provisioned)
                    .map(person -> noted(person, claims, now))
                    .orElseThrow(() -> new SsoRefusal(Reason.Code.NOT_PROVISIONED.with(PlainText.of(claims.subject()))))
                    .withEmail(claims.email().orElse(null));
        }
        Person person = known.map(Person::unprovisioned)
                .orElseGet(() -> People.create(
                        view, new PersonId(ids.next()), provider, claims.subject(), claims.wantedName(), now));
        Person shown = noted(person, claims, now)
                .with()
                .email(claims.email().orElse(null))
                .displayName(claims.displayName().orElse(null))
                .loginGroups(claims.groups().orElse(List.of()).stream()
                        .map(name -> GroupNames.atLogin(view, provider, name))
                        .collect(Collectors.toSet()))
                .build();
        // The writer does so too, but this login is judged before it.
        return LocalGroups.handedOver(shown, known.orElse(null));
    }

    /** Another client's nonce protects nothing here, and its refreshed tokens may repeat it. */
    private static Optional<String> boundNonce(SsoClaims claims) {
        return claims.nonce().filter(nonce -> LoginNonce.parse(nonce).isPresent());
    }

    private static String account(SsoClaims claims) {
        return claims.provider().issuer() + " " + claims.subject();
    }

    /** What each login tells, also where SCIM manages the person. */
    private static Person noted(Person person, SsoClaims claims, Instant now) {
        Person named =
                claims.userName().map(name -> ChosenNames.with(person, name)).orElse(person);
        return claims.authTime(now).isPresent() ? FreshLogins.withAuthTime(named) : named;
    }

    /** Tries both claims that can be a subject, because the issuer may have had another preset at the revocation. */
    public static void checkNotRevoked(ExternalTokens.Verified token, ModelView view) {
        String issuer = token.signer().issuer();
        Stream.of("sub", "oid")
                .flatMap(claim -> ClaimSelector.text(token.claims(), claim).stream())
                .flatMap(subject -> RevokedAccounts.find(view, issuer, subject).stream())
                .findFirst()
                .ifPresent(account -> {
                    throw new SsoRefusal(Reason.Code.ACCOUNT_REVOKED.with(account.name()));
                });
    }

    private static void checkAllowed(
            Person person, SsoClaims claims, LoginNonce.Purpose purpose, ModelView view, Instant now) {
        Optional<Instant> authTime = claims.authTime(now);
        // No token is older than its login, although Entra dates it back.
        Instant issuedAt = authTime.filter(claims.issuedAt()::isBefore).orElseGet(claims::issuedAt);
        if (Verdicts.of(person, issuedAt).endedBy(EndCause.LOGGED_OUT)) {
            throw new SsoRefusal(
                    "'" + person.name()
                            + (authTime.isEmpty() && claims.provider().preset() == SsoProvider.Preset.ENTRA
                                    ? "' was logged out after the date of this token, which has no auth_time. Entra dates its tokens back,"
                                            + " so log in again five minutes after " + People.loggedOutAt(person)
                                    : "' was logged out after this token was issued: log in again, or check the provider's clock"));
        }
        if (!Verdicts.of(person).holds()) {
            throw new SsoRefusal((person.active() ? Reason.Code.ACCOUNT_REVOKED : Reason.Code.ACCOUNT_DEACTIVATED)
                    .with(person.name()));
        }
        // A renewal also proves the key of a device.
        if (purpose != LoginNonce.Purpose.RENEW && FreshLogins.needsApproval(view, noted(person, claims, now))) {
            throw notApproved(person, view);
        }
        if (FreshLogins.refuses(view, person, authTime)) {
            throw new SsoRefusal(Reason.advising(
                    "'" + person.name()
                            + "' must log in at the provider afresh, because a device was removed or they were"
                            + " logged out at "
                            + FreshLogins.since(view, person).orElseThrow() + ", and this login "
                            + authTime.map(at -> "is from " + at).orElse("has no auth_time")
                            + ": log out at the provider, and try again",
                    " with a browser and ziti-pekko. If that fails, an administrator can end your sessions at the provider, and "
                            + (authTime.isPresent()
                                    ? "check its clock"
                                    : "approve you with 'sso approve " + person.name() + "'")));
        }
        long recent = view.findAll(SpentTokens.TYPE, SpentTokens.BY_USE, person.id()).stream()
                .filter(spent -> spent.expiresAt().isAfter(now))
                .count();
        if (recent >= MAX_LOGINS) {
            throw new SsoRefusal("'" + person.name() + "' has logged in " + MAX_LOGINS + " times within "
                    + KEPT.toMinutes() + " minutes, which is the limit: try again later");
        }
    }

    private static void checkMayJoin(ModelView view, SsoClaims claims, Person person) {
        claims.checkDomain();
        if (!SsoProviders.mayJoin(view, claims.provider(), person)) {
            throw new SsoRefusal(Reason.Code.NO_JOIN_GROUP.with(person.name()));
        }
    }

    private static SsoRefusal notApproved(Person person, ModelView view) {
        return new SsoRefusal(Reason.Code.APPROVAL_NEEDED.with(
                person.name(), FreshLogins.since(view, person).orElseThrow()));
    }

    private static SsoRefusal replayed() {
        return new SsoRefusal("the token was used already: log in again");
    }

    /** Starts a new period for one of the person's devices. */
    public static Change renewal(Person person, Identity identity, ModelView view, Instant now) {
        Device device = view.get(Devices.TYPE, identity.id())
                .filter(known -> known.personId().equals(person.id()))
                .orElseThrow(() -> new SsoRefusal("this device does not belong to '" + person.name()
                        + "': log in as its owner, or leave with 'down --forget' and join again"));
        if (Verdicts.ofNextLogin(view, identity.id(), now).isDisabled()) {
            throw new SsoRefusal(Reason.Code.DEVICE_REVOKED.with(identity.name()));
        }
        if (FreshLogins.needsApproval(view, person) && FreshLogins.mayBeAThiefs(view, device)) {
            throw notApproved(person, view);
        }
        return new Change.Put<>(
                Devices.TYPE, device.loggedIn(now).withMeta(device.meta().touched(now)), device);
    }

    /** A login with the token alone, which only administrators have. */
    CompletionStage<Identity> administrator(SsoProvider provider, ExternalTokens.Verified token) {
        LoginBinding binding = new LoginBinding(LoginNonce.Purpose.ADMINISTER, Optional.empty());
        return logIn(provider, token, binding, null, (person, view, now) -> {
                    if (!SsoAdministrators.includes(view, provider, person)) {
                        throw notAnAdministrator(person.name());
                    }
                    return SsoAdministrators.identityOf(view, person.id())
                            .map(identity -> List.of(renewal(person, identity, view, now)))
                            .orElseGet(() -> SsoAdministrators.create(
                                    person,
                                    new IdentityId(ids.next()),
                                    token.signer().enrollAuthPolicyId(),
                                    now));
                })
                .thenApply(_ -> {
                    ModelView view = model.view();
                    String subject = token.of(provider).subject();
                    return People.bySubject(view, provider.id().value(), subject)
                            .flatMap(person -> SsoAdministrators.identityOf(view, person.id()))
                            .orElseThrow(() -> notAnAdministrator(PlainText.of(subject)));
                });
    }

    private static SsoRefusal notAnAdministrator(String name) {
        return new SsoRefusal(Reason.Code.NOT_ADMINISTRATOR.with(name));
    }
}
