package io.zitipekko.actors.controller.diagnosis;

import io.zitipekko.actors.controller.fabric.FabricDirectory;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.policy.AutoVerification;
import io.zitipekko.actors.model.policy.UnprovenDevices;
import io.zitipekko.actors.model.type.people.BrowserDevices;
import io.zitipekko.transport.control.EdgeTls;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What keeps a client's programs from a service although the network would carry the dial. A step that holds is left out. */
record ClientSteps(ModelView view, FabricDirectory fabric, Question question, Service service) {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final int MAX_ROUTERS = 4;

    /**
     * @param routers those that the identity is known to be connected to
     * @param usable those that it may use for the service
     * @param limits the step if those of its machine block the service
     */
    CompletionStage<List<Step>> all(
            Collection<RouterId> routers, List<RouterId> usable, CompletionStage<Optional<Step>> limits) {
        return connection(routers, usable)
                .thenCombine(
                        limits,
                        (client, blocked) -> Stream.concat(
                                        verification()
                                                .or(() -> SshSteps.key(view, question.identity(), service))
                                                .or(() -> blocked)
                                                .or(this::address)
                                                .stream(),
                                        client.stream())
                                .toList());
    }

    /** An identity that asks about itself has dialed with a proof, and has seen the result. */
    private Optional<Step> verification() {
        Identity identity = question.identity();
        // Our SDK proves itself even without the mark, and only a login tells which program has the key.
        boolean known = identity.sdkInfo().containsKey("type")
                || new AutoVerification(view)
                        .cause(identity.id())
                        .equals(Optional.of(AutoVerification.Cause.SELF_ENROLLED));
        if (!known
                || question.ownSession().isPresent()
                || new UnprovenDevices(view).of(identity.id(), service).isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                Step.Kind.VERIFICATION
                        .failed(Names.quoted(service.name()) + " accepts only verified connections, and "
                                + Names.quoted(view, identity) + " cannot prove itself")
                        .fix(
                                "OpenZiti's tunnelers and SDKs cannot make such a connection. Use a device that has joined with 'up'."));
    }

    private Optional<Step> address() {
        return new HiddenServices(view, Optional.of(question.identity()))
                .of(service)
                .filter(_ -> question.address().isEmpty())
                .map(rival -> Step.Kind.ADDRESS
                        .failed(Names.quoted(service.name()) + " " + rival.text())
                        .open()
                        .fix("Give one of them another name or port. Only applications with an SDK reach both."));
    }

    private CompletionStage<Optional<Step>> connection(Collection<RouterId> routers, List<RouterId> usable) {
        Identity identity = question.identity();
        if (question.ownSession().isPresent()
                || PolicySteps.isRouter(identity)
                || BrowserDevices.isOne(view, identity.id())) {
            return CompletableFuture.completedStage(Optional.empty());
        }
        String name = Names.quoted(view, identity);
        Optional<Instant> silent = fabric.silentSince(identity.id());
        if (silent.isPresent()) {
            return CompletableFuture.completedStage(Optional.of(Step.Kind.CLIENT
                    .unknown(name + " " + Silences.text(silent.get()))
                    .fix(Silences.ADVICE, "status")));
        }
        boolean listed = !routers.isEmpty() || fabric.isOnline(identity.id());
        String asked = EdgeTls.RESPONDS + identity.id().value();
        // Routers report connections some seconds late, so they are asked. One that does not answer proves nothing.
        CompletionStage<Set<String>> answers = CompletableFuture.completedStage(Set.of());
        for (RouterId router : (routers.isEmpty() ? usable : routers)
                .stream().limit(MAX_ROUTERS).toList()) {
            answers = answers.thenCombine(
                    fabric.inspect(router, List.of(asked), TIMEOUT)
                            .handle((answer, failure) ->
                                    failure == null ? answer.values().getOrDefault(asked, "") : ""),
                    (some, next) ->
                            Stream.concat(some.stream(), Stream.of(next)).collect(Collectors.toSet()));
        }
        return answers.thenApply(said -> {
            if (!listed && !said.contains("true")) {
                // No failure: an application connects only when it dials.
                return Optional.of(Step.Kind.CLIENT
                        .unknown(name + " is offline: it is connected to no router")
                        .fix("It is offline. Start its application, or its tunneler:", "up"));
            }
            return !routers.isEmpty() && said.equals(Set.of("false"))
                    ? Optional.of(Step.Kind.CLIENT
                            .unknown(name + " does not respond to its router: it is offline, or very busy")
                            .fix(Silences.ADVICE, "status"))
                    : Optional.empty();
        });
    }
}
