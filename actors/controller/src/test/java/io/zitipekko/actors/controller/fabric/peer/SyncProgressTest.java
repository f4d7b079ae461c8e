package io.zitipekko.actors.controller.fabric.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.controller.fabric.peer.SyncProgress.State;
import org.junit.jupiter.api.Test;

class SyncProgressTest {
    private static final long START = 1_000;

    private final SyncProgress progress = new SyncProgress();

    private boolean part(long number, int part, boolean last) {
        return progress.received(new UpdateBatches.Batch().toPart(START, number, part, last, 0));
    }

    private void update(long start, long number) {
        progress.received(new UpdateBatches.Batch().toUpdate(start, number, 0));
    }

    @Test
    void allPartsInOrderCompleteASyncAlsoWithUpdatesBetweenThem() {
        assertThat(part(7, 0, false)).isFalse();
        update(START, 8);

        assertThat(part(8, 1, true)).isTrue();
        update(START, 9);
        assertThat(progress.state()).isEqualTo(State.SYNCED);
    }

    @Test
    void aMissedPartSpoilsTheSyncButNotTheNextOne() {
        part(7, 0, false);
        part(7, 2, false);

        assertThat(part(7, 3, true)).isFalse();
        assertThat(part(7, 0, true)).isTrue();
    }

    @Test
    void anUpdateThatIsMissedBetweenTwoPartsSpoilsTheSync() {
        part(7, 0, false);

        assertThat(part(8, 1, true)).isFalse();
    }

    @Test
    void aMissedUpdateNeedsAnotherSync() {
        part(7, 0, true);
        update(START, 9);

        assertThat(progress.state()).isEqualTo(State.GAP);
        assertThat(progress.request()).isEqualTo(new SyncRequest(9));
        assertThat(progress.state()).isEqualTo(State.SYNCING);
    }

    @Test
    void aRestartOfTheSenderNeedsAnotherSync() {
        part(7, 0, true);
        update(START + 1, 8);

        assertThat(progress.state()).isEqualTo(State.GAP);
    }

    @Test
    void anUpdateThatIsMissedDuringARepeatedSyncIsNoticed() {
        part(7, 0, true);
        part(7, 0, false);
        part(8, 1, true);

        assertThat(progress.state()).isEqualTo(State.GAP);
    }
}
