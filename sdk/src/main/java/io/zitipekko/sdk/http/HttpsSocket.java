package io.zitipekko.sdk.http;

import io.zitipekko.sdk.Internal;
import io.zitipekko.transport.text.Cause;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import okhttp3.Response;
import okhttp3.WebSocket;
import okhttp3.WebSocketListener;
import okio.ByteString;
import org.jspecify.annotations.Nullable;

/** A websocket with binary messages, opened by {@link HttpsCalls#socket}. */
@Internal
public final class HttpsSocket implements AutoCloseable {
    private final WebSocket socket;

    private HttpsSocket(WebSocket socket) {
        this.socket = socket;
    }

    /** Receives the messages of a websocket. */
    public interface Receiver {
        /** The websocket reads no further until this method returns. */
        void received(byte[] message);

        /** Called once, after the last message. */
        void ended(String reason);
    }

    /** The server answered the request with a status other than 101. */
    public static final class Refused extends IOException {
        private static final long serialVersionUID = 1;

        private final int status;

        Refused(int status) {
            super("the server refused the websocket with status " + status);
            this.status = status;
        }

        public int status() {
            return status;
        }
    }

    /** Returns false if the websocket has ended or too much waits. */
    public boolean send(byte[] message) {
        return socket.send(ByteString.of(message));
    }

    @Override
    public void close() {
        socket.cancel();
    }

    /** Passes the library's events on. */
    static final class Events extends WebSocketListener {
        final CompletableFuture<HttpsSocket> opened = new CompletableFuture<>();
        private final Receiver receiver;
        private final Consumer<IOException> failed;

        /** @param failed receives the reason why the websocket could not be opened */
        Events(Receiver receiver, Consumer<IOException> failed) {
            this.receiver = receiver;
            this.failed = failed;
        }

        @Override
        public void onOpen(WebSocket socket, Response response) {
            opened.complete(new HttpsSocket(socket));
        }

        @Override
        public void onMessage(WebSocket socket, ByteString bytes) {
            receiver.received(bytes.toByteArray());
        }

        @Override
        public void onClosing(WebSocket socket, int code, String reason) {
            socket.close(code == 1005 || code == 1006 ? 1000 : code, null);
            receiver.ended("the server closed the connection" + (reason.isEmpty() ? "" : ": " + reason));
        }

        @Override
        public void onFailure(WebSocket socket, Throwable failure, @Nullable Response response) {
            if (opened.isDone()) {
                receiver.ended("the connection was lost: " + Cause.text(failure));
            } else {
                failed.accept(
                        response != null
                                ? new Refused(response.code())
                                : failure instanceof IOException io ? io : new IOException(failure));
            }
        }
    }
}
