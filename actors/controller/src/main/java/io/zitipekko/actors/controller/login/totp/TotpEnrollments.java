package io.zitipekko.actors.controller.login.totp;

import io.zitipekko.actors.controller.login.LoginAttempts;
import io.zitipekko.actors.controller.login.TimeOrderedIds;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.ModelException;
import io.zitipekko.actors.model.ModelException.Kind;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.entity.Entity.Meta;
import io.zitipekko.actors.model.entity.Mfa;
import io.zitipekko.actors.model.entity.MfaBuilder;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.MfaId;
import io.zitipekko.actors.model.type.ApiSessions;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Mfas;
import io.zitipekko.actors.model.type.people.TotpApps;
import io.zitipekko.transport.logging.LogLine;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.bouncycastle.util.encoders.Base32;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Enrolls identities for one-time passwords and checks their codes (protocol/05 section 9.5). Each code works for one
 * log-in. After a certificate, it works for further log-ins while it is valid: somebody who saw the code still lacks the
 * private key. It also confirms actions of a user who is logged in, as long as the app shows it. The model counts wrong
 * codes. After several wrong codes in a row, all codes are refused for a while, even correct ones ({@link Mfa#paused}).
 * A code is tried with each app that {@link TotpApps} names. These apps share one count of wrong codes, and a code that one
 * device has given is of no use to another. Thread-safe.
 *
 * <p>Stores the enrollments for one-time passwords in the model. Each answer is written as a change of the checked
 * enrollment. The model accepts that change only if the enrollment is still the same. If two codes arrive at the same
 * time, even at different controllers, the second one is checked again. Therefore a code after a password works for one
 * log-in only, and each wrong code is counted. A text that cannot be a code, such as an empty form, is refused but not counted.
 */
public final class TotpEnrollments {
    private static final Logger LOG = LoggerFactory.getLogger(TotpEnrollments.class);

    /** 160 bits, as RFC 4226 recommends. */
    private static final int SECRET_BYTES = 20;

    /** Apps cut off longer names, and a QR code has limited space. */
    private static final int MAX_NAME_LENGTH = 100;

    /** Attempts to write an answer. One fails only if another controller has changed the enrollment. */
    private static final int ATTEMPTS = 50;

    private final Model model;
    private final LoginAttempts attempts;
    private final String issuer;
    private final TimeOrderedIds ids;
    private final InstantSource clock;
    private final SecureRandom random = new SecureRandom();

    /** @param issuer name of the network in authenticator apps */
    public TotpEnrollments(
            Model model, LoginAttempts attempts, String issuer, TimeOrderedIds ids, InstantSource clock) {
        this.model = model;
        this.attempts = attempts;
        this.issuer = issuer;
        this.ids = ids;
        this.clock = clock;
    }

    /** Like {@link #enroll(IdentityId, Instant, Proposal.Author)}, for a caller who has given no code. */
    public CompletionStage<Mfa> enroll(IdentityId identity, Proposal.Author author) {
        return enroll(identity, null, author);
    }

    /**
     * Creates an enrollment, which then waits for its first code. Fails with a {@link ModelException} of kind
     * {@code NOT_UNIQUE} if the identity already has an enrollment, or may not add one to those of its person.
     *
     * @param codeAt when the caller's session last gave a code; null if it never has
     */
    public CompletionStage<Mfa> enroll(IdentityId identity, @Nullable Instant codeAt, Proposal.Author author) {
        if (!TotpApps.mayAdd(model.view(), identity, codeAt, clock.instant())) {
            return CompletableFuture.failedFuture(
                    new ModelException(Kind.NOT_UNIQUE, "identity " + identity + " has a TOTP app already"));
        }
        byte[] secret = new byte[SECRET_BYTES];
        random.nextBytes(secret);
        Mfa mfa = MfaBuilder.builder()
                .id(new MfaId(ids.next()))
                .meta(Meta.created(clock.instant(), Map.of()))
                .identityId(identity)
                .secret(Base32.toBase32String(secret))
                .recoveryCodes(RecoveryCodes.make(random))
                .build();
        return model.propose(new Proposal(List.of(new Change.Put<>(Mfas.TYPE, mfa, null)), author))
                .thenApply(_ -> mfa);
    }

    /** The enrollment that waits for its first code; empty also if the caller may not see or verify it. */
    public Optional<Mfa> waiting(IdentityId identity, @Nullable Instant codeAt) {
        return waiting(model.view(), identity, codeAt, clock.instant());
    }

    private static Optional<Mfa> waiting(ModelView view, IdentityId identity, @Nullable Instant codeAt, Instant now) {
        return unverified(view, identity).filter(_ -> TotpApps.mayAdd(view, identity, codeAt, now));
    }

    /**
     * Verifies an enrollment with its first code. After that, each log-in needs a code. Returns false if no enrollment
     * waits for a code or the code is wrong.
     */
    public CompletionStage<Boolean> verify(IdentityId identity, String code, Proposal.Author author) {
        return verify(identity, code, Use.CONFIRMATION, Optional.empty(), null, author);
    }

    /**
     * Verifies an enrollment with its first code. In the same change, a correct code also becomes the second factor of
     * this legacy API session.
     *
     * @param codeAt when that session last gave a code; null if it never has
     */
    public CompletionStage<Boolean> verify(
            IdentityId identity, String code, ApiSessionId session, @Nullable Instant codeAt, Proposal.Author author) {
        return verify(identity, code, Use.CONFIRMATION, Optional.of(session), codeAt, author);
    }

    /** Verifies the enrollment of a person's browsers, and uses up the code. */
    public CompletionStage<Boolean> verifyInPortal(IdentityId browsers, String code, Proposal.Author author) {
        return verify(browsers, code, Use.LOGIN, Optional.empty(), null, author);
    }

    /** Does not count wrong codes, because the caller may read the secret of an unverified enrollment anyway. */
    private CompletionStage<Boolean> verify(
            IdentityId identity,
            String code,
            Use use,
            Optional<ApiSessionId> session,
            @Nullable Instant codeAt,
            Proposal.Author author) {
        return inTurn(identity, author, (view, now) -> {
                    Mfa mfa = waiting(view, identity, codeAt, now).orElse(null);
                    Optional<Mfa> taken =
                            mfa == null ? Optional.empty() : byApp(mfa, User.of(view, identity), code, now, use);
                    if (mfa == null || taken.isEmpty()) {
                        return Verdict.no();
                    }
                    List<Change> changes = new ArrayList<>();
                    changes.add(new Change.Put<>(
                            Mfas.TYPE,
                            taken.get()
                                    .with()
                                    .verified(true)
                                    .meta(verifiedAt(mfa.meta(), now))
                                    .build(),
                            mfa));
                    session.ifPresent(id -> complete(view, id, now, changes));
                    return new Verdict<>(true, changes);
                })
                .thenApply(Optional::isPresent);
    }

    /** Accepts a code or a recovery code of any of the person's apps, each once. */
    public CompletionStage<Boolean> checkInPortal(Person person, String code, Proposal.Author author) {
        // The person may have no device, so their own id names the queue.
        return inTurn(
                        new IdentityId(person.id().value()),
                        author,
                        byCode(
                                view -> User.of(view, person),
                                code,
                                Use.LOGIN,
                                true,
                                (_, _) -> new Verdict<>(true, List.of())))
                .thenApply(Optional::isPresent);
    }

    /**
     * Accepts a code of a verified enrollment or one of its recovery codes, each once. Returns false for all other
     * texts.
     */
    public CompletionStage<Boolean> check(IdentityId identity, String code) {
        return check(identity, code, Use.LOGIN, true);
    }

    /** Like {@link #check(IdentityId, String)}, but also accepts the code of the last log-in again. */
    public CompletionStage<Boolean> checkAfterCertificate(IdentityId identity, String code) {
        return check(identity, code, Use.CERTIFICATE_LOGIN, true);
    }

    private CompletionStage<Boolean> check(IdentityId identity, String code, Use use, boolean recovery) {
        return taken(identity, code, use, recovery, author(identity), (_, _) -> new Verdict<>(true, List.of()))
                .thenApply(Optional::isPresent);
    }

    /**
     * Accepts the same codes as {@link #checkAfterCertificate} if a certificate opened this legacy API session, or else
     * as {@link #check(IdentityId, String)}. In the same change, a correct code also becomes the second factor of the
     * session.
     */
    public CompletionStage<Boolean> check(IdentityId identity, String code, ApiSessionId session) {
        ModelView current = model.view();
        boolean certificate = current.get(ApiSessions.TYPE, session)
                .filter(known -> ApiSessions.byCertificate(current, known))
                .isPresent();
        Use use = certificate ? Use.CERTIFICATE_LOGIN : Use.LOGIN;
        return taken(identity, code, use, true, author(identity), (view, _) -> {
                    List<Change> changes = new ArrayList<>();
                    complete(view, session, clock.instant(), changes);
                    return new Verdict<>(true, changes);
                })
                .thenApply(Optional::isPresent);
    }

    /** Accepts only codes of the app. A recovery code does not prove that the user has the app. */
    public CompletionStage<Boolean> checkApp(IdentityId identity, String code) {
        return check(identity, code, Use.LOGIN, false);
    }

    /**
     * Like {@link #checkApp(IdentityId, String)}, but also accepts the code of the log-in a second time. OpenZiti's SDKs
     * ask the user for a code right after the log-in, when the app still shows the same one.
     *
     * @param loggedInAt time at which the caller's own session gave a one-time password
     */
    public CompletionStage<Boolean> checkApp(IdentityId identity, String code, Instant loggedInAt) {
        Instant now = clock.instant();
        List<Mfa> apps = TotpApps.working(model.view(), identity);
        boolean repeated = apps.stream().noneMatch(mfa -> mfa.paused(now))
                && apps.stream()
                        .filter(mfa -> lastUse(mfa).by().equals(identity.value()))
                        .anyMatch(mfa -> TotpCode.isOfStep(mfa.secret(), code, mfa.lastStep(), now, loggedInAt));
        return repeated ? CompletableFuture.completedFuture(true) : checkApp(identity, code);
    }

    /**
     * Deletes the identity's own enrollment, or else the person's app that gave the code. This needs a code if the enrollment is
     * verified. Returns false if the code is wrong.
     */
    public CompletionStage<Boolean> remove(IdentityId identity, String code, Proposal.Author author) {
        return remove(identity, code, Use.CONFIRMATION, author);
    }

    /**
     * Like {@link #remove}, for a caller who has given only the first factor. Refuses a code that was used for a log-in,
     * because somebody may have seen it there.
     */
    public CompletionStage<Boolean> removeDuringLogin(IdentityId identity, String code, Proposal.Author author) {
        return remove(identity, code, Use.LOGIN, author);
    }

    private CompletionStage<Boolean> remove(IdentityId identity, String code, Use use, Proposal.Author author) {
        Judge<Boolean> withCode = byCode(
                view -> User.of(view, identity),
                code,
                use,
                true,
                (view, taken) -> new Verdict<>(
                        true,
                        removed(view, identity, taken).stream()
                                .<Change>map(app -> new Change.Delete(Mfas.TYPE, app.id()))
                                .toList()));
        return inTurn(
                        identity,
                        author,
                        (view, now) -> unverified(view, identity)
                                // The first change fails if the enrollment is verified in this moment.
                                .map(mfa -> new Verdict<>(
                                        true,
                                        List.of(
                                                new Change.Put<>(Mfas.TYPE, mfa, mfa),
                                                new Change.Delete(Mfas.TYPE, mfa.id()))))
                                .orElseGet(() -> withCode.of(view, now)))
                .thenApply(Optional::isPresent);
    }

    /** The apps of revoked devices go with the last one that works, or they would keep the person from setting up a new one. */
    private static List<Mfa> removed(ModelView view, IdentityId identity, Mfa taken) {
        List<Mfa> working = TotpApps.working(view, identity);
        if (working.size() == 1) {
            return TotpApps.of(view, identity);
        }
        return List.of(Mfas.enrolled(view, identity) ? working.getFirst() : taken);
    }

    /** Returns the unused recovery codes if the caller gives a code of the app; empty if the code is wrong. */
    public CompletionStage<Optional<List<String>>> recoveryCodes(IdentityId identity, String code) {
        return taken(
                identity,
                code,
                Use.CONFIRMATION,
                false,
                author(identity),
                (_, taken) -> new Verdict<>(taken.recoveryCodes(), List.of()));
    }

    /** Replaces the recovery codes of a verified enrollment and returns the new ones; empty if the code is wrong. */
    public CompletionStage<List<String>> renewRecoveryCodes(IdentityId identity, String code, Proposal.Author author) {
        List<String> codes = RecoveryCodes.make(random);
        return taken(
                        identity,
                        code,
                        Use.CONFIRMATION,
                        true,
                        author,
                        (_, taken) -> new Verdict<>(
                                codes, List.of(new Change.Put<>(Mfas.TYPE, taken.withRecoveryCodes(codes), taken))))
                .thenApply(made -> made.orElse(List.of()));
    }

    /** The address that an authenticator app reads as text or as a QR code. Contains the secret. */
    public String provisioningUrl(Mfa mfa, String identityName) {
        String name = identityName.codePointCount(0, identityName.length()) <= MAX_NAME_LENGTH
                ? identityName
                : identityName.substring(0, identityName.offsetByCodePoints(0, MAX_NAME_LENGTH));
        return TotpCode.url(issuer, name, mfa.secret());
    }

    /**
     * Accepts a code of a verified enrollment, or counts it as wrong.
     *
     * @param use purpose of a code of the app
     * @param recovery whether recovery codes are accepted, too
     * @param effect adds further changes; receives the enrollment as it is after the code was accepted
     */
    private <T> CompletionStage<Optional<T>> taken(
            IdentityId identity, String code, Use use, boolean recovery, Proposal.Author author, Effect<T> effect) {
        return inTurn(identity, author, byCode(view -> User.of(view, identity), code, use, recovery, effect));
    }

    private static <T> Judge<T> byCode(
            Function<ModelView, User> who, String code, Use use, boolean recovery, Effect<T> effect) {
        return (view, now) -> {
            User user = who.apply(view);
            if (user.apps().stream().anyMatch(mfa -> mfa.paused(now))) {
                return Verdict.no();
            }
            for (Mfa mfa : user.apps()) {
                Optional<Mfa> taken = byApp(mfa, user, code, now, use);
                if (taken.isEmpty() && recovery) {
                    taken = RecoveryCodes.without(mfa.recoveryCodes(), code)
                            .map(rest -> mfa.withRecoveryCodes(rest).withoutWrongCodes());
                }
                if (taken.isPresent()) {
                    return right(user, mfa, taken.get(), effect.of(view, taken.get()));
                }
            }
            boolean guess = user.apps().stream()
                    .anyMatch(mfa -> TotpCode.hasForm(code)
                            || (recovery && RecoveryCodes.haveLengthOf(mfa.recoveryCodes(), code)));
            // A user who gives the same code again is not guessing.
            boolean again = user.apps().stream()
                    .anyMatch(mfa -> TotpCode.step(mfa.secret(), code, now, Long.MIN_VALUE)
                            .isPresent());
            return !guess || again ? Verdict.no() : wrong(user, now);
        };
    }

    private static <T> Verdict<T> right(User user, Mfa before, Mfa taken, Verdict<T> effect) {
        List<Change> changes = new ArrayList<>();
        changes.add(new Change.Put<>(Mfas.TYPE, taken, before));
        user.apps().stream()
                .filter(other -> !other.equals(before) && other.wrongCodes() > 0)
                .forEach(other -> changes.add(new Change.Put<>(Mfas.TYPE, other.withoutWrongCodes(), other)));
        changes.addAll(effect.changes());
        return new Verdict<>(effect.result(), changes);
    }

    private static <T> Verdict<T> wrong(User user, Instant now) {
        List<Change> changes = new ArrayList<>();
        String notice = null;
        for (Mfa mfa : user.apps()) {
            Mfa counted = mfa.withWrongCode(now);
            changes.add(new Change.Put<>(Mfas.TYPE, counted, mfa));
            if (counted.pausedUntil() != null) {
                notice = user.kind() + " " + user.id() + " entered " + counted.wrongCodes()
                        + " wrong TOTP codes in a row: all codes are refused until " + counted.pausedUntil();
            }
        }
        return new Verdict<>(null, changes, notice);
    }

    private static Optional<Mfa> byApp(Mfa mfa, User user, String code, Instant now, Use use) {
        long used = unlessAhead(mfa.lastStep(), now);
        long last = use == Use.LOGIN ? used : used - 1;
        Mfa.LastUse former = lastUse(mfa);
        // Whoever has seen a code can join with a key of his own, so another device's key proves nothing.
        if (user.shares() && !former.by().equals(user.id())) {
            last = Math.max(used, unlessAhead(former.step(), now));
        }
        OptionalLong step = TotpCode.step(mfa.secret(), code, now, last);
        return step.isEmpty()
                ? Optional.empty()
                : Optional.of(mfa.withoutWrongCodes()
                        .withLastStep(use == Use.CONFIRMATION ? Math.max(used, step.getAsLong() - 1) : step.getAsLong())
                        .withLastUse(
                                user.shares()
                                        ? new Mfa.LastUse(user.id(), latest(former, step.getAsLong(), now))
                                        : null));
    }

    /** A device may give the code before its last one again, which must not free the later one for others. */
    private static long latest(Mfa.LastUse former, long step, Instant now) {
        return Math.max(unlessAhead(former.step(), now), step);
    }

    /** An app that was never shared was used only by its own identity. */
    private static Mfa.LastUse lastUse(Mfa mfa) {
        return Objects.requireNonNullElseGet(
                mfa.lastUse(), () -> new Mfa.LastUse(Objects.toString(mfa.identityId(), ""), mfa.lastStep()));
    }

    /** A code that was accepted while the clock was ahead must not use up all codes until then. */
    private static long unlessAhead(long step, Instant now) {
        return step > TotpCode.stepAt(now.plus(Mfa.CLOCK_SKEW)) ? 0 : step;
    }

    /** Codes count only for logins after the enrollment's creation, which may have been stored while the clock was ahead. */
    private static Meta verifiedAt(Meta meta, Instant now) {
        return meta.createdAt().isAfter(now) ? Meta.created(now, meta.tags()) : meta.touched(now);
    }

    /** Marks the second factor of an API session as given. Does nothing if the session has ended. */
    private static void complete(ModelView view, ApiSessionId id, Instant now, List<Change> changes) {
        view.get(ApiSessions.TYPE, id)
                .ifPresent(
                        session -> changes.add(new Change.Put<>(ApiSessions.TYPE, session.withTotpAt(now), session)));
    }

    private <T> CompletionStage<Optional<T>> inTurn(IdentityId identity, Proposal.Author author, Judge<T> judge) {
        return attempts.totp(identity, () -> attempt(identity, author, judge, 1));
    }

    /**
     * Asks the judge and writes its changes. Repeats this if an enrollment was changed meanwhile. The result is
     * empty if the judge returns no result.
     */
    private <T> CompletionStage<Optional<T>> attempt(
            IdentityId identity, Proposal.Author author, Judge<T> judge, int attempt) {
        Verdict<T> verdict = judge.of(model.view(), clock.instant());
        Optional<T> result = Optional.ofNullable(verdict.result());
        if (verdict.changes().isEmpty()) {
            return CompletableFuture.completedFuture(result);
        }
        return model.propose(new Proposal(verdict.changes(), author))
                .thenApply(_ -> {
                    if (verdict.notice() != null) {
                        LogLine.warn(LOG).identity(identity).log("{}", verdict.notice());
                    }
                    return result;
                })
                .exceptionallyCompose(
                        failure -> attempt < ATTEMPTS && ModelException.is(failure, Kind.CONFLICT, Kind.NOT_FOUND)
                                ? attempt(identity, author, judge, attempt + 1)
                                : CompletableFuture.failedFuture(failure));
    }

    private static Optional<Mfa> unverified(ModelView view, IdentityId identity) {
        return view.find(Mfas.TYPE, Mfas.BY_IDENTITY, identity.value()).filter(mfa -> !mfa.verified());
    }

    private Proposal.Author author(IdentityId identity) {
        String name = model.view()
                .get(Identities.TYPE, identity)
                .map(known -> known.name())
                .orElse(identity.value());
        return new Proposal.Author("identity", identity.value(), name);
    }

    /**
     * Who gives a code.
     *
     * @param apps those whose codes count
     * @param shares whether others take the same codes
     */
    private record User(String kind, String id, List<Mfa> apps, boolean shares) {
        static User of(ModelView view, IdentityId identity) {
            return new User(
                    "identity",
                    identity.value(),
                    TotpApps.working(view, identity),
                    TotpApps.sharedBy(view, identity).isPresent());
        }

        static User of(ModelView view, Person person) {
            return new User(
                    "person",
                    person.id().value(),
                    TotpApps.working(view, person.id()),
                    TotpApps.areShared(view, person));
        }
    }

    /** The purpose of a code of the app. */
    private enum Use {
        /** Proves the second factor. Uses up the code. */
        LOGIN,
        /** Proves the second factor after a certificate. Accepts the code of the last log-in again. */
        CERTIFICATE_LOGIN,
        /**
         * Confirms an action of a user who is logged in. The app shows a code for 30 seconds, so the user gives the same
         * one for several actions, and for the next log-in.
         */
        CONFIRMATION
    }

    /**
     * @param result null if the code is refused
     * @param changes changes to write; nothing is written if there are none
     * @param notice log line after the changes are written; null if there is none
     */
    private record Verdict<T>(
            @Nullable T result,
            List<Change> changes,
            @Nullable String notice) {
        Verdict(@Nullable T result, List<Change> changes) {
            this(result, changes, null);
        }

        static <T> Verdict<T> no() {
            return new Verdict<>(null, List.of(), null);
        }
    }

    @FunctionalInterface
    private interface Judge<T> {
        Verdict<T> of(ModelView view, Instant now);
    }

    @FunctionalInterface
    private interface Effect<T> {
        Verdict<T> of(ModelView view, Mfa taken);
    }
}
