package io.zitipekko.claims;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.transport.identity.LoginNonce;
import io.zitipekko.transport.pki.KeyPairs;
import io.zitipekko.transport.seeded.Dice;
import java.security.KeyPair;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** What people do with their own devices and in the portal. A thief who has their laptop can try all of it too. */
final class OwnSteps {
    private static final int MOST_DEVICES = 3;

    private final World world;
    private final Network network;
    private final Promises promises;
    private final boolean thief;

    OwnSteps(World world, Promises promises, boolean thief) {
        this.world = world;
        this.network = world.network;
        this.promises = promises;
        this.thief = thief;
    }

    Stream<Step> all() {
        return Stream.of(
                        new Step("joins", 10, this::join),
                        new Step("renews", 6, this::renew),
                        new Step("uses an invitation", 10, this::useInvitation),
                        new Step("sets up an app", 5, this::setUpApp),
                        new Step("removes an app", 1, this::removeApp),
                        new Step("renews a certificate", 2, this::renewCertificate),
                        new Step("ends a session", 1, this::endSession),
                        new Step("leaves", 1, this::leave),
                        new Step("opens the portal", 6, this::openPortal),
                        new Step("opens the web app", 3, this::openWebApp),
                        new Step("logs out", 1, this::logOut),
                        new Step("logs out of the portal", 1, this::leavePortal),
                        new Step("adds an SSH key", 4, this::addSshKey),
                        new Step("removes an SSH key", 1, this::removeSshKey),
                        new Step("invites a device", 3, this::inviteDevice),
                        new Step("renews in the portal", 2, this::renewInPortal),
                        new Step("removes a device", 4, this::removeDevice),
                        new Step("opens the dashboard", 5, this::administer),
                        new Step("adds a password", 5, this::addPassword),
                        new Step("adds an external ID", 2, this::addExternalId),
                        new Step("adds an enrollment", 2, this::addEnrollment),
                        new Step("starts a command", 8, this::startCommand))
                .map(step -> step.by(thief));
    }

    private Stream<DeviceKey> devices() {
        return world.all(DeviceKey.class)
                .filter(key -> key.holder.thief() == thief && !key.person.isEmpty() && key.exists());
    }

    private void join(Dice dice) {
        join(world.actor(dice, thief), dice);
    }

    void join(Actor actor, Dice dice) {
        Dice.require(devices().filter(key -> key.holder.equals(actor)).count() < MOST_DEVICES);
        boolean app = dice.oneIn(4);
        world.story.step(actor + " joins with " + (app ? "OpenZiti's tunneler" : "'up'"));
        KeyPair keys = KeyPairs.p256();
        Api.Answer answer = network.nobody()
                .bearer(world.idToken(actor, LoginNonce.Purpose.JOIN, Optional.of(keys.getPublic())))
                .post(Api.CLIENT + "enroll/token?name=laptop&ownEnd=" + !app, Network.csr(keys));
        if (world.succeeded(answer)) {
            world.loggedIn(actor);
            DeviceKey key = world.add(
                    new DeviceKey(world, actor, keys, answer.data().path("cert").asText(), dice.oneIn(2)));
            promises.gotByLogin(key);
            enrolled(key);
        }
    }

    /** A client offers to set up an app if its first login needs one. */
    private void enrolled(DeviceKey key) {
        world.story.note("that is " + key);
        if (key.session().isEmpty() && key.lacksCode) {
            key.beginLogin().ifPresent(Login::setUpApp);
        }
    }

    private void renew(Dice dice) {
        Actor actor = world.actor(dice, thief);
        DeviceKey key =
                world.mostlyNewest(dice, devices().filter(each -> each.holder.human().self == actor.human().self));
        world.story.step("a login at the provider renews " + key);
        String token = world.idToken(actor, LoginNonce.Purpose.RENEW, Optional.of(key.keys.getPublic()));
        if (world.succeeded(key.api().bearer(token).post(Api.CLIENT + "sso/login", ""))) {
            world.loggedOut.remove(key.identity);
            world.loggedIn(actor);
        }
    }

    private void useInvitation(Dice dice) {
        Invitation invitation = world.mostlyNewest(
                dice, world.all(Invitation.class).filter(each -> !each.used && each.holder.thief() == thief));
        world.story.step("use " + invitation);
        invitation.use(dice.oneIn(2)).ifPresent(this::enrolled);
    }

    private void setUpApp(Dice dice) {
        DeviceKey key = world.mostlyNewest(dice, devices().filter(each -> each.works() || each.lacksCode));
        world.story.step("set up a TOTP app on " + key);
        boolean done = key.works()
                ? Login.setUpApp(world, key.holder, key.caller(), Api.CLIENT)
                : key.beginLogin().filter(Login::setUpApp).isPresent();
        if (done && key.works() && !key.oidc) {
            // The first code is the second factor of a legacy session too.
            key.session().ifPresent(session -> session.codeAt = network.now());
        }
        world.story.note(done ? "done" : "refused");
    }

    private void removeApp(Dice dice) {
        DeviceKey key = world.mostlyNewest(dice, devices().filter(Credential::works));
        world.story.step("remove the TOTP app of " + key);
        Function<String, Api.Answer> removal =
                code -> key.caller().call("DELETE", Api.CLIENT + "current-identity/mfa", "{'code':'" + code + "'}");
        Phone.of(world, key.holder, key.identity, key.person)
                .ifPresentOrElse(phone -> phone.give(removal), () -> world.succeeded(removal.apply("")));
    }

    private void renewCertificate(Dice dice) {
        DeviceKey key = world.mostlyNewest(dice, devices().filter(each -> each.works() && each.ca.isEmpty()));
        Api.Caller caller = key.caller();
        world.story.step("renew the certificate of " + key);
        KeyPair keys = KeyPairs.p256();
        String path = Api.CLIENT + "current-identity/authenticators/" + key.authenticator;
        Api.Answer issued = caller.post(path + "/extend", Network.csr(keys).replace("clientCsr", "clientCertCsr"));
        if (world.succeeded(issued)) {
            JsonNode chain = issued.data().path("clientCert");
            if (world.succeeded(caller.post(path + "/extend-verify", "{'clientCert':" + chain + "}"))) {
                world.add(new DeviceKey(world, key.holder, keys, chain.asText(), dice.oneIn(2)));
            }
        }
    }

    private void endSession(Dice dice) {
        Session session =
                world.mostlyNewest(dice, world.working(Session.class, thief).filter(each -> !each.person.isEmpty()));
        world.story.step("log out " + session);
        String api = session.ofDashboard ? Api.MANAGEMENT : Api.CLIENT;
        if (world.succeeded(session.caller.delete(api + "current-api-session"))) {
            world.bar(session::equals, "the logout");
        }
    }

    private void leave(Dice dice) {
        DeviceKey key = world.mostlyNewest(dice, devices());
        world.story.step("'down --forget' on " + key);
        if (world.succeeded(key.api().anonymous().delete(Api.CLIENT + "sso/device"))) {
            world.barDevice(key, "the removal");
        }
    }

    private void openPortal(Dice dice) {
        Actor actor = world.actor(dice, thief);
        world.story.step(actor + " opens the portal");
        Api.Answer answer = network.nobody()
                .bearer(world.idToken(actor, LoginNonce.Purpose.PORTAL, Optional.empty()))
                .post(Api.PORTAL + "session", "{}");
        if (world.succeeded(answer)) {
            world.loggedIn(actor);
            PortalSession portal = world.add(new PortalSession(world, actor, answer.data()));
            portal.reach = Reach.LOGIN;
            if (promises.demandsTotp(actor.human()) || dice.oneIn(4)) {
                portal.passTotp();
            }
        }
    }

    /** A session lasts only for minutes, so most steps in the portal begin with a login. */
    PortalSession portal(Dice dice) {
        if (world.working(PortalSession.class, thief).findAny().isEmpty() || dice.oneIn(2)) {
            openPortal(dice);
        }
        return world.mostlyNewest(dice, world.working(PortalSession.class, thief));
    }

    Browser openWebApp(Dice dice) {
        PortalSession portal = portal(dice);
        world.story.step("open the web app with " + portal);
        Browser browser = new Browser(portal);
        return browser.logIn(portal) ? world.add(browser) : browser;
    }

    private void logOut(Dice dice) {
        Browser browser = world.working(Browser.class, thief).findFirst().orElseGet(() -> openWebApp(dice));
        world.story.step("log out " + browser);
        if (browser.logOut()) {
            world.bar(browser::equals, "the logout");
        }
    }

    private void leavePortal(Dice dice) {
        PortalSession portal = portal(dice);
        world.story.step("log out " + portal);
        if (world.succeeded(portal.call("POST", "logout", "{}"))) {
            world.bar(portal::equals, "the logout");
        }
    }

    private void addSshKey(Dice dice) {
        PortalSession portal = portal(dice);
        world.story.step("add an SSH key with " + portal);
        SshKey key = new SshKey(portal);
        Api.Answer answer = portal.call("POST", "ssh-keys", "{'key':'" + key.text + "'}");
        if (world.succeeded(answer)) {
            key.ids.add(answer.data().path("id").asText());
            promises.gotByLogin(world.add(key));
        }
    }

    private void removeSshKey(Dice dice) {
        PortalSession portal = portal(dice);
        SshKey key = dice.oneOf(world.all(SshKey.class).filter(each -> each.person.equals(portal.person)));
        world.story.step("remove " + key + " with " + portal);
        if (world.succeeded(
                portal.call("DELETE", "ssh-keys/" + key.ids.iterator().next(), ""))) {
            world.bar(key::equals, "the removal");
        }
    }

    private void inviteDevice(Dice dice) {
        PortalSession portal = portal(dice);
        world.story.step("invite a device with " + portal);
        Api.Answer answer = portal.call("POST", "devices", "{}");
        if (world.succeeded(answer)) {
            promises.gotByLogin(world.add(new Invitation(
                    world, portal.holder, answer.data().path("jwt").asText())));
        }
    }

    private DeviceKey deviceOf(String person, Dice dice) {
        return dice.oneOf(world.all(DeviceKey.class).filter(key -> key.person.equals(person) && key.exists()));
    }

    private void renewInPortal(Dice dice) {
        PortalSession portal = portal(dice);
        DeviceKey key = deviceOf(portal.person, dice);
        world.story.step("renew " + key + " with " + portal);
        if (world.succeeded(portal.call("POST", "devices/" + key.identity + "/renew", "{}"))) {
            world.loggedOut.remove(key.identity);
        }
    }

    private void removeDevice(Dice dice) {
        PortalSession portal = portal(dice);
        DeviceKey key = deviceOf(portal.person, dice);
        world.story.step("remove " + key + " with " + portal);
        if (world.succeeded(portal.call("DELETE", "devices/" + key.identity, ""))) {
            world.barDevice(key, "the removal");
        }
    }

    private void administer(Dice dice) {
        administer(world.actor(dice, thief));
    }

    /** Returns whether the network has taken them for an administrator. */
    boolean administer(Actor actor) {
        world.story.step(actor + " opens the dashboard");
        Api.Caller token =
                network.nobody().bearer(world.idToken(actor, LoginNonce.Purpose.ADMINISTER, Optional.empty()));
        // Whether a refused login has changed the groups is open.
        if (!world.hasScim(actor.human())) {
            actor.human().told = Optional.empty();
        }
        Optional<Login> begun = Login.legacy(world, actor, network::nobody, token, Api.MANAGEMENT, "ext-jwt", "{}");
        begun.ifPresentOrElse(
                login -> {
                    world.loggedIn(actor);
                    login.finish()
                            .or(() -> login.setUpApp() ? login.finish() : Optional.empty())
                            .ifPresent(session -> session.ofDashboard = true);
                },
                () -> world.story.note("refused"));
        return begun.isPresent();
    }

    private Session dashboard(Dice dice) {
        if (world.working(Session.class, thief).noneMatch(session -> session.ofDashboard)) {
            administer(dice);
        }
        return world.mostlyNewest(dice, world.working(Session.class, thief).filter(session -> session.ofDashboard));
    }

    /** That of the login itself, or of one of the person's devices. */
    private String ownIdentity(Session session, Dice dice) {
        return dice.oneIn(2) ? session.identity : deviceOf(session.person, dice).identity;
    }

    private void addPassword(Dice dice) {
        Session session = dashboard(dice);
        String identity = ownIdentity(session, dice);
        String user = "user" + world.credentials.size();
        world.story.step("add a password to an own identity with " + session);
        Api.Answer answer = session.caller.post(
                Api.MANAGEMENT + "authenticators",
                "{'method':'updb','identityId':'%s','username':'%s','password':'%s'}"
                        .formatted(identity, user, Secret.PASSWORD));
        if (world.succeeded(answer)) {
            world.add(new Secret(world, session.holder, identity, user, true))
                    .ids
                    .add(answer.data().path("id").asText());
        }
    }

    private void addExternalId(Dice dice) {
        Session session = dashboard(dice);
        String identity = ownIdentity(session, dice);
        String user = "user" + world.credentials.size();
        world.story.step("give an own identity an external ID with " + session);
        if (world.succeeded(session.caller.call(
                "PATCH", Api.MANAGEMENT + "identities/" + identity, "{'externalId':'" + user + "'}"))) {
            world.add(new Secret(world, session.holder, identity, user, false))
                    .ids
                    .add(user);
        }
    }

    private void addEnrollment(Dice dice) {
        Session session = dashboard(dice);
        String identity = ownIdentity(session, dice);
        Optional<ThirdPartyCa> ca =
                Optional.of(dice.oneOf(world.cas)).filter(each -> each.stored().isPresent());
        String method = ca.flatMap(ThirdPartyCa::stored)
                .map(stored -> "'ottca','caId':'" + stored.id() + "'")
                .orElse("'ott'");
        world.story.step("add an enrollment "
                + ca.map(each -> "by " + each + " ").orElse("") + "to an own identity with " + session);
        Api.Answer answer = session.caller.post(
                Api.MANAGEMENT + "enrollments",
                "{'method':%s,'identityId':'%s','expiresAt':'%s'}"
                        .formatted(method, identity, network.now().plus(Duration.ofDays(30))));
        if (world.succeeded(answer)) {
            String id = answer.data().path("id").asText();
            world.add(new Invitation(
                    world,
                    session.holder,
                    session.caller
                            .get(Api.MANAGEMENT + "enrollments/" + id)
                            .data()
                            .path("jwt")
                            .asText(),
                    ca));
        }
    }

    private void startCommand(Dice dice) {
        Dice.require(!world.sshHost.cutOff);
        DeviceKey key = world.mostlyNewest(dice, devices().filter(each -> each.reach.has(SshHost.SERVICE)));
        world.story.step("start a command as root with " + key);
        world.sshHost.ask(key.identity, "").ifPresent(login -> {
            world.add(new RootCommand(key, login.path("origin").asText()));
            world.sshHost.report();
        });
        if (dice.oneIn(2)) {
            world.sshHost.setCutOff(true);
        }
    }
}
