package io.zitipekko.claims;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.overlay.Commands;
import io.zitipekko.transport.seeded.Dice;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** How an administrator adds and changes people, machines and providers. */
final class PeopleSteps {
    private static final Pattern TOKEN = Pattern.compile("eyJ[\\w.-]+");

    private final World world;
    private final Network network;
    private final PreviewClaims previews;

    PeopleSteps(World world, PreviewClaims previews) {
        this.world = world;
        this.network = world.network;
        this.previews = previews;
    }

    Stream<Step> all() {
        return Stream.of(
                new Step("invite a person", 6, this::invite),
                new Step(
                        "invite a machine",
                        1,
                        _ -> inviteMachine("kiosk" + world.credentials.size() + " --role kiosks")),
                new Step("re-enroll a machine", 1, this::reEnroll),
                new Step("give a machine roles", 1, this::giveRoles),
                new Step("prepare a person", 5, this::prepare),
                new Step("give local groups", 3, this::giveGroups),
                new Step("follow the advice of status", 12, this::followAdvice),
                new Step("merge twins", 1, this::merge),
                new Step("reset a second factor", 1, this::resetMfa),
                new Step("change a provider", 5, this::changeProvider),
                new Step("add a provider again", 1, this::addProviderAgain));
    }

    void addProvider(String name, Dice dice) {
        String rule = name.equals(Human.COMPANY) ? "--domain example.com --admin-group admins" : "--anyone";
        String line = "sso add %s --issuer %s --client-id ziti --no-trial --apps %s --auth-policy %s"
                .formatted(name, network.provider.issuer(name), rule, dice.oneIn(3) ? "totp" : "default");
        assertThat(world.confirmed(line, name.equals(Human.COMPANY) ? "--same-groups" : "--no-same-groups")
                        .code())
                .as(line)
                .isZero();
    }

    private void addProviderAgain(Dice dice) {
        String name = dice.oneOf(List.of(Human.COMPANY, Human.PARTNER));
        if (world.command("sso remove " + name + " --with-people").code() == 0) {
            world.accounts().filter(each -> each.provider.equals(name)).forEach(Human::forgetPreparation);
            addProvider(name, dice);
        }
    }

    /** A narrow rule would refuse most later steps, so it is often widened again. */
    private void changeProvider(Dice dice) {
        if (dice.oneIn(3)) {
            world.command("sso update company --apps --domain example.com --login-period 7d");
            return;
        }
        world.command("sso update company "
                + dice.oneOf(List.of(
                        "--auth-policy totp",
                        "--auth-policy default",
                        "--login-period 3d",
                        "--no-apps",
                        "--domain example.com --group eng")));
    }

    static Optional<String> token(Commands.Result result) {
        return TOKEN.matcher(result.out()).results().map(MatchResult::group).findFirst();
    }

    private Optional<Invitation> invitation(Human human, Commands.Result result) {
        return token(result).map(jwt -> world.add(new Invitation(world, new Actor(human, false), jwt)));
    }

    private static String groups(Set<String> groups) {
        return groups.isEmpty() ? " --group ''" : " --group " + String.join(" --group ", groups);
    }

    /** Under any name that an administrator might think of. */
    void invite(Dice dice) {
        Human human = world.mostlyNewest(dice, world.staff.stream());
        String name = dice.oneOf(List.of(
                human.name, human.name.toUpperCase(Locale.ROOT), human.address, human.address + " --provider none"));
        // A namesake would be the only one whom the name fits, and the administrator would see that.
        Dice.require(
                world.person(world.outsiders.get(world.staff.indexOf(human))).isEmpty());
        human.forgetPreparation();
        invitation(
                        human,
                        world.confirmed(
                                "invite laptop --expires 300d --person " + name + groups(dice.someOf(Human.GROUPS)),
                                "--force"))
                .filter(_ -> !dice.oneIn(4))
                .ifPresent(made -> made.use(dice.oneIn(2)));
    }

    DeviceKey inviteMachine(String options) {
        return invitation(world.machines, world.command("invite --expires 300d " + options))
                .flatMap(made -> made.use(true))
                .orElseThrow(Dice.NoCandidate::new);
    }

    private DeviceKey kiosk(Dice dice) {
        return dice.oneOf(world.all(DeviceKey.class).filter(DeviceKey::isKiosk));
    }

    private void reEnroll(Dice dice) {
        DeviceKey key = kiosk(dice);
        Dice.require(!key.ofJob);
        Commands.Result result = world.command("invite " + key.name() + " --re-enroll --expires 300d");
        if (result.code() == 0) {
            Predicate<Credential> ended = each -> each.identity.equals(key.identity);
            if (result.err().contains("external ID")) {
                // Only the keys that the controller has stored are revoked, and their logins end with a refusal.
                ended = ended.and(each -> each instanceof DeviceKey other && !other.authenticator.isEmpty());
            }
            world.bar(ended, "the re-enrollment");
            world.noteWarning(result, key.identity::equals);
            invitation(world.machines, result);
        }
    }

    private void giveRoles(Dice dice) {
        DeviceKey key = kiosk(dice);
        String role = dice.oneOf(List.of("kiosks", "spare"));
        previews.ofDashboard("PATCH", "identities/" + key.identity, "{'roleAttributes':['" + role + "']}");
        previews.unless(world.command("edge update identity " + key.name() + " --role-attributes " + role));
    }

    void prepare(Dice dice) {
        Human human = dice.oneOf(
                world.staff.stream().filter(each -> world.person(each).isEmpty()));
        Set<String> groups = dice.oneIn(2) ? Set.copyOf(human.groups) : dice.someOf(Human.GROUPS);
        if (world.command("sso prepare " + human.address + groups(new TreeSet<>(groups)))
                        .code()
                == 0) {
            human.forgetPreparation();
            human.prepared.addAll(groups);
        }
    }

    private void giveGroups(Dice dice) {
        Person person = world.person(dice, _ -> true);
        Set<String> groups = dice.someOf(Human.GROUPS);
        Dice.require(world.outsiders.stream().map(world::person).noneMatch(Optional.of(person)::equals));
        previews.ofDashboard(
                "PATCH",
                "people/" + person.id(),
                groups.stream()
                        .map(group -> "'" + group + "'")
                        .collect(Collectors.joining(",", "{'localGroups':[", "]}")));
        previews.unless(world.command("edge update person " + person.id() + groups(groups)));
        world.staff.forEach(Human::forgetPreparation);
    }

    /** An administrator runs what {@code status} prints, without checking it. */
    private void followAdvice(Dice dice) {
        Matcher advice = Pattern.compile("sso merge [^\\s']+ [^\\s']+")
                .matcher(network.attempt("status --limit 50").out());
        Dice.require(advice.find());
        merge(advice.group());
    }

    private void merge(Dice dice) {
        Human human = world.mostlyNewest(dice, world.staff.stream());
        Person joined = world.person(human).orElseThrow(Dice.NoCandidate::new);
        Credential invited = dice.oneOf(world.all(Invitation.class)
                .filter(each -> each.holder.human() == human
                        && !each.person.isEmpty()
                        && !each.person.equals(joined.id().value())));
        merge("sso merge " + invited.person + " " + joined.id());
    }

    private void merge(String line) {
        world.staff.forEach(Human::forgetPreparation);
        world.confirmed(line, "--force");
    }

    private void resetMfa(Dice dice) {
        Phone phone =
                dice.oneOf(world.all(Phone.class).filter(each -> each.stored().isPresent()));
        world.story.step("an administrator removes " + phone);
        world.succeeded(network.administrator().delete(Api.MANAGEMENT + "identities/" + phone.identity + "/mfa"));
    }
}
