package io.zitipekko.bench.agent;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;

/** Starts a TCP server on loopback that returns single bytes, with one thread for all clients. Answers its {@code port}. */
final class EchoTask implements AgentTask {
    private static final int BACKLOG = 4_096;

    @Override
    public void run(JsonNode arguments, ObjectNode answer) throws IOException {
        Selector selector = Selector.open();
        ServerSocketChannel server =
                ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), BACKLOG);
        server.configureBlocking(false).register(selector, SelectionKey.OP_ACCEPT);
        Thread thread = new Thread(() -> serve(selector, server), "echo");
        thread.setDaemon(true);
        thread.start();
        answer.put("port", server.socket().getLocalPort());
    }

    private static void serve(Selector selector, ServerSocketChannel server) {
        ByteBuffer one = ByteBuffer.allocateDirect(1);
        try {
            while (true) {
                selector.select();
                for (SelectionKey key : selector.selectedKeys()) {
                    if (key.channel() instanceof SocketChannel client) {
                        if (!echoed(client, one)) {
                            client.close();
                        }
                    } else {
                        for (SocketChannel next = server.accept(); next != null; next = server.accept()) {
                            next.configureBlocking(false).register(selector, SelectionKey.OP_READ);
                        }
                    }
                }
                selector.selectedKeys().clear();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean echoed(SocketChannel client, ByteBuffer one) {
        try {
            return client.read(one.clear()) >= 0 && client.write(one.flip()) >= 0;
        } catch (IOException reset) {
            return false;
        }
    }
}
