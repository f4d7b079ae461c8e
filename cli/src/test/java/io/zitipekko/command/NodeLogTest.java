package io.zitipekko.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Tcp;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

/** The log of a node, as {@code logback.xml} sets it up. Tests have another configuration. */
@Isolated("reads all lines that Pekko writes about sockets")
final class NodeLogTest {
    @Test
    void aTakenPortAddsNoStackTracesToOurLine() throws Exception {
        LoggerContext node = new LoggerContext();
        JoranConfigurator configurator = new JoranConfigurator();
        configurator.setContext(node);
        configurator.doConfigure(Main.class.getResource("/logback.xml"));
        Logger pekko = (Logger) LoggerFactory.getLogger("org.apache.pekko.io");
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        pekko.addAppender(lines);
        pekko.setAdditive(false);
        ActorSystem system = ActorSystem.create("taken-port");

        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Tcp.get(system)
                    .bind(taken.getInetAddress().getHostAddress(), taken.getLocalPort())
                    .to(Sink.ignore())
                    .run(system);
            await().until(() -> !lines.list.isEmpty());

            assertThat(List.copyOf(lines.list))
                    .filteredOn(line -> node.getLogger(line.getLoggerName()).isEnabledFor(line.getLevel()))
                    .isEmpty();
        } finally {
            system.terminate();
            pekko.detachAppender(lines);
            pekko.setAdditive(true);
            node.stop();
        }
    }
}
