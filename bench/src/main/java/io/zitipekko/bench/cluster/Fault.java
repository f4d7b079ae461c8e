package io.zitipekko.bench.cluster;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;

/**
 * One fault.
 *
 * @param behind whether the others write a snapshot and delete the log before it meanwhile, so that the controller hit
 *     cannot continue from the log. If all are hit, this happens just before
 * @param millis how long it lasts at least
 */
record Fault(Kind kind, Victim victim, boolean behind, int millis) {
    private static final int MIN_LENGTH = 200;
    private static final int MAX_LENGTH = 6_000;

    enum Kind {
        /** SIGKILL, and a new start. */
        KILL,
        /** SIGTERM, and a new start. */
        STOP,
        /** SIGSTOP and SIGCONT. */
        FREEZE,
        /** Nothing passes between the controller and the others. */
        CUT,
        /** All that passes takes 300 ms more. */
        DELAY
    }

    enum Victim {
        LEADER,
        FOLLOWER,
        ALL
    }

    /** The same seed gives the same faults. Each kind hits each victim once before any repeats. */
    static List<Fault> sequence(long seed, int count) {
        Random random = new Random(seed);
        List<Fault> faults = new ArrayList<>();
        while (faults.size() < count) {
            List<Fault> deck = new ArrayList<>();
            for (Kind kind : Kind.values()) {
                for (Victim victim : Victim.values()) {
                    for (boolean behind : new boolean[] {false, true}) {
                        deck.add(new Fault(kind, victim, behind, MIN_LENGTH + random.nextInt(MAX_LENGTH - MIN_LENGTH)));
                    }
                }
            }
            Collections.shuffle(deck, random);
            faults.addAll(deck.subList(0, Math.min(deck.size(), count - faults.size())));
        }
        return faults;
    }

    /** Whether the processes end, and start anew. */
    boolean ends() {
        return kind == Kind.KILL || kind == Kind.STOP;
    }

    @Override
    public String toString() {
        return (kind + " " + victim + (behind ? " with a snapshot" : "")).toLowerCase(Locale.ROOT) + ", " + millis
                + " ms";
    }
}
