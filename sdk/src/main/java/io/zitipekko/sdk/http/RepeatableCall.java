package io.zitipekko.sdk.http;

import io.zitipekko.transport.text.ConnectionFailure;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import okhttp3.Call;
import okhttp3.Callback;
import okhttp3.Interceptor;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.Response;

/**
 * A call that can start again while it has no answer, if it is a GET or has not been sent. It does so by itself if the
 * server closes the TLS handshake. Thread-safe.
 */
final class RepeatableCall {
    /** A slow answer must arrive although routers come and go. */
    private static final int MOST_REPEATS = 3;

    /** The paths to several routers return one after the other. */
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final OkHttpClient client;
    private final Request request;
    private final Set<RepeatableCall> unanswered;

    // Guarded by this.
    private Call call;
    private Runnable enqueue = () -> {};
    private boolean sent;
    private int repeats;
    private long repeatedAt;

    /** @param unanswered has this call until its answer begins */
    RepeatableCall(OkHttpClient client, Request.Builder request, Set<RepeatableCall> unanswered) {
        this.client = client;
        this.request = request.tag(RepeatableCall.class, this).build();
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
                if (!retriesHandshake(attempt, failure) && settles(attempt)) {
                    callback.onFailure(attempt, failure);
                }
            }
        };
        enqueue = () -> call.enqueue(ofLast);
        unanswered.add(this);
        enqueue.run();
    }

    /** The first handshake of a JVM on a busy machine may miss the server's deadline. Later ones are much faster. */
    private synchronized boolean retriesHandshake(Call attempt, IOException failure) {
        boolean retries = attempt == call
                && !sent
                && !call.isCanceled()
                && repeats < MOST_REPEATS
                && ConnectionFailure.of(failure) == ConnectionFailure.CLOSED;
        if (retries) {
            startAgain();
        }
        return retries;
    }

    private synchronized boolean settles(Call attempt) {
        return attempt == call && unanswered.remove(this);
    }

    synchronized void repeat() {
        boolean safe = !sent || request.method().equals("GET");
        boolean due = repeats == 0 || (repeats < MOST_REPEATS && System.nanoTime() - repeatedAt > PAUSE_NANOS);
        if (safe && due && unanswered.contains(this) && !call.isCanceled()) {
            startAgain();
        }
    }

    private void startAgain() {
        repeats++;
        repeatedAt = System.nanoTime();
        call.cancel();
        call = client.newCall(request);
        enqueue.run();
    }

    synchronized void cancel() {
        call.cancel();
    }
}
