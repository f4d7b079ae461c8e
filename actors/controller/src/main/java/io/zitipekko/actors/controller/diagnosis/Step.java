package io.zitipekko.actors.controller.diagnosis;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * One step on the way from an identity to a service.
 *
 * @param text what was found, for administrators
 * @param ownText the same for the identity itself: without other identities, policies and internal addresses
 * @param details values for programs
 * @param advice what to do; empty if nothing
 * @param commands the commands that follow the advice: quoted for a shell, without the program's name
 * @param remedy what they do; empty unless a page can do that too
 */
public record Step(
        Kind kind,
        Result result,
        String text,
        String ownText,
        Map<String, String> details,
        String advice,
        List<String> commands,
        Optional<Remedy> remedy) {

    /** The detail that names a missing parameter of the question. The identity itself gets it too. */
    static final String NEEDS = "needs";

    /** The detail that tells for how long at most the identity may ask. Such a step is written for the identity itself. */
    static final String MAY_ASK = "mayAskFor";

    /** The detail with a hint for the identity itself, in case its own dial has failed. */
    static final String IF_REFUSED = "ifRefused";

    /** In the order of the way. Each has the texts that the identity itself gets unless a step has its own. */
    public enum Kind {
        /** Only if an administrator asks about a person or a group. */
        PEOPLE("you are active", "you are not active"),
        ENROLLMENT("you are enrolled", "you are not enrolled"),
        LOGIN("you are logged in", "you cannot log in"),
        MFA("no factor is missing", "a second factor is missing"),
        DIAL_POLICY("a policy lets you dial the service", "no policy lets you dial the service"),
        POSTURE("your device passes", "your device fails a posture check"),
        ROUTERS(
                "an edge router is online for you and the service",
                "no edge router is available to you for this service"),
        BIND_POLICY("the service may be hosted", "nobody may host the service"),
        HOST("a host is online", "no host is online for this dial"),
        PATH("the routers have a path to the host", "the routers have no path to the host"),
        TARGET("the host accepted a trial connection", "the host did not accept a trial connection"),
        /** These four appear only if they do not hold. */
        VERIFICATION("you can prove yourself", "the service requires a verified connection"),
        SSH_KEY("you have an SSH key", "you must add an SSH key in the portal"),
        ADDRESS("the address leads to the service", "another service has the same address"),
        CLIENT("you are connected", "you are not connected"),
        /** Only if an administrator asks about a person or a group, and a web app. */
        WEB("a browser may open it", "a browser cannot open it"),
        /** Only if an administrator asks about a person, and some of their devices fail while others do not. */
        DEVICES("all your devices can dial", "some of your devices cannot dial");

        private final String holds;
        private final String fails;

        Kind(String holds, String fails) {
            this.holds = holds;
            this.fails = fails;
        }

        Step ok(String text) {
            return new Step(this, Result.OK, text, holds, Map.of(), "", List.of(), Optional.empty());
        }

        Step failed(String text) {
            return new Step(this, Result.FAILED, text, fails, Map.of(), "", List.of(), Optional.empty());
        }

        Step unknown(String text) {
            return new Step(
                    this,
                    Result.UNKNOWN,
                    text,
                    "this cannot be checked now",
                    Map.of(),
                    "",
                    List.of(),
                    Optional.empty());
        }
    }

    /** From the best to the worst. */
    public enum Result {
        OK,
        /** The step cannot be checked, so the dial may fail. */
        UNKNOWN,
        FAILED;

        public static Result of(List<Step> steps) {
            return steps.stream()
                    .map(Step::result)
                    .max(Comparator.naturalOrder())
                    .orElse(OK);
        }
    }

    public Step {
        details = Map.copyOf(details);
        commands = List.copyOf(commands);
    }

    Step fix(String newAdvice, String... newCommands) {
        return new Step(kind, result, text, ownText, details, newAdvice, List.of(newCommands), Optional.empty());
    }

    Step fix(String newAdvice, Remedy newRemedy, String command) {
        return new Step(kind, result, text, ownText, details, newAdvice, List.of(command), Optional.of(newRemedy));
    }

    /** With the commands of another step. */
    Step fixLike(Step other, String newAdvice) {
        return new Step(kind, result, text, ownText, details, newAdvice, other.commands, other.remedy);
    }

    /** Adds a clause that only administrators get. */
    Step and(String clause) {
        return new Step(kind, result, text + clause, ownText, details, advice, commands, remedy);
    }

    /** Undoes {@link #and}. */
    Step without(String clause) {
        return new Step(kind, result, text.replace(clause, ""), ownText, details, advice, commands, remedy);
    }

    Step own(String newOwnText) {
        return new Step(kind, result, text, newOwnText, details, advice, commands, remedy);
    }

    /** For a text that the identity itself may read. */
    Step open() {
        return own(text);
    }

    Step with(Map<String, String> newDetails) {
        return new Step(kind, result, text, ownText, newDetails, advice, commands, remedy);
    }

    /** All that the identity itself may learn. */
    Step redacted() {
        if (details.containsKey(MAY_ASK)) {
            return this;
        }
        Map<String, String> kept = new HashMap<>(details);
        kept.keySet().retainAll(Set.of(NEEDS, IF_REFUSED));
        return new Step(kind, result, ownText, ownText, kept, "", List.of(), Optional.empty());
    }
}
