package io.zitipekko.sdk.http;

import io.zitipekko.transport.retry.Backoff;
import io.zitipekko.transport.text.ConnectionFailure;
import io.zitipekko.transport.thread.Background;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import okhttp3.Call;
import okhttp3.Callback;
import okhttp3.Interceptor;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.Response;
import org.jspecify.annotations.Nullable;

/**
 * A call that can start again while it has no answer, if it is safe to repeat or has not been sent. It does so by itself if the
 * server closes a first TLS handshake, and after a pause if a busy server turns one away. Thread-safe.
 */
final class RepeatableCall {
    /** A slow answer must arrive although routers come and go. */
    private static final int MAX_REPEATS = 3;

    /** The paths to several routers return one after the other. */
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final OkHttpClient client;
    private final Request request;
    private final boolean repeatable;
    private final boolean first;
    private final Duration patience;
    private final long createdAt = System.nanoTime();
    private final Backoff pauses = new Backoff(BusyServer.HANDSHAKES);
    private final Set<RepeatableCall> unanswered;

    // Guarded by this.
    private Call call;
    /** Takes the place of {@link #call} if it gets a connection before that has an answer. */
    private @Nullable Call spare;

    private Consumer<Call> enqueue = _ -> {};
    private @Nullable IOException turnedAway;
    private boolean sent;
    private int repeats;
    private long repeatedAt;

    /**
     * @param first whether no call before it has got an answer
     * @param patience the time within which it tries a busy server again
     * @param unanswered has this call until its answer begins
     */
    RepeatableCall(
            OkHttpClient client,
            Request.Builder request,
            boolean repeatable,
            boolean first,
            Duration patience,
            Set<RepeatableCall> unanswered) {
        this.client = client;
        this.request = request.tag(RepeatableCall.class, this).build();
        this.repeatable = repeatable;
        this.first = first;
        this.patience = patience;
        this.unanswered = unanswered;
        this.call = client.newCall(this.request);
    }

    /** The client's network interceptor. It runs when there is a connection, before the request is written. */
    static Response sending(Interceptor.Chain chain) throws IOException {
        RepeatableCall own = chain.request().tag(RepeatableCall.class);
        if (own != null && !own.maySend(chain.call())) {
            throw new IOException("the call was started again");
        }
        return chain.proceed(chain.request());
    }

    private synchronized boolean maySend(Call attempt) {
        if (attempt == spare) {
            useSpare(attempt);
        }
        sent |= attempt == call;
        return attempt == call;
    }

    /** @param callback is called once, for the last attempt */
    synchronized void enqueue(Callback callback) {
        Callback ofLast = new Callback() {
            @Override
            public void onResponse(Call attempt, Response response) throws IOException {
                if (settles(attempt)) {
                    callback.onResponse(attempt, response);
                } else {
                    response.close();
                }
            }

            @Override
            public void onFailure(Call attempt, IOException failure) {
                if (!goesOn(attempt, failure) && settles(attempt)) {
                    callback.onFailure(attempt, failure);
                }
            }
        };
        enqueue = attempt -> attempt.enqueue(ofLast);
        unanswered.add(this);
        enqueue.accept(call);
    }

    /**
     * Opens another connection beside one that may be lost. A busy server answers those who are connected before it
     * finishes a handshake, so it gets the request only once.
     */
    synchronized void suspectConnection() {
        if (repeatable && repeats == 0 && spare == null && unanswered.contains(this) && !call.isCanceled()) {
            Call other = client.newCall(request);
            spare = other;
            enqueue.accept(other);
        }
    }

    private void useSpare(Call attempt) {
        call.cancel();
        call = attempt;
        spare = null;
    }

    private void cancelSpare() {
        if (spare != null) {
            spare.cancel();
            spare = null;
        }
    }

    private synchronized boolean goesOn(Call attempt, IOException failure) {
        if (attempt == spare) {
            // A server that turns a handshake away is there, and may still answer.
            ConnectionFailure kind = ConnectionFailure.of(failure);
            if (kind == ConnectionFailure.BUSY || kind == ConnectionFailure.CLOSED) {
                spare = null;
                return true;
            }
            useSpare(attempt);
            return false;
        }
        return retriesHandshake(attempt, failure) || waitsForBusyServer(attempt, failure);
    }

    private boolean waitsForBusyServer(Call attempt, IOException failure) {
        if (attempt != call || sent || call.isCanceled() || ConnectionFailure.of(failure) != ConnectionFailure.BUSY) {
            return false;
        }
        turnedAway = failure;
        Duration pause = pauses.next();
        if (pause.plusNanos(System.nanoTime() - createdAt).compareTo(patience) >= 0) {
            return false;
        }
        Background.after(pause).execute(() -> afterPause(attempt));
        return true;
    }

    private synchronized void afterPause(Call attempt) {
        if (attempt != call) {
            return;
        }
        if (call.isCanceled()) {
            unanswered.remove(this);
        } else {
            call = client.newCall(request);
            enqueue.accept(call);
        }
    }

    /** Present if a busy server is the reason why the request has not been sent. */
    synchronized Optional<IOException> turnedAway() {
        return sent ? Optional.empty() : Optional.ofNullable(turnedAway);
    }

    /**
     * The first handshake of a JVM on a busy machine may miss the server's deadline. Later ones are much faster, so a
     * server that closes one of them is full or stopping.
     */
    private boolean retriesHandshake(Call attempt, IOException failure) {
        boolean retries = attempt == call
                && first
                && !sent
                && !call.isCanceled()
                && repeats < MAX_REPEATS
                && ConnectionFailure.of(failure) == ConnectionFailure.CLOSED;
        if (retries) {
            startAgain();
        }
        return retries;
    }

    private synchronized boolean settles(Call attempt) {
        if (attempt != call) {
            return false;
        }
        cancelSpare();
        return unanswered.remove(this);
    }

    synchronized void repeat() {
        boolean safe = !sent || repeatable;
        boolean due = repeats == 0 || (repeats < MAX_REPEATS && System.nanoTime() - repeatedAt > PAUSE_NANOS);
        if (safe && due && unanswered.contains(this) && !call.isCanceled()) {
            startAgain();
        }
    }

    private void startAgain() {
        repeats++;
        repeatedAt = System.nanoTime();
        cancel();
        call = client.newCall(request);
        enqueue.accept(call);
    }

    synchronized void cancel() {
        cancelSpare();
        call.cancel();
    }
}
