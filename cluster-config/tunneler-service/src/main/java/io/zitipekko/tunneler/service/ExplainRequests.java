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

/** Answers {@code explain} and {@code ping}: it checks the login, then this machine, and then makes a trial dial. Blocks. */
final class ExplainRequests {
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
                .map(service -> local.machine(service, local.address(service, request.address())))
                .orElseGet(() -> Steps.none("", request.service()))
                .explanation();
    }

    Response.Explanation explain(Request.Explain request) {
        String name = request.service();
        Steps steps = explain(name, request.address());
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
        Steps way = local.address(service, request.address());
        if (way.hasFailed()) {
            ExplanationBody.Step failed = way.body().steps().getLast();
            throw new CommandFailure(failed.text() + ". " + failed.advice());
        }
        return trial(service, request.address()).ping();
    }

    private Steps explain(String name, String address) {
        Optional<DialedService> named = table().named(name);
        // A service of exactly this name wins over a web app with this URL, unless it is that URL's own entry.
        Optional<DialedService> app =
                named.isEmpty() || named.get().service().behindGateway().isPresent() ? webApp(name) : Optional.empty();
        List<ServedIdentity> identities = candidates(name, app.or(() -> named));
        for (ServedIdentity identity : identities) {
            Optional<String> problem = problems.check(identity);
            if (problem.isPresent()) {
                return cutOff(identity, name, problem.get());
            }
        }
        if (app.isPresent()) {
            return explainWebApp(app.get());
        }
        return named.map(service -> explainService(service, address)).orElseGet(() -> notFound(name, identities));
    }

    /** If no identity has the service, one that is cut off may be the one that should. */
    private List<ServedIdentity> candidates(String name, Optional<DialedService> found) {
        return found.map(service -> List.of(service.identity()))
                .orElseGet(() -> tunneler.identitiesOf(table().ownerOf(name)));
    }

    private Steps cutOff(ServedIdentity identity, String name, String problem) {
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
        Optional<Steps> offer = identities.stream()
                .flatMap(identity -> tunneler.context(identity).stream())
                .flatMap(ziti -> new TrialDial(ziti, bare, DialSelection.DEFAULT).offerToAsk().stream())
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
        local.machine(service, steps);
        Steps all = hasAddress ? dial(service, address).after(steps) : steps;
        service.service()
                .webUrl()
                .ifPresent(url -> all.unchecked(
                        "its URL. To check that, run: " + Launcher.typed() + " explain " + Launcher.quoted(url)));
        return all;
    }

    /** The outcome counts for {@code status}, as that of a program's dial does. */
    private Steps dial(DialedService service, String address) {
        LastDials dials = tunneler.engine().lastDials();
        return trial(service, address).explain(dials.usesTls(service.name()), refusal -> {
            if (refusal.isEmpty()) {
                dials.succeeded(service.name());
            } else if (address.isEmpty()) {
                // An address that somebody has only tried says nothing about programs.
                dials.failed(service.name(), refusal.get());
            }
        });
    }

    /** Takes a web app's URL as people type it: with or without its scheme and its path. */
    private Optional<DialedService> webApp(String url) {
        String origin = url.replaceFirst("^(?:https://)?([^/]*).*", "https://$1");
        return table().services().stream()
                .filter(service -> service.service().webUrl().equals(Optional.of(origin)))
                .findFirst();
    }

    private Steps explainWebApp(DialedService app) {
        String url = app.service().webUrl().orElseThrow();
        Optional<DialedService> entry = table().named(url
                + table().owners().toName(app.identity().key()).map("@"::concat).orElse(""));
        HostPort gateway = HostPort.parse(url.substring("https://".length()), 443);
        if (entry.isEmpty()) {
            return Steps.none(app.identity().catalog(), url)
                    .failed(
                            "address",
                            "this machine's limits leave out " + gateway.host() + ", so only browsers can open it",
                            "If you want that, restart the tunneler with --allow-name "
                                    + Launcher.quoted(gateway.host()) + "." + MachineSteps.WIDENS);
        }
        Steps steps = local.machine(entry.get(), local.address(entry.get(), ""));
        if (entry.get().intercept().isEmpty()) {
            return steps;
        }
        String refusal = Foreground.await(TunnelerView.of(problems.requireConnected(app.identity()))
                .toGateway(app.service().name(), gateway)
                .thenAccept(open -> Source.<ByteString>empty().via(open).runWith(Sink.ignore(), tunneler.system()))
                .handle((_, failure) -> failure == null ? "" : ZitiException.reasonOf(failure)));
        if (!refusal.isEmpty()) {
            return steps.failed("gateway", NetworkText.of(refusal), "An administrator's 'status' may tell more.");
        }
        String onlyFor = tunneler.engine()
                .allowed()
                .onlyWebUser()
                .map(user -> ". That holds only for the programs of " + WebUser.withRoot(user) + ": see "
                        + AllowList.WEB_USER)
                .orElse("");
        steps.ok("gateway", "it takes this device's connections, and dials '" + app.name() + "'" + onlyFor);
        return trial(app, "").explain(false, _ -> {}).after(steps);
    }

    /** The host gets the address as the service has it, and not its alias on this machine. */
    private TrialDial trial(DialedService service, String address) {
        String original = service.share().aliases().entrySet().stream()
                .filter(alias -> address.matches("((tcp|udp):)?" + Pattern.quote(alias.getKey()) + ":.*"))
                .map(alias -> address.replace(alias.getKey(), alias.getValue()))
                .findFirst()
                .orElse(address);
        return new TrialDial(
                tunneler.context(service.identity()).orElseThrow(() -> new CommandFailure("not logged in")),
                service.service().behindGateway().orElse(service.service().name()),
                new DialSelection("", original));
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
