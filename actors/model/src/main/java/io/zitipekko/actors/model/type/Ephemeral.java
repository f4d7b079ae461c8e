package io.zitipekko.actors.model.type;

import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.transport.text.GoDuration;
import java.time.Duration;
import java.util.Optional;

/** The tag of identities that are deleted when they stay away. A tag needs no new field, and every console can edit it. */
public final class Ephemeral {
    /** Its value is the timeout, e.g. {@code 1h}. */
    public static final String TAG = "ziti-pekko-ephemeral";

    public static final String EXPECTED = "a duration of 10m or more, such as 1h";

    /** An idle SDK may call its controller only every five minutes. */
    private static final Duration MIN_DURATION = Duration.ofMinutes(10);

    private static final int MAX_LENGTH = 32;

    private Ephemeral() {}

    /** Empty for an identity that is kept: one without a valid tag, a router's, and one with rights to manage the network. */
    public static Optional<Duration> timeout(Identity identity) {
        return identity.meta().tags().get(TAG) instanceof String text
                        && identity.type().equals(Identities.TYPE_DEFAULT)
                        && !identity.admin()
                        && identity.permissions().isEmpty()
                ? parse(text)
                : Optional.empty();
    }

    /** Empty if the text is no valid timeout. */
    public static Optional<Duration> parse(String text) {
        try {
            return text.length() > MAX_LENGTH
                    ? Optional.empty()
                    : Optional.of(GoDuration.parse(text)).filter(timeout -> timeout.compareTo(MIN_DURATION) >= 0);
        } catch (IllegalArgumentException noDuration) {
            return Optional.empty();
        }
    }
}
