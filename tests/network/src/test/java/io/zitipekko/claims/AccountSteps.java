package io.zitipekko.claims;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.overlay.Commands;
import io.zitipekko.provider.TotpApp;
import io.zitipekko.transport.identity.LoginNonce;
import io.zitipekko.transport.seeded.Dice;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What happens at the built-in provider. Its people also take all of {@link OwnSteps}. */
final class AccountSteps {
    private static final Pattern LINK = Pattern.compile("setup\\?token=(\\S+)");
    private static final Pattern SECRET = Pattern.compile("name=\"secret\" value=\"(\\w+)\"");

    private final World world;
    private final Network network;
    private final OwnSteps own;

    AccountSteps(World world, OwnSteps own) {
        this.world = world;
        this.network = world.network;
        this.own = own;
    }

    Stream<Step> all() {
        return Stream.of(
                new Step("give an account", 8, this::give),
                new Step("move an account to the company", 8, this::move),
                new Step("delete an account's person", 3, this::delete),
                new Step("try all that an account's cookie opens", 3, this::useCookie),
                new Step("set up an account", 6, this::setUp),
                new Step("join with an account", 3, dice -> own.join(key(dice).holder, dice)),
                new Step("change an account's password", 2, this::changePassword),
                new Step("replace an account's app", 2, this::replaceApp),
                new Step("log out of an account", 2, this::logOut));
    }

    void addProvider() {
        Human first = world.team.getFirst();
        given(first, world.command("sso add team --built-in --apps --admin " + first));
    }

    /** They may have been invited under that name, or have had an account that was deleted. */
    private void give(Dice dice) {
        if (world.provider(Human.TEAM).isEmpty()) {
            addProvider();
        }
        Human human = world.mostlyNewest(dice, world.team.stream());
        boolean resets = named(human).isPresent() && !dice.oneIn(3);
        String line = "sso account " + human + (resets ? " --reset" : "") + " --group " + dice.oneOf(Human.GROUPS);
        Commands.Result result = world.command(line);
        String former = world.accountNames.get(human.name);
        if (result.code() == 0
                && former != null
                && !named(human).orElseThrow().id().value().equals(former)) {
            world.story.differs(Topic.FORMER_NAME, "the name " + human + " has passed to another person unasked");
        } else if (result.err().contains("--force")) {
            result = world.command(line + " --force");
        }
        if (result.code() == 0 && resets) {
            world.endLogins(named(human).orElseThrow().id().value(), "the reset");
        }
        given(human, result).filter(_ -> !dice.oneIn(3)).ifPresent(link -> {
            setUp(link);
            if (dice.oneIn(2) && world.credentials.getLast() instanceof AccountKey key) {
                own.join(key.holder, dice);
            }
        });
    }

    private Optional<AccountLink> given(Human human, Commands.Result result) {
        return LINK.matcher(result.out()).results().findFirst().map(link -> {
            String person = named(human).orElseThrow().id().value();
            replaced(person, "the new link");
            world.accountNames.put(human.name, person);
            return world.add(new AccountLink(world, new Actor(human, false), person, link.group(1)));
        });
    }

    /** Each of the two tries the dashboard before, so the test knows who was an administrator. */
    private void move(Dice dice) {
        AccountKey key = dice.oneOf(world.working(AccountKey.class, false)
                .filter(each -> each.holder.human().self.active && each.holder.human().self != each.holder.human()));
        Actor atCompany = new Actor(key.holder.human().self, false);
        if (world.person(atCompany.human()).isEmpty()) {
            own.join(atCompany, dice);
        }
        Person known = world.person(atCompany.human()).orElseThrow(Dice.NoCandidate::new);
        boolean administered =
                Stream.of(key.holder, atCompany).filter(own::administer).count() > 0;
        world.staff.forEach(Human::forgetPreparation);
        String line = "sso merge " + key.person + " " + known.id();
        Commands.Result result = world.command(line);
        boolean forced = result.err().contains("--force");
        if ((forced ? world.command(line + " --force") : result).code() != 0) {
            return;
        }
        replaced(key.person, "the move");
        world.endLogins(key.person, "the move");
        if (!forced && !administered && own.administer(atCompany)) {
            world.story.differs(Topic.PROMOTION, "the move has made " + atCompany + " an administrator unasked");
        }
    }

    private void delete(Dice dice) {
        String person = key(dice).person;
        world.staff.forEach(Human::forgetPreparation);
        if (world.command("delete person " + person).code() == 0) {
            world.bar(each -> each.person.equals(person) && !(each instanceof RootCommand), "the deletion");
        }
    }

    /** Somebody finds a browser with a session, some minutes after its owner has left. */
    private void useCookie(Dice dice) {
        AccountKey key = key(dice);
        world.story.step("log in with " + key + ", and leave the browser for ten minutes");
        Dice.require(key.idToken(network.nonce(LoginNonce.Purpose.PORTAL, Optional.empty()))
                .isPresent());
        AccountCookie cookie = (AccountCookie) world.credentials.getLast();
        network.pass(Duration.ofMinutes(10));
        network.logInAgain();
        for (LoginNonce.Purpose purpose : LoginNonce.Purpose.values()) {
            cookie.idToken(purpose).ifPresent(token -> {
                if (purpose == LoginNonce.Purpose.PORTAL) {
                    openPortal(cookie, token);
                } else {
                    world.story.differs(Topic.COOKIE, cookie + " gets a token to " + purpose);
                }
            });
        }
    }

    private void openPortal(AccountCookie cookie, String idToken) {
        Api.Answer opened = network.nobody().bearer(idToken).post(Api.PORTAL + "session", "{}");
        if (world.succeeded(opened)) {
            PortalSession portal = world.add(new PortalSession(world, cookie.holder, opened.data()));
            cookie.opened.add(portal);
            if (portal.call("POST", "devices", "{}").ok()) {
                world.story.differs(Topic.COOKIE, cookie + " has invited a device");
            }
        }
    }

    private Optional<Person> named(Human human) {
        return People.byName(network.view(), human.name);
    }

    private void replaced(String person, String cause) {
        world.bar(
                each -> each.person.equals(person) && (each instanceof AccountKey || each instanceof AccountLink),
                cause);
    }

    private void setUp(Dice dice) {
        setUp(dice.oneOf(world.working(AccountLink.class, false)));
    }

    private void setUp(AccountLink link) {
        world.story.step("use " + link);
        AccountKey key = new AccountKey(link, newPassword(), appOn(link.open()));
        if (save(key, "setup", "id=" + link.token + passwordFields(key) + appFields(key))) {
            world.bar(link::equals, "its use");
        }
    }

    private AccountKey key(Dice dice) {
        return dice.oneOf(world.working(AccountKey.class, false));
    }

    private void changePassword(Dice dice) {
        AccountKey old = key(dice);
        world.story.step("change the password of " + old);
        AccountKey key = new AccountKey(old, newPassword(), old.app);
        save(key, "password", old.fields(old.nextCode()) + passwordFields(key));
    }

    private void replaceApp(Dice dice) {
        AccountKey old = key(dice);
        Dice.require(world.provider(Human.TEAM).isPresent());
        world.story.step("replace the app of " + old);
        AccountKey key = new AccountKey(
                old, old.password, appOn(network.nobody().anonymous().get("/accounts/totp")));
        save(key, "totp", old.fields(old.nextCode()) + appFields(key));
    }

    private boolean save(AccountKey key, String form, String fields) {
        Api.Answer answer = network.nobody().form("/accounts/" + form, fields);
        if (answer.ok()) {
            replaced(key.person, "the change");
            if (!form.equals("setup")) {
                world.endLogins(key.person, "the change");
            }
            world.add(key);
        } else {
            world.story.note("refused");
        }
        return answer.ok();
    }

    private void logOut(Dice dice) {
        AccountCookie cookie = dice.oneOf(world.working(AccountCookie.class, false));
        world.story.step("log out " + cookie);
        if (world.succeeded(cookie.browser.post("/accounts/logout", ""))) {
            world.bar(each -> each == cookie || cookie.opened.contains(each), "the logout");
        }
    }

    private String newPassword() {
        return "many-unrelated-words-" + world.credentials.size();
    }

    private static String passwordFields(AccountKey key) {
        return "&new=" + key.password + "&repeated=" + key.password;
    }

    private String appFields(AccountKey key) {
        return "&secret=" + key.app.secret() + "&firstCode=" + key.app.code(network.now());
    }

    private static TotpApp appOn(Api.Answer page) {
        Matcher secret = SECRET.matcher(page.response().body());
        assertThat(secret.find()).as(page::toString).isTrue();
        return new TotpApp(secret.group(1));
    }
}
