package io.zitipekko.sdk.socket;

import io.zitipekko.sdk.ApplicationLogins;
import io.zitipekko.transport.text.PastedToken;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.SocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * A socket factory for programs that want the name of a class, such as JDBC drivers. Its argument is an identity file:
 *
 * <pre>
 *   jdbc:postgresql://db.example/sales?socketFactory=io.zitipekko.sdk.socket.ZitiSocketFactory
 *           &amp;socketFactoryArg=/etc/app/client.json
 * </pre>
 *
 * <p>Finds services like {@link ZitiSockets#socketFactory()}. If the application has logged in with that file, the factory uses
 * this login, with its options. Otherwise the first connection logs in, until {@link #closeAll} or the end of the program.
 */
public final class ZitiSocketFactory extends SocketFactory {
    private static final ConcurrentHashMap<Path, SharedLogin> LOGINS = new ConcurrentHashMap<>();

    private final SocketFactory sockets;

    /**
     * For programs that pass no argument. Uses the identity file in the system property {@code ziti.id}, or else the application's only
     * login.
     *
     * @throws IllegalStateException when there is neither
     */
    public ZitiSocketFactory() {
        this(null);
    }

    /** @param identityFile path of the identity file. PostgreSQL's driver passes null for none, which is {@link #ZitiSocketFactory()} */
    public ZitiSocketFactory(@Nullable String identityFile) {
        String file = identityFile == null ? System.getProperty("ziti.id") : identityFile;
        this.sockets = file == null ? ApplicationLogins.only().socketFactory() : socketsOf(file);
    }

    private static SocketFactory socketsOf(String identityFile) {
        Path file = Path.of(identityFile);
        PastedToken.refuseAsPath(file);
        SharedLogin shared = LOGINS.computeIfAbsent(file.toAbsolutePath().normalize(), SharedLogin::new);
        return new DialingFactory(() -> new ZitiSocket(shared::dialed));
    }

    /**
     * For programs that make no instance, such as the JDK's LDAP client and Jakarta Mail.
     *
     * @return a factory like that of {@link #ZitiSocketFactory()}. The inherited method would give sockets that use the
     *     network of the machine
     * @throws IllegalStateException as that constructor does
     */
    public static SocketFactory getDefault() {
        return new ZitiSocketFactory();
    }

    /**
     * Ends the logins that these factories have made themselves, with their sockets. Call it before a web application is unloaded: its threads
     * would stay otherwise. A later connection logs in again.
     */
    public static void closeAll() {
        LOGINS.values().forEach(SharedLogin::close);
    }

    @Override
    public Socket createSocket() throws IOException {
        return sockets.createSocket();
    }

    @Override
    public Socket createSocket(String host, int port) throws IOException {
        return sockets.createSocket(host, port);
    }

    @Override
    public Socket createSocket(String host, int port, @Nullable InetAddress localHost, int localPort)
            throws IOException {
        return createSocket(host, port);
    }

    @Override
    public Socket createSocket(InetAddress host, int port) throws IOException {
        return sockets.createSocket(host, port);
    }

    @Override
    public Socket createSocket(InetAddress host, int port, @Nullable InetAddress localHost, int localPort)
            throws IOException {
        return createSocket(host, port);
    }
}
