package io.zitipekko.actors.controller.enrollment;

import io.zitipekko.actors.controller.enrollment.EnrollmentException.Code;
import io.zitipekko.actors.controller.enrollment.RouterCertificates.Requests;
import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.entity.Controller;
import io.zitipekko.actors.model.entity.EdgeRouter;
import io.zitipekko.actors.model.type.Controllers;
import io.zitipekko.actors.model.type.StrictModes;
import io.zitipekko.actors.model.type.trust.AllowedNames;
import io.zitipekko.transport.address.IpLiteral;
import io.zitipekko.transport.identity.CertificateNames;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.logging.LogLine;
import io.zitipekko.transport.pki.Csr;
import io.zitipekko.transport.refusal.PlainText;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which host names and addresses a router's certificates may have. OpenZiti's clients accept each server of the
 * network's CAs under its name, so a router with a controller's name could pose as that controller. It may need the name
 * nevertheless, because both may share a host.
 *
 * <ul>
 *   <li>A router with {@link AllowedNames} gets these. A pattern never yields a controller's name.
 *   <li>Any other router keeps the names of its enrollment. In a strict network, it gets none there.
 *   <li>At its enrollment, a fleet's router gets no controller's name, because each of the others has the fleet's token. Another
 *       router gets it with a warning.
 * </ul>
 *
 * @param controlAddresses addresses of the controllers, this one's first, e.g. {@code tls:ctrl.example.com:6262}
 * @param apiAddress {@code host:port} of this controller's API. The model has those of the others
 */
public record RouterNames(Supplier<List<String>> controlAddresses, String apiAddress) {
    private static final Logger LOG = LoggerFactory.getLogger(RouterNames.class);
    private static final Pattern LOOPBACK = Pattern.compile("(tls:)?(127(\\.\\d+){3}|\\[::1]):\\d+");
    private static final Pattern HOST = Pattern.compile("(?:https://|tls:)?(?:\\[([^]]*)]|([^:/]*))");
    private static final int MAX_SHOWN_LENGTH = 253;

    /** @throws EnrollmentException {@code COULD_NOT_PROCESS_CSR} if a request has a name that this router may not have */
    void check(EdgeRouter router, Requests requests, Entities model, Proposal.Source source) {
        List<String> requested = Stream.of(requests.server(), requests.client())
                .map(Csr::requestedNames)
                .flatMap(names -> Stream.concat(names.dns().stream(), names.ips().stream()))
                .filter(name -> !isLoopback(name))
                .distinct()
                .toList();
        Optional<AllowedNames> fixed = AllowedNames.of(router, model);
        if (fixed.isPresent()) {
            List<String> controllers = controllerHosts(model);
            for (String name : requested) {
                if (!fixed.get().matches(name)) {
                    throw refused(router, name, "expected one of " + fixed.get().entries());
                }
                boolean named = fixed.get().has(name) && !name.contains("*");
                if (!named && controllers.stream().anyMatch(new AllowedNames(List.of(name))::matches)) {
                    throw refused(router, name, "no pattern allows a controller's name");
                }
            }
        } else if (router.certPem() != null || StrictModes.isOn(model)) {
            for (String name : requested) {
                if (!presentNames(router).has(name)) {
                    throw refused(
                            router,
                            name,
                            router.certPem() == null
                                    ? "in a strict network, an administrator sets a router's names"
                                    : "it keeps the names of its enrollment");
                }
            }
        } else if (router.fleet() != null) {
            List<String> controllers = controllerHosts(model);
            for (String name : requested) {
                if (controllers.stream().anyMatch(new AllowedNames(List.of(name))::matches)) {
                    throw refused(router, name, "it is a controller's name");
                }
            }
        } else {
            warn(router, new AllowedNames(requested), model, source);
        }
    }

    /** The model has only the client certificate, for which routers request the same names. */
    private static AllowedNames presentNames(EdgeRouter router) {
        String pem = router.certPem();
        return new AllowedNames(
                pem == null
                        ? List.of()
                        : CertificateNames.hosts(Pem.certificates(pem).getFirst()));
    }

    private static EnrollmentException refused(EdgeRouter router, String name, String why) {
        String shown = PlainText.of(name.substring(0, Math.min(name.length(), MAX_SHOWN_LENGTH)));
        String command = router.fleet() != null && router.allowedNames().isEmpty()
                ? "fabric fleet update"
                : router.transit() ? "edge update transit-router" : "edge update edge-router";
        return new EnrollmentException(
                Code.COULD_NOT_PROCESS_CSR,
                "router '" + router.name() + "' may not have the name '" + shown + "' (" + why
                        + "): remove it from the router's csr.sans or --address, or have an administrator run '"
                        + command + " NAME --allowed-names LIST'");
    }

    /** A router that calls over loopback runs on this controller's host. */
    private void warn(EdgeRouter router, AllowedNames requested, Entities model, Proposal.Source source) {
        List<String> own = LOOPBACK.matcher(source.remoteAddress()).matches()
                ? Stream.concat(controlAddresses.get().stream().limit(1), Stream.of(apiAddress))
                        .map(RouterNames::host)
                        .toList()
                : List.of();
        controllerHosts(model).stream()
                .filter(host -> !own.contains(host) && requested.matches(host))
                .findFirst()
                .ifPresent(host -> LogLine.warn(LOG)
                        .router(router.id())
                        .log(
                                "router {} was issued a server certificate for {}, which is a controller's"
                                        + " hostname: unless it runs on that host, delete the router, because it could"
                                        + " impersonate the controller to OpenZiti's clients",
                                router.id(),
                                host));
    }

    private List<String> controllerHosts(Entities model) {
        Stream<String> apis = model.all(Controllers.TYPE).stream()
                .flatMap(controller -> controller.apiAddresses().values().stream())
                .flatMap(List::stream)
                .map(Controller.ApiAddress::url);
        return Stream.of(controlAddresses.get().stream(), Stream.of(apiAddress), apis)
                .flatMap(addresses -> addresses.map(RouterNames::host))
                .distinct()
                .toList();
    }

    /** {@code URI} knows no host with an underscore, which containers often have. */
    private static String host(String address) {
        Matcher host = HOST.matcher(address);
        return host.lookingAt() && host.group(1) != null ? host.group(1) : host.group(2);
    }

    /** Each machine has these names, so they lead nobody else to the router. */
    private static boolean isLoopback(String name) {
        return name.equalsIgnoreCase("localhost")
                || IpLiteral.parse(name).filter(InetAddress::isLoopbackAddress).isPresent();
    }
}
