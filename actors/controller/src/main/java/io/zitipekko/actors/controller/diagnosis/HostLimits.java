package io.zitipekko.actors.controller.diagnosis;

import io.zitipekko.actors.controller.fabric.FabricDirectory;
import io.zitipekko.actors.controller.identity.LiveIdentities;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.policy.ClientKind;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.actors.model.type.ssh.SshService;
import io.zitipekko.bodies.ExposedService;
import io.zitipekko.transport.control.LimitQuestion;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Stream;

/** Asks the machines that should host a service whether their {@code --allow-target} keeps them from it. */
public record HostLimits(ModelView view, FabricDirectory fabric, LiveIdentities identities) {
    /**
     * Whether they would refuse this target. They need not know the service yet. Never fails.
     *
     * @param target as {@code expose} takes it
     */
    public CompletionStage<List<ExposedService.Refusal>> against(Service service, String target) {
        return ask(service, host -> new LimitQuestion.OneTarget(host, target));
    }

    /** For a service without a terminator. Its hosts then have no server, so they can tell of nothing but their limits. Never fails. */
    CompletionStage<List<ExposedService.Refusal>> against(Service service) {
        return ask(
                service, host -> new LimitQuestion.KnownFault(host, service.id().value()));
    }

    boolean canAsk(Service service) {
        return hosts(service).findAny().isPresent();
    }

    /** The model knows what a person's device and an SSH service need. */
    private Stream<Identity> hosts(Service service) {
        return SshService.of(view, service).isPresent()
                ? Stream.empty()
                : ClientKind.permitted(view, service.id(), PolicyType.BIND)
                        .filter(host -> PolicySteps.isRouter(host)
                                ? fabric.router(new RouterId(host.id().value())).isPresent()
                                : LimitSteps.hasOurSdk(host)
                                        && fabric.silentSince(host.id()).isEmpty()
                                        && Devices.owner(view, host.id()).isEmpty());
    }

    private CompletionStage<List<ExposedService.Refusal>> ask(
            Service service, Function<String, LimitQuestion> question) {
        List<CompletableFuture<ExposedService.Refusal>> answers = hosts(service)
                .sorted(Comparator.comparing((Identity host) -> !fabric.isOnline(host.id()))
                        .thenComparing(Identity::name))
                .limit(Health.FEW_HOSTS)
                .map(host -> LimitSteps.routers(view, identities, host)
                        .thenCompose(routers -> LimitSteps.ask(
                                fabric, routers, question.apply(host.id().value())))
                        // A host that cannot be asked proves nothing.
                        .handle((reason, failure) ->
                                new ExposedService.Refusal(host.name(), failure == null ? reason : ""))
                        .toCompletableFuture())
                .toList();
        return CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new))
                .thenApply(_ -> answers.stream()
                        .map(CompletableFuture::join)
                        .filter(answer -> !answer.reason().isEmpty())
                        .toList());
    }
}
