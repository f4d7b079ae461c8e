package io.zitipekko.actors.model.type.trust;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.id.PersonId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * Lets the nonce of a login work once. Gitea and Forgejo put a person's newest nonce into every later token for the same client, also
 * for whoever holds a refresh token. So that one is kept until the person's next login, and the earlier ones for at least a day. Pure.
 */
public final class SpentNonces {
    private static final Duration KEPT = Duration.ofDays(1);

    private SpentNonces() {}

    /** @param account the issuer and the subject */
    public static boolean has(Entities entities, String account, String nonce) {
        return SpentTokens.has(entities, token(account, nonce));
    }

    public static List<Change> spend(Entities entities, Person person, String account, String nonce, Instant now) {
        // Apart from the person's tokens, whose number limits their logins.
        PersonId use = new PersonId("nonce-" + person.id());
        return Stream.concat(
                        entities.findAll(SpentTokens.TYPE, SpentTokens.BY_USE, use).stream()
                                .filter(spent ->
                                        spent.meta().createdAt().plus(KEPT).isBefore(now))
                                .map(spent -> new Change.Delete(SpentTokens.TYPE, spent.id())),
                        Stream.of(SpentTokens.spend(token(account, nonce), use, SpentTokens.NEVER, now)))
                .toList();
    }

    /** What stands before the last dot is hashed into the record's id. */
    private static String token(String account, String nonce) {
        return account + " " + nonce + ".";
    }
}
