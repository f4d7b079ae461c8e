package io.zitipekko.transport.system;

import java.util.List;
import java.util.Locale;

/**
 * The errors of the operating system on which a decision depends. Java has no type and no number for most of them. It
 * has only the system's text, in the system's language, so no other class may look for such a text.
 */
public enum SystemError {
    NOT_PERMITTED("operation not permitted"),
    PERMISSION_DENIED("permission denied"),
    TOO_MANY_FILES("too many open files"),
    NO_BUFFER_SPACE("no buffer space"),
    MESSAGE_TOO_LONG("message too long"),
    ADDRESS_IN_USE("address already in use", "address in use"),
    ADDRESS_NOT_AVAILABLE("cannot assign requested address", "can't assign requested address", "address not available"),
    NETWORK_UNREACHABLE("network is unreachable", "network unreachable"),
    /** macOS reports it for a machine of its own network that is off. */
    HOST_DOWN("host is down"),
    CONNECTION_REFUSED("connection refused"),
    CONNECTION_RESET("connection reset", "connection was forcibly closed"),
    BROKEN_PIPE("broken pipe"),
    TIMED_OUT("timed out");

    /** As glibc, musl, macOS and Windows word it. */
    private final List<String> phrases;

    SystemError(String... phrases) {
        this.phrases = List.of(phrases);
    }

    /** Whether this exception reports the error. Its causes do not count. */
    public boolean isReportedBy(Throwable failure) {
        String message = failure.getMessage();
        return message != null && isNamedIn(SystemText.inEnglish(message));
    }

    /** Whether this exception or one of its causes reports the error. */
    public boolean caused(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (isReportedBy(cause)) {
                return true;
            }
        }
        return false;
    }

    /** For an error that arrives as English text: from a peer, or from a program that runs with {@code LC_ALL=C}. */
    public boolean isNamedIn(String text) {
        return phrases.stream().anyMatch(text.toLowerCase(Locale.ROOT)::contains);
    }
}
