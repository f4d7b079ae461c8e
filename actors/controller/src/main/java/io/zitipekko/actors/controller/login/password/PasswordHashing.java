package io.zitipekko.actors.controller.login.password;

import io.zitipekko.actors.controller.work.BoundedWork;
import io.zitipekko.actors.model.entity.Authenticator;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;

/**
 * Creates and checks password hashes on separate threads. The stages fail with {@link BoundedWork.Overloaded} if too
 * much work is waiting. Thread-safe.
 */
public final class PasswordHashing {
    /** Maximum length of a password. Longer ones are refused without hashing. */
    public static final int LONGEST = 100;

    /** Minimum length of a password under every policy. */
    public static final int SHORTEST = 5;

    private final BoundedWork work;
    private final SecureRandom random = new SecureRandom();

    private final BooleanSupplier strong;

    public PasswordHashing(BoundedWork work) {
        this(work, () -> true);
    }

    /** @param strong whether all controllers can check a strong hash */
    public PasswordHashing(BoundedWork work, BooleanSupplier strong) {
        this.work = work;
        this.strong = strong;
    }

    /**
     * Creates the stored form of a password on the caller's thread. This is for commands that run without a controller. They do not
     * know which releases will read it, so it becomes strong at the first login.
     */
    public static Authenticator.Password hashHere(String username, String password) {
        return PasswordHash.of(username, password, false, new SecureRandom());
    }

    /** Creates the stored form of a password with a new salt. */
    public CompletionStage<Authenticator.Password> hash(String username, String password) {
        return work.run(() -> PasswordHash.of(username, password, strong.getAsBoolean(), random));
    }

    /** A strong hash for the right password; empty if the stored one is strong, or must stay as it is. */
    CompletionStage<Optional<String>> strengthen(Authenticator.Password stored, String password) {
        return stored.strong() || !strong.getAsBoolean()
                ? CompletableFuture.completedStage(Optional.empty())
                : work.run(() -> Optional.of(PasswordHash.strengthened(stored, password)));
    }

    /** Compares a password with the stored one. If there is no stored one, the result is false after the same work. */
    public CompletionStage<Boolean> matches(Optional<Authenticator.Password> stored, String password) {
        return work.run(() -> stored.map(known -> PasswordHash.matches(known, password))
                .orElseGet(() -> PasswordHash.matchesNobody(password)));
    }
}
