package io.zitipekko.transport.eventloop;

import java.util.concurrent.Executor;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.stage.AsyncCallback;

/**
 * Calls a stage back when its stream has done all that it can do now. A stage can so gather the elements that are already there, without
 * waiting for any. An async callback alone would come too soon, because elements cross a nested stream by such callbacks too. Not thread-safe.
 */
public final class EndOfTurn {
    private final AsyncCallback<NotUsed> callback;
    private boolean awaited;

    /** @param callback must call {@link #arrived} */
    public EndOfTurn(AsyncCallback<NotUsed> callback) {
        this.callback = callback;
    }

    public void await(Materializer streams) {
        if (!awaited) {
            awaited = true;
            // The event loop runs this task on the same thread, behind the one that is running.
            Executor loop = streams.system().dispatchers().lookup(EventLoopConfigurator.DISPATCHER);
            loop.execute(() -> callback.invoke(NotUsed.getInstance()));
        }
    }

    public void arrived() {
        awaited = false;
    }

    public boolean isAwaited() {
        return awaited;
    }
}
