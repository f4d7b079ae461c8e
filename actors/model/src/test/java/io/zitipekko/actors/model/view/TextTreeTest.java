package io.zitipekko.actors.model.view;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class TextTreeTest {
    @Test
    void hasTheContentOfAMapAfterManyChanges() {
        Random random = new Random(3);
        TreeMap<String, Integer> expected = new TreeMap<>();
        TextTree<Integer> tree = TextTree.empty();
        for (int i = 0; i < 30_000; i++) {
            String key = Integer.toString(random.nextInt(2000));
            // Periods with more removals empty the tree again.
            if (random.nextInt(10) < (i / 5000 % 2 == 0 ? 7 : 2)) {
                expected.put(key, i);
                tree = tree.put(key, i);
            } else {
                expected.remove(key);
                tree = tree.remove(key);
            }
            assertThat(tree.size()).isEqualTo(expected.size());
            if (i % 500 == 0) {
                assertThat(values(tree)).isEqualTo(List.copyOf(expected.values()));
                tree.requireBalance();
            }
        }
    }

    @Test
    void keepsAnEarlierTree() {
        TextTree<Integer> before = TextTree.<Integer>empty().put("a", 1).put("b", 2);

        before.put("a", 3).remove("b");

        assertThat(values(before)).containsExactly(1, 2);
    }

    @Test
    void growsFromSortedValues() {
        List<String> keys = new ArrayList<>();
        for (int i = 100; i < 999; i++) {
            keys.add(Integer.toString(i));
            TextTree<String> tree = TextTree.ofSorted(keys, keys);
            tree.requireBalance();
            assertThat(values(tree)).isEqualTo(keys);
            assertThat(tree.get("100")).isEqualTo("100");
            assertThat(tree.get("099")).isNull();
        }
    }

    @Test
    void staysBalancedWhenSortedValuesArrive() {
        TextTree<Integer> rising = TextTree.empty();
        TextTree<Integer> falling = TextTree.empty();
        for (int i = 10_000; i < 20_000; i++) {
            rising = rising.put(Integer.toString(i), i);
            falling = falling.put(Integer.toString(30_000 - i), i);
        }

        rising.requireBalance();
        falling.requireBalance();
        assertThat(rising.size()).isEqualTo(10_000);
    }

    private static <V> List<V> values(TextTree<V> tree) {
        List<V> values = new ArrayList<>();
        tree.forEach(values::add);
        return values;
    }
}
