package io.zitipekko.transport.tls.listener;

import io.zitipekko.transport.tls.stage.ClientHello;
import io.zitipekko.transport.tls.stage.RefusedClientHelloException;
import io.zitipekko.transport.tls.stage.TlsAlert;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Chooses one of the protocols on a socket for a client, by the ALPN rules of protocol/01 section 2. */
final class ProtocolChoice {
    private final Map<String, TlsServerProtocol> byName = new HashMap<>();

    /** @throws IllegalArgumentException when a name is registered twice */
    ProtocolChoice(List<TlsServerProtocol> protocols) {
        for (TlsServerProtocol protocol : protocols) {
            for (String name : protocol.alpn()) {
                if (byName.putIfAbsent(name, protocol) != null) {
                    throw new IllegalArgumentException("ALPN name '" + name
                            + "' is registered twice on one socket (two listeners that share an address must"
                            + " differ in it)");
                }
            }
        }
        if (byName.isEmpty()) {
            throw new IllegalArgumentException("protocols: none (expected: at least one)");
        }
    }

    /** @throws RefusedClientHelloException when the client offers no protocol that is served here */
    Chosen choose(ClientHello hello) throws RefusedClientHelloException {
        if (hello.alpn().isEmpty()) {
            return withoutAlpn();
        }
        Chosen chosen = null;
        for (String name : hello.alpn()) {
            TlsServerProtocol protocol = byName.get(name);
            // The last match wins, as in OpenZiti. An empty name is skipped, because it would select the handler of
            // clients without ALPN.
            if (!name.isEmpty() && protocol != null) {
                chosen = new Chosen(protocol, name);
            }
        }
        if (chosen == null) {
            throw new RefusedClientHelloException(
                    TlsAlert.NO_APPLICATION_PROTOCOL,
                    "client offers ALPN " + hello.alpn() + ", but this listener serves " + byName.keySet());
        }
        return chosen;
    }

    private Chosen withoutAlpn() throws RefusedClientHelloException {
        TlsServerProtocol protocol =
                byName.size() == 1 ? byName.values().iterator().next() : byName.get(TlsServerProtocol.NO_ALPN);
        if (protocol == null) {
            throw new RefusedClientHelloException(
                    TlsAlert.NO_APPLICATION_PROTOCOL,
                    "client offers no ALPN, but this listener serves only " + byName.keySet());
        }
        return new Chosen(protocol, TlsServerProtocol.NO_ALPN);
    }

    /**
     * The protocol chosen for a client.
     *
     * @param alpn the ALPN name to answer with; {@link TlsServerProtocol#NO_ALPN} to send none
     */
    record Chosen(TlsServerProtocol protocol, String alpn) {}
}
