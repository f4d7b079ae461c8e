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
import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.MfaId;
import io.zitipekko.actors.model.type.ApiSessions;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Mfas;
import io.zitipekko.transport.logging.LogLine;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.bouncycastle.util.encoders.Base32;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Enrolls identities for one-time passwords and checks their codes (protocol/05 section 9.5). Each code works for one
 * log-in. After a certificate, it works for further log-ins while it is valid: somebody who saw the code still lacks the
 * private key. It also confirms actions of a user who is logged in, as long as the app shows it. The model counts wrong
 * codes. After several wrong codes in a row, all codes are refused for a while, even correct ones ({@link Mfa#paused}).
 * Thread-safe.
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
    private static final int LONGEST_NAME = 100;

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

    /**
     * Creates an enrollment, which then waits for its first code. Fails with a
     * {@link io.zitipekko.actors.model.ModelException} of kind {@code NOT_UNIQUE} if the identity already has an
     * enrollment.
     */
    public CompletionStage<Mfa> enroll(IdentityId identity, Proposal.Author author) {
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
                .thenApply(commit -> mfa);
    }

    /**
     * Verifies an enrollment with its first code. After that, each log-in needs a code. Returns false if no enrollment
     * waits for a code or the code is wrong.
     */
    public CompletionStage<Boolean> verify(IdentityId identity, String code, Proposal.Author author) {
        return verify(identity, code, Optional.empty(), author);
    }

    /**
     * Verifies an enrollment with its first code. In the same change, a correct code also becomes the second factor of
     * this legacy API session.
     */
    public CompletionStage<Boolean> verify(
            IdentityId identity, String code, ApiSessionId session, Proposal.Author author) {
        return verify(identity, code, Optional.of(session), author);
    }

    /** Does not count wrong codes, because the caller may read the secret of an unverified enrollment anyway. */
    private CompletionStage<Boolean> verify(
            IdentityId identity, String code, Optional<ApiSessionId> session, Proposal.Author author) {
        return inTurn(identity, author, (view, mfa, now) -> {
                    Optional<Mfa> taken = mfa.verified() ? Optional.empty() : byApp(mfa, code, now, Use.CONFIRMATION);
                    if (taken.isEmpty()) {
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
        return taken(identity, code, use, recovery, author(identity), (view, taken) -> new Verdict<>(true, List.of()))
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
        return taken(identity, code, use, true, author(identity), (view, taken) -> {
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
        boolean repeated = enrollment(model.view(), identity)
                .filter(mfa -> mfa.verified() && !mfa.paused(now))
                .filter(mfa -> TotpCode.isOfStep(mfa.secret(), code, mfa.lastStep(), now, loggedInAt))
                .isPresent();
        return repeated ? CompletableFuture.completedFuture(true) : checkApp(identity, code);
    }

    /** Deletes an enrollment. This needs a code if the enrollment is verified. Returns false if the code is wrong. */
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
                code,
                use,
                true,
                (view, taken) -> new Verdict<>(true, List.of(new Change.Delete(Mfas.TYPE, taken.id()))));
        return inTurn(
                        identity,
                        author,
                        (view, mfa, now) -> mfa.verified()
                                ? withCode.of(view, mfa, now)
                                // The first change fails if the enrollment is verified in this moment.
                                : new Verdict<>(
                                        true,
                                        List.of(
                                                new Change.Put<>(Mfas.TYPE, mfa, mfa),
                                                new Change.Delete(Mfas.TYPE, mfa.id()))))
                .thenApply(Optional::isPresent);
    }

    /** Returns the unused recovery codes if the caller gives a code of the app; empty if the code is wrong. */
    public CompletionStage<Optional<List<String>>> recoveryCodes(IdentityId identity, String code) {
        return taken(
                identity,
                code,
                Use.CONFIRMATION,
                false,
                author(identity),
                (view, taken) -> new Verdict<>(taken.recoveryCodes(), List.of()));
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
                        (view, taken) -> new Verdict<>(
                                codes, List.of(new Change.Put<>(Mfas.TYPE, taken.withRecoveryCodes(codes), taken))))
                .thenApply(made -> made.orElse(List.of()));
    }

    /** The address that an authenticator app reads as text or as a QR code. Contains the secret. */
    public String provisioningUrl(Mfa mfa, String identityName) {
        String name = identityName.codePointCount(0, identityName.length()) <= LONGEST_NAME
                ? identityName
                : identityName.substring(0, identityName.offsetByCodePoints(0, LONGEST_NAME));
        return "otpauth://totp/" + encoded(issuer) + ":" + encoded(name) + "?issuer=" + encoded(issuer) + "&secret="
                + mfa.secret();
    }

    /** Encodes spaces as {@code %20}, because apps show a plus sign as it is. */
    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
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
        return inTurn(identity, author, byCode(code, use, recovery, effect));
    }

    private static <T> Judge<T> byCode(String code, Use use, boolean recovery, Effect<T> effect) {
        return (view, mfa, now) -> {
            if (!mfa.verified() || mfa.paused(now)) {
                return Verdict.no();
            }
            Optional<Mfa> taken = byApp(mfa, code, now, use);
            if (taken.isEmpty() && recovery) {
                taken = RecoveryCodes.without(mfa.recoveryCodes(), code).map(rest -> mfa.with()
                        .recoveryCodes(rest)
                        .wrongCodes(0)
                        .pausedUntil(null)
                        .build());
            }
            if (taken.isEmpty()) {
                boolean guess =
                        TotpCode.hasForm(code) || recovery && RecoveryCodes.haveLengthOf(mfa.recoveryCodes(), code);
                // A user who gives the same code again is not guessing.
                return !guess
                                || TotpCode.step(mfa.secret(), code, now, Long.MIN_VALUE)
                                        .isPresent()
                        ? Verdict.no()
                        : wrong(mfa, now);
            }
            Verdict<T> more = effect.of(view, taken.get());
            List<Change> changes = new ArrayList<>();
            changes.add(new Change.Put<>(Mfas.TYPE, taken.get(), mfa));
            changes.addAll(more.changes());
            return new Verdict<>(more.result(), changes);
        };
    }

    private static <T> Verdict<T> wrong(Mfa mfa, Instant now) {
        Mfa counted = mfa.withWrongCode(now);
        String notice = counted.pausedUntil() == null
                ? null
                : "identity " + mfa.identityId() + " entered " + counted.wrongCodes()
                        + " wrong TOTP codes in a row: all codes are refused until " + counted.pausedUntil();
        return new Verdict<>(null, List.of(new Change.Put<>(Mfas.TYPE, counted, mfa)), notice);
    }

    private static Optional<Mfa> byApp(Mfa mfa, String code, Instant now, Use use) {
        // A code that was accepted while the clock was ahead must not use up all codes until then.
        long used = mfa.lastStep() > TotpCode.stepAt(now.plus(Mfa.CLOCK_SKEW)) ? 0 : mfa.lastStep();
        long last = use == Use.LOGIN ? used : used - 1;
        OptionalLong step = TotpCode.step(mfa.secret(), code, now, last);
        return step.isEmpty()
                ? Optional.empty()
                : Optional.of(mfa.with()
                        .lastStep(use == Use.CONFIRMATION ? Math.max(used, step.getAsLong() - 1) : step.getAsLong())
                        .wrongCodes(0)
                        .pausedUntil(null)
                        .build());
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
     * Asks the judge about the stored enrollment and writes its changes. Repeats this if the enrollment was changed
     * meanwhile. The result is empty if there is no enrollment or the judge returns no result.
     */
    private <T> CompletionStage<Optional<T>> attempt(
            IdentityId identity, Proposal.Author author, Judge<T> judge, int attempt) {
        ModelView view = model.view();
        Optional<Mfa> mfa = enrollment(view, identity);
        if (mfa.isEmpty()) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        Verdict<T> verdict = judge.of(view, mfa.get(), clock.instant());
        Optional<T> result = Optional.ofNullable(verdict.result());
        if (verdict.changes().isEmpty()) {
            return CompletableFuture.completedFuture(result);
        }
        return model.propose(new Proposal(verdict.changes(), author))
                .thenApply(commit -> {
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

    private static Optional<Mfa> enrollment(ModelView view, IdentityId identity) {
        return view.find(Mfas.TYPE, Mfas.BY_IDENTITY, identity.value());
    }

    private Proposal.Author author(IdentityId identity) {
        String name = model.view()
                .get(Identities.TYPE, identity)
                .map(known -> known.name())
                .orElse(identity.value());
        return new Proposal.Author("identity", identity.value(), name);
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
    private record Verdict<T>(@Nullable T result, List<Change> changes, @Nullable String notice) {
        Verdict(@Nullable T result, List<Change> changes) {
            this(result, changes, null);
        }

        static <T> Verdict<T> no() {
            return new Verdict<>(null, List.of(), null);
        }
    }

    @FunctionalInterface
    private interface Judge<T> {
        Verdict<T> of(ModelView view, Mfa mfa, Instant now);
    }

    @FunctionalInterface
    private interface Effect<T> {
        Verdict<T> of(ModelView view, Mfa taken);
    }
}
