package io.zitipekko.claims;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.people.ScimTokens;
import io.zitipekko.actors.model.type.people.SsoProviders;
import io.zitipekko.overlay.Commands;
import io.zitipekko.transport.identity.LoginNonce;
import io.zitipekko.transport.seeded.Dice;
import io.zitipekko.transport.seeded.Story;
import java.security.PublicKey;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What the steps of a run share: the network, the humans, and every credential that was ever issued. */
final class World {
    private static final List<String> NAMES = List.of("alice", "erin", "fay", "gus", "ida", "kim", "lea", "olga");

    final Network network;
    final Story<Topic> story = new Story<>(topic -> topic == Topic.ANSWER);
    final List<Human> staff = new ArrayList<>();
    /** Another company's provider can give anybody any address, so each of the staff has a namesake there. */
    final List<Human> outsiders = new ArrayList<>();

    /** They have accounts at the built-in provider, if an administrator gives them any. All but the first are of the staff. */
    final List<Human> team = new ArrayList<>(List.of(new Human("pat", Human.TEAM, "")));

    /** The identities that must not work before a new login at their provider, each with the reason. */
    final Map<String, String> loggedOut = new HashMap<>();

    /** The id of the person who has last had an account with each name. */
    final Map<String, String> accountNames = new HashMap<>();

    final Human machines = new Human("the machines", "", "");
    final List<Credential> credentials = new ArrayList<>();
    final SshHost sshHost = new SshHost(this);
    final List<ThirdPartyCa> cas =
            List.of(new ThirdPartyCa(this, "kiosk-ca", false), new ThirdPartyCa(this, "kiosk-ids", true));
    /** The administrator's last word on the SSH service. */
    Posture rootNeeds = Posture.NONE;
    /** That of the join rule. */
    Duration jobLifetime = Duration.ZERO;

    World(Network network) {
        this.network = network;
    }

    <C extends Credential> C add(C credential) {
        credential.number = credentials.size() + 1;
        credentials.add(credential);
        return credential;
    }

    /** A copy, because the use of a credential can issue another. */
    <C extends Credential> Stream<C> all(Class<C> kind) {
        return List.copyOf(credentials).stream().filter(kind::isInstance).map(kind::cast);
    }

    /** Those that worked after the last step. */
    <C extends Credential> Stream<C> working(Class<C> kind, boolean thief) {
        return all(kind).filter(each -> each.works() && each.holder.thief() == thief);
    }

    Stream<Human> accounts() {
        return Stream.concat(staff.stream(), outsiders.stream());
    }

    Human hire(Dice dice) {
        Dice.require(staff.size() < NAMES.size());
        String name = NAMES.get(staff.size());
        Human human = new Human(name, Human.COMPANY, name + "@example.com");
        human.groups.addAll(dice.someOf(Human.GROUPS));
        human.groups.add("eng");
        story.step(human + " is hired, and is in " + human.groups);
        staff.add(human);
        outsiders.add(new Human("the outsider " + name, Human.PARTNER, human.address));
        outsiders.getLast().groups.add("eng");
        team.add(new Human(name, Human.TEAM, ""));
        team.getLast().self = human;
        return human;
    }

    /** Mostly one that concerns the newest of the staff, because faults show after several steps about one human. A human
     * with a stranded command comes first. */
    <T> T mostlyNewest(Dice dice, Stream<T> candidates) {
        List<T> all = candidates.toList();
        String name = strandedCommands()
                .map(command -> command.holder.human())
                .findFirst()
                .orElse(staff.get(staff.size() - 1))
                .name;
        List<T> newest = all.stream()
                .filter(each -> each.toString().toLowerCase(Locale.ROOT).contains(name))
                .filter(each -> !each.toString().matches(".*(partner:|outsider).*"))
                .toList();
        return dice.oneOf(newest.isEmpty() || dice.oneIn(6) ? all : newest);
    }

    /** The commands that the SSH host cannot stop, because it is cut off. */
    Stream<RootCommand> strandedCommands() {
        return all(RootCommand.class).filter(command -> command.running && sshHost.cutOff);
    }

    /** Somebody whom a provider would log in. */
    Actor actor(Dice dice, boolean thief) {
        Stream<Human> humans = staff.stream().filter(each -> each.active && (!thief || each.stolenSession.isPresent()));
        Stream<Human> withAccounts = working(AccountKey.class, thief).map(key -> key.holder.human());
        return new Actor(mostlyNewest(dice, Stream.concat(humans, withAccounts)), thief);
    }

    String idToken(Actor actor, LoginNonce.Purpose purpose, Optional<PublicKey> key) {
        Human human = actor.human();
        if (team.contains(human)) {
            return working(AccountKey.class, actor.thief())
                    .filter(account -> account.holder.equals(actor))
                    .flatMap(account -> account.idToken(network.nonce(purpose, key)).stream())
                    .findFirst()
                    .orElseThrow(Dice.NoCandidate::new);
        }
        Instant loggedIn = actor.thief() ? human.stolenSession.orElseThrow() : network.now();
        return network.provider.sign(network.provider
                .claims(human.provider, subject(human), network.now())
                .claim("email", human.address)
                .claim("groups", List.copyOf(human.groups))
                // The logins of every other colleague lack it, as at Google.
                .claim("auth_time", staff.indexOf(human) % 2 == 0 ? loggedIn.getEpochSecond() : null)
                .claim("nonce", network.nonce(purpose, key)));
    }

    static String subject(Human human) {
        return "account of " + human;
    }

    Optional<SsoProvider> provider(String name) {
        return network.view().all(SsoProviders.TYPE).stream()
                .filter(provider -> provider.name().equals(name))
                .findFirst();
    }

    boolean hasScim(Human human) {
        return provider(human.provider)
                .filter(provider -> ScimTokens.provisions(network.view(), provider.id()))
                .isPresent();
    }

    /** With SCIM on, the groups in a token do not count. */
    void loggedIn(Actor actor) {
        if (!hasScim(actor.human())) {
            actor.human().tell();
        }
    }

    /** The person whom a login at the provider finds. */
    Optional<Person> person(Human human) {
        return provider(human.provider)
                .flatMap(provider ->
                        People.bySubject(network.view(), provider.id().value(), subject(human)));
    }

    Person person(Dice dice, Predicate<Person> fits) {
        return oneOf(dice, People.TYPE, fits, Person::name);
    }

    ThirdPartyCa ca(Dice dice) {
        return dice.oneOf(cas.stream().filter(ca -> ca.stored().isPresent()));
    }

    Service service(Dice dice, Predicate<Service> fits) {
        return oneOf(dice, Services.TYPE, fits, Service::name);
    }

    /** Chooses by name, and without the ports in it, because ids and ports differ each time that a seed is run. */
    <E extends Entity> E oneOf(Dice dice, EntityType<E> type, Predicate<E> fits, Function<E, String> name) {
        Map<String, E> byName = new TreeMap<>();
        for (E entity : network.view().all(type)) {
            String text = name.apply(entity);
            for (int i = 0; i < network.targets.size(); i++) {
                text = text.replace(Integer.toString(network.targets.get(i).port()), "target" + i);
            }
            if (fits.test(entity)) {
                byName.put(text, entity);
            }
        }
        return Objects.requireNonNull(byName.get(mostlyNewest(dice, byName.keySet().stream())));
    }

    /** Runs a command as a step, which may be refused. */
    Commands.Result command(String line) {
        story.step("$ " + line);
        Commands.Result result = sshHost.reviewingDuring(() -> network.attempt(line));
        assertThat(result.code())
                .as(() -> "the arguments are wrong: " + result.err())
                .isNotEqualTo(2);
        if (result.code() != 0) {
            story.note("exit code " + result.code() + ": "
                    + result.err().lines().findFirst().orElse(""));
        }
        return result;
    }

    /** Like {@link #command}. An administrator who is asked for this option gives it. */
    Commands.Result confirmed(String line, String option) {
        Commands.Result first = command(line);
        return first.code() != 0 && first.err().contains(option) ? command(line + " " + option) : first;
    }

    /** The manual's rule for a reset, a move and a logout. A command on an SSH host ends a little later, as nothing waits for the host. */
    void endLogins(String person, String cause) {
        bar(
                each -> each.person.equals(person)
                        && (each.isLogin() || each instanceof Browser || each instanceof Invitation)
                        && !(each instanceof RootCommand),
                cause);
        all(DeviceKey.class)
                .filter(key -> key.person.equals(person))
                .forEach(key -> loggedOut.put(key.identity, cause + " in step " + story.steps()));
    }

    /** Tells the story whether a request has succeeded. */
    boolean succeeded(Api.Answer answer) {
        if (!answer.ok()) {
            story.note("refused: " + answer.json().at("/error/message").asText() + " "
                    + answer.json().at("/error/cause/reason").asText());
        }
        return answer.ok();
    }

    /** A certificate may enroll again if a report has warned of that. */
    void noteWarning(Commands.Result report, Predicate<String> identities) {
        if ((report.out() + report.err()).contains("can enroll again")) {
            all(DeviceKey.class).filter(key -> identities.test(key.identity)).forEach(key -> key.mayEnrollAgain = true);
        }
    }

    /** For a removal, which waits for no host. */
    void barDevice(DeviceKey key, String report) {
        bar(
                each -> each.identity.equals(key.identity) && !(each instanceof RootCommand || each.isSecondFactor()),
                report);
    }

    void bar(Predicate<Credential> which, String report) {
        credentials.stream().filter(which).forEach(each -> each.barredBy = report + " in step " + story.steps());
    }
}
