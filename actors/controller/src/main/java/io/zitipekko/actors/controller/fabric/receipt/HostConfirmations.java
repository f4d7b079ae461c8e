package io.zitipekko.actors.controller.fabric.receipt;

import io.zitipekko.actors.controller.status.RevocationReceipt;
import io.zitipekko.actors.controller.status.RevocationReceipt.Node;
import io.zitipekko.actors.model.Deadline;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.SshCommands;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.ssh.RunningCommands;
import io.zitipekko.actors.model.type.ssh.SshHosts;
import io.zitipekko.actors.model.type.ssh.SshService;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Waits until SSH hosts report that no command of these identities runs any more. No controller can call a host, so they ask by themselves. */
record HostConfirmations(Model model, Set<IdentityId> identities, Deadline deadline) {
    /** @param before the state before the revocation, which may also have ended a grant */
    CompletionStage<List<Node>> of(ModelView before) {
        Set<IdentityId> asked = new HashSet<>(running(before));
        asked.addAll(running(model.view()));
        return deadline.poll(() -> running(model.view()).stream().findAny().map(IdentityId::value))
                .thenApply(waited -> {
                    Set<IdentityId> left = running(model.view());
                    asked.addAll(left);
                    Stream<Node> reporting = asked.stream()
                            .flatMap(host -> node(
                                    host,
                                    left.contains(host) ? "it has not reported that the commands have stopped" : ""));
                    Stream<Node> silent = silent(before)
                            .flatMap(host -> node(
                                    host,
                                    "it does not report its commands: it needs release 0.6.0, as do all controllers"));
                    return Stream.concat(reporting, silent)
                            .sorted(Comparator.comparing(Node::name))
                            .toList();
                });
    }

    private Set<IdentityId> running(ModelView view) {
        return identities.stream()
                .flatMap(client -> view.findAll(RunningCommands.TYPE, RunningCommands.BY_CLIENT, client).stream())
                .map(SshCommands::id)
                .collect(Collectors.toSet());
    }

    /** The hosts that the identities may log in to, and that have never reported. */
    private Stream<IdentityId> silent(ModelView view) {
        return SshService.all(view).stream()
                .filter(ssh -> identities.stream().anyMatch(client -> view.policies()
                        .allows(client, ssh.service().id(), PolicyType.DIAL)))
                .flatMap(ssh -> view.policies().identities(ssh.service().id(), PolicyType.BIND).stream()
                        .filter(host ->
                                SshHosts.allowing(view, host, ssh.user()).isPresent()))
                .distinct()
                .filter(host -> view.get(RunningCommands.TYPE, host).isEmpty());
    }

    /** @param obstacle empty if it has confirmed */
    private Stream<Node> node(IdentityId host, String obstacle) {
        return model.view().get(Identities.TYPE, host).stream()
                .map(known -> new Node(
                        host.value(),
                        known.name(),
                        obstacle.isEmpty() ? RevocationReceipt.State.CONFIRMED : RevocationReceipt.State.UNCONFIRMED,
                        obstacle));
    }
}
