package io.zitipekko.transport.eventloop;

import com.typesafe.config.Config;
import java.util.concurrent.ThreadFactory;
import org.apache.pekko.dispatch.DispatcherPrerequisites;
import org.apache.pekko.dispatch.ExecutorServiceConfigurator;
import org.apache.pekko.dispatch.ExecutorServiceFactory;
import org.apache.pekko.dispatch.MonitorableThreadFactory;

/**
 * The executor of dispatcher {@code ziti.event-loop}: an event loop inside Pekko. A task submitted on a selector's
 * thread runs on that thread at once. So selector, socket, TLS and routing of a connection share one thread,
 * and no other thread has to wake up. See {@link EventLoopExecutor}. {@code reference.conf} names this class.
 */
public final class EventLoopConfigurator extends ExecutorServiceConfigurator {
    /** Id of the dispatcher for data streams: {@code ActorAttributes.dispatcher(EventLoopConfigurator.DISPATCHER)}. */
    public static final String DISPATCHER = "ziti.event-loop";

    private final EventLoopSettings settings;

    /** Called by Pekko. */
    public EventLoopConfigurator(Config config, DispatcherPrerequisites prerequisites) {
        super(config, prerequisites);
        this.settings = EventLoopSettings.of(config);
    }

    @Override
    public ExecutorServiceFactory createExecutorServiceFactory(String id, ThreadFactory threads) {
        ThreadFactory named =
                threads instanceof MonitorableThreadFactory pekko ? pekko.withName(pekko.name() + "-" + id) : threads;
        return () -> new EventLoopExecutor(named, settings);
    }
}
