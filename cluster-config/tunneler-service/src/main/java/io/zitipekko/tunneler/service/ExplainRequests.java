package io.zitipekko.tunneler.service;

import io.zitipekko.actors.tunneler.allow.AllowList;
import io.zitipekko.actors.tunneler.allow.WebUser;
import io.zitipekko.actors.tunneler.dial.DialTable;
import io.zitipekko.actors.tunneler.dial.DialedService;
import io.zitipekko.actors.tunneler.overlay.ServedIdentity;
import io.zitipekko.actors.tunneler.status.LastDials;
import io.zitipekko.bodies.ExplanationBody;
import io.zitipekko.sdk.TunnelerView;
import io.zitipekko.sdk.ZitiException;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Foreground;
import io.zitipekko.terminal.Launcher;
import io.zitipekko.terminal.NetworkText;
import io.zitipekko.transport.address.HostPort;
import io.zitipekko.tunneler.diagnosis.DialSelection;
import io.zitipekko.tunneler.diagnosis.NetworkHints;
import io.zitipekko.tunneler.diagnosis.Steps;
import io.zitipekko.tunneler.diagnosis.TrialDial;
import io.zitipekko.tunneler.protocol.Request;
import io.zitipekko.tunneler.protocol.Response;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/**
 * Answers {@code explain} and {@code ping}. An explanation has three parts: the identity's login, the way from a program of this machine
 * to the tunneler ({@link MachineSteps}), and a trial dial ({@link TrialDial}). The request {@code Machine} asks for the second part alone.
 *
 * <p>The class has no state of its own. Each request fills a mutable {@link Steps}. Blocks.
 */
final class ExplainRequests {
    /** An empty address means the service's first one. */
    private static final String FIRST_ADDRESS = "";

    private final Tunneler tunneler;
    private final LoginProblems problems;
    private final MachineSteps local;

    ExplainRequests(Tunneler tunneler, LoginProblems problems) {
        this.tunneler = tunneler;
        this.problems = problems;
        this.local = new MachineSteps(tunneler);
    }

    Response.Explanation machine(Request.Machine request) {
        return table().named(request.service())
                .map(service -> checkAddressAndMachine(service, request.address()))
                .orElseGet(() -> Steps.none("", request.service()))
                .explanation();
    }

    private Steps checkAddressAndMachine(DialedService service, String address) {
        Steps steps = local.address(service, address);
        local.addMachine(service, steps);
        return steps;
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
        Steps addressSteps = local.address(service, request.address());
        if (addressSteps.hasFailed()) {
            ExplanationBody.Step failed = addressSteps.body().steps().getLast();
            throw new CommandFailure(failed.text() + ". " + failed.advice());
        }
        return trial(service, request.address()).ping();
    }

    /** @param name of a service, or the URL of a web app */
    private Steps stepsFor(String name, String address) {
        // An ordinary service of exactly this name wins over a web app with this URL.
        Optional<DialedService> named = table().named(name);
        Optional<DialedService> app =
                named.filter(ExplainRequests::isOrdinary).isPresent() ? Optional.empty() : webApp(name);
        if (app.isPresent()) {
            return loginFailure(name, candidates(name, app)).orElseGet(() -> explainWebApp(app.get()));
        }
        List<ServedIdentity> identities = candidates(name, named);
        return loginFailure(name, identities)
                .or(() -> named.map(service -> explainService(service, address)))
                .orElseGet(() -> notFound(name, identities));
    }

    /** False for a {@linkplain #gatewayEntry gateway entry}. */
    private static boolean isOrdinary(DialedService service) {
        return service.service().behindGateway().isEmpty();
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
        String bare = table().owners().qualifier(name).isPresent() ? name.substring(0, name.lastIndexOf('@')) : name;
        // The user may lack the service, but be allowed to request access to it.
        Optional<Steps> offer = identities.stream()
                .flatMap(identity -> tunneler.context(identity).stream())
                .flatMap(ziti -> new TrialDial(ziti, bare, DialSelection.DEFAULT).offerAccessRequest().stream())
                .findFirst();
        if (offer.isPresent()) {
            return offer.get();
        }
        Steps steps = identities.size() == 1 ? Steps.none(identities.getFirst().catalog(), name) : Steps.none("", name);
        return steps.failed(
                "dial-policy",
                unknown(name),
                inAnotherNetwork(name)
                        .orElse("'" + Launcher.typed()
                                + " list services' shows yours. An administrator can add others."));
    }

    private Steps explainService(DialedService service, String address) {
        Steps steps = local.address(service, address);
        boolean hasAddress = !steps.hasFailed();
        local.addMachine(service, steps);
        // A problem of this machine does not stop the trial dial, which starts in the tunneler.
        Steps all = hasAddress ? steps.followedBy(dial(service, address)) : steps;
        service.service()
                .webUrl()
                .ifPresent(url -> all.unchecked(
                        "its URL. To check that, run: " + Launcher.typed() + " explain " + Launcher.quoted(url)));
        return all;
    }

    /** Makes the trial dial, and records its outcome for {@code status}, like that of a program's dial. */
    private Steps dial(DialedService service, String address) {
        LastDials dials = tunneler.engine().lastDials();
        return trial(service, address).explain(dials.usesTls(service.name()), refusal -> {
            if (refusal.isEmpty()) {
                dials.succeeded(service.name());
            } else if (address.isEmpty()) {
                // A failure at an address that the user has typed does not mean that programs fail.
                dials.failed(service.name(), refusal.get());
            }
        });
    }

    /** Takes a web app's URL as people type it: with or without its scheme and its path. */
    private Optional<DialedService> webApp(String url) {
        String origin = url.replaceFirst("^(?:https?://)?([^/]*).*", "https://$1");
        return table().services().stream()
                .filter(service -> service.service().webUrl().equals(Optional.of(origin)))
                .findFirst();
    }

    private Steps explainWebApp(DialedService app) {
        String url = app.service().webUrl().orElseThrow();
        Optional<DialedService> entry = gatewayEntry(app, url);
        HostPort gateway = HostPort.parse(url.substring("https://".length()), 443);
        if (entry.isEmpty()) {
            return Steps.none(app.identity().catalog(), url)
                    .failed(
                            "address",
                            "this machine's limits leave out " + gateway.host() + ", so only browsers can open it",
                            "If you want that, restart the tunneler with --allow-name "
                                    + Launcher.quoted(gateway.host()) + "." + MachineSteps.WIDENS);
        }
        Steps steps = checkAddressAndMachine(entry.get(), FIRST_ADDRESS);
        if (entry.get().intercept().isEmpty()) {
            // No address leads to the gateway, and the steps say why.
            return steps;
        }
        Optional<String> refusal = gatewayRefusal(app, gateway);
        if (refusal.isPresent()) {
            return steps.failed("gateway", NetworkText.of(refusal.get()), "An administrator's 'status' may tell more.");
        }
        String onlyFor = tunneler.engine()
                .allowed()
                .onlyWebUser()
                .map(user -> ". That holds only for the programs of " + WebUser.withRoot(user) + ": see "
                        + AllowList.WEB_USER)
                .orElse("");
        steps.ok("gateway", "it takes this device's connections, and dials '" + app.name() + "'" + onlyFor);
        return steps.followedBy(trial(app, FIRST_ADDRESS).explainUnrecorded());
    }

    /** The tunneler leads a web app's host name to the gateway. Its table has an entry for that, named after the app's URL. */
    private Optional<DialedService> gatewayEntry(DialedService app, String url) {
        Optional<String> network = table().owners().toName(app.identity().key());
        return table().named(network.map(name -> url + "@" + name).orElse(url));
    }

    /** Opens a connection to the gateway, and closes it at once. */
    private Optional<String> gatewayRefusal(DialedService app, HostPort gateway) {
        return Foreground.await(TunnelerView.of(problems.requireConnected(app.identity()))
                .toGateway(app.service().name(), gateway)
                .thenAccept(open -> Source.<ByteString>empty().via(open).runWith(Sink.ignore(), tunneler.system()))
                .handle((_, failure) -> Optional.ofNullable(failure).map(ZitiException::reasonOf)));
    }

    private TrialDial trial(DialedService service, String address) {
        return new TrialDial(
                tunneler.context(service.identity()).orElseThrow(() -> new CommandFailure("not logged in")),
                service.service().behindGateway().orElse(service.service().name()),
                DialSelection.at(withoutAlias(service, address)));
    }

    /** This machine may know a service by an alias. Its host needs the service's own address. */
    private static String withoutAlias(DialedService service, String address) {
        return service.share().aliases().entrySet().stream()
                .filter(alias -> address.matches("((tcp|udp):)?" + Pattern.quote(alias.getKey()) + ":.*"))
                .map(alias -> address.replace(alias.getKey(), alias.getValue()))
                .findFirst()
                .orElse(address);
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
