package io.zitipekko.bench.control;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.bench.BenchException;
import java.util.concurrent.locks.LockSupport;

/** Waits until routers have the controller's data model. Before that they cannot decide about access. */
final class RouterModels {
    private static final long POLL_NANOS = 20_000_000;
    private static final long TIMEOUT_NANOS = 180_000_000_000L;
    private static final String QUESTION =
            "{\"appRegex\":\".*\",\"requestedValues\":[\"data-model-index\",\"router-data-model-index\"]}";

    private RouterModels() {}

    /** Waits until {@code routers} routers have the controller's latest index. Returns the monotonic time. */
    static long await(ControlPlane control, int routers) {
        long until = System.nanoTime() + TIMEOUT_NANOS;
        try (ApiConnection admin = control.admin()) {
            while (true) {
                int there = upToDate(admin.answer("POST", ApiConnection.FABRIC + "inspections", QUESTION));
                if (there >= routers) {
                    return System.nanoTime();
                }
                if (System.nanoTime() > until) {
                    throw new BenchException(there + " of " + routers + " routers have the data model");
                }
                LockSupport.parkNanos(POLL_NANOS);
            }
        }
    }

    /** The controller answers both questions, so its answer to the second one is no router's. */
    static int upToDate(JsonNode answer) {
        String controller = "";
        long latest = Long.MAX_VALUE;
        for (JsonNode value : answer.path("values")) {
            if (value.path("name").asText().equals("data-model-index")) {
                controller = value.path("appId").asText();
                latest = value.path("value").path("index").asLong();
            }
        }
        int there = 0;
        for (JsonNode value : answer.path("values")) {
            if (value.path("name").asText().equals("router-data-model-index")
                    && !value.path("appId").asText().equals(controller)
                    && value.path("value").path("index").asLong() >= latest) {
                there++;
            }
        }
        return there;
    }
}
