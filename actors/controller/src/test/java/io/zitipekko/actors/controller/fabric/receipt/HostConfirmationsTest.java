package io.zitipekko.actors.controller.fabric.receipt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Deadline;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.Config;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Semantic;
import io.zitipekko.actors.model.entity.SshCommands;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.PersonId;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.Configs;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.holdings.Holdings;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.ssh.RunningCommands;
import io.zitipekko.actors.model.type.ssh.SshHosts;
import io.zitipekko.actors.model.writer.InMemoryModel;
import io.zitipekko.transport.ssh.SshNames;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class HostConfirmationsTest {
    private final InMemoryModel model = InMemoryModel.create();

    @BeforeEach
    void aliceMayLogInToTwoHosts() {
        Stream.of("alice", "bob", "db1", "db2")
                .forEach(name -> commit(Samples.put(Samples.identity(name, name.startsWith("db") ? "hosts" : name))));
        Config ssh = Samples.config("ssh", SshNames.CONFIG_TYPE, "{\"user\": \"root\"}");
        commit(Samples.put(Configs.TYPE, ssh));
        commit(Samples.put(Samples.service("db", "db", List.of(ssh.id()))));
        commit(Samples.put(
                Samples.servicePolicy("dial", PolicyType.DIAL, Semantic.ANY_OF, List.of("#alice"), List.of("@db"))));
        commit(Samples.put(
                Samples.servicePolicy("bind", PolicyType.BIND, Semantic.ANY_OF, List.of("#hosts"), List.of("@db"))));
        Stream.of("db1", "db2").forEach(host -> commit(Samples.put(SshHosts.TYPE, Samples.sshHost(host, "root"))));
    }

    private void commit(Change change) {
        model.propose(new Proposal(List.of(change), Proposal.Author.CONTROLLER))
                .toCompletableFuture()
                .join();
    }

    private void report(String host, String... clients) {
        RunningCommands.report(model.view(), new IdentityId(host), List.of(clients), Instant.EPOCH)
                .ifPresent(this::commit);
    }

    private List<String> receipt(String client, ModelView before) {
        return receipt(Holdings.of(new IdentityId(client)), before);
    }

    private List<String> receipt(Person person) {
        return receipt(Holdings.of(model.view(), List.of(person)), model.view());
    }

    private List<String> receipt(Holdings holdings, ModelView before) {
        return new HostConfirmations(model, holdings, new Deadline(Duration.ZERO, Runnable::run))
                .of(before).toCompletableFuture().join().stream()
                        .map(node -> node.name() + " " + node.state())
                        .toList();
    }

    /** With the device {@code ID-laptop}. */
    private Person person(String id, String name) {
        Person person = People.create(model.view(), new PersonId(id), name, Instant.EPOCH)
                .withName(name);
        commit(Samples.put(People.TYPE, person));
        Devices.create(person, new IdentityId(id + "-laptop"), id, AuthPolicies.DEFAULT, null, Instant.EPOCH)
                .forEach(this::commit);
        return person;
    }

    private void delete(String identity) {
        commit(new Change.Delete(Identities.TYPE, new IdentityId(identity)));
    }

    @Test
    void theCommandOfADeletedDeviceHoldsUpOnlyTheReceiptOfItsPerson() {
        Person olga = person("olga", "olga");
        Person pia = person("pia", "pia");
        report("db1", "olga-laptop", "bob");
        delete("olga-laptop");
        delete("bob");

        assertThat(receipt(olga)).containsExactly("db1 UNCONFIRMED");
        assertThat(receipt(pia)).isEmpty();
        report("db1", "olga-laptop", "alice", "of-another-network");
        assertThat(receipt(olga)).as("the host says that it still runs").containsExactly("db1 UNCONFIRMED");
        assertThat(receipt(pia)).isEmpty();
        report("db1", "alice");
        assertThat(receipt(olga)).isEmpty();
    }

    @Test
    void aHostWithCommandsMayBeDeletedOnlyAfterItIsRevoked() {
        var host = model.view().get(Identities.TYPE, new IdentityId("db1")).orElseThrow();
        report("db1", "bob");

        assertThatThrownBy(() -> RunningCommands.checkDeletable(model.view(), host))
                .hasMessageContaining("still run on 'db1'");
        assertThatNoException()
                .isThrownBy(() -> RunningCommands.checkDeletable(model.view(), host.withDisabledAt(Instant.EPOCH)));
        report("db1");
        assertThatNoException().isThrownBy(() -> RunningCommands.checkDeletable(model.view(), host));
    }

    @Test
    void aCommandFollowsItsPersonThroughADeletionAndAMerge() {
        Person olga = person("olga", "olga");
        Person pia = person("pia", "pia");
        report("db1", "olga-laptop");
        report("db2", "pia-laptop");
        commit(new Change.Delete(People.TYPE, olga.id()));
        delete("pia-laptop");
        Person again = person("again", "olga");

        assertThat(receipt(again)).containsExactly("db1 UNCONFIRMED");
        RunningCommands.transfer(model.view(), pia.id(), again.id(), Instant.EPOCH)
                .forEach(this::commit);
        assertThat(receipt(again)).containsExactly("db1 UNCONFIRMED", "db2 UNCONFIRMED");
    }

    @Test
    void aDeletedIdentityInAnOlderControllersReportMayHaveBeenAnybodys() {
        Person olga = person("olga", "olga");
        Person pia = person("pia", "pia");
        commit(Samples.put(
                RunningCommands.TYPE, new SshCommands(new IdentityId("db1"), Samples.META, Set.of("olga-laptop"))));
        assertThat(receipt(pia)).isEmpty();

        delete("olga-laptop");

        assertThat(List.of(receipt(olga), receipt(pia))).containsOnly(List.of("db1 UNCONFIRMED"));
        assertThat(receipt("bob", model.view())).isEmpty();
    }

    @Test
    void aHostThatNeverReportsIsUnconfirmedForAPersonWhoseDevicesAreDeleted() {
        Person olga = person("olga", "olga");
        commit(Samples.put(Samples.servicePolicy(
                "olgas", PolicyType.DIAL, Semantic.ANY_OF, List.of("#person:olga"), List.of("@db"))));
        report("db1");

        delete("olga-laptop");

        assertThat(receipt(olga)).containsExactly("db2 UNCONFIRMED");
    }

    @Test
    void aHostIsUnconfirmedUntilItReportsThatTheCommandsHaveStopped() {
        report("db1", "alice", "bob");
        report("db2", "bob");
        ModelView before = model.view();

        assertThat(receipt("alice", before)).containsExactly("db1 UNCONFIRMED");
        report("db1", "bob");
        assertThat(receipt("alice", before)).containsExactly("db1 CONFIRMED");
    }

    @Test
    void afterARestoreAHostIsUnconfirmedForEverybodyUntilItHasReportedAgain() {
        report("db1");
        report("db2", "alice");

        RunningCommands.markRestored(model.view(), Instant.EPOCH).forEach(this::commit);

        assertThat(RunningCommands.markRestored(model.view(), Instant.EPOCH)).isEmpty();
        assertThat(receipt("bob", model.view())).containsExactly("db1 UNCONFIRMED", "db2 UNCONFIRMED");
        report("db2", "alice");
        assertThat(receipt("bob", model.view())).containsExactly("db1 UNCONFIRMED");
    }

    @Test
    void aHostThatNeverReportsIsUnconfirmedForWhoeverMayLogIn() {
        report("db1");

        assertThat(receipt("alice", model.view())).containsExactly("db2 UNCONFIRMED");
        assertThat(receipt("bob", model.view())).isEmpty();
    }
}
