package io.zitipekko.rule;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.SampleProviders;
import io.zitipekko.actors.model.entity.Device;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.people.SsoProviders;
import io.zitipekko.overlay.MiniOverlay;
import io.zitipekko.overlay.ScimClient;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** A scene's client as the device of a SCIM user, who may dial only as a member of a group. */
record ProvisionedClient(ScimClient scim, String user, String group) {
    /** Gives the scene a provider of its own. The circuit stays open. */
    static ProvisionedClient of(RuleScene scene) {
        Model model = scene.overlay.network().controller().context().model();
        String name = scene.name;
        commit(
                model,
                new Change.Put<>(SsoProviders.TYPE, SampleProviders.named(name).withGroupPrefix(name), null));
        String token = scene.overlay
                .management()
                .call("PUT", "sso-providers/" + name + "/scim", null)
                .at("/data/token")
                .asText();
        ScimClient scim = new ScimClient(scene.overlay.network().home(), 0, token);
        String user = scim.createUser(name, "subject");
        String group = scim.createGroup("dialers", user);
        Person person = People.bySubject(model.view(), name, "subject").orElseThrow();
        Instant now = scene.overlay.clock().instant();
        Device device = new Device(
                new IdentityId(scene.clientId()), Entity.Meta.created(now, Map.of()), person.id(), now, null);
        commit(model, new Change.Put<>(Devices.TYPE, device, null));
        String policy = scene.policyId("service-policies", "dial");
        scene.patch("service-policies", policy, "identityRoles", "#group:" + name + ":dialers");
        scene.client.assertEchoes(RuleScene.CIRCUIT, "as a member");
        return new ProvisionedClient(scim, user, group);
    }

    void deactivate() {
        scim.setActive(user, false);
    }

    void delete() {
        scim.delete("Users/" + user);
    }

    void leaveGroup() {
        scim.changeMember(group, "remove", user);
    }

    void deleteGroup() {
        scim.delete("Groups/" + group);
    }

    private static void commit(Model model, Change change) {
        MiniOverlay.await(model.propose(new Proposal(List.of(change), Proposal.Author.CONTROLLER)));
    }
}
