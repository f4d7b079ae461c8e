package io.zitipekko.netty;

import io.netty.channel.Channel;
import io.netty.util.concurrent.SingleThreadEventExecutor;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Ties a channel to its event loop. No selector knows these channels, so the loop would not close them when it shuts down. */
final class LoopBinding {
    private static final Logger LOG = LoggerFactory.getLogger(LoopBinding.class);

    private final Channel channel;
    private final Runnable close;

    LoopBinding(Channel channel) {
        this.channel = channel;
        this.close = () -> channel.unsafe().close(channel.unsafe().voidPromise());
    }

    void register() {
        if (channel.eventLoop() instanceof SingleThreadEventExecutor loop) {
            loop.addShutdownHook(close);
        }
    }

    void deregister() {
        if (channel.eventLoop() instanceof SingleThreadEventExecutor loop) {
            loop.removeShutdownHook(close);
        }
    }

    /** For the SDK's threads, which a loop that has ended must not fail. Returns false in that case. */
    boolean execute(Runnable task) {
        try {
            channel.eventLoop().execute(task);
            return true;
        } catch (RejectedExecutionException e) {
            LOG.debug("the event loop of {} has ended, and has closed it", channel, e);
            return false;
        }
    }
}
