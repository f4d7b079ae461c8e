package io.zitipekko.bench.cluster;

import io.zitipekko.bench.Bench;
import io.zitipekko.bench.BenchException;
import io.zitipekko.bench.Setting;
import io.zitipekko.bench.report.Progress;
import io.zitipekko.bench.report.Rounds;
import io.zitipekko.transport.text.Cause;
import java.io.IOException;
import java.util.List;

/**
 * Kills, stops, freezes, cuts off and slows down controllers while changes are made, in an order that the seed decides.
 * After each fault all controllers must be equal, with every acknowledged change. After a failure the run goes on with a
 * new network, and the folder of the old one stays.
 */
public final class FaultBench implements Bench {
    private static final int MAX_FAILURES = 5;

    @Override
    public String name() {
        return "faults";
    }

    @Override
    public String description() {
        return "controllers fail during writes, and no write may be lost";
    }

    @Override
    public List<String> figures(Setting setting) {
        return List.of("faults.writable", "faults.equal");
    }

    @Override
    public void run(Setting setting) throws Exception {
        Progress progress = setting.progress();
        List<Fault> faults = Fault.sequence(setting.seed(), setting.sizes().faults());
        progress.say("faults: %d with --seed %d", faults.size(), setting.seed());
        Rounds rounds = new Rounds();
        int failures = 0;
        int next = 0;
        String first = "";
        while (next < faults.size() && failures < MAX_FAILURES) {
            try (ClusterNetwork network = new ClusterNetwork(
                            setting.launcher(),
                            setting.folder().resolve("faults-" + next),
                            setting.portBase(),
                            FaultRun.OPTIONS,
                            true);
                    Writers writers = new Writers(network)) {
                FaultRun run = new FaultRun(network, writers, progress);
                while (next < faults.size()) {
                    Fault fault = faults.get(next++);
                    String named = "fault " + next + " (" + fault + ")";
                    try {
                        FaultRun.Outcome outcome = run.run(fault);
                        progress.say(
                                "%s: writable after %.1f s, started after %.1f s, in sync after %.1f s;"
                                        + " %d changes so far",
                                named, outcome.writable(), outcome.started(), outcome.equal(), writers.acknowledged());
                        if (outcome.writable() > 0) {
                            rounds.add("faults.writable", "s", outcome.writable());
                        }
                        rounds.add("faults.equal", "s", outcome.equal());
                    } catch (BenchException | IOException e) {
                        failures++;
                        String failed = named + " of --seed " + setting.seed() + ": " + Cause.text(e);
                        first = first.isEmpty() ? failed : first;
                        progress.say("FAILED: %s", failed);
                        break;
                    }
                }
            }
        }
        if (failures > 0) {
            throw new BenchException(failures + " of " + next + " faults did harm, first " + first);
        }
        rounds.figures().forEach(setting.report()::add);
    }
}
