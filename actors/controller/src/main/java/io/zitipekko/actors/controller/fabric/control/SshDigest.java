package io.zitipekko.actors.controller.fabric.control;

import io.zitipekko.actors.controller.fabric.FabricContext;
import io.zitipekko.actors.controller.fabric.router.ConnectedRouter;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.policy.SshAccess;
import io.zitipekko.transport.channel.Lane;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.control.ControlContentType;
import io.zitipekko.transport.control.ControlHeader;
import io.zitipekko.transport.ssh.SshVersion;
import io.zitipekko.transport.thread.Background;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Keeps the digest of the network's SSH machines, and sends it to our routers, which pass it on to clients. The data model
 * has neither host keys nor the policies for requests. Thread-safe.
 */
public final class SshDigest {
    private static final long MIN_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long MAX_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(10);
    /** Almost any commit may change the digest. So the pauses are this much longer than its computation. */
    private static final int PAUSES_PER_WORK = 100;

    private final FabricContext state;
    private final AtomicBoolean due = new AtomicBoolean();
    private volatile Optional<SshVersion> current = Optional.empty();
    private volatile long pauseNanos = MIN_PAUSE_NANOS;

    public SshDigest(FabricContext state) {
        this.state = state;
    }

    public void start() {
        state.model().subscribe(_ -> {
            if (due.compareAndSet(false, true)) {
                state.timers().once(Duration.ofNanos(pauseNanos), this::compute);
            }
        });
        Background.THREADS.execute(this::compute);
    }

    /** It may be some seconds behind the model. Empty just after the start. */
    public Optional<String> current() {
        return current.map(SshVersion::digest);
    }

    private synchronized void compute() {
        due.set(false);
        long began = System.nanoTime();
        ModelView view = state.model().view();
        String digest = new SshAccess(view, state.now()).digest();
        long work = System.nanoTime() - began;
        pauseNanos = Math.max(MIN_PAUSE_NANOS, Math.min(MAX_PAUSE_NANOS, PAUSES_PER_WORK * work));
        if (!current().equals(Optional.of(digest))) {
            current = Optional.of(new SshVersion(digest, view.index()));
            state.routers().all().forEach(this::send);
        }
    }

    /** A router ignores a digest of an older state, so the order of these messages does not matter. */
    void send(ConnectedRouter router) {
        if (state.hasEdge(router.id()) && router.status().isOurs()) {
            current.ifPresent(version -> router.send(
                    Lane.DEFAULT,
                    Message.of(
                            ControlContentType.SSH_DIGEST,
                            Headers.builder()
                                    .uint64(ControlHeader.DATA_MODEL_INDEX, version.index())
                                    .build(),
                            version.digest())));
        }
    }
}
