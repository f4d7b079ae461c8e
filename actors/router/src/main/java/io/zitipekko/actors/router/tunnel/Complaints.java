package io.zitipekko.actors.router.tunnel;

import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs why configured things have no effect here, and repeats a reason only when it has changed. Not thread-safe. */
public final class Complaints {
    private static final Logger LOG = LoggerFactory.getLogger(Complaints.class);

    private Map<String, String> known = Map.of();

    /** @param reasons all reasons that hold now, by the sentence that they explain */
    public void tell(Map<String, String> reasons) {
        reasons.forEach((problem, reason) -> {
            if (!reason.equals(known.get(problem))) {
                LOG.warn("{}: {}", problem, reason);
            }
        });
        known = Map.copyOf(reasons);
    }
}
