package io.zitipekko.api.portal;

import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.policy.ClientKind;
import io.zitipekko.actors.model.policy.SshAccess;
import io.zitipekko.actors.model.policy.SshAccess.Machine;
import io.zitipekko.actors.model.policy.verdict.Verdicts;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.access.RequestRights;
import io.zitipekko.actors.model.type.ssh.SshHosts;
import io.zitipekko.actors.model.type.ssh.SshKeys;
import io.zitipekko.actors.model.type.ssh.SshService;
import io.zitipekko.api.dashboard.Names;
import io.zitipekko.api.dashboard.Search.Found;
import io.zitipekko.api.http.answer.ApiErrors;
import io.zitipekko.api.management.identity.SshKeyChanges;
import io.zitipekko.bodies.SshKeyBody;
import io.zitipekko.transport.ssh.SshNames;
import io.zitipekko.transport.ssh.SshPublicKey;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A person's SSH keys, and how they log in to the machines of their SSH services. */
record OwnSsh(SshKeyChanges changes) {
    private static final int MAX_FINGERPRINTS = 10;

    /**
     * @param allowed whether the owner of any host allows the user
     * @param machine null if each host has an address of its own, because those are paged
     */
    public record Login(
            String serviceId,
            String user,
            boolean allowed,
            @Nullable MachineRow machine) {}

    /**
     * @param command with the real address, which every client knows; empty if that is no host name
     * @param alias with a name that only {@code up} knows; may be empty
     */
    public record MachineRow(String command, String alias, Names fingerprints) {}

    /** Whether the person has keys, or may use or ask for an SSH service. */
    static boolean concerns(Visit visit) {
        List<SshService> all = SshService.all(visit.view());
        Set<ServiceId> dialable = all.isEmpty() ? Set.of() : dialable(visit);
        return !SshKeys.of(visit.view(), visit.person().id()).isEmpty()
                || all.stream()
                        .map(SshService::service)
                        .anyMatch(service -> dialable.contains(service.id())
                                || RequestRights.longest(visit.view(), visit.decider(), service)
                                        .isPresent());
    }

    private static Set<ServiceId> dialable(Visit visit) {
        return new OwnAccess(visit, Optional.empty()).services();
    }

    static Login login(Visit visit, SshService ssh) {
        ModelView view = visit.view();
        ServiceId id = ssh.service().id();
        return new Login(
                id.value(),
                ssh.user(),
                ClientKind.permitted(view, id, PolicyType.BIND)
                        .anyMatch(host -> Verdicts.ofNextLogin(visit.view(), host.id(), visit.now())
                                        .holds()
                                && SshHosts.allowing(view, host.id(), ssh.user())
                                        .isPresent()),
                ssh.perMachine()
                        ? null
                        : row(
                                ssh,
                                new SshAccess(view, visit.now()).machines(ssh).getFirst()));
    }

    /** The answer is the same for a service that does not exist. */
    static Found<MachineRow> machines(Visit visit) {
        SshService ssh = visit.view()
                .get(Services.TYPE, visit.request().id("id", ServiceId::new))
                .filter(service -> dialable(visit).contains(service.id()))
                .flatMap(service -> SshService.of(visit.view(), service))
                .orElseThrow(() -> ApiErrors.notFound("you have no such SSH service"));
        return visit.search()
                .in(
                        new SshAccess(visit.view(), visit.now()).machines(ssh),
                        machine -> machine.names().stream(),
                        machine -> row(ssh, machine));
    }

    private static MachineRow row(SshService ssh, Machine machine) {
        return new MachineRow(
                command(ssh, Stream.of(machine.address())),
                command(ssh, machine.names().stream().filter(name -> !name.equals(machine.address()))),
                Names.of(machine.keys().stream().map(SshPublicKey::fingerprint), MAX_FINGERPRINTS));
    }

    /** People paste it into a shell, and a service can have any name. */
    private static String command(SshService ssh, Stream<String> names) {
        return names.filter(SshNames::isName)
                .findFirst()
                .map(name -> "ssh " + SshNames.typed(ssh.user()) + "@" + name)
                .orElse("");
    }

    static Found<SshKeyBody> keys(Visit visit) {
        return visit.search()
                .page(SshKeyChanges.all(visit.view(), visit.person().id()), row -> row);
    }

    CompletionStage<SshKeyBody> add(Visit visit) {
        return changes.add(visit.request(), visit.author(), visit.person().id());
    }

    CompletionStage<Changed> remove(Visit visit) {
        return changes.remove(visit.request(), visit.author(), visit.person().id())
                .thenApply(_ -> new Changed(visit.request().variable("keyId")));
    }
}
