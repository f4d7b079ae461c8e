package io.zitipekko.bench.soak;

import io.zitipekko.bench.process.HeapMeter;
import io.zitipekko.bench.process.RunningProcess;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/**
 * Tells a leak from the ups and downs of a busy process. The first quarter of the samples is the warm-up. A resource has
 * grown if all of the last quarter exceeds all of the second by more than its allowance. Not thread-safe.
 */
final class Growth {
    static final int MIN_SAMPLES = 4;

    enum Resource {
        HEAP("KiB of live heap", 8 << 10, process -> HeapMeter.liveBytes(process) >> 10),
        RESIDENT("KiB of RSS", 96 << 10, RunningProcess::residentKib),
        THREADS("threads", 16, RunningProcess::threads),
        DESCRIPTORS("file descriptors", 24, RunningProcess::descriptors);

        private final String unit;
        final long allowance;

        @SuppressWarnings("ImmutableEnumChecker") // The functions have no state.
        private final ToLongFunction<RunningProcess> meter;

        Resource(String unit, long allowance, ToLongFunction<RunningProcess> meter) {
            this.unit = unit;
            this.allowance = allowance;
            this.meter = meter;
        }
    }

    private final Map<String, Map<Resource, List<Long>>> samples = new TreeMap<>();

    void sample(RunningProcess process) {
        for (Resource resource : Resource.values()) {
            add(process.role(), resource, resource.meter.applyAsLong(process));
        }
    }

    void add(String role, Resource resource, long value) {
        samples.computeIfAbsent(role, _ -> new EnumMap<>(Resource.class))
                .computeIfAbsent(resource, _ -> new ArrayList<>())
                .add(value);
    }

    /** Tells the judge what has grown. Returns a line for each series of samples. */
    List<String> report(Judge judge) {
        List<String> lines = new ArrayList<>();
        samples.forEach((role, resources) -> resources.forEach((resource, values) -> {
            int quarter = values.size() / MIN_SAMPLES;
            lines.add(role + ", " + resource.unit + ": " + values + (quarter == 0 ? ", too few to judge" : ""));
            if (quarter > 0) {
                long early = Collections.max(values.subList(quarter, 2 * quarter));
                long late = Collections.min(values.subList(values.size() - quarter, values.size()));
                if (late - early > resource.allowance) {
                    judge.fault(role + " grew from " + early + " to " + late, resource.unit);
                }
            }
        }));
        return lines;
    }
}
