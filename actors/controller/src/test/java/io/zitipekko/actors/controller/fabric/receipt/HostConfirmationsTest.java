package io.zitipekko.actors.controller.fabric.receipt;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Deadline;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.Config;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Semantic;
import io.zitipekko.actors.model.entity.SshCommands;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.type.Configs;
import io.zitipekko.actors.model.type.ssh.RunningCommands;
import io.zitipekko.actors.model.type.ssh.SshHosts;
import io.zitipekko.actors.model.writer.InMemoryModel;
import io.zitipekko.transport.ssh.SshNames;
import java.time.Duration;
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
        IdentityId id = new IdentityId(host);
        commit(new Change.Put<>(
                RunningCommands.TYPE,
                new SshCommands(id, Samples.META, Set.of(clients)),
                model.view().get(RunningCommands.TYPE, id).orElse(null)));
    }

    private List<String> receipt(String client, ModelView before) {
        return new HostConfirmations(model, Set.of(new IdentityId(client)), new Deadline(Duration.ZERO, Runnable::run))
                .of(before).toCompletableFuture().join().stream()
                        .map(node -> node.name() + " " + node.state())
                        .toList();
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
    void aHostThatNeverReportsIsUnconfirmedForWhoeverMayLogIn() {
        report("db1");

        assertThat(receipt("alice", model.view())).containsExactly("db2 UNCONFIRMED");
        assertThat(receipt("bob", model.view())).isEmpty();
    }
}
