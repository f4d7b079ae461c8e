package io.zitipekko.api.history.sentence;

import io.zitipekko.actors.controller.history.HistoryRecord;
import io.zitipekko.actors.controller.history.Named;
import io.zitipekko.actors.controller.history.fact.AccessChange;
import io.zitipekko.actors.controller.history.fact.AccessChange.Right;
import io.zitipekko.actors.controller.history.fact.Fact;
import io.zitipekko.actors.controller.history.fact.Fact.Verb;
import io.zitipekko.actors.controller.history.fact.FieldChange;
import io.zitipekko.actors.controller.history.fact.FieldChange.How;
import io.zitipekko.actors.controller.history.fact.Values;
import io.zitipekko.actors.model.type.people.ReservedAttributes;
import io.zitipekko.api.history.sentence.Sentences.Clause;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the change of one entity adds to the sentence of its action. */
final class ChangeWords {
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
    private static final Map<String, String> LABELS = Stream.of("""
            sso provider=SSO provider, scim token=SCIM token, ca=CA, edge router=router, external jwt signer=JWT signer,
            terminator=host, data=settings, data.address=target address, data.port=target port, data.portRanges=ports,
            data.user=Unix user, data.name=web name, data.target=web target, data.origins=allowed origins,
            data.ca=trusted CA, data.host=Host header, data.path=start path, data.groups=forwarding of groups,
            roleAttributes=roles, identityRoles=identities, serviceRoles=services, edgeRouterRoles=routers,
            postureCheckRoles=posture checks, requesterRoles=requesters, approverRoles=approvers, disabledAt=revocation,
            maxDurationSeconds=longest grant, adminGroup=administrators’ group, admin=administrator’s rights,
            ziti-pekko-verified=automatic verification, ziti-pekko-direct=direct paths, scimId=SCIM account,
                    certAllowed=certificate login, certAllowExpired=login with expired certificates, updbAllowed=password login,
                    updbMinPasswordLength=minimum password length, updbMaxAttempts=failed logins before a lockout,
                    updbLockoutMinutes=minutes of a lockout, updbComplexity.specialChar=special characters in passwords,
                    updbComplexity.numberChar=digits in passwords, updbComplexity.mixedCase=mixed case in passwords,
                    extJwt.allowed=login with an external JWT, extJwt.allowedSigners=allowed JWT signers, secondary.totp=mandatory MFA,
                    secondary.requiredSigner=JWT signer for the second factor, authEnabled=login, verified=verification,
                    ottEnrollmentEnabled=enrollment with a token, autoEnrollmentEnabled=automatic enrollment,
                    tunnelerEnabled=the tunneler, noTraversal=the ban on transit traffic, ctrlChanListeners=control listeners,
                    enrollToCertEnabled=enrollment for a certificate, enrollToTokenEnabled=enrollment for token login,
                    enrollAttributeClaimsSelector=claim for roles, enrollNameClaimsSelector=claim for names,
                    enrollAuthPolicyId=auth policy of new identities, claimsProperty=identifying claim, kid=key ID,
                    useExternalId=matching by external ID, externalId=external ID, externalAuthUrl=login URL, clientId=client ID,
                    encryptionRequired=end-to-end encryption, maxIdleTimeMillis=idle timeout, semantic=matching rule,
                    anyone=joining for anyone, trustClaims=trust in unverified claims, deviceCodes=login by device code,
                    boundOnly=mandatory bound logins, appsForbidden=the ban on OpenZiti’s tunnelers,
                    appGrants=grants for OpenZiti’s tunnelers, disabledUntil=end of the lockout, ziti-pekko-ephemeral=timeout after disconnecting""".split(",\\s+"))
            .collect(Collectors.toMap(pair -> pair.split("=", 2)[0], pair -> pair.split("=", 2)[1]));

    /** The abbreviations in the names of all other fields. */
    private static final Map<String, String> SPELLED = Map.ofEntries(
            Map.entry("cert", "certificate"),
            Map.entry("updb", "password"),
            Map.entry("max", "maximum"),
            Map.entry("env", "environment"),
            Map.entry("ext", "external"));

    private static final Set<String> ACRONYMS =
            Set.of("ca", "id", "jwks", "jwt", "mac", "os", "scim", "sdk", "totp", "url");

    private final ActionFacts action;
    private final Edited edit;
    private final HistoryRecord record;
    private final Parties parties;
    private final List<Clause> clauses = new ArrayList<>();

    private ChangeWords(Parties parties, ActionFacts action, Edited edit) {
        this.action = action;
        this.edit = edit;
        this.record = edit.record();
        this.parties = parties;
    }

    /** Empty if the other records of the action say it. */
    static List<Clause> of(Parties parties, ActionFacts action, Edited edit) {
        ChangeWords words = new ChangeWords(parties, action, edit);
        if (!action.implies(edit)) {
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

    private void entity() {
        List<AccessChange.Rule> rules = edit.fact().access().rules();
        if (!rules.isEmpty()) {
            rules.forEach(rule -> let(
                    rule.lets(),
                    roles(rule.who(), false),
                    rule.right(),
                    roles(rule.what(), true).with(" {}", rule.withPostureChecks() ? "with posture checks" : "")));
        } else if (edit.type().equals("person")) {
            person();
        } else if (edit.type().equals("account")) {
            account();
        } else if (edit.is(Verb.UPDATED, "enrollment") && edit.fact().fields().contains("token")) {
            say("renewed the invitation of {}", parties.subject());
        } else if (edit.verb() == Verb.UPDATED) {
            update();
        } else if (edit.is(Verb.CREATED, "service")) {
            exposure();
        } else if (edit.is(Verb.CREATED, "identity")) {
            identity();
        } else {
            cameOrWent(edit.verb() == Verb.CREATED);
        }
    }

    private void account() {
        List<String> fields = edit.fact().fields();
        if (edit.verb() == Verb.DELETED) {
            say("removed the account of {}", parties.subject());
        } else if (edit.verb() == Verb.CREATED || !record.device().equals(Named.NONE) || !parties.isOwn()) {
            say(
                    fields.contains("password") ? "reset the account of {}" : "gave {} a link to an account",
                    parties.subject());
        } else if (fields.contains("linkHash")) {
            say("set up their account");
        } else {
            say(fields.contains("totpSecret") ? "replaced their TOTP app" : "changed their password");
        }
    }

    private void cameOrWent(boolean created) {
        switch (edit.isPart() ? edit.part() : edit.type()) {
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
                                created ? Words.list(edit.values("adminGroup"), Parties::group) : ""));
        }
    }

    private Words roles(AccessChange.Roles roles, boolean ofServices) {
        return parties.roles(roles.roles(), ofServices).with(" {}", roles.allAtOnce() ? "(all at once)" : "");
    }

    private void let(boolean lets, Words who, Right right, Words what) {
        say((lets ? "let {} " : "stopped letting {} ") + verb(right) + " {}", who, what);
    }

    private static String verb(Right right) {
        return switch (right) {
            case DIAL -> "reach";
            case HOST -> "host";
            case ASK_FOR -> "ask for";
            case APPROVE -> "approve requests for";
        };
    }

    private void exposure() {
        Map<String, Edited> parts = action.edits().stream()
                .filter(part -> part.service().equals(edit.name()) && action.isInExposure(part))
                .collect(Collectors.toMap(Edited::part, Function.identity(), (first, _) -> first));
        Function<String, Words> who =
                part -> parties.roles(parts.getOrDefault(part, edit).values("identityRoles"), false);
        String what = parts.containsKey("web") ? "the web app " : parts.containsKey("ssh") ? "the SSH service " : "";
        say(Words.of(parts.isEmpty() ? "created the service {}" : "exposed " + what + "{}", parties.service())
                .with(" on {}", who.apply("bind"))
                .with(" to {}", who.apply("dial"))
                .with(" as {}", Words.list(parts.getOrDefault("ssh", edit).values("data.user"), Words::name)));
    }

    private void identity() {
        Fact.Admission admission = edit.fact().admission();
        Values attributes = edit.values("roleAttributes");
        // A device has the reserved ones from its person.
        Values roles = new Values(
                attributes.listed().stream()
                        .filter(role -> !ReservedAttributes.isReserved(role.text()))
                        .toList(),
                attributes.more());
        boolean invited = action.edits().stream()
                .anyMatch(other -> other.is(Verb.CREATED, "enrollment")
                        && other.record().otherDevice().equals(record.otherDevice()));
        say(Words.of(parties.isOwn() ? "joined" : invited ? "invited {}" : "added {}", thing(true))
                .with(" by enrollment key {}", admission.joinRule().isEmpty() ? admission.enrollmentKey() : "")
                .with(" by join rule {}", admission.joinRule())
                .with(", subject {}", admission.subject())
                .with(" as {}", edit.values("admin").are("true") ? "an administrator" : "")
                .with(" with role {}", Words.list(roles, Words::name))
                .with(" with permission {}", Words.list(edit.values("permissions"), Words::name)));
    }

    private void person() {
        Words person = parties.subject();
        Fact.PersonChange change = edit.fact().person();
        Words joined = Words.list(change.groupsAdded(), Parties::group);
        Words left = Words.list(change.groupsRemoved(), Parties::group);
        if (edit.verb() == Verb.DELETED) {
            say("removed {}", person);
            return;
        }
        // Groups that come with the person's own login are their provider's word.
        boolean byLogin = parties.isOwn() && record.device().equals(Named.NONE);
        Words author = byLogin ? Words.of("SSO") : parties.actor();
        if (edit.verb() == Verb.CREATED) {
            boolean invited = action.has(new Fact.DeviceAdded(true)::equals);
            say(Words.of(byLogin ? "joined by SSO" : invited ? "invited {}" : "added {}", person)
                    .with(" as a member of {}", joined));
        } else {
            // The first login of a prepared person gives them their subject.
            if (byLogin
                    && edit.fact().values().stream()
                            .anyMatch(field -> field.path().equals("subject")
                                    && field.before().count() == 0)) {
                say("joined by SSO");
            }
            if (!joined.equals(Words.NONE)) {
                clauses.add(new Clause(author, Words.of("added {} to {}", person, joined)));
            }
            if (!left.equals(Words.NONE)) {
                clauses.add(new Clause(author, Words.of("removed {} from {}", person, left)));
            }
        }
        switch (change.state()) {
            case ACTIVE ->
                say(
                        edit.fact().fields().contains("revokedAt") ? "undid the revocation of {}" : "reactivated {}",
                        person);
            case REVOKED -> say("revoked {}", person);
            case DEACTIVATED -> say("deactivated {}", person);
            case UNCHANGED -> {}
        }
        if (clauses.isEmpty() || edit.changes("name")) {
            update();
        }
    }

    private void gains() {
        AccessChange access = edit.fact().access();
        switch (access.administration()) {
            case GAINED -> clauses.add(new Clause(parties.subject(), Words.of("is now an administrator")));
            case LOST -> clauses.add(new Clause(parties.subject(), Words.of("is no longer an administrator")));
            case UNCHANGED -> {}
        }
        for (AccessChange.Gain gain : access.gains()) {
            Words services = gain.services().listed().isEmpty()
                    ? Words.of("{}", gain.services().count() + " services")
                    : Words.list(gain.services(), parties::service);
            clauses.add(new Clause(
                    parties.subject(),
                    Words.of((gain.gained() ? "may now " : "may no longer ") + verb(gain.right()) + " {}", services)));
        }
    }

    private void update() {
        Words thing = thing(true);
        boolean hasParts =
                action.edits().stream().anyMatch(part -> part.service().equals(edit.name()));
        for (FieldChange change : edit.fact().values()) {
            // The record of a device's identity tells of its suspension.
            if (change.path().equals("suspendedAt") || (change.path().equals("configs") && hasParts)) {
                continue;
            }
            if (change.how() == How.REPLACED) {
                replaced(change, thing);
            } else {
                addedOrRemoved(change, thing);
            }
        }
        // The history has no values of secrets.
        List<Words> others = edit.fact().fields().stream()
                .filter(field -> edit.fact().values().stream()
                        .noneMatch(change -> change.path().startsWith(field.equals("tags") ? "ziti-pekko-" : field)))
                .map(field -> Words.of("{}", label(field)))
                .toList();
        if (!others.isEmpty()) {
            say("changed the {} of {}", Words.list(others), thing);
        } else if (edit.fact().fields().isEmpty() && action.all().size() == 1) {
            say("saved {} without a change", thing);
        }
    }

    private void addedOrRemoved(FieldChange change, Words thing) {
        String field = change.path();
        boolean added = change.how() == How.ADDED;
        Values gone = edit.values(field, How.REMOVED);
        Values come = edit.values(field, How.ADDED);
        if (field.equals("roleAttributes")
                && !record.otherPerson().equals(Named.NONE)
                && change.values().listed().stream()
                        .allMatch(role -> role.text().startsWith(ReservedAttributes.GROUP))) {
            say(
                    added ? "added {} to {}" : "removed {} from {}",
                    parties.on(record.otherPerson(), Named.NONE),
                    Words.list(
                            change.values(), role -> Parties.group(role.substring(ReservedAttributes.GROUP.length()))));
        } else if (field.equals("identityRoles") && edit.isPart() && edit.type().equals("service policy")) {
            let(
                    added,
                    shown(field, change.values()),
                    edit.part().equals("bind") ? Right.HOST : Right.DIAL,
                    parties.service());
        } else if (field.startsWith("data.") && gone.count() > 0 && come.count() > 0) {
            // Both changes make the same clause, which the sentence has once.
            say("replaced {} by {} in the {} of {}", shown(field, gone), shown(field, come), label(field), thing);
        } else {
            say(
                    added ? "added {} to the {} of {}" : "removed {} from the {} of {}",
                    shown(field, change.values()),
                    label(field),
                    thing);
        }
    }

    private void replaced(FieldChange change, Words thing) {
        String field = change.path();
        Values now = change.values();
        if (field.equals("name")) {
            say("renamed {} to {}", shown(field, change.before()), thing);
        } else if (field.equals("disabledAt")) {
            say(
                    now.count() == 0
                            ? "enabled {} again"
                            : edit.changes("disabledUntil") ? "disabled {}" : "revoked {}",
                    thing);
        } else if (now.are("true") || now.are("false") || (change.before().are("false") && now.count() == 0)) {
            say("turned " + (now.are("false") ? "off" : "on") + " {} for {}", label(field), thing);
        } else if (now.count() == 0) {
            say("removed the {} of {}", label(field), thing);
        } else if (change.before().count() == 0) {
            say("set the {} of {} to {}", label(field), thing, shown(field, now));
        } else {
            say(
                    "changed the {} of {} from {} to {}",
                    label(field),
                    thing,
                    shown(field, change.before()),
                    shown(field, now));
        }
    }

    private Words shown(String field, Values values) {
        if (field.matches("(identity|requester|approver|service)Roles")) {
            return parties.roles(values, field.equals("serviceRoles"));
        }
        return Words.listOf(values, value -> switch (value.kind()) {
            case NAME -> Words.name(field.endsWith("Roles") ? value.text().replaceFirst("^@", "") : value.text());
            case TIME -> Words.part(value.text(), "time", "");
            case RANGE ->
                Words.of("{}", value.text().equals(value.upTo()) ? value.text() : value.text() + "–" + value.upTo());
            case PLAIN ->
                field.endsWith("Seconds") && value.text().matches("\\d{1,12}")
                        ? Words.of(Sentences.duration(Duration.ofSeconds(Long.parseLong(value.text()))))
                        : Words.of("{}", value.text());
        });
    }

    private static String label(String key) {
        return LABELS.getOrDefault(
                key,
                Stream.of(key.replaceAll("^(data|subtype|credential)\\.|(Seconds|Id|Pem)$", "")
                                .split("(?<=[a-z])(?=[A-Z])|\\.", -1))
                        .map(word -> word.toLowerCase(Locale.ROOT))
                        .map(word -> ACRONYMS.contains(word)
                                ? word.toUpperCase(Locale.ROOT)
                                : SPELLED.getOrDefault(word, word))
                        .collect(Collectors.joining(" ")));
    }

    /** @param bare whether a part may go by its service, and a service, person or identity by its name alone */
    private Words thing(boolean bare) {
        if (edit.type().equals("identity") && !record.otherPerson().equals(Named.NONE) && edit.verb() != Verb.UPDATED) {
            return parties.deviceOfSubject();
        } else if (bare
                && (edit.type().equals("service")
                        || (edit.isPart() && !edit.type().equals("service policy")))) {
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
}
