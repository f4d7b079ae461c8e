package io.zitipekko.claims;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.RevokedAccount;
import io.zitipekko.actors.model.id.PersonId;
import io.zitipekko.actors.model.type.ApiSessions;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.people.RevokedAccounts;
import io.zitipekko.overlay.Commands;
import io.zitipekko.overlay.MiniOverlay;
import io.zitipekko.transport.seeded.Dice;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Revocations, their undoing, and deletions. One rule judges their reports: <b>what a receipt has ended must not work again,
 * unless a later report lists it.</b>
 */
final class RevocationSteps {
    private final World world;
    private final Network network;
    private final PreviewClaims previews;

    RevocationSteps(World world, PreviewClaims previews) {
        this.world = world;
        this.network = world.network;
        this.previews = previews;
    }

    Stream<Step> all() {
        return Stream.of(
                new Step("revoke a person", 14, this::revokePerson),
                new Step("undo a person's revocation", 20, this::undoPerson),
                new Step("revoke a group", 1, this::revokeGroup),
                new Step("revoke a device", 3, this::revokeDevice),
                new Step("undo a device's revocation", 3, this::undoDevice),
                new Step("end a person's logins", 2, this::logOutPerson),
                new Step("end a device's logins", 1, this::logOutDevice),
                new Step("delete a device", 4, this::deleteDevice),
                new Step("delete a person", 1, dice -> deletePerson(world.person(dice, _ -> true))),
                new Step("revoke and delete a person", 1, dice -> deletePerson(revokePerson(dice))),
                new Step("undo a deleted person's revocation", 4, this::undoAccount));
    }

    private static Predicate<Credential> of(Person person) {
        return each -> each.person.equals(person.id().value());
    }

    /** A TOTP app is the person's, and its fate is not the device's. */
    private static Predicate<Credential> of(DeviceKey key) {
        return each -> each.identity.equals(key.identity) && !each.isSecondFactor();
    }

    private DeviceKey device(Dice dice, Predicate<DeviceKey> fits) {
        return world.mostlyNewest(
                dice,
                world.all(DeviceKey.class)
                        .filter(key -> key.exists() && !key.isStaff())
                        .filter(fits));
    }

    /**
     * Nothing may work from the moment of the receipt. Only a command may go on, if the receipt is not complete.
     *
     * @return what the command has printed, unless it was refused
     */
    private Optional<String> receipt(String line, Predicate<Credential> ended) {
        Commands.Result result = world.command(line);
        if (result.out().isEmpty()) {
            previews.unless(result);
            return Optional.empty();
        }
        Predicate<Credential> confirmed = ended.and(each -> result.code() == 0 || !(each instanceof RootCommand));
        world.bar(confirmed, "the receipt");
        world.all(Credential.class)
                .filter(confirmed.and(Credential::works))
                .filter(each -> each.tryOut().works())
                .forEach(each -> world.story.differs(Topic.RECEIPT, each + " works after:\n" + result.out()));
        return Optional.of(result.out() + result.err());
    }

    private Person revokePerson(Dice dice) {
        Person person = world.person(dice, each -> each.revokedAt() == null || dice.oneIn(4));
        previews.ofDashboard("POST", "people/revoke", "{'who':'person:" + person.id() + "'}");
        receipt("revoke person:" + person.name(), of(person)).ifPresent(printed -> checkTwins(person, printed));
        return person;
    }

    /** The administrator has meant the human. */
    private void checkTwins(Person person, String printed) {
        Set<Human> meant = world.credentials.stream()
                .filter(of(person))
                .map(each -> each.holder.human().self)
                .collect(Collectors.toSet());
        List<String> words = List.of(printed.split("person:|[\\s',()]+|\\.\\s"));
        world.all(DeviceKey.class)
                .filter(key -> key.works()
                        && meant.contains(key.holder.human().self)
                        && !of(person).test(key))
                .forEach(key -> network.view()
                        .get(People.TYPE, new PersonId(key.person))
                        .filter(twin -> !words.contains(twin.name()) && !words.contains(key.person))
                        .ifPresent(twin -> world.story.differs(
                                Topic.TWIN,
                                key + " works as '" + twin.name() + "', whom this does not name:\n" + printed)));
    }

    private void revokeGroup(Dice dice) {
        String group = dice.oneOf(Human.GROUPS);
        Predicate<Credential> members = network.view().all(People.TYPE).stream()
                .filter(person -> person.groups().contains(group))
                .map(RevocationSteps::of)
                .reduce(Predicate::or)
                .orElseThrow(Dice.NoCandidate::new);
        if (receipt("revoke group:" + group, members).isPresent() && dice.oneIn(2)) {
            undo("group:" + group, dice);
        }
    }

    private void revokeDevice(Dice dice) {
        DeviceKey key = device(dice, each -> each.holder.thief() || dice.oneIn(2));
        previews.ofDashboard("POST", "identities/" + key.identity + "/revoke", "{}");
        if (receipt("revoke id:" + key.identity, of(key)).isPresent()) {
            key.holder.human().lostDevice = key.person;
        }
    }

    private void logOutPerson(Dice dice) {
        Person person = world.person(dice, _ -> true);
        receipt(
                "revoke --logins person:" + person.name(),
                of(person).and(each -> each.isLogin() || each instanceof Browser || each instanceof Invitation));
    }

    private void logOutDevice(Dice dice) {
        DeviceKey key = device(dice, _ -> true);
        receipt("revoke --logins id:" + key.identity, of(key).and(Credential::isLogin));
    }

    private void undoPerson(Dice dice) {
        undo("person:" + world.person(dice, each -> each.revokedAt() != null).name(), dice);
    }

    private void undoAccount(Dice dice) {
        undo(
                world.oneOf(dice, RevokedAccounts.TYPE, _ -> true, RevokedAccount::name)
                        .name(),
                dice);
    }

    private void undoDevice(Dice dice) {
        DeviceKey key = device(dice, each -> !each.barredBy.isEmpty());
        key.holder.human().lostDevice = "";
        undo("id:" + key.identity, dice);
    }

    /** As the recipe for a stolen laptop has it: the administrator leaves out what the list shows to be the thief's. */
    private void undo(String who, Dice dice) {
        Commands.Result listing = network.attempt("revoke --undo --dry-run --output-json " + who);
        Dice.require(listing.code() == 0);
        List<JsonNode> listed =
                Api.parse(listing.out()).at("/data/credentials").valueStream().toList();
        boolean careful = !dice.oneIn(5);
        Map<Boolean, List<JsonNode>> leftOut = listed.stream()
                .collect(Collectors.partitioningBy(row -> careful
                        && world.credentials.stream().anyMatch(each -> each.holder.thief() && isListed(each, row))));
        String without = leftOut.get(true).stream()
                .map(row -> " --without " + row.path("id").asText())
                .collect(Collectors.joining());
        awaitEndOfSessions();
        Commands.Result result = world.command("revoke --undo " + who + without);
        if (result.code() == 0) {
            world.noteWarning(result, identity -> who.equals("id:" + identity));
            world.story.note("it has listed "
                    + listed.stream().map(row -> row.path("kind").asText()).toList());
            world.credentials.stream()
                    .filter(each -> leftOut.get(false).stream().anyMatch(row -> isListed(each, row)))
                    .filter(each -> leftOut.get(true).stream().noneMatch(row -> isListed(each, row)))
                    .forEach(each -> each.barredBy = "");
        }
    }

    private static boolean isListed(Credential credential, JsonNode row) {
        return credential.ids.contains(row.path("id").asText())
                || credential.ids.contains(row.path("name").asText());
    }

    /** An undo is refused while the sessions from before are being deleted. */
    private void awaitEndOfSessions() {
        await().pollDelay(Duration.ZERO).atMost(MiniOverlay.PATIENCE).until(() -> {
            ModelView view = network.view();
            return view.all(ApiSessions.TYPE).stream()
                    .flatMap(session -> view.get(Identities.TYPE, session.identityId()).stream())
                    .noneMatch(identity -> identity.disabledAt() != null);
        });
    }

    private void deleteDevice(Dice dice) {
        Set<String> busy =
                world.strandedCommands().map(command -> command.identity).collect(Collectors.toSet());
        boolean any = busy.isEmpty() || dice.oneIn(4);
        DeviceKey key = device(dice, each -> any || busy.contains(each.identity));
        delete("delete identity id:" + key.identity, of(key));
    }

    private void deletePerson(Person person) {
        world.staff.forEach(Human::forgetPreparation);
        delete("delete person " + person.id(), of(person));
    }

    /** A deletion waits for no host. */
    private void delete(String line, Predicate<Credential> gone) {
        if (world.command(line).code() == 0) {
            world.bar(gone.and(each -> !(each instanceof RootCommand)), "the deletion");
        }
    }
}
