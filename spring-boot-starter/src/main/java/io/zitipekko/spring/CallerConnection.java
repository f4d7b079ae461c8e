package io.zitipekko.spring;

import io.zitipekko.sdk.host.Caller;
import jakarta.servlet.ServletConnection;
import jakarta.servlet.ServletRequest;
import java.net.SocketAddress;
import java.util.Optional;

/** A request's connection, with its caller. No header and no wrapper of the request changes it. */
record CallerConnection(ServletConnection tomcats, SocketAddress remoteAddress) implements ServletConnection {
    static Optional<Caller> caller(ServletRequest request) {
        return request.getServletConnection() instanceof CallerConnection own
                ? Caller.of(own.remoteAddress)
                : Optional.empty();
    }

    @Override
    public String getConnectionId() {
        return tomcats.getConnectionId();
    }

    @Override
    public String getProtocol() {
        return tomcats.getProtocol();
    }

    @Override
    public String getProtocolConnectionId() {
        return tomcats.getProtocolConnectionId();
    }

    @Override
    public boolean isSecure() {
        return tomcats.isSecure();
    }
}
