package io.zitipekko.actors.controller.diagnosis;

import static io.zitipekko.actors.controller.diagnosis.Names.quoted;
import static io.zitipekko.actors.controller.diagnosis.Step.Kind.BIND_POLICY;
import static io.zitipekko.actors.controller.diagnosis.Step.Kind.DIAL_POLICY;
import static io.zitipekko.actors.controller.diagnosis.Step.Kind.HOST;

import io.zitipekko.actors.controller.fabric.FabricDirectory;
import io.zitipekko.actors.controller.status.TerminatorStatus;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.destination.ServiceTargets;
import io.zitipekko.actors.model.entity.EdgeRouter;
import io.zitipekko.actors.model.entity.Grant;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.entity.ServicePolicy;
import io.zitipekko.actors.model.entity.Terminator;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.id.ServicePolicyId;
import io.zitipekko.actors.model.policy.ClientKind;
import io.zitipekko.actors.model.policy.Instances;
import io.zitipekko.actors.model.policy.Vouching;
import io.zitipekko.actors.model.type.EdgeRouters;
import io.zitipekko.actors.model.type.ExposedParts;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.ServicePolicies;
import io.zitipekko.actors.model.type.access.Grants;
import io.zitipekko.actors.model.type.people.LoginPeriods;
import io.zitipekko.actors.model.type.ssh.SshService;
import io.zitipekko.actors.model.type.web.WebApps;
import io.zitipekko.transport.refusal.PlainText;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Whether the policies let a service be dialed and hosted, and whether routers and hosts are online for it.
 *
 * @param lastHost the identity that hosted the service last, as far as this controller has seen
 */
record PolicySteps(ModelView view, FabricDirectory fabric, Service service, Optional<Identity> lastHost, Instant now) {

    /** Limit on the identities that are examined as possible hosts. */
    private static final int MAX_HOSTS = 100;

    private Fixes fixes() {
        return new Fixes(view);
    }

    static boolean isRouter(Identity identity) {
        return identity.type().equals(Identities.TYPE_ROUTER);
    }

    private boolean may(Identity identity, PolicyType type) {
        return ClientKind.permits(view, identity, service.id(), type);
    }

    Step dial(Identity identity) {
        String what = quoted(view, identity) + " dial " + quoted(service.name());
        List<ServicePolicyId> grants = view.policies().grants(identity.id(), service.id(), PolicyType.DIAL);
        if (may(identity, PolicyType.DIAL)) {
            List<ServicePolicyId> standing =
                    view.policies().withoutGrants().grants(identity.id(), service.id(), PolicyType.DIAL);
            Optional<String> timed = grants.stream()
                    .flatMap(id -> Grants.ofPolicy(view, id).stream())
                    .max(Comparator.comparing(Grant::expiresAt))
                    .map(grant -> "a grant by " + quoted(grant.grantedBy()) + " lets " + what + " until "
                            + grant.expiresAt().truncatedTo(ChronoUnit.SECONDS) + ": " + PlainText.of(grant.reason()));
            return DIAL_POLICY.ok(Stream.concat(
                            standing.isEmpty()
                                    ? Stream.empty()
                                    : Stream.of("policy " + policies(standing.stream()) + " lets " + what),
                            timed.stream())
                    .collect(Collectors.joining("; ")));
        }
        if (ClientKind.of(view, identity) == ClientKind.BROWSER
                && WebApps.of(view, service).isEmpty()) {
            return DIAL_POLICY
                    .failed(quoted(view, identity) + " is a browser, and " + quoted(service.name()) + " is no web app")
                    .fix("Reach the service from a device.");
        }
        Step fault = DIAL_POLICY.failed(
                "no Dial policy " + (grants.isEmpty() ? "" : "without posture checks ") + "lets " + what);
        return RequestSteps.advise(fault, view, identity, service, now)
                .orElseGet(() -> fixes().allow(fault, "Allow it:", PolicyType.DIAL, Optional.of(identity), service));
    }

    private String policies(Stream<ServicePolicyId> ids) {
        return Names.some(
                ids.flatMap(id -> view.get(ServicePolicies.TYPE, id).stream()).map(ServicePolicy::name));
    }

    /** The routers that an identity could use if policies allowed it. A tunneler uses only its own. */
    private Stream<EdgeRouter> candidates(Identity identity) {
        return onlyRouter(identity)
                .map(own -> view.get(EdgeRouters.TYPE, own).stream())
                .orElseGet(() -> view.all(EdgeRouters.TYPE).stream().filter(router -> !router.transit()));
    }

    private Optional<RouterId> onlyRouter(Identity identity) {
        return ClientKind.of(view, identity).onlyRouter(identity.id());
    }

    private boolean serves(EdgeRouter router, Identity identity) {
        return router.active()
                && fabric.silentSince(router.id()).isEmpty()
                && fabric.router(router.id())
                        .filter(status -> isRouter(identity)
                                || !status.supportedProtocols().isEmpty())
                        .isPresent();
    }

    private List<EdgeRouter> allowed(Identity identity, PolicyType type) {
        return among(identity, Vouching.routers(view, identity.id(), service.id(), type));
    }

    private List<EdgeRouter> among(Identity identity, Set<RouterId> routers) {
        return candidates(identity)
                .filter(router -> routers.contains(router.id()))
                .sorted(Comparator.comparing(EdgeRouter::name))
                .toList();
    }

    /** The routers over which the identity can dial the service now, by name. */
    List<RouterId> usable(Identity identity) {
        return usable(identity, PolicyType.DIAL);
    }

    private List<RouterId> usable(Identity identity, PolicyType type) {
        return allowed(identity, type).stream()
                .filter(router -> serves(router, identity))
                .map(EdgeRouter::id)
                .toList();
    }

    /** @param kind the routers of the dialer and those of a host are different steps */
    Step routers(Step.Kind kind, Identity identity) {
        String both = quoted(view, identity) + " and " + quoted(service.name());
        PolicyType type = kind == HOST ? PolicyType.BIND : PolicyType.DIAL;
        List<RouterId> usable = usable(identity, type);
        List<EdgeRouter> allowed = allowed(identity, type);
        Optional<String> silent = allowed.stream()
                .flatMap(router -> fabric
                        .silentSince(router.id())
                        .map(since -> "router " + quoted(router.name()) + " " + Silences.text(since))
                        .stream())
                .findFirst();
        if (!usable.isEmpty()) {
            return kind.ok("online for " + both + ": " + Names.routers(view, usable)
                    + silent.map(text -> "; " + text).orElse(""));
        }
        if (silent.isPresent()) {
            return kind.failed("no router is online for " + both + ": " + silent.get())
                    .fix("Check that its machine is running and has a network.");
        }
        Optional<EdgeRouter> away = allowed.stream()
                .filter(router -> !router.active() || fabric.router(router.id()).isEmpty())
                .max(Comparator.comparing(EdgeRouter::verified));
        if (away.isPresent()) {
            return fixes().revive(kind, "no router is online for " + both, away.get());
        }
        Set<RouterId> own = view.policies().routers(identity.id());
        Set<RouterId> ofService = view.policies().routers(service.id());
        String text;
        if (!allowed.isEmpty()) {
            text = "no router of " + both + " has an edge listener: "
                    + Names.some(allowed.stream().map(EdgeRouter::name));
        } else if (own.isEmpty()
                && !(type == PolicyType.DIAL && view.policies().hasGrant(identity.id(), service.id()))) {
            text = "no edge router policy gives " + quoted(view, identity) + " a router";
        } else if (ofService.isEmpty()) {
            text = "no service edge router policy gives " + quoted(service.name()) + " a router";
        } else if (onlyRouter(identity).isPresent()) {
            text = quoted(view, identity) + " is a router's tunneler and can use only that router, but "
                    + quoted(service.name()) + " may use only " + Names.routers(view, ofService);
        } else {
            text = quoted(view, identity) + " may use " + Names.routers(view, own) + ", but " + quoted(service.name())
                    + " only " + Names.routers(view, ofService);
        }
        return candidates(identity)
                .filter(router -> !allowed.contains(router))
                .max(Comparator.comparing((EdgeRouter router) -> serves(router, identity))
                        .thenComparing(router -> own.contains(router.id()))
                        .thenComparing(router -> ofService.contains(router.id()))
                        .thenComparing(EdgeRouter::name, Comparator.reverseOrder()))
                .map(best -> kind.failed(text)
                        .fix("Let both use router " + quoted(best.name()) + ":", fixes().open(identity, service, best)))
                .orElseGet(() -> kind.failed(text).fix("Add a router with an edge listener."));
    }

    private List<Terminator> terminators() {
        return fabric.terminators(service.id()).stream()
                .map(TerminatorStatus::terminator)
                .toList();
    }

    /** The identities that may host the service, the likeliest first. */
    private List<Identity> binders() {
        return Stream.concat(
                        lastHost.stream(),
                        view.policies().identities(service.id(), PolicyType.BIND).stream()
                                .limit(MAX_HOSTS)
                                .flatMap(id -> view.get(Identities.TYPE, id).stream())
                                .sorted(Comparator.comparing(Identity::name)))
                .filter(identity -> may(identity, PolicyType.BIND))
                .distinct()
                .toList();
    }

    Step bind() {
        List<Identity> binders = binders();
        if (!binders.isEmpty()) {
            return BIND_POLICY.ok(Names.some(binders.stream().map(host -> Names.identity(view, host.id())))
                    + " may host " + quoted(service.name()));
        }
        if (terminators().stream()
                .anyMatch(terminator -> fabric.refusal(terminator).isEmpty())) {
            return BIND_POLICY.ok("not needed: the service has a configured host");
        }
        String idle = policies(view.policies().policiesOf(service.id()).stream()
                .filter(id -> view.get(ServicePolicies.TYPE, id)
                        .filter(policy -> policy.type() == PolicyType.BIND)
                        .isPresent()));
        Step fault = BIND_POLICY.failed("no Bind policy lets anybody host " + quoted(service.name())
                + (idle.isEmpty() ? "" : ": " + idle + " selects no identity that can"));
        return fixes().allow(
                        fault,
                        lastHost.map(host -> "Allow " + quoted(view, host) + ", which hosted it last:")
                                .orElse("Allow its host, with that identity's name in place of HOST:"),
                        PolicyType.BIND,
                        lastHost,
                        service);
    }

    Step host(Identity dialer, String instance) {
        List<Terminator> lawful = terminators().stream()
                .filter(each -> fabric.refusal(each).isEmpty())
                .toList();
        List<Terminator> wanted = Instances.meant(view, service.id(), instance, lawful.stream());
        List<Terminator> online = wanted.stream()
                .filter(each -> fabric.router(each.routerId()).isPresent())
                .toList();
        List<Terminator> heard = online.stream()
                .filter(each -> fabric.silentSince(each).isEmpty())
                .toList();
        if (!heard.isEmpty()) {
            return HOST.ok("hosted by " + Names.host(view, heard.getFirst())
                    + (heard.size() > 1 ? ", and " + (heard.size() - 1) + " more" : ""));
        }
        Optional<String> silent = online.stream().findFirst().flatMap(each -> Silences.of(view, fabric, each));
        if (silent.isPresent()) {
            return HOST.failed(silent.get()).own("its host has lost its link").fix(Silences.ADVICE, "status");
        }
        Optional<EdgeRouter> away = wanted.stream()
                .flatMap(each -> view.get(EdgeRouters.TYPE, each.routerId()).stream())
                .findFirst();
        if (away.isPresent()) {
            return fixes().revive(HOST, "host " + Names.host(view, wanted.getFirst()) + " is out of reach", away.get());
        }
        Optional<Identity> machine = SshService.of(view, service)
                .flatMap(_ -> Instances.owner(view, service.id(), instance))
                .flatMap(id -> view.get(Identities.TYPE, id));
        if (machine.isPresent()) {
            return absent(machine.get());
        }
        if (!lawful.isEmpty()) {
            return HOST.failed("no host has "
                            + (instance.isEmpty() ? "an empty instance name" : "the instance name " + quoted(instance))
                            + "; there are " + Names.some(lawful.stream().map(Terminator::instanceId)))
                    .fix(
                            "Dial one of those:",
                            Fixes.line(
                                    "explain",
                                    fixes().ref(dialer),
                                    fixes().ref(service),
                                    "--instance=" + lawful.getFirst().instanceId()));
        }
        List<Identity> binders = binders();
        if (binders.isEmpty()) {
            return HOST.failed("the service has no terminator");
        }
        return absent(binders.getFirst());
    }

    /** The identity that should host the service, if nothing does. */
    Optional<Identity> missingHost() {
        return terminators().isEmpty() ? binders().stream().findFirst() : Optional.empty();
    }

    /** Why an identity that may host the service does not. */
    private Step absent(Identity host) {
        String text = quoted(view, host) + " does not host " + quoted(service.name());
        List<Step> needs = new ArrayList<>(new LoginSteps(view, host, fabric.isConnected(host.id()), now).all());
        needs.add(routers(HOST, host));
        Optional<SshService> ssh = SshService.of(view, service);
        Optional<Step> unwilling = ssh.flatMap(login -> SshSteps.host(view, login, host));
        for (Step need : needs) {
            if (need.result() == Step.Result.FAILED) {
                Step fault = HOST.failed(text + ": " + need.text());
                // The usual invitation prints a command that starts a tunneler.
                return need.kind() == Step.Kind.ENROLLMENT
                                && ServiceTargets.needsApplication(view, service)
                                && LoginPeriods.provider(view, host.id()).isEmpty()
                        ? fault.fix(
                                "Invite it, and give its application the identity file:",
                                Fixes.line("invite", fixes().ref(host), "-o", Fixes.stem(host.name()) + ".jwt"),
                                Fixes.line("enroll", Fixes.stem(host.name()) + ".jwt"))
                        : fault.fixLike(need, need.advice());
            }
        }
        if (unwilling.isPresent()) {
            return unwilling.get();
        }
        boolean configured = ssh.isPresent()
                || ServiceTargets.hostConfig(view, service, Optional.of(host)).isPresent();
        if (!configured && ExposedParts.serviceOf(service) != null) {
            return HOST.failed(text + (isRouter(host) || fabric.isConnected(host.id()) ? "" : ": it is offline"))
                    .fix(
                            "The service has no target, so start the application that hosts it. If that is running, read its log. To let tunnelers host it instead:",
                            Fixes.line("expose", service.name().replaceAll("\\p{C}", "?"), "--to", "HOST:PORT"));
        }
        if (isRouter(host)) {
            return configured
                    ? HOST.failed(text)
                            .fix(
                                    "Add a listener with 'binding: tunnel' to the router's config file. If it has one, read its log.")
                    : HOST.failed(text + ": the service has no host.v1 config")
                            .fix("Give the service one that names its server.");
        }
        String file = Fixes.stem(host.name()) + ".json";
        boolean checked = !view.policies().allowsUnchecked(host.id(), service.id(), PolicyType.BIND);
        String otherwise =
                " If it is running, read its log" + (checked ? ": its Bind policy has posture checks." : ".");
        Step fault =
                HOST.failed(text + (fabric.isConnected(host.id()) ? ", although it is connected" : ": it is offline"));
        return configured
                ? fault.fix(
                        "Start the tunneler on its machine; with an identity file, use 'tunnel run -i FILE'."
                                + otherwise,
                        "up")
                : fault.fix(
                        "Start the application that hosts it, or forward it to a server." + otherwise,
                        Fixes.line("host", "-i", file, "--", service.name().replaceAll("\\p{C}", "?"), "HOST:PORT"));
    }
}
