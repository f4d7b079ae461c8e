package io.zitipekko.bench;

import java.util.List;

/**
 * A group of figures that are measured together. To add one, implement this interface and add it to the list in
 * {@link Benches}.
 */
public interface Bench {
    /** The name on the command line. */
    String name();

    /** A description in one line. */
    String description();

    /** Whether it can only run with {@code --peer}. */
    default boolean needsPeer() {
        return false;
    }

    /** The names of the figures that this bench delivers. The report marks missing ones as failed. */
    List<String> figures(Setting setting);

    /**
     * Takes the measurements. Adds each figure to the report as soon as it is known. An exception ends only this bench.
     */
    void run(Setting setting) throws Exception;
}
