package io.zitipekko.sdk.http;

import io.zitipekko.transport.tls.SslEngines;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.List;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/** Creates TLS sockets that check during the handshake whether the server's certificate names the requested host. */
final class NamedHostSockets extends SSLSocketFactory {
    private final SSLSocketFactory sockets;

    NamedHostSockets(SSLSocketFactory sockets) {
        this.sockets = sockets;
    }

    private static Socket checkingNames(Socket socket, String host) {
        SSLSocket tls = (SSLSocket) socket;
        SSLParameters parameters = tls.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        if (host.contains("_")) {
            // The JDK would leave such a name out, and a server with several certificates might show the wrong one.
            parameters.setServerNames(List.of(SslEngines.serverName(host)));
        }
        tls.setSSLParameters(parameters);
        return tls;
    }

    @Override
    public Socket createSocket(Socket connected, String host, int port, boolean autoClose) throws IOException {
        return checkingNames(sockets.createSocket(connected, host, port, autoClose), host);
    }

    @Override
    public Socket createSocket(String host, int port) throws IOException {
        return checkingNames(sockets.createSocket(host, port), host);
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress local, int localPort) throws IOException {
        return checkingNames(sockets.createSocket(host, port, local, localPort), host);
    }

    @Override
    public Socket createSocket(InetAddress host, int port) throws IOException {
        return checkingNames(sockets.createSocket(host, port), host.getHostAddress());
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort) throws IOException {
        return checkingNames(sockets.createSocket(host, port, local, localPort), host.getHostAddress());
    }

    @Override
    public String[] getDefaultCipherSuites() {
        return sockets.getDefaultCipherSuites();
    }

    @Override
    public String[] getSupportedCipherSuites() {
        return sockets.getSupportedCipherSuites();
    }
}
