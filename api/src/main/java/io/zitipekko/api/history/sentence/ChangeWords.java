package io.zitipekko.api.history.sentence;

import io.zitipekko.actors.controller.history.HistoryRecord;
import io.zitipekko.actors.controller.history.Named;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.api.history.sentence.Sentences.Clause;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What one record of a change adds to the sentence of its action. */
final class ChangeWords {
    private static final Pattern RULE = Pattern.compile("(?s)policy '.{0,310}?' (lets|no longer lets) (all of )?('.*?)"
            + " (dial|host|ask for|approve) (all of )?('.*?)( with posture checks)?(?:; (?=policy ')|$)");
    private static final Pattern GAIN = Pattern.compile("(?s)(may now|may no longer) (dial|host|ask for|approve) (.*)");
    private static final Pattern LIFTING =
            Pattern.compile("(?s)verification of (\\w+)(?: of '.*')? is (?:also )?lifted by (.*)");
    private static final Map<String, String> VERBS = Map.of("dial", "reach", "approve", "approve requests for");

    /** These have an id in place of a name. */
    private static final Set<String> NAMELESS = Set.of(
            "authenticator",
            "device",
            "enrollment",
            "mfa",
            "revocation",
            "scim token",
            "terminator",
            "web key",
            "name record",
            "job identity",
            "retired key",
            "history loss");

    /** Words for the types and fields whose own names say little. */
    private static final Map<String, String> LABELS = Stream.of(
                    """
            sso provider=SSO provider, scim token=SCIM token, ca=CA, edge router=router, external jwt signer=JWT signer,
            terminator=host, data=settings, data.address=target address, data.port=target port, data.portRanges=ports,
            data.user=Unix user, data.name=web name, data.target=web target, data.origins=allowed origins,
            data.ca=trusted CA, data.host=Host header, data.path=start path, data.groups=forwarding of groups,
            roleAttributes=roles, identityRoles=identities, serviceRoles=services, edgeRouterRoles=routers,
            postureCheckRoles=posture checks, requesterRoles=requesters, approverRoles=approvers, disabledAt=revocation,
            maxDurationSeconds=longest grant, adminGroup=administrators’ group, admin=administrator’s rights,
            ziti-pekko-verified=automatic verification, ziti-pekko-direct=direct paths, scimId=SCIM account"""
                            .split(",\\s"))
            .collect(Collectors.toMap(pair -> pair.split("=", 2)[0], pair -> pair.split("=", 2)[1]));

    private final List<Edit> action;
    private final Edit edit;
    private final HistoryRecord record;
    private final Parties parties;
    private final List<Clause> clauses = new ArrayList<>();

    private ChangeWords(ModelView view, List<Edit> action, Edit edit) {
        this.action = action;
        this.edit = edit;
        this.record = edit.record();
        this.parties = new Parties(view, record);
    }

    /** Empty if the other records of the action say it. */
    static List<Clause> of(ModelView view, List<Edit> action, Edit edit) {
        ChangeWords words = new ChangeWords(view, action, edit);
        if (edit.verb().isEmpty()) {
            words.other(words.record.detail());
        } else if (!words.isImplied()) {
            words.entity();
            words.gains();
        }
        return words.clauses;
    }

    private void say(String template, Object... values) {
        say(Words.of(template, values));
    }

    private void say(Words words) {
        clauses.add(new Clause(parties.actor(), words));
    }

    private boolean has(String verb, String type, String name) {
        return action.stream()
                .anyMatch(other -> other.is(verb, type) && other.name().equals(name));
    }

    private boolean isOwn() {
        return record.person().equals(record.otherPerson())
                && (!record.person().equals(Named.NONE) || record.device().equals(record.otherDevice()));
    }

    private boolean isImplied() {
        if (has("deleted", "service", edit.service()) || isInExposure(edit) || isPolicyOfRouter()) {
            return true;
        }
        if (!record.action().id().isEmpty()) {
            // The routers of an exposed service follow those who may reach it.
            return action.size() > 1
                    && (record.action().summary().isEmpty()
                            || (edit.part().equals("routers") && edit.type().equals("edge router policy")));
        }
        // A record of release 0.4.0 does not tell, but what belongs to a person or identity follows it.
        return !edit.type().equals("person")
                && action.stream()
                        .anyMatch(whole -> whole.type().equals("person")
                                ? whole.record().otherPerson().equals(record.otherPerson())
                                : whole.type().equals("identity")
                                        && !edit.type().equals("identity")
                                        && whole.record().otherDevice().equals(record.otherDevice()));
    }

    /** The system policy that comes and goes with a router's tunneler. */
    private boolean isPolicyOfRouter() {
        return edit.type().equals("edge router policy")
                && action.stream()
                        .anyMatch(router -> router.type().equals("edge router")
                                && edit.name()
                                        .equals("edge-router-"
                                                + router.record().otherDevice().id() + "-system"));
    }

    /** A policy that gives more than its service, or demands more, gets words of its own. */
    private boolean isInExposure(Edit part) {
        return part.verb().equals("created")
                && has("created", "service", part.service())
                && (part.value("serviceRoles").isEmpty()
                        || (List.of("dial", "bind").contains(part.part())
                                && part.value("type").equals(part.part())
                                && part.value("serviceRoles").equals("'@" + part.service() + "'")
                                && part.value("postureCheckRoles").isEmpty()));
    }

    private void entity() {
        Matcher rule = RULE.matcher(record.action().summary());
        if (edit.type().endsWith("policy") && rule.lookingAt()) {
            rule.reset()
                    .results()
                    .forEach(found -> let(
                            found.group(1).equals("lets"),
                            parties.roles(found.group(3), false)
                                    .with(" {}", found.group(2) == null ? "" : "(all at once)"),
                            found.group(4),
                            parties.roles(found.group(6), true)
                                    .with(" {}", found.group(5) == null ? "" : "(all at once)")
                                    .with(" {}", found.group(7) == null ? "" : "with posture checks")));
        } else if (edit.type().equals("person")) {
            person();
        } else if (edit.is("updated", "enrollment") && edit.fields().contains("token")) {
            say("renewed the invitation of {}", parties.subject());
        } else if (edit.verb().equals("updated")) {
            update();
        } else if (edit.is("created", "service")) {
            exposure();
        } else if (edit.is("created", "identity")) {
            identity();
        } else {
            boolean created = edit.verb().equals("created");
            switch (isPart() ? edit.part() : edit.type()) {
                case "web" -> say(created ? "made {} a web app" : "stopped serving {} as a web app", parties.service());
                case "verified" ->
                    say(
                            created
                                    ? "required verified connections to {}"
                                    : "stopped requiring verified connections to {}",
                            parties.service());
                case "company" -> say(created ? "named the company {}" : "removed the company’s name", edit.name());
                case "mfa" -> say(created ? "set up MFA for {}" : "removed the MFA of {}", parties.subject());
                case "enrollment" -> say(created ? "invited {}" : "withdrew an invitation of {}", parties.subject());
                case "revoked account" ->
                    say(created ? "kept {} revoked" : "undid the revocation of {}", Words.name(edit.name()));
                default ->
                    say(Words.of(
                                    created ? "added {}" : "removed {}",
                                    thing(edit.type().matches("service|identity")))
                            .with(
                                    ", with {} as administrators",
                                    created ? Parties.members(edit.value("adminGroup"), Parties::group) : ""));
            }
        }
    }

    private void let(boolean lets, Words who, String verb, Words what) {
        say((lets ? "let {} " : "stopped letting {} ") + VERBS.getOrDefault(verb, verb) + " {}", who, what);
    }

    private void exposure() {
        Map<String, Edit> parts = action.stream()
                .filter(part -> part.service().equals(edit.name()) && isInExposure(part))
                .collect(Collectors.toMap(Edit::part, Function.identity(), (first, second) -> first));
        Function<String, Words> who =
                part -> parties.roles(parts.getOrDefault(part, edit).value("identityRoles"), false);
        String what = parts.containsKey("web") ? "the web app " : parts.containsKey("ssh") ? "the SSH service " : "";
        say(Words.of(parts.isEmpty() ? "created the service {}" : "exposed " + what + "{}", parties.service())
                .with(" on {}", who.apply("bind"))
                .with(" to {}", who.apply("dial"))
                .with(" as {}", Parties.members(parts.getOrDefault("ssh", edit).value("data.user"), Words::name)));
    }

    private void identity() {
        String admission = edit.values().keySet().stream()
                .filter(remark -> remark.matches("(?s)(join rule|enrollment key) '.*"))
                .findFirst()
                .orElse("");
        // A device has these two kinds from its person.
        String roles = edit.value("roleAttributes").replaceAll("(, )?'(group|person):[^']*'", "");
        boolean invited = action.stream()
                .anyMatch(other -> other.is("created", "enrollment")
                        && other.record().otherDevice().equals(record.otherDevice()));
        say(Words.of(isOwn() ? "joined" : invited ? "invited {}" : "added {}", thing(true))
                .with(" by {}", admission.replace("'", ""))
                .with(" as {}", edit.value("admin").equals("true") ? "an administrator" : "")
                .with(" with role {}", Parties.members(roles, Words::name))
                .with(" with permission {}", Parties.members(edit.value("permissions"), Words::name)));
    }

    private void person() {
        Words person = parties.subject();
        Set<String> remarks = edit.values().keySet();
        Function<String, Words> groups =
                how -> Words.list(Stream.of(edit.value("groups " + how).split(", "))
                        .filter(key -> !key.isEmpty())
                        .map(Parties::group)
                        .toList());
        if (edit.verb().equals("deleted")) {
            say("removed {}", person);
            return;
        }
        // Groups that come with the person's own login are their provider's word.
        boolean byLogin = isOwn() && record.device().equals(Named.NONE);
        if (edit.verb().equals("created")) {
            boolean invited =
                    action.stream().anyMatch(other -> other.record().detail().startsWith("invited a device"));
            say(Words.of(byLogin ? "joined by SSO" : invited ? "invited {}" : "added {}", person)
                    .with(" as a member of {}", groups.apply("added")));
        } else {
            Stream.of("added", "removed")
                    .filter(how -> remarks.contains("groups " + how))
                    .forEach(how -> clauses.add(new Clause(
                            byLogin ? Words.of("SSO") : parties.actor(),
                            Words.of(
                                    how.equals("added") ? "added {} to {}" : "removed {} from {}",
                                    person,
                                    groups.apply(how)))));
        }
        if (remarks.contains("active")) {
            say(edit.fields().contains("revokedAt") ? "undid the revocation of {}" : "reactivated {}", person);
        }
        Stream.of("revoked", "deactivated").filter(remarks::contains).forEach(verb -> say(verb + " {}", person));
        if (clauses.isEmpty() || remarks.contains("name")) {
            update();
        }
    }

    private void gains() {
        for (String remark : edit.values().keySet()) {
            Matcher gain = GAIN.matcher(remark);
            if (gain.matches()) {
                String words = gain.group(1) + " " + VERBS.getOrDefault(gain.group(2), gain.group(2)) + " {}";
                clauses.add(new Clause(
                        parties.subject(), Words.of(words, Parties.members(gain.group(3), parties::service))));
            } else if (remark.matches("is (now|no longer) an administrator")) {
                clauses.add(new Clause(parties.subject(), Words.of(remark)));
            }
        }
    }

    private void update() {
        Words thing = thing(true);
        edit.values().forEach((key, value) -> {
            // Release 0.4.0 has values only for the identities of a service policy, and does not name that field.
            String field = key.matches("added|removed") ? "identityRoles" : key.replaceFirst(" (added|removed)$", "");
            String[] ends = value.split(" -> ", 2);
            boolean isOfParts = field.equals("configs")
                    && action.stream().anyMatch(part -> part.service().equals(edit.name()));
            // The record of a device's identity tells of its suspension.
            if (value.isEmpty() || field.matches("groups|suspendedAt") || isOfParts) {
                return;
            } else if (field.equals("roleAttributes")
                    && !record.otherPerson().equals(Named.NONE)
                    && Stream.of(value.split(", (?=')")).allMatch(role -> role.startsWith("'group:"))) {
                say(
                        key.endsWith("added") ? "added {} to {}" : "removed {} from {}",
                        parties.on(record.otherPerson(), Named.NONE),
                        Parties.members(value, role -> Parties.group(role.replaceFirst("^group:", ""))));
            } else if (field.equals("identityRoles") && isPart() && edit.type().equals("service policy")) {
                let(
                        key.endsWith("added"),
                        shown(field, value),
                        edit.part().equals("bind") ? "host" : "dial",
                        parties.service());
            } else if (field.startsWith("data.")
                    && edit.values().keySet().containsAll(List.of(field + " added", field + " removed"))) {
                // Both keys make the same clause, which the sentence has once.
                say(
                        "replaced {} by {} in the {} of {}",
                        shown(field, edit.value(field + " removed")),
                        shown(field, edit.value(field + " added")),
                        label(field),
                        thing);
            } else if (!key.equals(field) || ends.length == 1) {
                say(
                        key.endsWith("added") ? "added {} to the {} of {}" : "removed {} from the {} of {}",
                        shown(field, value),
                        label(field),
                        thing);
            } else if (field.equals("name")) {
                say("renamed {} to {}", shown(field, ends[0]), thing);
            } else if (field.equals("disabledAt")) {
                boolean timed = edit.values().containsKey("disabledUntil");
                say(ends[1].equals("none") ? "enabled {} again" : timed ? "disabled {}" : "revoked {}", thing);
            } else if (ends[1].matches("'?(true|false)'?")
                    || (ends[0].matches("'?false'?") && ends[1].equals("none"))) {
                say("turned " + (ends[1].contains("false") ? "off" : "on") + " {} for {}", label(field), thing);
            } else {
                String template = ends[1].equals("none")
                        ? "removed the {} of {}"
                        : ends[0].equals("none") ? "set the {} of {}" : "changed the {} of {} from {}";
                say(Words.of(template, label(field), thing, shown(field, ends[0]))
                        .with(" to {}", ends[1].equals("none") ? "" : shown(field, ends[1])));
            }
        });
        // The history has no values of secrets, and release 0.4.0 has stored hardly any.
        List<Words> others = edit.fields().stream()
                .filter(field -> edit.values().keySet().stream()
                        .noneMatch(key -> key.startsWith(field.equals("tags") ? "ziti-pekko-" : field)
                                || (field.equals("identityRoles") && key.matches("added|removed"))))
                .map(field -> Words.of("{}", label(field)))
                .toList();
        if (!others.isEmpty()) {
            say("changed the {} of {}", Words.list(others), thing);
        } else if (edit.fields().isEmpty() && action.size() == 1) {
            say("saved {} without a change", thing);
        }
    }

    private Words shown(String field, String value) {
        if (field.endsWith("Seconds") && value.matches("\\d{1,12}")) {
            return Words.of(Sentences.duration(Duration.ofSeconds(Long.parseLong(value))));
        } else if (value.matches("\\d{4}-[\\d-]{5}T[\\d:]{8}Z")) {
            return Words.part(value, "time", "");
        } else if (field.matches("(identity|requester|approver|service)Roles")) {
            return parties.roles(value, field.equals("serviceRoles"));
        }
        return Parties.members(
                value.replaceAll("\\(low (\\d+), high \\1\\)", "$1")
                        .replaceAll("\\(low (\\d+), high (\\d+)\\)", "$1–$2"),
                text -> Words.name(text.replaceFirst("^@", "")));
    }

    private static String label(String key) {
        return LABELS.getOrDefault(
                key,
                key.replaceAll("^data\\.|(Seconds|Id)$", "")
                        .replaceAll("(?<=[a-z])(?=[A-Z])|\\.", " ")
                        .toLowerCase(Locale.ROOT));
    }

    private boolean isPart() {
        return !edit.service().isEmpty()
                && edit.service().equals(record.service().name());
    }

    /** @param bare whether a part may go by its service, and a service, person or identity by its name alone */
    private Words thing(boolean bare) {
        if (edit.type().matches("identity|")
                && !record.otherPerson().equals(Named.NONE)
                && !edit.verb().equals("updated")) {
            return Words.of(
                    "the {} of {}",
                    parties.called(record.otherPerson(), record.otherDevice()),
                    parties.on(record.otherPerson(), Named.NONE));
        } else if (bare
                && (edit.type().equals("service") || (isPart() && !edit.type().equals("service policy")))) {
            return parties.service();
        } else if (bare
                && edit.type().matches("person|identity")
                && !parties.subject().equals(Words.NONE)) {
            return parties.subject();
        }
        return NAMELESS.contains(edit.type())
                ? Words.of(edit.type().matches("[aeiou].*") ? "an {}" : "a {}", label(edit.type()))
                        .with(" of {}", parties.subject())
                : Words.of("the {} {}", label(edit.type()), Words.name(edit.name()));
    }

    /** The changes that the history has words of its own for. */
    private void other(String detail) {
        Matcher lifting = LIFTING.matcher(detail);
        Words of = isOwn() ? Words.NONE : parties.subject();
        if (detail.matches("(?s)new (certificate|password) .*")) {
            Words what = Words.of(
                    isOwn() ? "got a new {}" : "set a new {} for {}", detail.split(" ", 3)[1], parties.subject());
            clauses.add(new Clause(isOwn() ? parties.subject() : parties.actor(), what));
        } else if (detail.startsWith("new device")) {
            say("got the new {}", parties.called(record.person(), record.device()));
        } else if (detail.matches("(?s)(invited|added) a device of .*")) {
            if (!has("created", "person", record.otherPerson().name())) {
                say(detail.split(" ", 2)[0] + " {}", thing(true));
            }
        } else if (detail.matches("(?s)(added|removed) SSH key .*")) {
            String name = detail.replaceFirst("(?s)^\\w+ SSH key \\S+(?: \\('(.*)'\\))?.*", "$1");
            say(Words.of(
                            detail.split(" ", 2)[0] + (name.isEmpty() ? " an SSH key" : " the SSH key {}"),
                            Words.name(name))
                    .with(" of {}", of));
        } else if (detail.matches("(?s)\\w+ the SSH settings.*")) {
            String verb = detail.startsWith("created")
                    ? "set up SSH"
                    : detail.startsWith("deleted") ? "turned off SSH" : "changed the SSH settings";
            say(Words.of(verb).with(" on {}", of));
        } else if (detail.startsWith("deleted API session")) {
            say("ended a login of {}", parties.subject());
        } else if (detail.startsWith("verification of ")) {
            String side = detail.startsWith("verification of hosts") ? "hosts" : "clients";
            clauses.add(new Clause(
                    record.service().equals(Named.NONE) ? Words.of("more than one service") : parties.service(),
                    lifting.matches()
                            ? Words.of(
                                    "accepts unverified " + side + " because of {}",
                                    Parties.members(lifting.group(2), parties::identity))
                            : Words.of("verifies its " + side + " again")));
        } else {
            say("{}", detail.replace("'", ""));
        }
    }
}
