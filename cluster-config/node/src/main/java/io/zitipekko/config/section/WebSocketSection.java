package io.zitipekko.config.section;

import io.zitipekko.actors.router.RouterSettings.BrowserAccess;
import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.identity.IdentityConfig;
import io.zitipekko.transport.identity.ReloadingIdentity;
import io.zitipekko.transport.websocket.WebSocketOptions;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/** Reads {@code transport.wss} of a router's file (protocol/07 section 14): the options of listeners for browsers. Its times are whole seconds. */
public final class WebSocketSection {
    private WebSocketSection() {}

    /** @param router its certificate serves browsers if the section names no other */
    public static BrowserAccess read(Optional<Section> transport, Supplier<Identity> router, Clock clock) {
        Optional<Section> wss = transport.flatMap(section -> section.section("wss"));
        if (wss.isEmpty()) {
            return new BrowserAccess(router, WebSocketOptions.DEFAULT);
        }
        Section section = wss.get();
        WebSocketOptions usual = WebSocketOptions.DEFAULT;
        Duration ping = seconds(section, "pingInterval", usual.pingInterval());
        Duration pong = seconds(section, "pongTimeout", usual.pongTimeout());
        if (pong.compareTo(ping) <= 0) {
            throw section.wrong("pongTimeout", pong.toSeconds(), "more than the pingInterval, " + ping.toSeconds());
        }
        return new BrowserAccess(
                section.section("identity")
                        .map(identity -> identity(identity, section.at("identity"), clock))
                        .orElse(router),
                new WebSocketOptions(seconds(section, "handshakeTimeout", usual.handshakeTimeout()), ping, pong));
    }

    /** Only the server's certificate and key are needed, because the router dials nobody with this identity. */
    private static Supplier<Identity> identity(Section section, String path, Clock clock) {
        IdentityConfig given = IdentitySection.read(section);
        String certificate = given.serverCert();
        if (certificate == null) {
            throw section.missing("server_cert");
        }
        IdentityConfig config = new IdentityConfig(
                given.cert() == null ? certificate : given.cert(),
                given.key() == null ? given.serverKey() : given.key(),
                certificate,
                given.serverKey(),
                given.ca(),
                given.altServerCerts());
        IdentitySection.load(config, path);
        return ReloadingIdentity.start(config, clock);
    }

    private static Duration seconds(Section section, String key, Duration usual) {
        return section.integer(key, 1, 86_400).map(Duration::ofSeconds).orElse(usual);
    }
}
