package io.zitipekko.transport.trace;

import io.opentelemetry.api.GlobalOpenTelemetry;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.context.Context;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.actor.setup.Setup;

/** Starts the spans of one node or application. A node gets it in the setup of its actor system. Thread-safe. */
public final class Tracer extends Setup {
    /** Records nothing, and passes on the contexts of others. */
    public static final Tracer OFF = new Tracer(OpenTelemetry::noop);

    private final Supplier<OpenTelemetry> telemetry;

    private Tracer(Supplier<OpenTelemetry> telemetry) {
        this.telemetry = telemetry;
    }

    public static Tracer of(OpenTelemetry telemetry) {
        return new Tracer(() -> telemetry);
    }

    public static Tracer ofNode(ClassicActorSystemProvider system) {
        return inSetupOf(system).orElse(OFF);
    }

    /** The first that exists: the application's own instance, that of its actor system, or the global one. */
    public static Tracer ofApplication(ClassicActorSystemProvider system, Optional<OpenTelemetry> own) {
        return own.map(Tracer::of).or(() -> inSetupOf(system)).orElseGet(Tracer::global);
    }

    private static Optional<Tracer> inSetupOf(ClassicActorSystemProvider system) {
        return system.classicSystem().settings().setup().get(Tracer.class);
    }

    /**
     * Without a global instance, {@link GlobalOpenTelemetry#get} installs one for good, and an application that registers
     * its own afterwards fails. So it is called only if the user has asked for that.
     */
    private static Tracer global() {
        if (Boolean.parseBoolean(System.getProperty(
                "otel.java.global-autoconfigure.enabled", System.getenv("OTEL_JAVA_GLOBAL_AUTOCONFIGURE_ENABLED")))) {
            return of(GlobalOpenTelemetry.get());
        }
        boolean canAsk = Arrays.stream(GlobalOpenTelemetry.class.getMethods())
                .anyMatch(method -> method.getName().equals("getOrNoop"));
        return canAsk ? new Tracer(GlobalOpenTelemetry::getOrNoop) : OFF;
    }

    /** @param parent context that came with the request; an invalid one begins a new trace */
    public Span start(String name, SpanKind kind, SpanContext parent) {
        return new Span(telemetry
                .get()
                .getTracer("ziti-pekko")
                .spanBuilder(name)
                .setSpanKind(kind)
                .setParent(Context.root().with(io.opentelemetry.api.trace.Span.wrap(parent)))
                .startSpan());
    }
}
