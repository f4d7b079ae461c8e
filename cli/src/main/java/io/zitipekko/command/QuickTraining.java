package io.zitipekko.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.zitipekko.command.local.StatusScreen;
import io.zitipekko.node.agent.TunnelerClient;
import io.zitipekko.transport.system.OperatingSystem;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;

/** Runs the {@link QuickCommands} for their class archive. This thread stands in for the tunneler and a service, with few classes. */
public final class QuickTraining extends Thread {
    private final ServerSocketChannel tunneler;
    private final ServerSocket server;

    private QuickTraining(ServerSocketChannel tunneler, ServerSocket server) {
        this.tunneler = tunneler;
        this.server = server;
        setDaemon(true);
    }

    public static void main(String[] args) throws IOException {
        // The JVM does this in search of the main method. One class outside the archive would make it open the jars.
        var _ = Main.class.getMethods();
        Main.main(new String[] {"--help"});
        Main.main(new String[] {"--version"});
        // This variable decides where the socket is. It must not take the place of this user's tunneler.
        if (!OperatingSystem.isLinux() || !".".equals(System.getenv("TMPDIR"))) {
            return;
        }
        QuickCommands.nameSelectors();
        Path socket = TunnelerClient.ownSocket();
        Files.createDirectories(socket.resolveSibling(""));
        try (ServerSocketChannel tunneler = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
                ServerSocket server = new ServerSocket(0, 0, InetAddress.getByName("127.0.0.1"))) {
            tunneler.bind(UnixDomainSocketAddress.of(socket));
            new QuickTraining(tunneler, server).start();
            String port = Integer.toString(server.getLocalPort());
            Main.main(new String[] {"connect", "localhost", port});
            // The first one has closed standard output.
            System.setOut(new PrintStream(new ByteArrayOutputStream(), true, UTF_8));
            Main.main(new String[] {"connect", "proxied.ziti", port});
            // Whoever has a login would get the full command.
            var any = QuickCommands.isForTunnelerAlone();
            StatusScreen.print().orElseThrow();
        }
    }

    @Override
    public void run() {
        try {
            answer("{\"data\":{}}");
            serve();
            answer("{\"data\":{\"port\":" + server.getLocalPort() + "}}");
            serve();
            answer("0\nok\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void answer(String response) throws IOException {
        try (SocketChannel request = tunneler.accept()) {
            request.read(ByteBuffer.allocate(1024));
            request.write(ByteBuffer.wrap(response.getBytes(UTF_8)));
        }
    }

    /** Answers as a proxy, which will do for a service too. */
    private void serve() throws IOException {
        try (Socket client = server.accept()) {
            client.getOutputStream().write("HTTP/1.1 200 OK\r\n\r\nhello".getBytes(UTF_8));
            client.getInputStream().readAllBytes();
        }
    }
}
