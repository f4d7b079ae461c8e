package io.zitipekko.transport.text;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Why a request is refused or warned of, as a code with named values. {@link Code} has the words for commands and logs. The pages have their own, in
 * {@code web/shared/reasons.js} and for the activity in {@code Reasons}.
 */
public record Reason(Code code, Map<String, String> values) {
    private static final Pattern VALUE = Pattern.compile("\\{(\\w+)}");
    private static final String ASK = ": ask an administrator";
    private static final String FINDING = "finding";
    private static final Set<Code> PREDICATES =
            Set.of(Code.PREDICATE, Code.NOBODY_ALLOWED, Code.URL_WITHOUT_WEB, Code.NAME_PER_MACHINE);

    /** The names are in responses and in the history, so they never change. */
    public enum Code {
        /** Nothing acts on it, and it reads the same everywhere. */
        OTHER("{text}", ""),
        /** The same, for a {@linkplain Reason#isPredicate predicate}. */
        PREDICATE("{text}", ""),
        WRONG_PASSWORD("wrong password for identity {id}", ""),
        PASSWORD_NOT_ALLOWED("the authentication policy of identity {id} does not allow password login", ""),
        PASSWORD_OFF(
                "the default administrator's password is off, because an SSO provider has an admin group",
                ": use 'login --browser'. If no administrator can log in, 'controller edge reset-password' lets it work"
                        + " for an hour"),
        LOGIN_ENDED("identity {id} may not log in: its {cause}", ""),
        NO_CERTIFICATE("no client certificate was presented", ""),
        UNTRUSTED_CERTIFICATE("the client certificate is not trusted: {cause}", ""),
        UNKNOWN_CERTIFICATE("no authenticator has the certificate {fingerprint}{externalId}", ""),
        UNKNOWN_USER("no such user", ""),
        NO_TOKEN("no token from an external JWT signer", ""),
        UNKNOWN_SUBJECT("no identity has the {field} '{subject}'", ""),
        LOCKED_OUT("identity {id} has too many failed login attempts", ""),
        ACCOUNT_REVOKED("'{name}' is revoked", ASK),
        ACCOUNT_DEACTIVATED("'{name}' is deactivated at the provider", ASK),
        DEVICE_REVOKED("the device '{name}' is revoked", ASK),
        APPROVAL_NEEDED(
                "'{name}' needs an administrator's approval, because a device was removed or they were logged out at"
                        + " {time}, and the provider cannot prove a fresh login",
                ": ask an administrator to end your sessions at the provider and to approve you with 'sso approve {name}', and then"
                        + " log in again. For one device, they can instead send you a token from 'invite --person {name}'"),
        NOT_PROVISIONED("the provider has provisioned no user with the externalId '{subject}'", ASK),
        NO_JOIN_GROUP("'{name}' is in no group that may join this network", ASK),
        NOT_ADMINISTRATOR("'{name}' is not in the administrators' group", ": to join with this device, use 'up URL'"),
        LOGIN_TOO_OLD("this needs a recent login", ": log in again, with your password and a code"),

        NO_ACCOUNT_WHILE_REVOKED("'{name}' is revoked", ": run 'revoke --undo' first{without}"),
        ACCOUNT_SET_UP(
                "'{name}' has set up their account",
                ". For a new link, which ends their password, their TOTP app and their logins, add --reset"),
        NOBODY_TO_RESET("no person is named '{name}'", ": see 'list people', or leave out --reset"),
        BECOMES_ADMINISTRATOR(
                "the group '{group}' would make '{name}' an administrator",
                ": confirm that with --admin, or add --no-admin"),
        FORMER_NAME(
                "'{name}' once meant another person, whose accounts in web apps and rules in network files would pass to this one",
                ": choose another name, or add --force if that is what you want"),
        SHARED_GROUPS(
                "the provider's groups would share their names with this network's own, so its members would get {uses}",
                ". If it is your company's provider, add --same-groups. With --no-same-groups, its groups are written group:{name}:GROUP"),

        UNKNOWN_IDENTITY(
                "no identity is named '{name}'",
                ": create it with 'invite {name}', or under identities in a network file{similar}"),
        UNKNOWN_NAME("no identity has the name or id '{name}'{similar}", ""),
        UNKNOWN_PERSON(
                "no person is named '{name}'",
                ": see 'list people'. A person exists after an invitation or a login{similar}"),
        EMPTY_GROUP("group '{name}' has no members yet", "; 'list groups' shows the known ones{similar}"),
        NOBODY_ALLOWED("is empty, so it allows nobody to dial '{service}'", ""),
        CHANGED_BY_OTHERS(
                "the entities of service '{service}' were changed by other commands",
                ": to overwrite that, repeat with --replace and all options"),
        PORT_MOVES(
                "the address that clients use changes from {from} to {to}",
                ": to keep their port, set 'port' to {port}"),
        URL_WITHOUT_WEB("is a URL, which is only for a web app", ": add --web, or write {target}"),
        BAD_WEB_NAME(
                "'{name}' cannot begin a DNS name (expected: up to 63 letters, digits and inner hyphens)",
                ": choose one with --web-name (in a file, webName)"),
        NAME_PER_MACHINE(
                "is only for an SSH service on one named host, because each machine keeps its own name",
                ": remove it (--name '')"),
        /** The change was not even tried, so another controller may get it. The commands of 0.7.0 look for these words. */
        NOTHING_CHANGED("{cause}; nothing was changed", ""),
        BAD_ITEM("{field} '{item}': {expected}", ""),
        PRIVATE_ADDRESS("address {address} is refused: it is private", ". To allow it, add it to {setting}");

        private final String finding;
        private final String advice;

        Code(String finding, String advice) {
            this.finding = finding;
            this.advice = advice;
        }

        /** @param values in the order in which their names first appear in the words */
        public Reason with(Object... values) {
            List<String> names = VALUE.matcher(finding + advice)
                    .results()
                    .map(value -> value.group(1))
                    .distinct()
                    .toList();
            if (names.size() != values.length) {
                throw new IllegalArgumentException(
                        this + " has " + values.length + " values (expected: " + names + ")");
            }
            Map<String, String> named = new LinkedHashMap<>();
            names.forEach(name -> named.put(name, values[named.size()].toString()));
            return new Reason(this, named);
        }
    }

    /** A failure that knows its reason. */
    public interface Known {
        Reason reason();
    }

    public static Reason other(String text) {
        return Code.OTHER.with(text);
    }

    /** A reason without a code, whose words continue the name of a key or an option, as "is required" does. */
    public static Reason predicate(String text) {
        return Code.PREDICATE.with(text);
    }

    /** Whether its words need the name of their key or option as a subject. Any others follow that name after a colon. */
    public boolean isPredicate() {
        return PREDICATES.contains(code);
    }

    /** A reason without a code, whose advice has a command that only an administrator can run. */
    public static Reason advising(String finding, String advice) {
        return new Reason(Code.OTHER, Map.of("text", finding + advice, FINDING, finding));
    }

    /** The words for a person's own page, if this reason is {@linkplain #advising advising} an administrator. */
    public Optional<String> forPerson() {
        return Optional.ofNullable(values.get(FINDING)).map(finding -> finding + ". For help, ask an administrator");
    }

    public static Reason of(Throwable failure) {
        return Cause.of(failure) instanceof Known known ? known.reason() : other(Explanation.of(Cause.of(failure)));
    }

    /** With the advice for somebody who uses the commands. */
    public String text() {
        return filled(code.finding + code.advice);
    }

    public String withoutAdvice() {
        return filled(code.finding);
    }

    private String filled(String words) {
        return VALUE.matcher(words)
                .replaceAll(value -> Matcher.quoteReplacement(values.getOrDefault(value.group(1), "")));
    }
}
