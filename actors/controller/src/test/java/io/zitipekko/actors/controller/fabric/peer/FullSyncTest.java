package io.zitipekko.actors.controller.fabric.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.transport.xgress.CircuitId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FullSyncTest {
    private final List<Integer> parts = new ArrayList<>();
    private final List<String> told = new ArrayList<>();
    private boolean ended;

    private void send(UpdateBatches.Batch batch, int part, boolean last) {
        assertThat(ended).isFalse();
        parts.add(part);
        told.addAll(batch.offline);
        ended = last;
    }

    private static List<Consumer<UpdateBatches>> items(int count, int bytes) {
        return IntStream.range(0, count)
                .<Consumer<UpdateBatches>>mapToObj(
                        i -> batches -> batches.room(bytes).offline.add("r" + i))
                .toList();
    }

    @Test
    void sendsAFewPartsAndTheNextOnesWhenTheyHaveArrived() {
        FullSync answer = new FullSync(items(1000, 1000));

        answer.sendNext(0, this::send);
        assertThat(parts).containsExactly(0, 1, 2, 3);
        answer.sendNext(2, this::send);
        assertThat(parts).containsExactly(0, 1, 2, 3, 4, 5);
        for (int received = 3; !answer.ended(); received++) {
            answer.sendNext(received, this::send);
        }

        assertThat(ended).isTrue();
        assertThat(told).hasSize(1000).doesNotHaveDuplicates();
    }

    @Test
    void anAnswerWithoutNewsHasOneEmptyPart() {
        new FullSync(List.of()).sendNext(0, this::send);

        assertThat(parts).containsExactly(0);
        assertThat(ended).isTrue();
    }

    @Test
    void theCircuitsOfOneRouterAreDividedAmongAllControllers() {
        CircuitTakeover takeover = new CircuitTakeover("gone", List.of("c1", "c2"));
        Map<String, Integer> circuits = new HashMap<>();
        for (long i = 0; i < 1000; i++) {
            circuits.merge(takeover.adopterOf(new CircuitId(new UUID(i * 7919, i).toString())), 1, Integer::sum);
        }

        assertThat(circuits.values()).hasSize(2).allMatch(count -> count > 400);
    }
}
