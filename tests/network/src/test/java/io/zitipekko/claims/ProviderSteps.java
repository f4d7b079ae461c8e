package io.zitipekko.claims;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.model.type.people.FreshLogins;
import io.zitipekko.overlay.Commands;
import io.zitipekko.transport.seeded.Dice;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What happens at the company's provider, which pushes each change while SCIM is on. */
final class ProviderSteps {
    private final World world;

    ProviderSteps(World world) {
        this.world = world;
    }

    Stream<Step> all() {
        return Stream.of(
                new Step("a laptop is stolen", 8, this::steal),
                new Step("the provider ends sessions", 1, this::endSessions),
                new Step("approve a person's logins", 10, this::approve),
                new Step("the provider changes groups", 8, this::changeGroups),
                new Step("the provider blocks an account", 7, dice -> setActive(dice, false)),
                new Step("the provider unblocks an account", 10, dice -> setActive(dice, true)),
                new Step("SCIM deletes a user", 1, this::deleteUser),
                new Step("SCIM is turned on", 6, this::turnOn),
                new Step("SCIM is turned off", 1, this::turnOff));
    }

    /** The thief gets its key, its sessions and its browser's session at the provider, and perhaps recovery codes, but not the owner's phone. */
    private void steal(Dice dice) {
        DeviceKey key = world.mostlyNewest(
                dice, world.working(DeviceKey.class, false).filter(each -> world.staff.contains(each.holder.human())));
        Human owner = key.holder.human();
        world.story.step("a thief steals " + key);
        // Right after its owner has given a code, a session may add an app.
        world.network.pass(Duration.ofMinutes(15));
        world.network.logInAgain();
        world.credentials.stream()
                .filter(each -> each == key
                        || each.identity.equals(key.identity)
                                && (each.isLogin() && !(each instanceof RootCommand) || each instanceof TotpToken)
                        || each instanceof RecoveryCode && each.holder.human() == owner && dice.oneIn(2))
                .forEach(each -> each.holder = new Actor(owner, true));
        if (owner.stolenSession.isEmpty()) {
            owner.stolenSession = Optional.of(world.network.now().minus(Duration.ofHours(1)));
            owner.lostDevice = "";
        }
    }

    private void endSessions(Dice dice) {
        Human human = world.mostlyNewest(dice, world.staff.stream().filter(each -> each.stolenSession.isPresent()));
        world.story.step("the provider ends all sessions of " + human);
        human.stolenSession = Optional.empty();
    }

    /** As the manual says, the sessions at the provider end first. */
    private void approve(Dice dice) {
        Human human = dice.oneOf(world.staff.stream()
                .filter(each -> world.person(each)
                        .filter(person -> FreshLogins.isWaiting(world.network.view(), person))
                        .isPresent()));
        human.stolenSession = Optional.empty();
        world.command("sso approve " + world.person(human).orElseThrow().id());
    }

    private void changeGroups(Dice dice) {
        Human human = world.mostlyNewest(dice, world.accounts());
        String group = dice.oneOf(Human.GROUPS);
        if (!human.groups.remove(group)) {
            human.groups.add(group);
        }
        world.story.step("at the provider, " + human + " is now in " + human.groups);
        push();
    }

    private void setActive(Dice dice, boolean active) {
        Human human = world.mostlyNewest(dice, world.staff.stream().filter(each -> each.active != active));
        world.story.step("the provider " + (active ? "unblocks " : "blocks ") + human);
        human.active = active;
        push();
    }

    private void deleteUser(Dice dice) {
        ScimToken scim = token().orElseThrow(Dice.NoCandidate::new);
        Human human = dice.oneOf(world.staff);
        String id = find(scim, "Users", "userName", human.address).orElseThrow(Dice.NoCandidate::new);
        world.story.step("SCIM deletes " + human);
        scim.call("DELETE", "Users/" + id, "").data();
        human.active = false;
        human.told = Optional.of(Set.of());
    }

    private void turnOn(Dice dice) {
        Dice.require(token().isEmpty() || dice.oneIn(8));
        Commands.Result result = world.command("sso scim company --new-token");
        Matcher token = Pattern.compile("scim_[\\w-]+").matcher(result.out());
        assertThat(token.find()).as(result::toString).isTrue();
        world.bar(ScimToken.class::isInstance, "its replacement");
        world.add(new ScimToken(world, token.group()));
        push();
    }

    private void turnOff(Dice dice) {
        Dice.require(token().isPresent());
        world.command("sso scim company --off");
        world.bar(ScimToken.class::isInstance, "its removal");
    }

    private Optional<ScimToken> token() {
        return world.all(ScimToken.class)
                .filter(each -> each.barredBy.isEmpty() && each.tryOut().works())
                .findFirst();
    }

    /** Pushes all that it has, so it needs no memory that a restore could make wrong. */
    void push() {
        token().ifPresent(scim -> {
            Map<Human, String> ids = new LinkedHashMap<>();
            for (Human human : world.staff) {
                ids.put(
                        human,
                        put(
                                scim,
                                "Users",
                                "userName",
                                human.address,
                                "'externalId':'%s','active':%s".formatted(World.subject(human), human.active)));
            }
            for (String group : Human.GROUPS) {
                put(
                        scim,
                        "Groups",
                        "displayName",
                        group,
                        world.staff.stream()
                                .filter(human -> human.groups.contains(group))
                                .map(human -> "{'value':'" + ids.get(human) + "'}")
                                .collect(Collectors.joining(",", "'members':[", "]")));
            }
            world.staff.forEach(Human::tell);
        });
    }

    private static String put(ScimToken scim, String collection, String key, String name, String fields) {
        String body = "{'%s':'%s',%s}".formatted(key, name, fields);
        Api.Answer answer = find(scim, collection, key, name)
                .map(id -> scim.call("PUT", collection + "/" + id, body))
                .orElseGet(() -> scim.call("POST", collection, body));
        assertThat(answer.ok()).as(answer::toString).isTrue();
        return answer.json().path("id").asText();
    }

    private static Optional<String> find(ScimToken scim, String collection, String key, String name) {
        String filter = Api.encoded(key + " eq \"" + name + "\"").replace("+", "%20");
        return Optional.ofNullable(scim.call("GET", collection + "?filter=" + filter, "")
                .json()
                .at("/Resources/0/id")
                .textValue());
    }
}
