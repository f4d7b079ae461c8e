package io.zitipekko.api.entity;

import io.zitipekko.api.http.answer.ApiErrors;

/** Checks the length of user names. As in OpenZiti, the minimum is higher for a changed name than for a new one. protocol/06 section 6.9. */
public final class Usernames {
    private static final int MIN_LENGTH = 4;
    private static final int MAX_LENGTH = 100;

    private Usernames() {}

    public static void checkNew(String field, String username) {
        check(field, username, 1);
    }

    public static void checkChanged(String field, String username) {
        check(field, username, MIN_LENGTH);
    }

    private static void check(String field, String username, int shortest) {
        if (username.isBlank() || username.length() < shortest || username.length() > MAX_LENGTH) {
            throw ApiErrors.inBody(field, "should be " + shortest + " to " + MAX_LENGTH + " characters long", username);
        }
    }
}
