package io.zitipekko.tunneler.service;

import io.zitipekko.actors.tunneler.dial.DialTable;
import io.zitipekko.actors.tunneler.dial.DialedService;
import io.zitipekko.actors.tunneler.overlay.ServedIdentity;
import io.zitipekko.bodies.ExplanationBody;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Launcher;
import io.zitipekko.tunneler.diagnosis.DialSelection;
import io.zitipekko.tunneler.diagnosis.NetworkHints;
import io.zitipekko.tunneler.diagnosis.Steps;
import io.zitipekko.tunneler.diagnosis.TrialDial;
import io.zitipekko.tunneler.protocol.Request;
import io.zitipekko.tunneler.protocol.Response;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Answers {@code explain} and {@code ping}. It finds out what the name means, and checks the login. {@link ServiceSteps} or
 * {@link WebAppSteps} then do the rest. It has no state of its own: each request fills a mutable {@link Steps}. Blocks.
 */
final class ExplainRequests {
    private static final String UNKNOWN_IDENTITY = "";

    private final Tunneler tunneler;
    private final LoginProblems problems;
    private final MachineSteps machineSteps;
    private final ServiceSteps serviceSteps;
    private final WebAppSteps webAppSteps;

    ExplainRequests(Tunneler tunneler, LoginProblems problems) {
        this.tunneler = tunneler;
        this.problems = problems;
        this.machineSteps = new MachineSteps(tunneler);
        this.serviceSteps = new ServiceSteps(tunneler, machineSteps);
        this.webAppSteps = new WebAppSteps(tunneler, problems, serviceSteps);
    }

    /** Checks only the way from this machine's programs to the tunneler, for a command that makes the trial dial itself. */
    Response.Explanation machine(Request.Machine request) {
        return table().named(request.service())
                .map(service -> machineSteps.check(service, request.address()))
                .orElseGet(() -> Steps.none(UNKNOWN_IDENTITY, request.service()))
                .explanation();
    }

    Response.Explanation explain(Request.Explain request) {
        String name = request.service();
        Steps steps = stepsFor(name, request.address());
        DialTable table = table();
        if (table.owners().areSeveral()) {
            // The verdict names the service, and must say which network's it is.
            steps.service(table.named(name).map(table::qualified).orElse(name));
        }
        return steps.explanation();
    }

    Response.Ping ping(Request.Ping request) {
        String name = request.service();
        Optional<DialedService> found = table().named(name);
        candidates(name, found).forEach(problems::requireConnected);
        DialedService service = found.orElseThrow(() -> new CommandFailure(unknown(name)));
        Steps addressSteps = machineSteps.checkAddress(service, request.address());
        if (addressSteps.hasFailed()) {
            ExplanationBody.Step failed = addressSteps.body().steps().getLast();
            throw new CommandFailure(failed.text() + ". " + failed.advice());
        }
        return serviceSteps.trial(service, request.address()).ping();
    }

    /** @param name of a service, or the URL of a web app */
    private Steps stepsFor(String name, String address) {
        Optional<DialedService> webApp = webAppSteps.find(name);
        Optional<DialedService> found = webApp.or(() -> table().named(name));
        List<ServedIdentity> identities = candidates(name, found);
        Optional<Steps> disconnected = loginFailure(name, identities);
        if (disconnected.isPresent()) {
            return disconnected.get();
        }
        if (webApp.isPresent()) {
            return webAppSteps.explain(webApp.get());
        }
        return found.isPresent() ? serviceSteps.explain(found.get(), address) : notFound(name, identities);
    }

    /** Empty if all these identities can use their networks. */
    private Optional<Steps> loginFailure(String name, List<ServedIdentity> identities) {
        for (ServedIdentity identity : identities) {
            Optional<String> problem = problems.check(identity);
            if (problem.isPresent()) {
                return Optional.of(explainDisconnected(identity, name, problem.get()));
            }
        }
        return Optional.empty();
    }

    /** The identities whose login matters. If the service was not found, that is all of them, because a disconnected one may have it. */
    private List<ServedIdentity> candidates(String name, Optional<DialedService> found) {
        return found.map(service -> List.of(service.identity()))
                .orElseGet(() -> tunneler.identitiesOf(table().ownerOf(name)));
    }

    private Steps explainDisconnected(ServedIdentity identity, String name, String problem) {
        Steps steps = Steps.none(identity.catalog(), name);
        Stream<String> intercepted = table().services().stream()
                .flatMap(service -> service.intercept().stream())
                .flatMap(intercept -> intercept.addresses().stream());
        return problems.refused(identity)
                .map(login -> steps.failed("login", LoginProblems.summary(login), login.text()))
                .orElseGet(() -> steps.failed(
                        "network",
                        problems.withNetwork(identity, problem),
                        NetworkHints.of(problem, intercepted)
                                        .map(hint -> hint + " ")
                                        .orElse("") + "The tunneler's log has more."));
    }

    private Steps notFound(String name, List<ServedIdentity> identities) {
        // Without a suffix '@NETWORK'.
        String bare = table().owners().qualifier(name).isPresent() ? name.substring(0, name.lastIndexOf('@')) : name;
        // The user may lack the service, but be allowed to request access to it.
        Optional<Steps> offer = identities.stream()
                .flatMap(identity -> tunneler.context(identity).stream())
                .flatMap(ziti -> new TrialDial(ziti, bare, DialSelection.DEFAULT).offerAccessRequest().stream())
                .findFirst();
        if (offer.isPresent()) {
            return offer.get();
        }
        Steps steps = identities.size() == 1
                ? Steps.none(identities.getFirst().catalog(), name)
                : Steps.none(UNKNOWN_IDENTITY, name);
        Optional<DialedService> atAddress = serviceAt(name);
        if (atAddress.isPresent()) {
            return steps.failed(
                    "name",
                    "'" + name + "' is an address, and no service's name",
                    "Run: " + Launcher.typed() + " explain "
                            + Launcher.quoted(atAddress.get().name()));
        }
        return steps.failed(
                "dial-policy",
                unknown(name),
                inAnotherNetwork(name)
                        .orElse("'" + Launcher.typed()
                                + " list services' shows yours. An administrator can add others."));
    }

    /** The service that has the host name of this address or URL. */
    private Optional<DialedService> serviceAt(String typed) {
        String host = WebAppSteps.authority(typed).replaceFirst(":\\d+$", "");
        return table().services().stream()
                .filter(service -> service.intercept().stream()
                        .flatMap(intercept -> intercept.addresses().stream())
                        .anyMatch(host::equalsIgnoreCase))
                .findFirst();
    }

    /** The advice if this name leads nowhere, although another network offers such a service. */
    private Optional<String> inAnotherNetwork(String name) {
        DialTable table = table();
        return table.services().stream()
                .filter(service -> service.service().name().equals(name))
                .findFirst()
                .flatMap(service -> table.owners().toName(service.identity().key()))
                .map(network -> "Network " + network + " has one too: write " + Launcher.quoted(name + "@" + network)
                        + ", or see '" + Launcher.typed() + " networks'.");
    }

    private String unknown(String service) {
        return "service '" + service + "' "
                + table().ownerOf(service).map(table()::lacks).orElse("does not exist, or no policy lets you dial it");
    }

    private DialTable table() {
        return tunneler.table();
    }
}
