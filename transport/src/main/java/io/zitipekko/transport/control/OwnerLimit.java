package io.zitipekko.transport.control;

import io.zitipekko.transport.text.RefusalCode;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A limit of a machine's owner, as the reason for a refusal. The wire carries that only as text, in which the option follows the phrase of a
 * {@link RefusalCode}.
 *
 * @param option that of {@code up} which lifts the limit
 */
public record OwnerLimit(String option) {
    public static final OwnerLimit TARGET = new OwnerLimit("--allow-target");
    public static final OwnerLimit SSH = new OwnerLimit("--allow-ssh");

    /** Ends each advice to set {@link #TARGET}, because a controller cannot tell a pod from a machine. */
    public static final String TARGET_IN_CHART = "In the Helm chart, set tunneler.allowTargets";

    /** Empty for any other failure, even if it quotes an option. */
    public static Optional<OwnerLimit> in(String refusal) {
        return Stream.of(RefusalCode.OUTSIDE_LIMITS, RefusalCode.HOSTS_NOTHING, RefusalCode.MALFORMED_TARGET)
                .flatMap(code -> code.wordAfter(refusal).stream())
                // Another machine has sent it, and the owner may paste it into a shell.
                .filter(word -> word.matches("--allow-[a-z-]{1,20}"))
                .findFirst()
                .map(OwnerLimit::new);
    }

    /** @param value for the option, which would allow {@code what} */
    public String refusal(String what, String value) {
        return what + RefusalCode.OUTSIDE_LIMITS.phrase() + option + " " + value;
    }

    /** @param why a clause */
    public static String hostsNothing(String why) {
        return RefusalCode.HOSTS_NOTHING.phrase() + TARGET.option + " HOST:PORT, because " + why;
    }

    public static String malformedTarget(String what) {
        return what + RefusalCode.MALFORMED_TARGET.phrase() + TARGET.option + " can cover";
    }
}
