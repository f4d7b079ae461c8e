package io.zitipekko.transport.text;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** OpenZiti's text for a failed dial wraps the reason in sentences with the ids of circuit, service, router and terminator. */
public final class RefusalText {
    /** Begins a host's refusal of a dial that lacks the address or port to forward to. */
    public static final String NOT_SENT = "the client did not send ";

    /** A router's reason if the host's SDK has neither accepted nor refused a dial. */
    public static final String HOST_TIMED_OUT = "timed out waiting for the host";

    /** A refusal that has the code of a denial, but says nothing about access. */
    public static final String NO_DATA_MODEL =
            "this router cannot check access: no controller has sent it the data model yet";

    /** The outer one first. */
    private static final List<Pattern> WRAPPERS = List.of(
            Pattern.compile("(?s)exceeded maximum \\[\\d+] retries creating circuit \\[\\S+] \\((.*)\\)$"),
            Pattern.compile("(?s)^error creating route for \\[\\S+] on \\[\\S+] \\((.*)\\)$"),
            Pattern.compile("(?s)^failed to establish connection with terminator address \\S+ error: \\((.*)\\)$"));

    private RefusalText() {}

    /** The reason alone, which is equal for equal failures. Any other text stays as it is. */
    public static String reason(String text) {
        String reason = text;
        for (Pattern wrapper : WRAPPERS) {
            Matcher wrapped = wrapper.matcher(reason);
            reason = wrapped.find() ? wrapped.group(1) : reason;
        }
        return reason;
    }
}
