package io.zitipekko.transport.ssh;

import io.zitipekko.transport.refusal.PlainText;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The rules for names that reach {@code ssh_config}, {@code sshd_config} and a script of root. None can be an option or a pattern. */
public final class SshNames {
    /** Also the type's id. Its keys are {@code user}, {@code names} and {@code perMachine}. */
    public static final String CONFIG_TYPE = "ssh-login.v1";

    public static final int PORT = 22;
    /** Clients trust a host key only below it, so that no controller can vouch for a machine outside the network. */
    public static final String DOMAIN = ".ziti";

    /** A directory puts its domain before or after the name: {@code CORP\jo}, {@code CORP+jo} or {@code jo@corp.example}. */
    private static final Pattern USER = Pattern.compile("(?=.{1,128}$)\\w[\\w.-]*+(?:[@+\\\\]\\w[\\w.-]*+)?");

    private static final Pattern NAME = Pattern.compile("(?:[a-z0-9][a-z0-9_-]{0,62}\\.){1,8}ziti");
    private static final int MAX_LABEL_LENGTH = 63;
    private static final int MAX_ESCAPED_LENGTH = 200;

    private SshNames() {}

    public static boolean isUser(String text) {
        return USER.matcher(text).matches();
    }

    /** The user as a word for a shell. */
    public static String typed(String user) {
        return user.contains("\\") ? "'" + user + "'" : user;
    }

    /** @throws IllegalArgumentException unless it is the name of a Unix user */
    public static String requireUser(String text) {
        if (!isUser(text)) {
            throw new IllegalArgumentException(
                    "'" + PlainText.of(text)
                            + "' (expected: one Unix user, of up to 128 letters, digits, dots, hyphens and underscores, with at most one @, + or \\ between them)");
        }
        return text;
    }

    /** Whether it is a host name below {@link #DOMAIN}, in lower case. */
    public static boolean isName(String text) {
        return NAME.matcher(text).matches();
    }

    /** The address of a service. It may be no valid {@linkplain #isName name}. */
    public static String address(String service) {
        return service.toLowerCase(Locale.ROOT) + DOMAIN;
    }

    /** The address of one machine of a service that has many. It is also the instance id of that machine. */
    public static String address(String service, String identity) {
        return label(identity) + "." + address(service);
    }

    /** The name that people type for the machine of this identity. */
    public static String ofMachine(String identity) {
        return label(identity) + DOMAIN;
    }

    /** The commands that lists show for a service. The last one needs no {@code ssh_config}. */
    public static Stream<String> commands(String service, String user, Stream<String> names, boolean perMachine) {
        return Stream.concat(names, Stream.of((perMachine ? "HOST." : "") + address(service)))
                .distinct()
                .map(name -> PlainText.of("ssh " + typed(user) + "@" + name));
    }

    private static String label(String identity) {
        String plain = identity.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
        String label = plain.replaceAll("^-|-$", "");
        if (!label.isEmpty()
                && label.length() <= MAX_LABEL_LENGTH
                && identity.chars().allMatch(each -> each < 0x80)) {
            return label;
        }
        // What is lost here may be all that tells two machines apart.
        String hash = "-" + HexFormat.of().toHexDigits(identity.hashCode());
        return (label.isEmpty()
                        ? "host"
                        : label.substring(0, Math.min(label.length(), MAX_LABEL_LENGTH - hash.length())))
                + hash;
    }

    /** Any text as one harmless word. Other bytes are percent-encoded, so that two people do not look the same in a log. */
    public static String escaped(String text) {
        StringBuilder word = new StringBuilder();
        for (byte each : text.getBytes(StandardCharsets.UTF_8)) {
            if (word.length() >= MAX_ESCAPED_LENGTH) {
                return word + "...";
            }
            boolean plain =
                    each > 0 && (Character.isLetterOrDigit(each) || (!word.isEmpty() && "@._+-".indexOf(each) >= 0));
            word.append(
                    plain
                            ? Character.toString(each)
                            : "%" + HexFormat.of().withUpperCase().toHexDigits(each));
        }
        return word.isEmpty() ? "unknown" : word.toString();
    }
}
