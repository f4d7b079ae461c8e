package io.zitipekko.api.oidc;

import io.zitipekko.api.oidc.AccessCast.Grant;
import io.zitipekko.api.oidc.AccessCast.Group;
import io.zitipekko.api.oidc.AccessCast.Login;
import io.zitipekko.api.oidc.AccessCast.Person;
import io.zitipekko.api.oidc.AccessCast.Provider;
import io.zitipekko.api.oidc.AccessCast.Purpose;
import io.zitipekko.api.oidc.AccessCast.Request;
import io.zitipekko.api.oidc.AccessCast.Rules;
import io.zitipekko.api.oidc.AccessCast.Who;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Who should reach what, by the manual. It has no keys, role attributes or policies: a rule holds people and groups. */
final class AccessModel {
    private static final int TIME_TO_LINK = 24 * 60;

    final List<Person> people = new ArrayList<>();
    final List<Login> logins = new ArrayList<>();
    final Map<String, Rules> services = new TreeMap<>();
    final List<Grant> grants = new ArrayList<>();
    final List<Request> requests = new ArrayList<>();
    int now;

    boolean works(Login login) {
        return !login.ended && !login.owner.blocked() && now < login.until;
    }

    boolean mayDial(Login device, String service) {
        return works(device) && reaches(device.owner, service);
    }

    /** Those as whom the device may log in. */
    List<String> unixUsers(Login device) {
        return AccessNetwork.UNIX_USERS.entrySet().stream()
                .filter(service -> mayDial(device, service.getKey()))
                .map(Map.Entry::getValue)
                .sorted()
                .toList();
    }

    boolean allows(Person person, String service) {
        return selects(rules(service).allow(), person);
    }

    boolean reaches(Person person, String service) {
        return allows(person, service) || isGranted(person, service);
    }

    private boolean isGranted(Person person, String service) {
        return grants.stream()
                .anyMatch(grant -> grant.holder() == person && grant.service().equals(service));
    }

    /** It reaches each login that still lasts. One that has expired stays so. */
    void changeLoginPeriod(Provider provider, int minutes) {
        provider.loginPeriod = minutes;
        logins.stream()
                .filter(login -> login.owner.provider == provider && now < login.until)
                .forEach(login -> login.until = Math.min(login.latest, login.since + minutes));
    }

    boolean mayAsk(Person person, String service) {
        return !person.blocked() && selects(rules(service).requesters(), person);
    }

    boolean approvesFor(Login login, String service) {
        return works(login) && selects(rules(service).approvers(), login.owner);
    }

    boolean mayApprove(Login login, Request request) {
        Person asker = request.device().owner;
        return approvesFor(login, request.service()) && login.owner != asker && mayAsk(asker, request.service());
    }

    /** A setting that has the group's name admits nobody while the group has another. */
    boolean administers(Person person) {
        Group admins = person.provider.admins;
        return !person.blocked()
                && person.groups.contains(admins)
                && (person.provider.groupIds || admins.name.equals("admins"));
    }

    /** Only a device that cannot prove itself lifts it: no unused invitation, and no login in a browser. */
    boolean requiresVerification(String service) {
        return ownersOfApps().noneMatch(owner -> allows(owner, service));
    }

    /** A provider's apps take grants. Those of invited people do not. */
    boolean isLiftedByGrant(String service) {
        return ownersOfApps()
                .anyMatch(owner ->
                        !owner.provider.name.isEmpty() && isGranted(owner, service) && !allows(owner, service));
    }

    private Stream<Person> ownersOfApps() {
        return logins.stream()
                .filter(login -> login.unproved && !login.ended && !login.owner.blocked())
                .map(login -> login.owner);
    }

    /** These providers cannot prove a fresh login, so after a theft only a device with a key logs in. */
    boolean admits(Login login) {
        return admits(login.owner) && (!login.owner.needsApproval || logins.contains(login));
    }

    boolean admits(Person person) {
        return !person.blocked() && (person.linked() || !person.provider.scim);
    }

    /** The working devices of those whom SCIM has not linked within a day. */
    Stream<Login> overdue() {
        return logins.stream()
                .filter(login -> login.purpose == Purpose.DEVICE && works(login))
                .filter(login -> !admits(login.owner) && now >= login.owner.provider.scimSince + TIME_TO_LINK);
    }

    /** With SCIM on, the groups in a token do not count. With SCIM off, a login ends the link. */
    void loggedIn(Person person, String address, Set<Group> groups) {
        person.known = true;
        person.address = address;
        if (!person.provider.scim) {
            person.userName = "";
            person.groups.clear();
            person.groups.addAll(groups);
        }
    }

    /** SCIM has deleted the user, or moved it to another subject. The person stays if there is something to keep. */
    void unlink(Person person) {
        person.userName = "";
        person.groups.clear();
        person.deactivated = true;
        if (!person.revoked && !person.browsed && devices(person).isEmpty()) {
            delete(person);
        }
    }

    /** The subject can come back, but with nothing that it had. Only its revocation stays, if a provider knows it. */
    void delete(Person person) {
        person.known = person.deactivated = person.browsed = person.needsApproval = false;
        person.revoked &= !person.provider.name.isEmpty();
        person.id = person.name = person.address = person.userName = "";
        person.groups.clear();
        logins.stream().filter(login -> login.owner == person).forEach(login -> login.ended = true);
        grants.removeIf(grant -> grant.holder() == person);
        services.values()
                .forEach(rules -> Stream.of(rules.allow(), rules.requesters(), rules.approvers())
                        .forEach(rule -> rule.remove(person)));
    }

    /** The device may be stolen, so its owner's sessions in browsers end with it. */
    void deleteDevice(Login device) {
        device.owner.needsApproval = !device.owner.provider.name.isEmpty();
        logins.stream()
                .filter(login -> login == device || login.owner == device.owner && login.purpose != Purpose.DEVICE)
                .forEach(login -> login.ended = true);
    }

    /** Ends what has lost its reason. It does not come back with that reason. */
    void settle() {
        overdue().forEach(device -> device.until = now);
        logins.stream()
                .filter(login -> login.purpose == Purpose.ADMINISTRATOR && !administers(login.owner)
                        || login.purpose != Purpose.DEVICE && login.owner.blocked())
                .forEach(login -> login.ended = true);
        grants.removeIf(grant -> now >= grant.until() || grant.requested() && !mayAsk(grant.holder(), grant.service()));
        requests.removeIf(request -> now >= request.until() || request.device().ended);
    }

    /** Those who have the text as their name, present address or userName. Only without any does it count as a short name. */
    List<Person> meantBy(String text) {
        List<Person> whole = people.stream()
                .filter(person -> wholeNames(person).contains(text))
                .toList();
        return whole.isEmpty() ? fitting(text) : whole;
    }

    /** It fits nobody else in any way. A later provider can claim any address, so its people may need its prefix. */
    boolean plainlyMeans(String text, Person person) {
        return fitting(text).equals(List.of(person)) && text.startsWith(person.provider.prefix);
    }

    List<Person> fitting(String text) {
        return people.stream()
                .filter(person -> spellings(person).contains(text))
                .toList();
    }

    static List<String> spellings(Person person) {
        return wholeNames(person).stream()
                .flatMap(text -> Stream.of(text, text.replaceFirst("@.*", "")))
                .distinct()
                .toList();
    }

    /** Each with and without the provider's name. */
    private static List<String> wholeNames(Person person) {
        return Stream.of(person.name.replaceFirst(".*:", ""), person.address, person.userName)
                .filter(text -> !text.isEmpty())
                .flatMap(text -> person.provider.name.isEmpty()
                        ? Stream.of(text)
                        : Stream.of(text, person.provider.name + ":" + text))
                .toList();
    }

    List<Login> devices(Person person) {
        return logins.stream()
                .filter(login -> login.owner == person && login.purpose == Purpose.DEVICE && !login.ended)
                .toList();
    }

    private Rules rules(String service) {
        return Objects.requireNonNull(services.get(service), service);
    }

    private static boolean selects(Set<Who> rule, Person person) {
        return rule.contains(person) || !Collections.disjoint(rule, person.groups);
    }
}
