package io.zitipekko.actors.tunneler.status;

import io.zitipekko.transport.logging.LogLine;
import org.slf4j.Logger;

/** The log lines of one change. It may concern thousands of services, so all but the first are debug lines. */
public final class ChangeLog implements AutoCloseable {
    private static final int MAX_LINES = 20;

    private final Logger log;
    private int infos;
    private int warnings;

    public ChangeLog(Logger log) {
        this.log = log;
    }

    public LogLine info() {
        return ++infos > MAX_LINES ? LogLine.debug(log) : LogLine.info(log);
    }

    public void warn(String text) {
        (++warnings > MAX_LINES ? LogLine.debug(log) : LogLine.warn(log)).log("{}", text);
    }

    /** Tells how many lines were left out. */
    @Override
    public void close() {
        if (infos > MAX_LINES) {
            log.info("and {} more changes of services (ZITI_PEKKO_LOG=DEBUG lists them)", infos - MAX_LINES);
        }
        if (warnings > MAX_LINES) {
            log.warn("and {} more services with a problem (ZITI_PEKKO_LOG=DEBUG lists them)", warnings - MAX_LINES);
        }
    }
}
