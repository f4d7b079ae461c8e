package io.zitipekko.actors.controller.login.account;

import io.zitipekko.actors.controller.login.LoginReports;
import io.zitipekko.actors.controller.login.password.GuessLimit;
import io.zitipekko.actors.controller.login.password.PasswordHashing;
import io.zitipekko.actors.controller.login.totp.TotpCode;
import io.zitipekko.actors.controller.work.RateLimit;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.ModelException;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.entity.Account;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.policy.verdict.Verdicts;
import io.zitipekko.actors.model.type.FieldRules;
import io.zitipekko.actors.model.type.holdings.Holdings;
import io.zitipekko.actors.model.type.people.Accounts;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.transport.text.TypedText;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Checks and changes the passwords and TOTP apps of the built-in provider. A login brings both factors at once, and each wrong one gets
 * the same answer after the same work. The stages fail with {@link AccountRefusal}, or with {@link BoundedWork.Overloaded}. Thread-safe.
 */
public final class AccountLogins {
    /** Only somebody who has the password uses these up, so no stranger can lock a person out. */
    static final int CODES_AT_ONCE = 5;

    static final Duration CODE_INTERVAL = Duration.ofMinutes(10);

    private static final String WRONG = "The name, the password or the code is wrong. Each code works once." + " After "
            + CODES_AT_ONCE + " wrong codes, wait " + CODE_INTERVAL.toMinutes() + " minutes.";

    private final Model model;
    private final AccountTokens tokens;
    private final PasswordHashing passwords;
    private final GuessLimit guesses;
    private final LoginReports reports;
    private final InstantSource clock;
    /** By the whole account, so that a reset begins with none used. */
    private final RateLimit<Account> codes;

    private final String nobodysSecret = NewCredentials.totpSecret();

    /** @param from the browser's IP address, perhaps with a port */
    public record Credentials(String name, String password, String code, String from) {
        @Override
        public String toString() {
            return "Credentials";
        }
    }

    /** An app that is being set up, with its first code. */
    public record NewApp(String secret, String code) {
        @Override
        public String toString() {
            return "NewApp";
        }
    }

    public AccountLogins(AccountTokens tokens, PasswordHashing passwords, GuessLimit guesses, LoginReports reports) {
        this.model = tokens.model();
        this.clock = tokens.clock();
        this.tokens = tokens;
        this.passwords = passwords;
        this.guesses = guesses;
        this.reports = reports;
        this.codes = new RateLimit<>(CODES_AT_ONCE, CODE_INTERVAL, clock);
    }

    public AccountTokens tokens() {
        return tokens;
    }

    public CompletionStage<AccountTokens.Login> logIn(Credentials given) {
        String name = FieldRules.shortened(given.name().strip(), People.MAX_NAME_LENGTH)
                .toLowerCase(Locale.ROOT);
        return guesses.run(given.from(), TypedText.normalized(name), () -> check(name, given), Optional::isEmpty)
                .thenApply(account ->
                        new AccountTokens.Login(account.orElseThrow(() -> new AccountRefusal(WRONG)), clock.instant()));
    }

    private CompletionStage<Optional<Account>> check(String name, Credentials given) {
        ModelView view = model.view();
        Person person = People.byName(view, name).orElse(null);
        Account account = person == null
                ? null
                : view.get(Accounts.TYPE, person.id())
                        .filter(Account::hasCredentials)
                        .orElse(null);
        String password = given.password().length() > PasswordHashing.MAX_LENGTH ? "" : given.password();
        String secret = account == null ? nobodysSecret : Objects.requireNonNull(account.totpSecret());
        return passwords
                .matches(Optional.ofNullable(account).map(Account::password), password)
                .thenCompose(right -> {
                    OptionalLong step = step(secret, given.code());
                    if (person == null) {
                        // The name stays out of the log, because people type their password there.
                        return refuse(null, "no account has this name", given);
                    }
                    if (account == null) {
                        return refuse(person, "the person has not set up an account", given);
                    }
                    if (!right) {
                        return refuse(person, "wrong password", given);
                    }
                    if (!Verdicts.of(person).holds()) {
                        return refuse(person, "the person is revoked", given);
                    }
                    if (!codes.take(account)) {
                        return refuse(person, "the password is right, but there were too many wrong TOTP codes", given);
                    }
                    if (step.isEmpty()) {
                        return refuse(
                                person,
                                "the password is right, but the TOTP code is wrong" + clockHint(secret, given.code()),
                                given);
                    }
                    codes.giveBack(account);
                    return spend(secret, step.getAsLong())
                            .thenCompose(first -> first
                                    ? CompletableFuture.completedStage(Optional.of(account))
                                    : refuse(person, "the TOTP code was used already", given));
                });
    }

    private CompletionStage<Optional<Account>> refuse(@Nullable Person person, String reason, Credentials given) {
        reports.refusedAccount(person, reason, given.from());
        return CompletableFuture.completedStage(Optional.empty());
    }

    /** Empty unless the code is that of a time nearby. */
    private String clockHint(String secret, String code) {
        return TotpCode.offset(secret, code.replace(" ", ""), clock.instant())
                .map(offset -> ". It is that of " + offset.abs().toSeconds() + " s "
                        + (offset.isNegative() ? "ago" : "from now")
                        + ": check the clocks of the server and of the app's device")
                .orElse("");
    }

    /** Apps show a code in two halves. */
    private OptionalLong step(String secret, String code) {
        return TotpCode.step(secret, code.replace(" ", ""), clock.instant(), 0);
    }

    /** What stands before the dot is hashed into the record's id. */
    private CompletionStage<Boolean> spend(String secret, long step) {
        return tokens.spend(secret + " " + step + ".", clock.instant().plus(TotpCode.STEP.multipliedBy(3)));
    }

    /** Uses the link up, and logs the person in. */
    public CompletionStage<AccountTokens.Login> setUp(
            String link, String password, NewApp app, Proposal.Source source) {
        return CompletableFuture.completedStage(model.view()).thenCompose(view -> {
            Person person = AccountLinks.owner(view, link, clock.instant()).orElseThrow(AccountLogins::changed);
            NewCredentials.checkPassword(password, person.name());
            long step = firstStep(app);
            Account account = view.get(Accounts.TYPE, person.id()).orElseThrow();
            return store(account, password, app.secret(), source)
                    .thenCompose(stored ->
                            spend(app.secret(), step).thenApply(_ -> new AccountTokens.Login(stored, clock.instant())));
        });
    }

    public CompletionStage<Account> changePassword(Credentials present, String password, Proposal.Source source) {
        // This comes first, so that a weak choice uses up no code.
        return CompletableFuture.completedStage(present)
                .thenCompose(given -> {
                    NewCredentials.checkPassword(password, given.name().strip());
                    if (password.equals(given.password())) {
                        throw new AccountRefusal("The new password is the same as the present one. Choose another.");
                    }
                    return logIn(given);
                })
                .thenCompose(login -> store(
                        login.account(),
                        password,
                        Objects.requireNonNull(login.account().totpSecret()),
                        source));
    }

    public CompletionStage<Account> changeApp(Credentials present, NewApp app, Proposal.Source source) {
        return CompletableFuture.completedStage(app)
                .thenApply(this::firstStep)
                .thenCompose(step -> logIn(present)
                        .thenCompose(login -> store(login.account(), present.password(), app.secret(), source))
                        .thenCompose(stored -> spend(app.secret(), step).thenApply(_ -> stored)));
    }

    private long firstStep(NewApp app) {
        return (NewCredentials.isTotpSecret(app.secret()) ? step(app.secret(), app.code()) : OptionalLong.empty())
                .orElseThrow(() -> new AccountRefusal(
                        "The code of the new app is wrong. Enter the code that it shows now. The server's clock shows "
                                + LocalTime.ofInstant(clock.instant(), ZoneOffset.UTC)
                                        .truncatedTo(ChronoUnit.MINUTES)
                                + " UTC. If the minutes differ on your device, one of the two clocks is wrong."));
    }

    /** Fails if the account has changed since it was read, so a link works once, and an old password changes nothing. */
    private CompletionStage<Account> store(Account before, String password, String secret, Proposal.Source source) {
        return passwords.hash("", password).thenCompose(hash -> {
            ModelView view = model.view();
            Person person = view.get(People.TYPE, before.id()).orElseThrow(AccountLogins::changed);
            Proposal.Author author = new Proposal.Author("person", person.id().value(), person.name(), source);
            Instant now = clock.instant();
            List<Change> changes = new ArrayList<>(List.of(Accounts.set(before, hash, secret, now)));
            if (before.hasCredentials()) {
                changes.addAll(Holdings.of(view, List.of(person)).logOut(view, now));
            }
            return model.propose(new Proposal(changes, author))
                    .thenApply(commit ->
                            commit.after().get(Accounts.TYPE, before.id()).orElseThrow())
                    .exceptionallyCompose(failure -> CompletableFuture.failedStage(
                            ModelException.is(failure, ModelException.Kind.CONFLICT, ModelException.Kind.NOT_FOUND)
                                    ? changed()
                                    : failure));
        });
    }

    private static AccountRefusal changed() {
        return new AccountRefusal(
                "The account has changed meanwhile, so nothing was saved. Try again, or ask an administrator for a new link.");
    }
}
