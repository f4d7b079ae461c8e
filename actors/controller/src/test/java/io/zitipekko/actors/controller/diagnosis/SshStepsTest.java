package io.zitipekko.actors.controller.diagnosis;

import static io.zitipekko.actors.model.Samples.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.id.ConfigId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.ssh.SshHosts;
import io.zitipekko.actors.model.type.ssh.SshKeys;
import io.zitipekko.actors.model.type.ssh.SshService;
import io.zitipekko.actors.model.writer.Draft;
import io.zitipekko.actors.model.writer.InMemoryModel;
import io.zitipekko.transport.ssh.SshNames;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class SshStepsTest {
    private final Draft draft = new Draft(InMemoryModel.create().view());
    private final Service db = Samples.service("db", "db", List.of(new ConfigId("ssh")));

    @BeforeEach
    void start() {
        add(put(Samples.config("ssh", SshNames.CONFIG_TYPE, "{\"user\": \"root\"}")), put(db));
    }

    private void add(Change... changes) {
        List.of(changes).forEach(draft::add);
    }

    @Test
    void theAdviceForAnOwnerKeepsTheUsersThatTheyAllow() {
        Identity host = Samples.identity("db1");
        SshService ssh = SshService.of(draft.view(), db).orElseThrow();
        add(put(host), put(SshHosts.TYPE, Samples.sshHost("db1", "deploy")));

        Step step = SshSteps.host(draft.view(), ssh, host).orElseThrow();

        assertThat(step.commands()).containsExactly("up --service --allow-ssh deploy,root");
        assertThat(step.redacted().text())
                .contains("the Unix user root", "add that user to the list of --allow-ssh")
                .doesNotContain("db1", "deploy");
        add(Samples.replace(SshHosts.TYPE, Samples.sshHost("db1", "deploy"), Samples.sshHost("db1", "root")));
        assertThat(SshSteps.host(draft.view(), ssh, host)).isEmpty();
    }

    @Test
    void anAppNeedsAKeyOfItsOwner() {
        Person alice = Samples.person("alice");
        IdentityId id = new IdentityId("phone");
        add(put(People.TYPE, alice));
        Devices.create(alice, id, "phone", AuthPolicies.DEFAULT, null, Samples.THEN)
                .forEach(draft::add);
        add(put(Samples.certificate("cert", "phone")));
        Identity phone = draft.view().get(Identities.TYPE, id).orElseThrow();

        assertThat(SshSteps.key(draft.view(), phone, db).orElseThrow().advice())
                .contains("add a public key in the portal");
        assertThat(SshSteps.key(draft.view(), phone, Samples.service("wiki"))).isEmpty();
        add(put(SshKeys.TYPE, Samples.sshKey("k1", "alice")));
        assertThat(SshSteps.key(draft.view(), phone, db)).isEmpty();
    }
}
