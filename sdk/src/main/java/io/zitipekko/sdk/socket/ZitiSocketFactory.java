package io.zitipekko.sdk.socket;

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
 * <p>Finds services like {@link ZitiSockets#socketFactory()}. The first connection logs in. All factories with the same
 * file share one log-in, which lasts until {@link #closeAll} or the end of the program.
 */
public final class ZitiSocketFactory extends SocketFactory {
    private static final ConcurrentHashMap<Path, SharedLogin> LOGINS = new ConcurrentHashMap<>();

    private final SocketFactory sockets;

    /**
     * For programs that pass no argument. The system property {@code ziti.id} names the identity file.
     *
     * @throws IllegalStateException when there is no such property
     */
    public ZitiSocketFactory() {
        this(identityOfTheProgram());
    }

    /** @param identityFile path of the identity file */
    public ZitiSocketFactory(String identityFile) {
        SharedLogin shared =
                LOGINS.computeIfAbsent(Path.of(identityFile).toAbsolutePath().normalize(), SharedLogin::new);
        this.sockets = new DialingFactory(() -> new ZitiSocket(shared::dialed));
    }

    /**
     * For programs that make no instance, such as the JDK's LDAP client and Jakarta Mail.
     *
     * @return a factory like that of {@link #ZitiSocketFactory()}. The inherited method would give sockets that use the
     *     network of the machine
     * @throws IllegalStateException when there is no property {@code ziti.id}
     */
    public static SocketFactory getDefault() {
        return new ZitiSocketFactory();
    }

    private static String identityOfTheProgram() {
        String file = System.getProperty("ziti.id");
        if (file == null) {
            throw new IllegalStateException(
                    "no identity (expected: the path of an identity file, in the system property ziti.id or as"
                            + " the factory's argument)");
        }
        return file;
    }

    /**
     * Closes the sockets of all these factories and logs out. Call it before a web application is unloaded: its threads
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
