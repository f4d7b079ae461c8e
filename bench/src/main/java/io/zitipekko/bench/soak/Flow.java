package io.zitipekko.bench.soak;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.BitSet;
import java.util.function.BooleanSupplier;

/** One UDP flow to an echo server. A datagram may be lost, but not changed or repeated. Thread-safe. */
final class Flow {
    private static final int PAUSE_MILLIS = 500;
    private static final int MAX_SIZE = 1_200;

    private final long id;
    private final Route route;
    private final Judge judge;
    private final BitSet answered = new BitSet();
    private int sent;

    Flow(long id, Route route, Judge judge) {
        this.id = id;
        this.route = route;
        this.judge = judge;
    }

    static void echo(DatagramSocket socket) throws IOException {
        while (true) {
            DatagramPacket packet = new DatagramPacket(new byte[2 * MAX_SIZE], 2 * MAX_SIZE);
            socket.receive(packet);
            socket.send(packet);
        }
    }

    /** Sends a datagram after each pause without an answer, until the socket is closed. */
    void run(DatagramSocket socket, InetSocketAddress to) throws IOException {
        socket.setSoTimeout(PAUSE_MILLIS);
        while (true) {
            DatagramPacket packet = new DatagramPacket(new byte[2 * MAX_SIZE], 2 * MAX_SIZE);
            try {
                socket.receive(packet);
                check(Arrays.copyOf(packet.getData(), packet.getLength()));
            } catch (SocketTimeoutException pause) {
                send(socket, to);
            }
        }
    }

    private void send(DatagramSocket socket, InetSocketAddress to) throws IOException {
        byte[] next = next();
        try {
            socket.send(new DatagramPacket(next, next.length, to));
        } catch (SocketException refused) {
            // The tunneler's guard does so while access is revoked. If it lasts, the flow fails by not going on.
        }
    }

    synchronized byte[] next() {
        return datagram(sent++);
    }

    private byte[] datagram(int number) {
        ByteBuffer bytes =
                ByteBuffer.allocate(Integer.BYTES + 1 + number * 37 % MAX_SIZE).putInt(number);
        while (bytes.hasRemaining()) {
            bytes.put(Conversation.expected(2 * id, (long) number * MAX_SIZE + bytes.position()));
        }
        return bytes.array();
    }

    synchronized void check(byte[] answer) {
        judge.carried(this, route, Judge.NEVER);
        int number =
                answer.length < Integer.BYTES ? -1 : ByteBuffer.wrap(answer).getInt();
        if (number < 0 || number >= sent || !MessageDigest.isEqual(answer, datagram(number))) {
            judge.fault(this, "has a wrong byte in datagram " + number);
        } else if (answered.get(number)) {
            judge.fault(this, "repeated datagram " + number);
        } else {
            answered.set(number);
        }
    }

    /** Returns whether a datagram that was sent after this call has come back. */
    synchronized BooleanSupplier goesOn() {
        int before = sent;
        return () -> newestAnswer() >= before;
    }

    private synchronized int newestAnswer() {
        return answered.length() - 1;
    }

    @Override
    public String toString() {
        return "UDP flow " + id + " (" + route + ")";
    }
}
