package io.zitipekko.transport.text;

import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The refusals that programs act on. OpenZiti's protocols carry a refusal only as text, so a fixed phrase is its code on the wire (decision
 * 0059). A sender takes the phrase from here, and a receiver asks here for the code. A quoted name never counts as a phrase.
 */
public enum RefusalCode {
    /** Has the code of a denial, but says nothing about access. */
    NO_DATA_MODEL("this router cannot check access: no controller has sent it the data model yet"),
    /** A router has lost its controllers, or has not found one yet. */
    NO_CONTROLLER("no controller available"),
    NO_POLICY("no policies provide access"),
    POSTURE_FAILED("posture checks failed"),
    NO_TERMINATORS(" has no terminators"),
    NO_ONLINE_TERMINATORS(" has no online terminators"),
    /** The host's SDK has neither accepted nor refused a dial. OpenZiti's routers also say so if they have no room to send. */
    HOST_TIMED_OUT("timed out waiting for the host", "timeout waiting"),
    /** The host has replaced the channel on which the dial waited. */
    HOST_MOVED("the host has moved to another channel"),
    /** A dial lacks the address or port to forward to. */
    NOT_SENT("the client did not send "),
    VERIFICATION_REQUIRED("a verified connection is required"),
    NO_SUCH_IDENTITY("certificate belongs to no identity that may "),
    RESUME_UNKNOWN("the host no longer has this connection"),
    HOST_LOST_ACCESS("the connection's host has lost access"),
    CLOSED_AT_ONCE("the server closed the connection at once, without a response"),
    NEVER_RESPONDED("it may be meant to, because it has never responded"),
    /** A host tells this whatever the check's actions are. */
    CHECK_FAILS("its health check fails"),
    // A host tells these two to explain, because the dial itself succeeds.
    LOW_SOURCE_PORT("the server may accept only source ports below 1024, as NFS does"),
    TFTP_PORT("the TFTP server answers from another port"),
    PEER_CLOSED("peer closed the connection"),
    LOOKUPS_UNSUPPORTED("DNS lookups over a service are not supported"),
    // A tunneler tells these two to commands.
    NO_RESPONSE("no response within "),
    NO_COMPLETE_RESPONSE("no complete response within "),
    // OpenZiti's tunnelers send the texts of their own dials.
    NO_SUCH_HOST("no such host", "server misbehaving"),
    PORT_NOT_ALLOWED("not in allowed port ranges"),
    REJECTED("rejected by application"),
    // OwnerLimit writes and reads these three.
    OUTSIDE_LIMITS(" is outside the machine's limits: it needs "),
    HOSTS_NOTHING("the machine hosts nothing without "),
    MALFORMED_TARGET(" has a malformed address, which no ");

    /** An apostrophe within a word neither begins nor ends a name. The bound keeps the search linear. */
    private static final Pattern QUOTED = Pattern.compile("(?<!\\w)'.{0,1024}?'(?!\\w)");

    private final String phrase;
    private final String ofOpenZiti;

    RefusalCode(String phrase) {
        this(phrase, phrase);
    }

    RefusalCode(String phrase, String ofOpenZiti) {
        this.phrase = phrase;
        this.ofOpenZiti = ofOpenZiti;
    }

    /** The first code whose phrase the text has outside its quoted names. */
    public static Optional<RefusalCode> of(String text) {
        String words = withoutNames(text);
        return Stream.of(values()).filter(code -> code.isAmong(words)).findFirst();
    }

    private static String withoutNames(String text) {
        return QUOTED.matcher(text).replaceAll("''");
    }

    public static boolean isNoHost(String text) {
        return NO_TERMINATORS.isIn(text) || NO_ONLINE_TERMINATORS.isIn(text);
    }

    public String phrase() {
        return phrase;
    }

    public boolean isIn(String text) {
        return isAmong(withoutNames(text));
    }

    private boolean isAmong(String words) {
        return words.contains(phrase) || words.contains(ofOpenZiti);
    }

    /** The value that follows the phrase, up to the next space. */
    public Optional<String> wordAfter(String text) {
        String words = withoutNames(text);
        int at = words.indexOf(phrase);
        return at < 0
                ? Optional.empty()
                : Optional.of(words.substring(at + phrase.length()).split(" ", 2)[0]);
    }

    public boolean caused(Throwable failure) {
        return isIn(Cause.text(failure));
    }
}
