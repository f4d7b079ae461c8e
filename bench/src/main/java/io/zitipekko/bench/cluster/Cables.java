package io.zitipekko.bench.cluster;

import io.zitipekko.bench.BenchException;
import io.zitipekko.transport.text.Cause;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;

/**
 * The connections between controllers, each of which can be cut or slowed down. A controller's address for the others
 * leads here, and from here to its real port. Its own connections come from a loopback address of its own, which tells
 * who calls. Thread-safe.
 */
final class Cables implements AutoCloseable {
    private static final int BACKLOG = 50;
    private static final int FIRST_ADDRESS = 11;

    private final Cable[][] cables;
    private final List<ServerSocket> doors = new ArrayList<>();

    /**
     * @param addresses ports by which the controllers know each other
     * @param ports ports on which they listen
     */
    Cables(List<Integer> addresses, List<Integer> ports) {
        int controllers = ports.size();
        cables = new Cable[controllers][controllers];
        for (int from = 0; from < controllers; from++) {
            for (int to = 0; to < controllers; to++) {
                cables[from][to] = new Cable();
            }
        }
        try {
            for (int to = 0; to < controllers; to++) {
                ServerSocket door = new ServerSocket(addresses.get(to), BACKLOG, InetAddress.getLoopbackAddress());
                doors.add(door);
                int target = to;
                int port = ports.get(to);
                Cable.thread(() -> accept(door, target, port));
            }
        } catch (IOException e) {
            close();
            throw new BenchException("cannot connect the controllers: " + Cause.text(e), e);
        }
    }

    /** JVM options of a controller whose connections go through here. */
    static String options(int controller, int port) {
        return "-Dpekko.remote.artery.bind.port=" + port
                + " -Dpekko.remote.artery.advanced.tcp.outbound-client-hostname=127.0.0."
                + (FIRST_ADDRESS + controller);
    }

    private void accept(ServerSocket door, int to, int port) {
        while (!door.isClosed()) {
            try {
                Socket caller = door.accept();
                try {
                    Socket called = new Socket(InetAddress.getLoopbackAddress(), port);
                    caller.setTcpNoDelay(true);
                    called.setTcpNoDelay(true);
                    int from = caller.getInetAddress().getAddress()[3] - FIRST_ADDRESS;
                    cables[Math.floorMod(from, cables.length)][to].join(caller, called);
                } catch (IOException notRunning) {
                    Cable.close(caller);
                }
            } catch (IOException closed) {
                // The loop ends when this is the end of the network.
            }
        }
    }

    /** Cuts a controller off from all others, or joins it again. */
    void cut(int controller, boolean now) {
        for (int other = 0; other < cables.length; other++) {
            cables[controller][other].cut(now);
            cables[other][controller].cut(now);
        }
    }

    /** Delays all that a controller sends to others and receives from them. */
    void delay(int controller, long millis) {
        for (int other = 0; other < cables.length; other++) {
            cables[controller][other].delay(millis);
            cables[other][controller].delay(millis);
        }
    }

    @Override
    public void close() {
        for (ServerSocket door : doors) {
            try {
                door.close();
            } catch (IOException e) {
                throw new BenchException("cannot close a port: " + Cause.text(e), e);
            }
        }
    }
}
