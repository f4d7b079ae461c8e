package io.zitipekko.actors.tunneler.health;

/**
 * Decides which turns an automatic check leaves out. A firewall that limits new connections counts the checks, and may keep
 * a block for as long as they go on. Not thread-safe.
 */
final class Pace {
    /** With turns of 30 seconds, that outlasts a firewall's window of five minutes. */
    private static final int TURNS_OF_PAUSE = 10;

    /** The first pause comes after the outage was announced, and each further one after twice as many failures. */
    private static final int FAILURES_UNTIL_PAUSE = 10;

    /** A limit that the checks alone reach allows no more than this. */
    private static final int FEW_PASSES = 10;

    /** They take a day. */
    private static final int SLOW_CHECKS = 260;

    private int toSkip;
    private int slowChecks;
    private boolean paused;
    /** The passes left in which an outage shows that the checks cause it. */
    private int onProbation;

    /** Call it once for each turn. */
    boolean skips() {
        if (toSkip == 0) {
            return false;
        }
        toSkip--;
        return true;
    }

    /** A user's connection has succeeded, so no pause is needed to end a block. */
    void reached() {
        paused = false;
        toSkip = slowChecks > 0 ? TURNS_OF_PAUSE : 0;
    }

    /**
     * @param failures in a row, with this check; 0 if it has passed
     * @return whether the checks slow down from now on, because the target came back with a pause and has soon failed again
     */
    boolean checked(int failures) {
        boolean slowsDown = failures > 1 && onProbation > 0;
        if (slowsDown) {
            onProbation = 0;
            slowChecks = SLOW_CHECKS;
        } else if (failures == 0) {
            onProbation = paused && slowChecks == 0 ? FEW_PASSES : Math.max(0, onProbation - 1);
        }
        slowChecks = Math.max(0, slowChecks - 1);
        paused = failures % FAILURES_UNTIL_PAUSE == 0 && Integer.bitCount(failures / FAILURES_UNTIL_PAUSE) == 1;
        toSkip = paused || slowChecks > 0 ? TURNS_OF_PAUSE : 0;
        return slowsDown;
    }
}
