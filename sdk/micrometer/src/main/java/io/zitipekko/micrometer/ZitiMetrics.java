package io.zitipekko.micrometer;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.core.instrument.binder.BaseUnits;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.zitipekko.sdk.NetworkAccess;
import io.zitipekko.sdk.ZitiContext;
import io.zitipekko.sdk.traffic.ServiceTraffic;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

/** The dials, connections and bytes of a context by service, and the expiry of its certificate. */
public final class ZitiMetrics implements MeterBinder {
    private final ZitiContext ziti;
    private final Tags tags;

    public ZitiMetrics(ZitiContext ziti) {
        this(ziti, Tags.empty());
    }

    /** @param tags tell the contexts apart, if several share a registry */
    public ZitiMetrics(ZitiContext ziti, Iterable<Tag> tags) {
        this.ziti = ziti;
        this.tags = Tags.of(tags);
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        TimeGauge.builder("ziti.certificate.remaining", ziti, TimeUnit.SECONDS, ZitiMetrics::secondsLeft)
                .description("Time until the identity's certificate expires")
                .tags(tags)
                .register(registry);
        NetworkAccess.traffic(ziti).forEachService(service -> bind(service, registry));
    }

    private static double secondsLeft(ZitiContext ziti) {
        return NetworkAccess.of(ziti)
                .certificateExpiry()
                .map(expiry -> (double) Duration.between(Instant.now(), expiry).toSeconds())
                .orElse(Double.NaN);
    }

    private void bind(ServiceTraffic traffic, MeterRegistry registry) {
        Tags own = tags.and("service", traffic.service()).and("side", traffic.hosted() ? "host" : "client");
        dials(traffic.opened()).tags(own.and("result", "success")).register(registry);
        if (!traffic.hosted()) {
            dials(traffic.failed()).tags(own.and("result", "failure")).register(registry);
        }
        Gauge.builder("ziti.connections", traffic.open(), AtomicLong::doubleValue)
                .description("Open connections")
                .tags(own)
                .register(registry);
        bytes(traffic.sent()).tags(own.and("direction", "sent")).register(registry);
        bytes(traffic.received()).tags(own.and("direction", "received")).register(registry);
    }

    private static FunctionCounter.Builder<LongAdder> dials(LongAdder count) {
        return FunctionCounter.builder("ziti.dials", count, LongAdder::doubleValue)
                .description("Dials that were made or accepted");
    }

    private static FunctionCounter.Builder<LongAdder> bytes(LongAdder count) {
        return FunctionCounter.builder("ziti.traffic", count, LongAdder::doubleValue)
                .description("The application's data, before encryption")
                .baseUnit(BaseUnits.BYTES);
    }
}
