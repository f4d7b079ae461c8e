package io.zitipekko.actors.controller.login.password;

import io.zitipekko.actors.controller.work.BoundedWork;
import io.zitipekko.actors.model.entity.Authenticator;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Creates and checks password hashes on separate threads. The stages fail with {@link BoundedWork.Overloaded} if too
 * much work is waiting. Thread-safe.
 */
public final class PasswordHashing {
    /** Maximum length of a password. Longer ones are refused without hashing. */
    public static final int MAX_LENGTH = 100;

    /** Minimum length of a password under every policy. */
    public static final int MIN_LENGTH = 5;

    private final BoundedWork work;
    private final SecureRandom random = new SecureRandom();

    public PasswordHashing(BoundedWork work) {
        this.work = work;
    }

    /** Creates the stored form of a password on the caller's thread. This is for commands that run without a controller. */
    public static Authenticator.Password hashHere(String username, String password) {
        return PasswordHash.of(username, password, new SecureRandom());
    }

    /** Creates the stored form of a password with a new salt. */
    public CompletionStage<Authenticator.Password> hash(String username, String password) {
        return work.run(() -> PasswordHash.of(username, password, random));
    }

    /** A strong hash for the right password; empty if the stored one is strong. */
    CompletionStage<Optional<String>> strengthen(Authenticator.Password stored, String password) {
        return stored.strong()
                ? CompletableFuture.completedStage(Optional.empty())
                : work.run(() -> Optional.of(PasswordHash.strengthened(stored, password)));
    }

    /** Compares a password with the stored one. If there is no stored one, the result is false after the same work. */
    public CompletionStage<Boolean> matches(Optional<Authenticator.Password> stored, String password) {
        return work.run(() -> stored.map(known -> PasswordHash.matches(known, password))
                .orElseGet(() -> PasswordHash.matchesNobody(password)));
    }
}
