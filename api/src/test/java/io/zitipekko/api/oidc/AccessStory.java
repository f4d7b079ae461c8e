package io.zitipekko.api.oidc;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

/** What a run did, and where the controller first differed from the model in each topic. */
final class AccessStory {
    /** Those before {@link #ANSWER} are questions, which change no state. */
    enum Topic {
        NAME_REFUSED,
        NAME_MISTAKEN,
        PLAN,
        FILE_TESTS,
        EXPLAIN,
        ANSWER,
        PEOPLE,
        DIALING,
        SSH,
        BROWSING,
        APPROVING,
        ADMINISTERING,
        VERIFICATION
    }

    private final List<String> lines = new ArrayList<>();
    /** The number of the step after which it showed. */
    final Map<Topic, Integer> differences = new EnumMap<>(Topic.class);

    private int steps;
    private boolean diverged;

    void step(String text) {
        lines.add("%4s  %s".formatted(++steps, text));
    }

    int steps() {
        return steps;
    }

    void compare(Topic topic, Object model, Object controller, Supplier<String> what) {
        if (!Objects.equals(model, controller)) {
            differs(topic, what.get() + ": expected " + model + ", but the controller has " + controller);
        }
    }

    void differs(Topic topic, String text) {
        if (differences.putIfAbsent(topic, steps) == null) {
            lines.add("      !!! " + topic + ": " + text);
        }
        diverged |= topic.compareTo(Topic.ANSWER) >= 0;
    }

    /** Whether the two states differ, so that further steps would tell nothing. */
    boolean diverged() {
        return diverged;
    }

    @Override
    public String toString() {
        return String.join("\n", lines);
    }
}
