package io.zitipekko.actors.controller.diagnosis;

import static io.zitipekko.actors.controller.diagnosis.Names.quoted;
import static io.zitipekko.actors.controller.diagnosis.Step.Kind.PATH;
import static io.zitipekko.actors.controller.diagnosis.Step.Kind.TARGET;

import io.zitipekko.actors.controller.fabric.FabricDirectory;
import io.zitipekko.actors.controller.fabric.circuit.TrialDials;
import io.zitipekko.actors.controller.fabric.circuit.dial.CircuitAdmission;
import io.zitipekko.actors.controller.fabric.circuit.dial.CircuitDial;
import io.zitipekko.actors.controller.fabric.circuit.dial.KeyProtection;
import io.zitipekko.actors.controller.fabric.circuit.dial.TerminatorSelection;
import io.zitipekko.actors.controller.fabric.path.Path;
import io.zitipekko.actors.controller.status.LinkStatus;
import io.zitipekko.actors.controller.status.TerminatorStatus;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.destination.ServiceTargets;
import io.zitipekko.actors.model.entity.EdgeRouter;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.entity.Terminator;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.id.TerminatorId;
import io.zitipekko.actors.model.policy.VerifiedServices;
import io.zitipekko.actors.model.policy.Vouching;
import io.zitipekko.actors.model.type.EdgeRouters;
import io.zitipekko.actors.model.type.ExposedParts;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.ssh.SshService;
import io.zitipekko.bodies.destination.Destination;
import io.zitipekko.bodies.destination.DialedAddress;
import io.zitipekko.transport.control.PeerData;
import io.zitipekko.transport.edge.EdgeHeader;
import io.zitipekko.transport.refusal.PlainText;
import io.zitipekko.transport.text.RefusalCode;
import io.zitipekko.transport.text.RefusalText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The last two steps, which admit, select and route as a real dial does. */
record RouteSteps(
        ModelView view,
        FabricDirectory fabric,
        TrialDials trials,
        TrialQuota quota,
        DialResults dials,
        Question question,
        Service service) {

    /** Limit on the hosts that get a trial connection for one question. */
    private static final int MAX_HOSTS = 4;

    /** A forwarder without a backend closes well within this. */
    static final Duration HOLD = Duration.ofSeconds(1);

    /** @param chosen the path and host that a dial would take */
    record Found(List<Step> steps, Optional<TerminatorSelection.Chosen> chosen) {
        static final Found NOTHING = new Found(List.of(), Optional.empty());
    }

    /**
     * @param ingresses the routers that the client may choose, at least one
     * @param mayDial whether all earlier steps hold. Otherwise the host gets no connection in the identity's name
     */
    CompletionStage<Found> from(List<RouterId> ingresses, boolean mayDial) {
        Identity identity = question.identity();
        DialTarget wanted = target(Optional.empty());
        // A service with exceptions refuses half an address, which no real client sends.
        PeerData data = wanted.undecided() ? PeerData.EMPTY : wanted.peerData();
        List<RouterId> cutOff = new ArrayList<>();
        CircuitDial dial = null;
        TerminatorSelection.Chosen best = null;
        for (RouterId ingress : ingresses) {
            switch (CircuitAdmission.forTrial(view, ingress, identity, service, question.instance(), data)) {
                case CircuitAdmission.Refused refused -> {
                    return done(PATH.failed(refused.text()));
                }
                case CircuitAdmission.Admitted admitted -> dial = admitted.dial();
            }
            switch (trials.select(ingress, dial, Set.of())) {
                case TerminatorSelection.Chosen chosen ->
                    best = best == null || chosen.cost() < best.cost() ? chosen : best;
                case TerminatorSelection.None none -> {
                    if (dial.protection() == KeyProtection.TRUST && untrusted().isPresent()) {
                        return done(untrusted().get());
                    }
                    if (!none.failure().isOfKnowledge()) {
                        return done(PATH.failed(none.failure().text()));
                    }
                    cutOff.add(ingress);
                }
            }
        }
        if (best == null || dial == null) {
            return done(noPath(cutOff, true));
        }
        Step path = cutOff.isEmpty() ? PATH.ok(way(best.path())) : noPath(cutOff, false);
        Optional<TerminatorSelection.Chosen> chosen = Optional.of(best);
        if (!question.trial()) {
            return CompletableFuture.completedStage(new Found(List.of(path), chosen));
        }
        return (mayDial
                        ? trial(dial, best)
                        : CompletableFuture.completedStage(
                                TARGET.unknown("not tried, because it is not certain that the identity may dial")
                                        .open()))
                .thenApply(target -> new Found(List.of(path, target), chosen));
    }

    /** Present if the service has terminators, but none for a client without proof. */
    private Optional<Step> untrusted() {
        List<Terminator> all = fabric.terminators(service.id()).stream()
                .map(TerminatorStatus::terminator)
                .toList();
        List<RouterId> routers =
                all.stream().map(Terminator::routerId).distinct().toList();
        return all.isEmpty() || all.stream().anyMatch(terminator -> Vouching.mayCarry(view, terminator))
                ? Optional.empty()
                : Optional.of(PATH.failed(Names.quoted(view, question.identity())
                                + " cannot prove itself, so it needs trusted routers, but the hosts of "
                                + quoted(service.name()) + " use only " + Names.routers(view, routers))
                        .own("this device needs trusted routers, and none leads to the service: ask an administrator")
                        .fix(
                                "Let a host reach a trusted router. Or, if you guard this router as you guard a controller:",
                                Fixes.line("trusted-routers", "--add", Names.router(view, routers.getFirst()))));
    }

    private static CompletionStage<Found> done(Step last) {
        return CompletableFuture.completedStage(new Found(List.of(last), Optional.empty()));
    }

    private String way(Path path) {
        return path.nodes().stream().map(id -> quoted(Names.router(view, id))).collect(Collectors.joining(" -> "));
    }

    private DialTarget target(Optional<IdentityId> host) {
        return DialTarget.of(
                view,
                question.identity(),
                service,
                host.flatMap(id -> view.get(Identities.TYPE, id)),
                question.address());
    }

    /** @param all whether these are all routers that the client may choose */
    private Step noPath(List<RouterId> from, boolean all) {
        Set<RouterId> to = fabric.terminators(service.id()).stream()
                .map(status -> status.terminator().routerId())
                .filter(router -> fabric.router(router).isPresent())
                .collect(Collectors.toSet());
        String text = "no path from router " + Names.routers(view, from) + " to router " + Names.routers(view, to);
        if (trials.othersMayKnowMore()) {
            return PATH.unknown(text + " is known here, but this controller does not reach every router and controller")
                    .fix("Ask another controller, and see what is out of reach:", "status");
        }
        Step step = all ? PATH.failed(text) : PATH.unknown(text + ", so the dial fails if the client connects there");
        List<LinkStatus> links = fabric.links();
        for (LinkStatus link : links) {
            if (link.down() && joins(link, from, to)) {
                return step.fix(
                        "Their link was taken down. Bring it up:",
                        Fixes.line("fabric", "update", "link", link.id().value(), "--down=false"));
            }
        }
        Set<RouterId> besideBoth = neighbors(links, from);
        besideBoth.retainAll(neighbors(links, to));
        for (EdgeRouter between : view.all(EdgeRouters.TYPE)) {
            if (between.noTraversal() && besideBoth.contains(between.id())) {
                return step.fix(
                        "Let connections pass through router " + quoted(between.name()) + ":",
                        new Fixes(view).update(between, "--no-traversal=false"));
            }
        }
        return step.fix(
                "One of the routers must reach the other's link listener. Their logs say why they cannot. See the links:",
                "fabric list links");
    }

    private static Set<RouterId> neighbors(List<LinkStatus> links, Collection<RouterId> routers) {
        Set<RouterId> found = new HashSet<>();
        for (LinkStatus link : links) {
            if (link.usable() && routers.contains(link.source())) {
                found.add(link.dest());
            }
            if (link.usable() && routers.contains(link.dest())) {
                found.add(link.source());
            }
        }
        return found;
    }

    private static boolean joins(LinkStatus link, Collection<RouterId> some, Collection<RouterId> others) {
        return (some.contains(link.source()) && others.contains(link.dest()))
                || (some.contains(link.dest()) && others.contains(link.source()));
    }

    private CompletionStage<Step> trial(CircuitDial dial, TerminatorSelection.Chosen chosen) {
        if (target(Optional.empty()).undecided()
                || target(Optional.ofNullable(chosen.terminator().hostId())).undecided()) {
            return CompletableFuture.completedStage(
                    TARGET.unknown("the client chooses the server's address or port: name one with --address HOST:PORT")
                            .open()
                            .with(Map.of(Step.NEEDS, "address")));
        }
        if (!quota.take(question.asker())) {
            return CompletableFuture.completedStage(
                    TARGET.unknown("too many trial connections: ask again in a few seconds")
                            .open());
        }
        List<CompletableFuture<Step>> attempts = Stream.concat(Stream.of(chosen), others(dial, chosen))
                .map(each -> attempt(dial, each).toCompletableFuture())
                .toList();
        return CompletableFuture.allOf(attempts.toArray(CompletableFuture<?>[]::new))
                .thenApply(_ ->
                        together(attempts.stream().map(CompletableFuture::join).toList()))
                .whenComplete((_, _) -> quota.finished());
    }

    /** The other servers that a real dial may get: those that are not silent, and whose precedence is as good. */
    private Stream<TerminatorSelection.Chosen> others(CircuitDial dial, TerminatorSelection.Chosen first) {
        List<List<Terminator>> servers = ServerHealth.servers(view, fabric, service);
        Set<TerminatorId> tried = new HashSet<>();
        List<TerminatorSelection.Chosen> others = new ArrayList<>();
        Terminator last = first.terminator();
        while (others.size() < MAX_HOSTS - 1) {
            tried.add(last.id());
            servers.stream()
                    .filter(server -> server.stream().anyMatch(each -> tried.contains(each.id())))
                    .forEach(server -> server.forEach(each -> tried.add(each.id())));
            if (!(trials.select(first.path().ingress(), dial, tried) instanceof TerminatorSelection.Chosen next)
                    || tried.contains(next.terminator().id())
                    || fabric.silentSince(next.terminator()).isPresent()
                    || next.terminator().precedence() != first.terminator().precedence()) {
                break;
            }
            others.add(next);
            last = next.terminator();
        }
        return others.stream();
    }

    private static Step together(List<Step> steps) {
        Step worst = Collections.max(steps, Comparator.comparing(Step::result));
        Step best = Collections.min(steps, Comparator.comparing(Step::result));
        return worst.result() == Step.Result.FAILED && best.result() != Step.Result.FAILED
                ? TARGET.unknown("some dials may fail: " + worst.text() + "; " + best.text())
                        .own("some dials may fail: one host refuses, and another accepts")
                        .fix(worst.advice())
                : worst;
    }

    /** A host accepts as soon as its server does. Only the host sees whether the server keeps the connection. */
    private CompletionStage<Step> attempt(CircuitDial dial, TerminatorSelection.Chosen chosen) {
        Terminator terminator = chosen.terminator();
        DialTarget target = target(Optional.ofNullable(terminator.hostId()));
        Optional<Identity> tunneler = LimitSteps.answeringHost(view, terminator)
                .filter(host -> !target.datagrams()
                        && ServiceTargets.hostConfig(view, service, Optional.of(host))
                                .isPresent());
        if (tunneler.isEmpty() || VerifiedServices.requires(view, service)) {
            return connect(dial, chosen, Duration.ZERO);
        }
        String appData = target.peerData().string(EdgeHeader.APP_DATA).orElse("");
        return connect(dial, chosen, HOLD)
                .thenCompose(step -> step.result() == Step.Result.OK
                        ? LimitSteps.askHost(view, fabric, terminator, appData)
                                .thenApply(reason -> reason.isEmpty() ? step : doubted(step, reason))
                        : CompletableFuture.completedStage(step));
    }

    private Step doubted(Step accepted, String reason) {
        if (RefusalCode.CLOSED_AT_ONCE.isIn(reason) && !DialTarget.hasSeveralServers(view, service)) {
            String text = accepted.text() + ", but " + RefusalCode.CLOSED_AT_ONCE.phrase();
            return (RefusalCode.NEVER_RESPONDED.isIn(reason) ? TARGET.unknown(text) : TARGET.failed(text))
                    .own(RefusalCode.CLOSED_AT_ONCE.phrase())
                    .fix(
                            "If that server is a proxy or a port forwarder, start what is behind it. Otherwise read its log.");
        }
        return TARGET.unknown(accepted.text() + ", but " + reason)
                .own("the host accepted a trial connection, but reports a problem with its server");
    }

    private Step withUdpHint(Step failed) {
        return udpHint()
                .map(hint -> failed.and("; " + hint).own(failed.ownText() + "; " + hint))
                .orElse(failed);
    }

    /** A server that refuses TCP may listen only for UDP. Empty unless the service carries that too. */
    private Optional<String> udpHint() {
        return question.typed()
                .filter(typed -> typed.protocol().equals("tcp"))
                .map(typed -> new Destination("udp", typed.host(), typed.port()))
                .filter(udp -> ServiceTargets.of(view, service, Optional.empty()).stream()
                        .flatMap(host -> host.destination(DialedAddress.of(udp)).stream())
                        .anyMatch(server -> server.protocol().equals("udp")))
                .map(udp -> "that was TCP: for a UDP server, use --address " + PlainText.of(udp.toString()));
    }

    private CompletionStage<Step> connect(CircuitDial dial, TerminatorSelection.Chosen chosen, Duration hold) {
        Terminator terminator = chosen.terminator();
        String host = "host " + Names.host(view, terminator);
        boolean datagrams = terminator.address().startsWith("udp:")
                || target(Optional.ofNullable(terminator.hostId())).datagrams();
        return trials.attempt(dial, chosen, hold).thenApply(result -> {
            // Where clients choose the server, one that is missing says nothing about the service.
            if (result.isEmpty() || !ServiceTargets.isChosenByClients(view, service)) {
                dials.tried(terminator, result);
            }
            if (result.isEmpty() && VerifiedServices.requires(view, service)) {
                // The identity itself has dialed with a proof before it asks.
                return question.ownSession().isPresent() && !datagrams
                        ? TARGET.ok("the host offers verification")
                                .open()
                                .with(udpHint()
                                        .map(hint -> Map.of(Step.IF_REFUSED, hint))
                                        .orElse(Map.of()))
                        : TARGET.unknown(host + " answered, but tries its server only for a verified client")
                                .fix(
                                        "Dial as the identity:",
                                        Fixes.line("explain", "-i", "IDENTITY_FILE", service.name()));
            }
            if (result.isEmpty()) {
                String accepted = " accepted a trial connection"
                        + (SshService.of(view, service).isPresent()
                                ? "; only a login shows whether sshd admits the Unix account"
                                : "");
                String udp = " accepted a trial connection, but UDP does not show whether its server is listening";
                return datagrams
                        ? TARGET.unknown(host + udp).own("the host" + udp)
                        : TARGET.ok(host + accepted).own("the host" + accepted);
            }
            String reason = RefusalText.reason(result.get().reason());
            if (result.get().router().equals(terminator.routerId())
                    && ExposedParts.serviceOf(service) != null
                    && ServiceTargets.needsApplication(view, service)) {
                return TARGET.failed(host + " failed: " + PlainText.of(reason)).fix("Read the log of its application.");
            }
            if (result.get().router().equals(terminator.routerId())
                    && result.get().isUnanswered()) {
                return TARGET.failed(host + " did not answer the trial connection in time")
                        .fix(
                                "Its machine may have lost its link, or a firewall may drop its packets to the server. Run there:",
                                "status");
            }
            return result.get().router().equals(terminator.routerId())
                    ? LimitSteps.ofHost(TARGET, host, PlainText.of(reason))
                            .orElseGet(
                                    () -> withUdpHint(TARGET.failed(host + " failed: " + PlainText.of(reason)))
                                            .fix(
                                                    "Start the server behind this host, or correct the address that the host connects to."))
                    : TARGET.failed("router "
                                    + quoted(Names.router(view, result.get().router()))
                                    + " did not route the trial connection: " + PlainText.of(reason))
                            .fix("Read that router's log.");
        });
    }
}
