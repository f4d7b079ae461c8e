package io.zitipekko.bench.soak;

import io.zitipekko.bench.Bench;
import io.zitipekko.bench.BenchException;
import io.zitipekko.bench.Setting;
import io.zitipekko.bench.path.Machine;
import io.zitipekko.bench.process.Namespaces;
import io.zitipekko.bench.report.Progress;
import io.zitipekko.bench.report.Rounds;
import io.zitipekko.transport.text.Cause;
import java.io.IOException;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Lets one {@link Event} after another hit a {@link SoakNetwork} under {@link Traffic}. After each, all traffic must go
 * on. The run ends early if it does not, or when several events have done harm.
 */
public final class SoakBench implements Bench {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int REST_SECONDS = 8;
    private static final int SAMPLES = 16;
    private static final int MAX_HARMFUL = 5;
    /** Far more than searches alone send. */
    private static final int MIN_DIRECT_PACKETS = 2000;

    @Override
    public String name() {
        return "soak";
    }

    @Override
    public String description() {
        return "checksummed traffic under kills, outages and policy changes; needs namespaces, TUN devices and nft";
    }

    @Override
    public List<String> figures(Setting setting) {
        return List.of("soak.recovery", "soak.connections", "soak.checked");
    }

    @Override
    public void run(Setting setting) throws IOException, InterruptedException {
        if (!Namespaces.isInside()) {
            Namespaces.run(name(), setting);
            return;
        }
        Progress progress = setting.progress();
        Judge judge = new Judge(System::nanoTime);
        Traffic traffic = new Traffic(judge, setting.seed(), TIMEOUT);
        Growth growth = new Growth();
        Rounds rounds = new Rounds();
        List<String> harm = new ArrayList<>();
        String stage = "the start";
        progress.say(
                "soak: --seed %d, logs in %s",
                setting.seed(), setting.launcher().logs());
        try (SoakNetwork network =
                new SoakNetwork(setting.launcher(), setting.folder().resolve("network"), judge, traffic)) {
            network.start();
            boolean works = traffic.awaitRecovery();
            note(setting, stage, judge, harm);
            long length = setting.sizes().soak().toNanos();
            long began = judge.now();
            long nextSample = began;
            Iterator<Event> events = Event.sequence(setting.seed()).iterator();
            for (int number = 1; works && harm.size() < MAX_HARMFUL && judge.now() - began < length; number++) {
                Event event = events.next();
                stage = "event " + number + " (" + event + ")";
                progress.say("%tT %s", LocalTime.now(ZoneId.systemDefault()), stage);
                network.suffer(event);
                long over = judge.now();
                works = traffic.awaitRecovery();
                double seconds = (judge.now() - over) / 1e9;
                rounds.add("soak.recovery", "s", seconds);
                progress.say("  waited %.1f s for all traffic; %d connections so far", seconds, traffic.completed());
                TimeUnit.SECONDS.sleep(REST_SECONDS);
                network.requireAlive();
                if (judge.now() > nextSample) {
                    network.spared().forEach(growth::sample);
                    nextSample += length / SAMPLES;
                }
                note(setting, stage, judge, harm);
            }
            stage = "the end";
            if (works) {
                traffic.finish();
            }
            long direct = Machine.forwardedPackets();
            progress.say("%d packets took direct paths", direct);
            if (direct < MIN_DIRECT_PACKETS) {
                judge.fault("the traffic", "has hardly used a direct path");
            }
            growth.report(judge).forEach(line -> progress.say("%s", line));
            note(setting, stage, judge, harm);
        } catch (RuntimeException e) {
            judge.fault("the bench", "cannot go on: " + Cause.text(e));
            note(setting, stage, judge, harm);
        }
        if (!harm.isEmpty()) {
            throw new BenchException(harm.getFirst());
        }
        rounds.add("soak.connections", "count", (double) traffic.completed());
        rounds.add("soak.checked", "MB", traffic.bytes() / 1e6);
        rounds.figures().forEach(setting.report()::add);
    }

    private static void note(Setting setting, String stage, Judge judge, List<String> harm) {
        List<String> faults = judge.takeFaults();
        String when = stage + " of --seed " + setting.seed() + ": ";
        faults.forEach(fault -> setting.progress().say("FAILED: %s%s", when, fault));
        faults.stream().findFirst().ifPresent(first -> harm.add(when + first));
    }
}
