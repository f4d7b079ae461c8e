package io.zitipekko.actors.tunneler.resolver;

import io.zitipekko.actors.tunneler.dns.PoolRange;
import io.zitipekko.actors.tunneler.dns.Upstream;
import io.zitipekko.actors.tunneler.dns.WantedNames;
import io.zitipekko.transport.address.AddressText;
import io.zitipekko.transport.retry.Backoff;
import io.zitipekko.transport.retry.LogOnce;
import io.zitipekko.transport.text.Explanation;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.pekko.Done;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps our name server registered with the system's resolver, by the first method that works, and checks the result.
 * It is no actor because all its work blocks; it has two threads, so that a slow check delays no change. Thread-safe.
 */
public final class SystemResolver implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SystemResolver.class);

    private static final Duration BETWEEN_CHECKS = Duration.ofSeconds(30);

    public enum Method {
        SYSTEMD_RESOLVED("systemd-resolved"),
        RESOLVCONF("resolvconf"),
        FILE("/etc/resolv.conf"),
        INTERCEPTION("interception of port 53");

        private final String text;

        Method(String text) {
            this.text = text;
        }

        @Override
        public String toString() {
            return text;
        }
    }

    /** Whether the system asks us. */
    public enum Check {
        PENDING,
        PASSED,
        FAILED
    }

    /**
     * @param server where our name server listens already
     * @param methods tried in this order; none if the user configures the system
     * @param exclusive whether {@link Method#FILE} disables the other name servers even without musl, as for a sidecar
     * @param interception gets the machine's name servers whenever they change, and none at the end. It must lead
     *     queries for them to our name server. Empty if that is impossible
     */
    public record Settings(
            InetSocketAddress server,
            PoolRange pool,
            List<Method> methods,
            boolean exclusive,
            Optional<Consumer<List<InetSocketAddress>>> interception) {}

    /**
     * @param method empty if none is in place
     * @param advice what is wrong and what to do, one line each
     */
    public record Status(Optional<Method> method, Check check, List<String> advice) {}

    private final Machine machine;
    private final Settings settings;
    private final BooleanSupplier lookUp;
    private final InstantSource clock;
    private final ScheduledExecutorService threads = new ScheduledThreadPoolExecutor(
            2,
            task -> {
                Thread thread = new Thread(task, "ziti.system-resolver");
                thread.setDaemon(true);
                return thread;
            },
            new ThreadPoolExecutor.DiscardPolicy());
    private final Backoff retries = new Backoff(Backoff.Policy.doubling(Duration.ofSeconds(1), Duration.ofMinutes(1)));
    private final LogOnce warnings = new LogOnce();
    private final CompletableFuture<Done> checked = new CompletableFuture<>();

    /** Whether it still waits for the first name. */
    private volatile boolean idle;

    private volatile WantedNames names = WantedNames.NONE;
    private volatile Status status = new Status(Optional.empty(), Check.PENDING, List.of());

    // Guarded by this.
    private @Nullable Registration registration;
    private @Nullable Method method;
    private final List<String> failures = new ArrayList<>();
    private Instant nextAttempt = Instant.MIN;
    private Instant nextCheck = Instant.MAX;
    private long changes;
    private boolean doubted;
    private boolean closed;

    SystemResolver(Machine machine, Settings settings, BooleanSupplier lookUp, InstantSource clock) {
        this.machine = machine;
        this.settings = settings;
        this.lookUp = lookUp;
        this.clock = clock;
    }

    /**
     * Returns at once. It removes what an earlier tunneler has left, and registers when it gets its first name. What goes
     * wrong is logged, shown in the {@link #status}, and tried again.
     */
    public static SystemResolver start(Settings settings) {
        SystemResolver resolver = new SystemResolver(
                Machine.THIS,
                settings,
                () -> NameCheck.systemAnswers(settings.pool().own()),
                InstantSource.system());
        resolver.idle = true;
        resolver.threads.execute(resolver::sweepIfIdle);
        resolver.repeat(resolver::keep, 1_000);
        resolver.repeat(resolver::check, 250);
        return resolver;
    }

    /** Call it after {@code AddressPool.want}, so that flushed caches fill with the new answers. Returns at once. */
    public void update(WantedNames wanted) {
        names = wanted;
        if (!wanted.isEmpty()) {
            idle = false;
        }
        threads.execute(this::keep);
    }

    public Status status() {
        return status;
    }

    /** Completes after the first check, whatever its result. */
    public CompletionStage<Done> checked() {
        return checked.minimalCompletionStage();
    }

    /** Restores the system's resolver. Blocks. Call it before the name server stops. */
    @Override
    public synchronized void close() {
        closed = true;
        threads.shutdown();
        unregister();
    }

    private void repeat(Runnable task, long millis) {
        Runnable logged = () -> {
            try {
                task.run();
            } catch (RuntimeException e) {
                // The executor would drop the task without a word.
                warnings.log(text -> LOG.error(text, e), "cannot maintain the system's resolver");
            }
        };
        var unused = threads.scheduleWithFixedDelay(logged, 0, millis, TimeUnit.MILLISECONDS);
    }

    synchronized void keep() {
        if (closed || idle) {
            return;
        }
        if (registration != null) {
            keep(registration);
        } else if (!clock.instant().isBefore(nextAttempt)) {
            register();
            nextAttempt = clock.instant().plus(retries.next());
            changed();
        }
    }

    private void keep(Registration current) {
        try {
            // A repair after a failed check waits for the next regular one, or the two would chase each other.
            if (current.keep(names) && !doubted) {
                changed();
            }
            doubted = false;
        } catch (IOException e) {
            failures.add(method + ": " + Explanation.of(e));
            unregister();
            changed();
        }
    }

    private void changed() {
        changes++;
        nextCheck = Instant.MIN;
    }

    private synchronized void sweepIfIdle() {
        if (idle) {
            sweep();
        }
    }

    private void sweep() {
        try {
            if (!settings.methods().isEmpty()) {
                EditedFile.sweep(machine);
                ResolvconfRecord.sweep(machine);
            }
        } catch (IOException e) {
            warnings.log(LOG::warn, "cannot remove the name server of an earlier tunneler: " + Explanation.of(e));
        }
    }

    private void register() {
        failures.clear();
        sweep();
        for (Method next : settings.methods()) {
            try {
                Registration opened = open(next);
                if (opened != null) {
                    registration = opened;
                    method = next;
                    opened.keep(names);
                    return;
                }
            } catch (IOException e) {
                failures.add(next + ": " + Explanation.of(e));
                unregister();
            }
        }
    }

    /** Null if the system does not use this method. */
    private @Nullable Registration open(Method wanted) throws IOException {
        return switch (wanted) {
            case SYSTEMD_RESOLVED ->
                ResolvedLink.isInUse(machine) ? new ResolvedLink(machine, settings.server(), settings.pool()) : null;
            case RESOLVCONF -> ResolvconfRecord.isInUse(machine) ? new ResolvconfRecord(machine, atPort53()) : null;
            case FILE -> new EditedFile(machine, atPort53(), settings.exclusive());
            case INTERCEPTION ->
                settings.interception().map(InterceptedServers::new).orElse(null);
        };
    }

    private InetAddress atPort53() throws IOException {
        if (settings.server().getPort() != 53) {
            throw new IOException(
                    "it needs a name server at port 53, but ours is at " + AddressText.of(settings.server()));
        }
        return settings.server().getAddress();
    }

    private void unregister() {
        try {
            if (registration != null) {
                registration.close();
            }
        } catch (IOException e) {
            LOG.warn("cannot remove our name server from {}: {}", method, Explanation.of(e));
        }
        registration = null;
        method = null;
    }

    void check() {
        long before;
        synchronized (this) {
            if (closed || clock.instant().isBefore(nextCheck)) {
                return;
            }
            before = changes;
        }
        boolean passed = lookUp.getAsBoolean();
        List<String> obstacles = NameCheck.obstacles(machine, names);
        synchronized (this) {
            if (!closed && (passed || changes == before)) {
                publish(passed, obstacles);
                nextCheck = changes == before ? clock.instant().plus(BETWEEN_CHECKS) : Instant.MIN;
            }
        }
    }

    private void publish(boolean passed, List<String> obstacles) {
        List<String> advice = new ArrayList<>(obstacles);
        if (passed) {
            retries.reset();
        } else {
            failures.forEach(failure -> advice.add("cannot use " + failure));
            advice.add("the system does not ask our name server, so programs cannot reach services by name: make "
                    + AddressText.of(settings.server()) + " its first name server");
            if (registration != null) {
                registration.doubt();
                doubted = true;
            }
        }
        Status next =
                new Status(Optional.ofNullable(method), passed ? Check.PASSED : Check.FAILED, List.copyOf(advice));
        if (!next.equals(status)) {
            if (passed) {
                LOG.info("the system asks our name server{}", method == null ? "" : ", through " + method);
            }
            advice.forEach(LOG::warn);
            status = next;
        }
        checked.complete(Done.done());
    }

    /** For a user who may change neither the resolver nor its file. */
    private final class InterceptedServers implements Registration {
        private final Consumer<List<InetSocketAddress>> interception;
        private final MachineNameServers servers = new MachineNameServers(machine, clock);
        private List<InetSocketAddress> intercepted = List.of();

        InterceptedServers(Consumer<List<InetSocketAddress>> interception) {
            this.interception = interception;
        }

        @Override
        public boolean keep(WantedNames wanted) {
            return intercept(servers.get().stream().map(Upstream::address).toList());
        }

        @Override
        public void close() {
            intercept(List.of());
        }

        private boolean intercept(List<InetSocketAddress> now) {
            boolean changed = !now.equals(intercepted);
            if (changed) {
                interception.accept(now);
                intercepted = now;
            }
            return changed;
        }
    }
}
