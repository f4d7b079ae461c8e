package io.zitipekko.actors.controller.enrollment;

import io.zitipekko.actors.model.Proposal;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.identity.CertificateNames;
import io.zitipekko.transport.logging.LogLine;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns of routers whose server certificate covers a controller's host name. Clients accept each server of the network's
 * authorities under its name, so such a router could pose as the controller. It must get the certificate nevertheless,
 * because controller and router may share a host.
 *
 * @param controlAddresses addresses of the controllers, this one's first, e.g. {@code tls:ctrl.example.com:6262}
 */
record ControllerNames(Supplier<List<String>> controlAddresses) {
    private static final Logger LOG = LoggerFactory.getLogger(ControllerNames.class);
    private static final Pattern LOOPBACK = Pattern.compile("(tls:)?(127(\\.\\d+){3}|\\[::1]):\\d+");

    /** Returns {@code issued} after the check. A router that calls over loopback runs on this controller's host. */
    RouterCertificates checked(RouterCertificates issued, Proposal.Source source) {
        boolean beside = LOOPBACK.matcher(source.remoteAddress()).matches();
        controlAddresses.get().stream()
                .skip(beside ? 1 : 0)
                .map(address -> TransportAddress.parse(address).host())
                .filter(host -> !isThisMachine(host) && CertificateNames.covers(issued.serverLeaf(), host))
                .findFirst()
                .ifPresent(host -> LogLine.warn(LOG)
                        .router(issued.answer().routerId())
                        .log(
                                "router {} was issued a server certificate for {}, which is a controller's"
                                        + " hostname: unless it runs on that host, delete the router, because it could"
                                        + " impersonate the controller",
                                issued.answer().routerId(),
                                host));
        return issued;
    }

    /** Each machine has these names, so nobody else can use them. */
    private static boolean isThisMachine(String host) {
        return host.equals("localhost") || host.startsWith("127.") || host.equals("::1");
    }
}
