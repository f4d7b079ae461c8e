package io.zitipekko.transport.eventloop;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

final class PekkoHooksTest {
    @Test
    void warnsOnceAboutAMissingHook() {
        Logger logger = (Logger) LoggerFactory.getLogger(PekkoHooks.class);
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.list = new CopyOnWriteArrayList<>();
        lines.start();
        logger.addAppender(lines);
        try {
            PekkoHooks.missing("only a test");
            PekkoHooks.missing("only a test");
        } finally {
            logger.detachAppender(lines);
        }

        assertThat(lines.list)
                .extracting(ILoggingEvent::toString)
                .filteredOn(line -> line.startsWith("[WARN] Pekko hook is missing: only a test"))
                .hasSize(1);
    }
}
