package io.zitipekko.config.section;

import java.util.List;

/**
 * A part of a config file that does not do what its author probably meant. It does not stop a node, because the same file worked
 * with an earlier release. The log and {@code status} show it.
 *
 * @param keys the paths of the keys that it concerns
 * @param text quotes no value that may be a secret
 */
public record Mistake(List<String> keys, String text) {
    public Mistake {
        keys = List.copyOf(keys);
    }

    public Mistake(String key, String text) {
        this(List.of(key), text);
    }
}
