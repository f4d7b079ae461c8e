package io.zitipekko.actors.controller.diagnosis;

import io.zitipekko.actors.controller.fabric.FabricDirectory;
import io.zitipekko.actors.controller.fabric.circuit.dial.DirectVerdict;
import io.zitipekko.actors.controller.fabric.circuit.dial.TerminatorSelection;
import io.zitipekko.actors.controller.identity.LiveIdentities;
import io.zitipekko.actors.controller.status.RouterStatus;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.destination.ServiceTargets;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.entity.Terminator;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.policy.Vouching;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.actors.model.type.ssh.SshService;
import io.zitipekko.bodies.destination.DialedAddress;
import io.zitipekko.transport.address.HostPort;
import io.zitipekko.transport.control.LimitQuestion;
import io.zitipekko.transport.control.OwnerLimit;
import io.zitipekko.transport.edge.EdgeHeader;
import io.zitipekko.transport.refusal.PlainText;
import io.zitipekko.transport.text.RefusalCode;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Asks tunnelers whether the limits of their machines block a service. Controllers store no limits: they are the owner's,
 * and only the running tunneler knows them. One that does not respond proves nothing.
 */
record LimitSteps(
        ModelView view, FabricDirectory fabric, LiveIdentities identities, Question question, Service service) {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final int MAX_ROUTERS = 16;
    private static final String LOW_PORT = "--allow-low-port";
    private static final String TARGET = "--allow-target";
    private static final String LOCAL_TARGET = "--allow-local-target";
    private static final String NFS_PORT = "2049";
    private static final String TFTP_PORT = "69";
    private static final String INSECURE = " Or add 'insecure' to the NFS export.";

    /** The step for a host whose limits block the service. The identity itself learns only the option. */
    static Optional<Step> ofHost(Step.Kind kind, String host, String reason) {
        Optional<String> needed = OwnerLimit.in(reason).map(OwnerLimit::option);
        if (needed.equals(Optional.of(LOCAL_TARGET))) {
            return Optional.of(kind.failed(host + " refuses: " + reason)
                    .own("the name leads to the host's own loopback or to a link-local address, which needs "
                            + LOCAL_TARGET + " there")
                    .fix(
                            "If a name leads there by mistake, correct its DNS record, or its line in the host's /etc/hosts. "
                                    + advice("the host's", LOCAL_TARGET)));
        }
        return needed.map(option -> kind.failed(host + " refuses: " + reason)
                .own("the limits of the host's machine block it: its owner must extend the list of " + option)
                .fix(advice("the host's", option)));
    }

    /** The command by which a device's owner lets it reach the service's server. */
    static String allowingTarget(ModelView view, Service service) {
        String target = ServiceTargets.hostConfig(view, service, Optional.empty())
                .filter(config -> config.has("address") && config.has("port"))
                .map(config -> new HostPort(
                                config.path("address").asText(),
                                config.path("port").asInt())
                        .toString())
                .orElse("HOST:PORT");
        return Fixes.line("up", TARGET, PlainText.of(target));
    }

    private static String advice(String whose, String option) {
        return "Only the owner of " + whose + " machine can allow it, by restarting its tunneler or router with "
                + option
                + ". That option replaces the former list, so repeat the values that 'ziti-pekko status' shows there."
                + (option.equals(TARGET) ? " " + OwnerLimit.TARGET_IN_CHART + "." : "");
    }

    /** Replaces the last step if the host's limits are the cause of a failure, or may become one. */
    CompletionStage<Void> correct(List<Step> steps, PolicySteps policies, Optional<TerminatorSelection.Chosen> chosen) {
        return correctDial(steps, policies, chosen)
                .thenCompose(_ -> chosen.map(way -> correctPorts(steps, way.terminator()))
                        .orElse(CompletableFuture.completedStage(null)));
    }

    /** A trial connection also succeeds at a server whose protocol needs a port that the host withholds. */
    private CompletionStage<Void> correctPorts(List<Step> steps, Terminator terminator) {
        Step last = steps.getLast();
        Optional<Identity> tunneler = Optional.ofNullable(terminator.hostId())
                .flatMap(id -> view.get(Identities.TYPE, id))
                .filter(host -> ServiceTargets.hostConfig(view, service, Optional.of(host))
                        .isPresent());
        if (last.kind() != Step.Kind.TARGET || last.result() == Step.Result.FAILED || tunneler.isEmpty()) {
            return CompletableFuture.completedStage(null);
        }
        DialTarget target = DialTarget.of(view, question.identity(), service, tunneler, question.address());
        if (answeringHost(view, terminator).isEmpty()) {
            steps.set(steps.size() - 1, atForeignHost(last, target));
            return CompletableFuture.completedStage(null);
        }
        LimitQuestion ports = new LimitQuestion.Ports(
                tunneler.get().id().value(), service.id().value(), appData());
        return ask(fabric, List.of(terminator.routerId()), ports)
                .thenAccept(answer -> steps.set(steps.size() - 1, withPorts(last, target, answer)));
    }

    /** Other tunnelers use no low source port, and do not follow a TFTP server. */
    static Step atForeignHost(Step last, DialTarget target) {
        return unconfirmed(last, target, "the host's tunneler cannot carry that", "Host the service with ziti-pekko.");
    }

    private static Step unconfirmed(Step last, DialTarget target, String why, String advice) {
        String port = target.appData().getOrDefault(DialedAddress.PORT, "");
        if (target.undecided() || !(port.equals(NFS_PORT) || (port.equals(TFTP_PORT) && target.datagrams()))) {
            return last;
        }
        boolean nfs = port.equals(NFS_PORT);
        String reason = (nfs ? RefusalCode.LOW_SOURCE_PORT : RefusalCode.TFTP_PORT).phrase() + ", and " + why;
        return doubted(last, reason, reason).fix(advice + (nfs ? INSECURE : ""));
    }

    private static Step doubted(Step last, String reason, String own) {
        return Step.Kind.TARGET
                .unknown(last.text() + "; " + reason)
                .own(last.ownText() + "; " + own)
                .with(last.details());
    }

    /** @param reason the host's answer */
    static Step withPorts(Step last, DialTarget target, String reason) {
        String own;
        String advice;
        if (RefusalCode.LOW_SOURCE_PORT.isIn(reason)) {
            own = RefusalCode.LOW_SOURCE_PORT.phrase() + ": the host then needs " + LOW_PORT
                    + ", and root or CAP_NET_BIND_SERVICE";
            advice = advice("the host's", LOW_PORT)
                    + " A router's config file has the key allow.lowPorts for it. The process needs root or CAP_NET_BIND_SERVICE."
                    + INSECURE;
        } else if (RefusalCode.TFTP_PORT.isIn(reason)) {
            own = RefusalCode.TFTP_PORT.phrase() + ": the host's owner must extend the list of " + TARGET;
            advice = advice("the host's", TARGET);
        } else {
            return reason.equals(LimitQuestion.ALL_PORTS)
                    ? last
                    : unconfirmed(
                            last,
                            target,
                            "the host has not confirmed that it carries that: it is OpenZiti's, uses a proxy, or did not answer",
                            "Ask again, or host the service with ziti-pekko.");
        }
        return doubted(last, reason, own).fix(advice);
    }

    /** Of a last step that has found no host, or could not try its server. */
    private CompletionStage<Void> correctDial(
            List<Step> steps, PolicySteps policies, Optional<TerminatorSelection.Chosen> chosen) {
        Step last = steps.getLast();
        Optional<Identity> suspect = Optional.empty();
        if (last.kind() == Step.Kind.HOST && last.result() == Step.Result.FAILED) {
            // The model knows which Unix users a host allows.
            suspect = policies.missingHost()
                    .filter(_ -> SshService.of(view, service).isEmpty());
        } else if (last.kind() == Step.Kind.TARGET && last.result() == Step.Result.UNKNOWN) {
            suspect = chosen.map(way -> way.terminator().hostId()).flatMap(id -> view.get(Identities.TYPE, id));
        }
        return suspect.map(host -> ask(
                                host,
                                new LimitQuestion.Host(
                                        host.id().value(), service.id().value(), appData()))
                        .thenAccept(reason -> ofHost(last.kind(), "host " + Names.quoted(view, host), reason)
                                .map(blocked -> Devices.owner(view, host.id()).isPresent()
                                        ? blocked.fix(
                                                "A person's device hosts only what its owner allows. Host it on a server, or let the owner run:",
                                                allowingTarget(view, service))
                                        : blocked)
                                .ifPresent(blocked -> steps.set(steps.size() - 1, corrected(last, blocked)))))
                .orElse(CompletableFuture.completedStage(null));
    }

    /** Where the client chooses the server and has named none, a host's refusal concerns only some dials. */
    static Step corrected(Step last, Step blocked) {
        String some = "some dials fail: ";
        return last.details().containsKey(Step.NEEDS)
                ? doubted(last, some + blocked.text(), some + blocked.ownText()).fix(blocked.advice())
                : blocked;
    }

    /** The identity itself learns this from its own tunneler. */
    CompletionStage<Optional<Step>> client() {
        if (question.ownSession().isPresent()) {
            return CompletableFuture.completedStage(Optional.empty());
        }
        Identity client = question.identity();
        String appData = question.address().isPresent() ? appData() : "";
        return ask(
                        client,
                        new LimitQuestion.Client(
                                client.id().value(), service.id().value(), appData))
                .thenApply(reason -> OwnerLimit.in(reason)
                        .map(OwnerLimit::option)
                        .map(option -> Step.Kind.ADDRESS
                                .failed(Names.quoted(view, question.identity()) + " does not intercept it: " + reason)
                                .fix(advice("that", option))));
    }

    /** Whether the identity's connections take a direct path. Only their ends know what a search has found. Never fails. */
    CompletionStage<String> path(Terminator host) {
        Identity client = question.identity();
        Optional<String> refusal = DirectVerdict.refusal(view, service, !PolicySteps.isRouter(client), host)
                .or(() -> Optional.of("the client cannot prove itself, and only verified ends take direct paths")
                        .filter(_ -> Vouching.givesNoProof(view, client.id())));
        // The identity itself learns this from its own tunneler.
        if (refusal.isPresent() || question.ownSession().isPresent()) {
            return CompletableFuture.completedStage(ServiceProtection.path(refusal));
        }
        return ask(
                        client,
                        new LimitQuestion.Paths(
                                client.id().value(), service.id().value(), service.name()))
                .thenApply(told -> told.isEmpty() ? ServiceProtection.path(refusal) : told + ", says the client");
    }

    private String appData() {
        return DialTarget.of(view, question.identity(), service, Optional.empty(), question.address())
                .peerData()
                .string(EdgeHeader.APP_DATA)
                .orElse("");
    }

    private CompletionStage<String> ask(Identity identity, LimitQuestion limits) {
        return routers(identity).thenCompose(routers -> ask(fabric, routers, limits));
    }

    /** What the terminator's host knows against its server; empty if nothing, or if it cannot tell. Never fails. */
    static CompletionStage<String> askHost(
            ModelView view, FabricDirectory fabric, Terminator terminator, String appData) {
        String service = terminator.serviceId().value();
        return askHost(view, fabric, terminator, host -> new LimitQuestion.Host(host, service, appData));
    }

    /** Like {@link #askHost}, but the host does not connect to its server. */
    static CompletionStage<String> knownFault(ModelView view, FabricDirectory fabric, Terminator terminator) {
        String service = terminator.serviceId().value();
        return askHost(view, fabric, terminator, host -> new LimitQuestion.KnownFault(host, service));
    }

    private static CompletionStage<String> askHost(
            ModelView view, FabricDirectory fabric, Terminator terminator, Function<String, LimitQuestion> question) {
        return answeringHost(view, terminator)
                .map(host -> ask(
                        fabric,
                        List.of(terminator.routerId()),
                        question.apply(host.id().value())))
                .orElse(CompletableFuture.completedStage(""));
    }

    /** False also if the host cannot tell. Never fails. */
    static CompletionStage<Boolean> reachesAnyTarget(FabricDirectory fabric, Identity host, RouterId router) {
        return ask(
                        fabric,
                        List.of(router),
                        new LimitQuestion.AnyTarget(host.id().value()))
                .thenApply(LimitQuestion.ANY_TARGET::equals);
    }

    static Optional<Identity> answeringHost(ModelView view, Terminator terminator) {
        return Optional.ofNullable(terminator.hostId())
                .flatMap(id -> view.get(Identities.TYPE, id))
                .filter(host -> PolicySteps.isRouter(host) || hasOurSdk(host));
    }

    /** Some of OpenZiti's SDKs would let the question time out. */
    static boolean hasOurSdk(Identity identity) {
        return "ziti-pekko-sdk".equals(identity.sdkInfo().get("type"));
    }

    static CompletionStage<String> ask(FabricDirectory fabric, Collection<RouterId> routers, LimitQuestion question) {
        String name = question.name();
        CompletionStage<String> first = CompletableFuture.completedStage("");
        for (RouterId router : routers.stream()
                .filter(id -> fabric.router(id).filter(RouterStatus::isOurs).isPresent())
                .limit(MAX_ROUTERS)
                .toList()) {
            first = first.thenCombine(
                    fabric.inspect(router, List.of(name), TIMEOUT)
                            .handle((answer, failure) ->
                                    failure == null ? answer.values().getOrDefault(name, "") : ""),
                    (earlier, next) -> earlier.isEmpty() ? next : earlier);
        }
        return first.thenApply(
                reason -> PlainText.of(reason.substring(0, Math.min(reason.length(), LimitQuestion.MAX_REASON))));
    }

    private CompletionStage<Collection<RouterId>> routers(Identity identity) {
        return routers(view, identities, identity);
    }

    static CompletionStage<Collection<RouterId>> routers(ModelView view, LiveIdentities identities, Identity identity) {
        if (PolicySteps.isRouter(identity)) {
            return CompletableFuture.completedStage(
                    List.of(new RouterId(identity.id().value())));
        }
        if (!hasOurSdk(identity)) {
            return CompletableFuture.completedStage(List.of());
        }
        // Routers report connections some seconds late.
        return identities
                .status(identity.id())
                .thenApply(status -> Stream.concat(
                                status.routers().stream(), view.policies().routersWithGrants(identity.id()).stream())
                        .distinct()
                        .toList());
    }
}
