package io.zitipekko.claims;

import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Grant;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.type.access.Grants;
import io.zitipekko.transport.seeded.Dice;
import java.util.function.Function;
import java.util.stream.Stream;

/** Access for a time: grants, and requests from devices and from the portal. */
final class GrantSteps {
    private final World world;
    private final Network network;
    private final PreviewClaims previews;
    private final OwnSteps people;

    /** A person's way to the routes for requests. */
    private record Asker(Credential credential, Api.Caller caller, String requests) {}

    GrantSteps(World world, PreviewClaims previews, OwnSteps people) {
        this.world = world;
        this.network = world.network;
        this.previews = previews;
        this.people = people;
    }

    Stream<Step> all() {
        return Stream.of(
                new Step("grant", 3, this::grant),
                new Step("somebody asks, and others decide", 16, this::askAndDecide),
                new Step("give a grant back on a device", 1, dice -> giveBack(dice, false)),
                new Step("give a grant back in the portal", 1, dice -> giveBack(dice, true)),
                new Step("end a grant", 2, this::endGrant));
    }

    private void grant(Dice dice) {
        Person person = world.person(dice, _ -> true);
        Service service = world.service(dice, _ -> true);
        previews.ofDashboard(
                "POST",
                "grants",
                "{'personId':'%s','serviceId':'%s','durationSeconds':86400,'reason':'incident'}"
                        .formatted(person.id(), service.id()));
        previews.unless(world.command(
                "grant person:%s %s --for 24h --reason incident".formatted(person.name(), service.name())));
    }

    private Grant grantOf(Dice dice) {
        ModelView view = network.view();
        return world.oneOf(
                dice,
                Grants.TYPE,
                each -> each.expiresAt().isAfter(network.now()),
                each -> Grants.serviceName(view, each) + Grants.holderName(view, each));
    }

    private void endGrant(Dice dice) {
        Grant grant = grantOf(dice);
        String service = Grants.serviceName(network.view(), grant);
        // The command ends all that they have for this service.
        if (network.view().all(Grants.TYPE).stream()
                .filter(each ->
                        each.holder().equals(grant.holder()) && each.serviceId().equals(grant.serviceId()))
                .allMatch(grant::equals)) {
            previews.ofDashboard("DELETE", "grants/" + grant.id(), "{}");
        }
        previews.unless(world.command("grant person:" + grant.holder() + " " + service + " --end"));
    }

    private Asker device(Dice dice) {
        DeviceKey key = world.mostlyNewest(
                dice, world.all(DeviceKey.class).filter(each -> each.works() && !each.person.isEmpty()));
        return new Asker(key, key.caller(), Api.CLIENT + "access-requests");
    }

    private Asker portal(Dice dice) {
        PortalSession session = people.portal(dice);
        return new Asker(session, session::call, "requests");
    }

    /** Mostly for root's shell, which is what people ask for. Gives the request's id. */
    private String ask(Dice dice, boolean inPortal) {
        boolean root = dice.oneIn(2);
        Service service = world.service(dice, each -> !root || each.name().equals(SshHost.SERVICE));
        Asker asker = inPortal ? portal(dice) : device(dice);
        world.story.step("ask for " + service.name() + " with " + asker.credential);
        Api.Answer asked = asker.caller.post(
                asker.requests,
                "{'service':'%s','durationSeconds':28800,'reason':'incident'}".formatted(service.name()));
        Dice.require(world.succeeded(asked));
        return asked.data().path("id").asText();
    }

    /** A request seldom succeeds, and few may decide it. So each one gets several attempts, an administrator's last. */
    private void askAndDecide(Dice dice) {
        String request = ask(dice, dice.oneIn(2));
        if (!decides(request, dice, this::device) && !decides(request, dice, this::portal)) {
            decide(request, dice.oneIn(3) ? "deny" : "approve");
        }
    }

    private void decide(String request, String decision) {
        // The requester may have logged in for this, which changes their groups. The preview is not about that.
        network.settle();
        world.all(DeviceKey.class).filter(Credential::works).forEach(Credential::probe);
        previews.ofDashboard("POST", "access-requests/" + request + "/" + decision, "{}");
        previews.unless(world.command(decision + " " + request));
    }

    private boolean decides(String request, Dice dice, Function<Dice, Asker> way) {
        Asker lead;
        try {
            lead = way.apply(dice);
        } catch (Dice.NoCandidate nobody) {
            return false;
        }
        String decision = dice.oneIn(2) ? "deny" : "approve";
        world.story.step(decision + " that with " + lead.credential);
        return world.succeeded(lead.caller.post(lead.requests + "/" + request + "/" + decision, "{}"));
    }

    private void giveBack(Dice dice, boolean inPortal) {
        Grant grant = grantOf(dice);
        Asker holder = inPortal ? portal(dice) : device(dice);
        world.story.step("give a grant back with " + holder.credential);
        world.succeeded(
                inPortal
                        ? holder.caller.delete("services/" + grant.serviceId() + "/grants")
                        : holder.caller.post(holder.requests + "/" + grant.id() + "/end", "{}"));
    }
}
