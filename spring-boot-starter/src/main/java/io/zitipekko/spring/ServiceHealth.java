package io.zitipekko.spring;

import io.zitipekko.sdk.host.ServiceBinding;
import io.zitipekko.sdk.socket.ZitiSockets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.springframework.core.env.Environment;

/** Up while the application is logged in and a router offers each of its services. */
record ServiceHealth(boolean up, Map<String, Object> details) {
    static final String UNREACHABLE = "the network cannot be reached";
    private static final int TIMEOUT_SECONDS = 5;

    /** Throws if the application is not logged in. */
    static ServiceHealth of(ZitiSockets sockets, Environment environment)
            throws ExecutionException, InterruptedException, TimeoutException {
        Map<String, Object> details = new LinkedHashMap<>();
        details.put(
                "identity",
                sockets.context().identityName().toCompletableFuture().get(TIMEOUT_SECONDS, TimeUnit.SECONDS));
        boolean up = true;
        for (ServiceBinding hosted : sockets.hosted()) {
            List<String> routers = hosted.routers();
            details.put("service " + hosted.service(), routers.isEmpty() ? "no router" : routers);
            up &= !routers.isEmpty();
        }
        String own = environment.getProperty("ziti.service-name");
        if (own != null
                && ServiceHosting.keepsTrying(environment)
                && details.putIfAbsent("service " + own, "not hosted yet") == null) {
            up = false;
        }
        return new ServiceHealth(up, details);
    }
}
