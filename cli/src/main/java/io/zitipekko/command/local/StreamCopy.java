package io.zitipekko.command.local;

import io.zitipekko.transport.text.Explanation;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Copies bytes between a socket and a command's streams. Each direction ends by itself. */
final class StreamCopy {
    private static final int BUFFER = 64 << 10;

    private StreamCopy() {}

    /**
     * Blocks until both directions have ended, or nobody reads the output any more.
     *
     * @param typed whether a person types the input, who should not have to end it after the server has left
     */
    static void run(Socket socket, InputStream in, PrintStream out, boolean typed) throws IOException {
        CompletableFuture<Void> sent = new CompletableFuture<>();
        Thread sender = new Thread(() -> send(in, socket, sent), "ziti-connect");
        // Nothing interrupts a read of standard input.
        sender.setDaemon(true);
        sender.start();
        byte[] buffer = new byte[BUFFER];
        InputStream received = socket.getInputStream();
        for (int count = received.read(buffer); count >= 0; count = received.read(buffer)) {
            out.write(buffer, 0, count);
            if (out.checkError()) {
                throw new IOException("standard output is closed or full");
            }
        }
        if (!typed) {
            out.close();
            try {
                sent.join();
            } catch (CompletionException e) {
                throw new IOException("not all input was sent: " + Explanation.of(e));
            }
        }
    }

    private static void send(InputStream in, Socket socket, CompletableFuture<Void> sent) {
        byte[] buffer = new byte[BUFFER];
        try {
            try {
                for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                    socket.getOutputStream().write(buffer, 0, count);
                }
            } finally {
                socket.shutdownOutput();
            }
            sent.complete(null);
        } catch (IOException e) {
            sent.completeExceptionally(e);
        }
    }
}
