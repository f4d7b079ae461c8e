package io.zitipekko.command.credentials;

import io.zitipekko.sdk.ZitiIdentityFile;
import io.zitipekko.sdk.enroll.NetworkUrl;
import io.zitipekko.sdk.http.HttpAnswer;
import io.zitipekko.terminal.Launcher;
import io.zitipekko.terminal.NetworkText;
import io.zitipekko.transport.identity.InvalidIdentityException;
import io.zitipekko.transport.identity.LoginRefusal;
import io.zitipekko.transport.identity.LoginRefusal.Reason;
import io.zitipekko.transport.text.ConnectionFailure;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.tls.ServerMismatch;
import io.zitipekko.tunneler.service.NetworksFile;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Whether an identity can log in, and what its user must do if not. {@code up}, {@code connect}, {@code status} and
 * {@code explain} take their words from here.
 *
 * @param login empty if the identity needs no SSO login, or the network has deleted it
 * @param refusal empty if it can log in, or the controller does not tell
 */
public record LoginState(Optional<PersonLogin> login, Optional<LoginRefusal> refusal) {
    public static final LoginState UNKNOWN = new LoginState(Optional.empty(), Optional.empty());

    private static final Pattern PLAIN_URL = Pattern.compile("[\\w:/.\\[\\]#=,-]+");

    /**
     * Asks the identity's controllers, without logging in. Blocks.
     *
     * @throws IOException if the file is unusable, or no controller answers
     */
    public static LoginState of(Path file) throws IOException {
        return PersonLogin.state(file);
    }

    /** Empty unless the failure is a controller's certificate that the identity does not trust. */
    public static Optional<LoginRefusal> untrusted(IOException failure) {
        // The failures of an identity's further addresses are suppressed, and the first may have another reason.
        return Stream.concat(Stream.of(failure.getSuppressed()), Stream.of(failure))
                .filter(each -> ConnectionFailure.of(each) == ConnectionFailure.CERTIFICATE_REFUSED)
                .findFirst()
                .map(refused -> ServerMismatch.Refusal.in(refused)
                        .map(known -> distrust(reason(known.mismatch()), known.finding()))
                        .orElseGet(() -> distrust(Reason.UNTRUSTED_CONTROLLER, Explanation.of(refused))));
    }

    private static LoginRefusal distrust(Reason reason, String finding) {
        return new LoginRefusal(reason, "it does not trust the server (" + finding + ")");
    }

    private static Reason reason(ServerMismatch mismatch) {
        return switch (mismatch) {
            case OTHER_PROGRAM -> Reason.OTHER_SERVER;
            case DATES -> Reason.CONTROLLER_DATES;
            case OTHER_NETWORK -> Reason.UNTRUSTED_CONTROLLER;
        };
    }

    /** Whether it comes from {@link #untrusted}. */
    public boolean isUntrusted() {
        return is(Reason.UNTRUSTED_CONTROLLER) || is(Reason.OTHER_SERVER) || is(Reason.CONTROLLER_DATES);
    }

    /** Whether nothing was refused, and this answer for {@link PersonLogin#PATH} tells nothing new. */
    public boolean isConfirmedBy(HttpAnswer answer) {
        try {
            return refusal.isEmpty() && PersonLogin.isUnchanged(login, answer);
        } catch (IOException | DateTimeException unreadable) {
            return false;
        }
    }

    public boolean is(Reason reason) {
        return refusal.filter(told -> told.reason() == reason).isPresent();
    }

    /** Whether a login at the provider is all that is missing. */
    public boolean isExpired(Instant now) {
        return login.filter(known -> known.obstacle().isEmpty() && !now.isBefore(known.expiresAt()))
                .isPresent();
    }

    public boolean isRefused(Instant now) {
        return refusal.isPresent() || isExpired(now);
    }

    /**
     * Empty if there is nothing to say.
     *
     * @param up the command {@code up} for this identity's state directory
     */
    public Optional<String> describe(Instant now, String up, Path file) {
        return login.map(known -> known.describe(now, up)).or(() -> refusal.map(told -> advise(told, up, file)));
    }

    /** The reason, and the way out. */
    public static String advise(LoginRefusal refusal, String up, Path file) {
        String program = Launcher.typed();
        String withUrl = "run '" + up + " " + url(file) + "'";
        Optional<String> joined = NetworksFile.toName(file);
        String forget = insteadOfUp(
                up, "down --forget" + joined.map(name -> " --network " + name).orElse(""));
        String stop = ". Before you use a token, stop a running tunneler with '" + insteadOfUp(up, "down") + "'";
        String again = withUrl + ", or '" + up + " TOKEN' with a new token from an administrator";
        String advice = switch (refusal.reason()) {
            case LOGIN_EXPIRED -> "Run '" + up + "' to log in again";
            case PERSON_REVOKED ->
                "Ask an administrator, who can undo that with 'ziti-pekko revoke --undo person:NAME'";
            case IDENTITY_DISABLED -> "Ask an administrator, who can undo that with 'ziti-pekko revoke --undo NAME'";
            case PERSON_DEACTIVATED -> "Ask an administrator to activate the account at the SSO provider";
            case AUTH_POLICY -> "Ask an administrator, whom '" + program + " explain' shows the fix";
            case IDENTITY_DELETED ->
                "To join again, " + (network(file).isEmpty() ? again + stop : "run '" + up + "' at a terminal");
            case OTHER_SERVER ->
                ServerMismatch.OTHER_PROGRAM.advice(Instant.now()) + ". If a portal's page does not open, run '"
                        + insteadOfUp(up, "down") + "', log in there, and run '" + up + "' again";
            case CONTROLLER_DATES -> ServerMismatch.DATES.advice(Instant.now());
            case UNTRUSTED_CONTROLLER ->
                "Its address may lead to another network. If the server was reinstalled, run '" + up
                        + "' with its new URL, which ends in #ca=PIN, or with a new token. For a URL without a"
                        + " pin, run '" + forget + "' first" + stop;
            case RESTORE_UNCONFIRMED -> "A running tunneler then goes on by itself";
            case APPS_FORBIDDEN -> "To join again, " + withUrl;
            case CERTIFICATE_DATES -> "To get a new one, run '" + forget + "'. Then " + again;
        };
        return "This device cannot log in"
                + joined.map(name -> " to network " + name).orElse("") + ": " + NetworkText.of(refusal.text()) + ". "
                + advice + "."
                + (NetworksFile.hasPeer(file)
                        ? " If its other identity there has replaced this one, run '"
                                + insteadOfUp(
                                        up,
                                        "down --forget -i "
                                                + Matcher.quoteReplacement(
                                                        Launcher.quoted(String.valueOf(file.getFileName()))))
                                + "'."
                        : "");
    }

    /** Another command for the same state directory. */
    private static String insteadOfUp(String up, String command) {
        return up.replaceFirst("\\bup(?= --home |$)", command);
    }

    /** The part of a file's name that stands for the URL at which {@code up} has joined; empty after a token. */
    public static String network(Path file) {
        String name = String.valueOf(file.getFileName());
        return name.substring(0, Math.max(0, name.indexOf('+')));
    }

    /** The identity's first controller with the pin of its root CAs, or a placeholder if the file does not tell. */
    private static String url(Path file) {
        try {
            ZitiIdentityFile identity = ZitiIdentityFile.read(file);
            List<X509Certificate> roots = identity.trust().certificates().stream()
                    .filter(ca -> ca.getSubjectX500Principal().equals(ca.getIssuerX500Principal()))
                    .toList();
            String url =
                    NetworkUrl.pinned(identity.controllers().getFirst(), roots).toString();
            // Controllers tell the addresses, and the owner may paste this one behind sudo.
            return PLAIN_URL.matcher(url).matches() ? url : "URL";
        } catch (IOException | IllegalArgumentException | InvalidIdentityException unreadable) {
            return "URL";
        }
    }
}
