package io.zitipekko.api.oidc;

import static io.zitipekko.api.oidc.AccessNetwork.data;
import static io.zitipekko.api.oidc.AccessNetwork.described;
import static io.zitipekko.api.oidc.AccessNetwork.succeeded;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.api.oidc.AccessCast.Group;
import io.zitipekko.api.oidc.AccessCast.Login;
import io.zitipekko.api.oidc.AccessCast.Person;
import io.zitipekko.api.oidc.AccessCast.Provider;
import io.zitipekko.api.oidc.AccessCast.Purpose;
import io.zitipekko.api.oidc.LoginClient.Answer;
import io.zitipekko.transport.seeded.Dice;
import io.zitipekko.transport.seeded.Story;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The steps by which providers, people and their devices come and go. */
final class LoginSteps {
    /** Few, so that they get reused. */
    static final List<String> ADDRESSES = List.of(
            "alice@example.com",
            "bob@example.com",
            "bob@example.org",
            "carol@example.com",
            "dave@example.com",
            "erin@example.com",
            "finn@example.com",
            "gus@example.com");

    private static final List<Integer> LOGIN_PERIODS = List.of(60, 24 * 60, Provider.USUAL_PERIOD, 14 * 24 * 60);
    private static final int BROWSERS_SESSION = 12 * 60;
    private static final int APPROVERS_SESSION = 15;
    private static final int MAX_DEVICES = 2;

    final List<Provider> providers = new ArrayList<>();
    final Provider local = new Provider("invited", false);
    final Group crew = local.newGroup("crew");
    private final AccessModel model;
    private final AccessNetwork network;
    private final Story<AccessTopic> story;
    /** They keep a device, because the manual does not say whether SCIM's DELETE keeps a mere administrator. */
    private final Set<Person> administrators = new HashSet<>();

    private int issuers;

    LoginSteps(AccessModel model, AccessNetwork network, Story<AccessTopic> story) {
        this.model = model;
        this.network = network;
        this.story = story;
        Stream.of("bob", "kim").forEach(name -> model.people.add(new Person(local, name)));
    }

    /** A removed provider's name may be refused, because it could bring the prefix of that one's groups. */
    void addProvider(String name, Dice dice) {
        Provider provider = new Provider(name + ++issuers, dice.oneIn(2));
        Stream.of("eng", "leads").forEach(provider::newGroup);
        story.step("add the provider %s as '%s', whose tokens have the %s of groups"
                .formatted(provider, name, provider.groupIds ? "ids" : "names"));
        register(provider, name);
        Stream.of("s1", "s2", "s3", "s4").forEach(subject -> model.people.add(new Person(provider, subject)));
    }

    private void register(Provider provider, String name) {
        String settings = "{'name':'%s','issuer':'" + network.issuer(provider)
                + "','clientId':'ziti','boundOnly':false,'allowsApps':true,'anyone':true,'adminGroup':'"
                + provider.admins.inTokens() + "'}";
        Answer added = network.manage("POST", "sso-providers", settings.formatted(name));
        if (added.status() == 400 && issuers > 2) {
            added = network.manage("POST", "sso-providers", settings.formatted(provider.issuer));
        }
        provider.id = data(added).path("id").asText();
        JsonNode stored = data(network.manage("GET", "sso-providers/" + provider.id, ""));
        provider.name = stored.path("name").asText();
        String prefix = stored.path("groupPrefix").asText();
        provider.prefix = prefix.isEmpty() ? "" : prefix + ":";
        providers.add(provider);
    }

    void replaceProviders(Dice dice) {
        List<Provider> removed = dice.oneIn(2) ? List.copyOf(providers) : List.of(dice.oneOf(providers));
        story.step("remove " + removed);
        for (Provider provider : removed) {
            remove(provider);
            model.people.removeIf(person -> person.provider == provider);
        }
        removed.forEach(provider -> addProvider(provider.issuer.replaceAll("\\d", ""), dice));
    }

    private void remove(Provider provider) {
        succeeded(network.manage("DELETE", "sso-providers/" + provider.id + "?withPeople=true", ""));
        providers.remove(provider);
        model.people.stream().filter(person -> person.provider == provider).forEach(person -> {
            // Only a revocation outlives its person, so a deactivation becomes one.
            person.revoked |= person.deactivated;
            model.delete(person);
        });
    }

    /** The rules for its groups then hold as before, and so do its revocations. */
    void addProviderAgain(Dice dice) {
        Provider provider = dice.oneOf(providers.stream().filter(each -> !each.renamedGroups));
        story.step("remove " + provider + ", and add the same issuer again");
        remove(provider);
        provider.scim = false;
        provider.loginPeriod = Provider.USUAL_PERIOD;
        provider.groups.forEach(group -> group.pushed = false);
        register(provider, provider.name);
        accounts()
                .filter(person -> person.provider == provider && person.revoked)
                .findFirst()
                .ifPresent(revoked -> logIn(newLogin(revoked, Purpose.BROWSER, "the browser"), dice));
    }

    void changeLoginPeriod(Dice dice) {
        Provider provider = dice.oneOf(providers);
        int minutes = dice.oneOf(LOGIN_PERIODS.stream().filter(each -> each != provider.loginPeriod));
        story.step("set the login period of %s to %s minutes".formatted(provider, minutes));
        setLoginPeriod(provider, minutes);
        model.changeLoginPeriod(provider, minutes);
    }

    /** A timer finds them within a real minute, which leaves open after which step. Each write of their provider finds them at once. */
    void logOutOverdue() {
        model.overdue()
                .map(device -> device.owner.provider)
                .distinct()
                .forEach(provider -> setLoginPeriod(provider, provider.loginPeriod));
    }

    private void setLoginPeriod(Provider provider, int minutes) {
        succeeded(
                network.manage("PATCH", "sso-providers/" + provider.id, "{'loginPeriodSeconds':" + minutes * 60 + "}"));
    }

    private Stream<Person> accounts() {
        return model.people.stream().filter(person -> person.provider != local);
    }

    void join(Dice dice) {
        boolean anyone = dice.oneIn(4);
        Person person = dice.oneOf(
                accounts().filter(each -> model.devices(each).size() < MAX_DEVICES && (anyone || model.admits(each))));
        boolean unproved = dice.oneIn(8);
        Login device = newLogin(person, Purpose.DEVICE, unproved ? "OpenZiti's app" : "the laptop");
        device.unproved = unproved;
        logIn(device, dice);
    }

    void renew(Dice dice) {
        logIn(dice.oneOf(accounts().flatMap(person -> model.devices(person).stream())), dice);
    }

    void administer(Dice dice) {
        boolean anyone = dice.oneIn(4);
        Person person = dice.oneOf(accounts()
                .filter(each -> !model.devices(each).isEmpty())
                .filter(each -> anyone
                        || each.groups.stream()
                                .anyMatch(group -> group == each.provider.admins || group.name.equals("admins"))));
        administrators.add(person);
        logIn(newLogin(person, Purpose.ADMINISTRATOR, "the administrator's session"), dice);
    }

    void openApprovals(Dice dice) {
        Person person = dice.oneOf(accounts().filter(each -> each.known));
        logIn(newLogin(person, Purpose.APPROVER, "the approver's session"), dice);
    }

    /** It is often somebody who has no device, or whom the network has never seen. */
    void browse(Dice dice) {
        boolean anyone = dice.oneIn(4);
        Person person = dice.oneOf(accounts().filter(each -> anyone || model.admits(each)));
        logIn(newLogin(person, Purpose.BROWSER, "the browser"), dice);
    }

    void logOut(Dice dice) {
        Login browser =
                dice.oneOf(model.logins.stream().filter(each -> each.purpose == Purpose.BROWSER && model.works(each)));
        story.step("log out " + browser);
        succeeded(network.caller(browser).call("POST", AccessNetwork.APPROVER + "logout", ""));
        browser.ended = true;
    }

    private Login newLogin(Person person, Purpose purpose, String label) {
        long earlier = model.logins.stream()
                .filter(login -> login.owner == person && login.purpose == purpose)
                .count();
        return new Login(person, purpose, label + " " + (earlier + 1));
    }

    private void logIn(Login login, Dice dice) {
        Person person = login.owner;
        String newAddress = dice.oneOf(ADDRESSES);
        Set<Group> newGroups = dice.someOf(person.provider.groups);
        boolean moves = dice.oneIn(4) && login.purpose == Purpose.DEVICE;
        boolean regrouped = dice.oneIn(2) || !person.known;
        boolean omitsEmptyClaim = dice.oneIn(2);

        String former = person.address.isEmpty() ? person.userName : person.address;
        String address = moves || former.isEmpty() ? newAddress : former;
        List<Group> groups = person.provider.groups.stream()
                .filter((regrouped ? newGroups : person.groups)::contains)
                .toList();
        boolean omitted = groups.isEmpty() && omitsEmptyClaim;
        story.step("log in %s as %s, with %s".formatted(login, address, omitted ? "no groups claim" : groups));

        Answer answer = network.logIn(
                login,
                address,
                omitted
                        ? Optional.empty()
                        : Optional.of(groups.stream().map(Group::inTokens).toList()));

        boolean admitted = model.admits(login);
        boolean wasMember = login.purpose != Purpose.ADMINISTRATOR || model.administers(person);
        // A login that is refused for its purpose counts only if it changes the groups.
        if (admitted && (wasMember || !person.groups.equals(Set.copyOf(groups)))) {
            model.loggedIn(person, address, Set.copyOf(groups));
        }
        admitted &= login.purpose != Purpose.ADMINISTRATOR || model.administers(person);
        story.compare(
                login.purpose == Purpose.ADMINISTRATOR ? AccessTopic.ADMINISTERING : AccessTopic.ANSWER,
                admitted ? 200 : login.purpose == Purpose.DEVICE ? 400 : 401,
                answer.status(),
                () -> answer.status() == 200 ? "the login's status" : described(answer));
        if (admitted && answer.status() == 200) {
            login.since = model.now;
            login.until = model.now
                    + switch (login.purpose) {
                        case APPROVER -> APPROVERS_SESSION;
                        case BROWSER -> Math.min(BROWSERS_SESSION, person.provider.loginPeriod);
                        case DEVICE, ADMINISTRATOR -> person.provider.loginPeriod;
                    };
            if (login.purpose == Purpose.DEVICE) {
                login.id = network.identityOf(login);
            } else if (login.purpose != Purpose.ADMINISTRATOR) {
                login.latest = login.until;
            }
            person.browsed |= login.purpose == Purpose.BROWSER;
            if (!model.logins.contains(login)) {
                model.logins.add(login);
            }
        }
    }

    void invite(Dice dice) {
        Person person = dice.oneOf(model.people.stream()
                .filter(each -> each.provider == local
                        && !each.revoked
                        && model.devices(each).size() < MAX_DEVICES));
        boolean inCrew = !dice.oneIn(3);
        String use = dice.oneOf(List.of("up", "enroll", "nothing"));
        String name = person.known ? person.name : person.subject;
        story.step("invite %s as '%s' into %s, who then runs %s"
                .formatted(person, name, inCrew ? "crew" : "no group", use));

        Answer answer = network.invite(name, inCrew ? "'crew'" : "");

        if (answer.status() == 400 && !person.known && !model.fitting(name).isEmpty()) {
            // The administrator may have meant somebody else.
            return;
        }
        JsonNode invited = data(answer);

        model.loggedIn(person, "", inCrew ? Set.of(crew) : Set.of());
        person.id = invited.at("/person/id").asText();
        if (!use.equals("nothing")) {
            Login device = newLogin(person, Purpose.DEVICE, "the laptop");
            device.until = Integer.MAX_VALUE;
            device.unproved = use.equals("enroll");
            network.accept(device, invited.path("jwt").asText());
            device.id = network.identityOf(device);
            model.logins.add(device);
        }
    }

    void deleteDevice(Dice dice) {
        Login device = dice.oneOf(model.logins.stream()
                .filter(each -> each.purpose == Purpose.DEVICE && model.works(each))
                .filter(each -> !administrators.contains(each.owner)
                        || model.devices(each.owner).size() > 1));
        story.step("delete " + device);
        succeeded(network.manage("DELETE", "identities/" + device.id, ""));
        model.deleteDevice(device);
    }

    void approve(Dice dice) {
        Person person = dice.oneOf(accounts().filter(each -> each.needsApproval && !each.blocked()));
        story.step("approve the logins of " + person);
        succeeded(network.manage("POST", "people/approve", "{'who':'person:" + person.id + "'}"));
        person.needsApproval = false;
    }

    void deletePerson(Dice dice) {
        Person person = dice.oneOf(model.people.stream().filter(each -> each.known));
        story.step("delete the person " + person);
        succeeded(network.manage("DELETE", "people/" + person.id, ""));
        model.delete(person);
    }
}
