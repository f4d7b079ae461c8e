package io.zitipekko.gateway;

import io.zitipekko.actors.controller.ControllerContext;
import io.zitipekko.actors.controller.login.NetworkCa;
import io.zitipekko.actors.model.type.web.WebDomain;
import io.zitipekko.actors.tunneler.proxy.Handshake;
import io.zitipekko.actors.tunneler.proxy.Refusal;
import io.zitipekko.actors.tunneler.proxy.Step;
import io.zitipekko.transport.address.HostPort;
import io.zitipekko.transport.http.BadMessageException;
import io.zitipekko.transport.http.HttpHead;
import io.zitipekko.transport.identity.trust.ProvedPaths;
import io.zitipekko.transport.identity.trust.UntrustedPeerException;
import io.zitipekko.transport.tls.GatewayTunnel;
import io.zitipekko.transport.tls.TlsPeer;
import java.util.Optional;
import org.apache.pekko.util.ByteString;

/** Reads the request with which a device opens a {@link GatewayTunnel}. */
final class DeviceTunnel implements Handshake<DeviceTunnel.Target> {
    /** @param pass empty if the device cannot log in. Its browsers still need the gateway */
    record Target(HostPort app, Optional<DevicePass> pass) {}

    private final HttpHead head = HttpHead.ofStrictRequest();
    private final TlsPeer peer;
    private final WebDomain domain;
    private final Sites sites;
    private final ControllerContext controller;

    DeviceTunnel(TlsPeer peer, WebDomain domain, Sites sites, ControllerContext controller) {
        this.peer = peer;
        this.domain = domain;
        this.sites = sites;
        this.controller = controller;
    }

    @Override
    public Step<Target> read(ByteString bytes) {
        try {
            Optional<ByteString> rest = head.read(bytes);
            return rest.isEmpty()
                    ? new Step.More<>(ByteString.emptyByteString())
                    : Step.Connect.tunnel(target(), ByteString.fromString(GatewayTunnel.GRANTED), rest.get());
        } catch (BadMessageException e) {
            String reason = String.valueOf(e.getMessage());
            return new Step.End<>(reply(e.status, reason), reason);
        }
    }

    private Target target() throws BadMessageException {
        HttpHead.RequestLine line = head.requestLine();
        HostPort app = HostPort.tryParse(line.target())
                .filter(_ -> line.method().equals("CONNECT"))
                .orElseThrow(() -> BadMessageException.ofClient("expected: CONNECT HOST:PORT"));
        String name = domain.app(app.host()).orElse("");
        String token = head.value("authorization").replaceFirst("^Bearer ", "");
        // The proof comes first, so that strangers learn no names here.
        Optional<DevicePass> pass = Optional.empty();
        if (token.isEmpty()) {
            requireCertificate();
        } else {
            pass = Optional.of(DevicePass.of(
                    name, token, peer.certificates(), controller.sessions().tokenSessions()));
        }
        if (sites.named(name).isEmpty()) {
            throw new BadMessageException("404 Not Found", "this gateway has no web app of that name");
        }
        return new Target(app, pass);
    }

    /** A firewall may keep strangers from the public port, and this must be no way around it. */
    private void requireCertificate() throws BadMessageException {
        try {
            new ProvedPaths(NetworkCa.of(controller.settings()).rootsAndIntermediates())
                    .verifyIgnoringLeafDates(
                            peer.certificates(), controller.clock().instant());
        } catch (UntrustedPeerException _) {
            throw new BadMessageException("403 Forbidden", "a tunnel needs a certificate of this network");
        }
    }

    @Override
    public ByteString refused(Refusal refusal, String reason) {
        return reply(refusal.http, reason);
    }

    private static ByteString reply(String status, String reason) {
        return ByteString.fromString(
                "HTTP/1.1 " + status.substring(0, 4) + reason.replaceAll("[^ -~]", "?") + "\r\n\r\n");
    }
}
