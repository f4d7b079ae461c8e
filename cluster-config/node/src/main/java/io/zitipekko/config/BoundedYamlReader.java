package io.zitipekko.config;

import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.reader.StreamReader;

/** Refuses a long value or comment, because the scanner copies its buffer again and again while it looks for the end of one. */
final class BoundedYamlReader extends StreamReader {
    static final int MAX_AHEAD = 100_000;

    BoundedYamlReader(String text) {
        super(text);
    }

    @Override
    public int peek(int ahead) {
        if (ahead > MAX_AHEAD) {
            throw tooLong(getLine());
        }
        return super.peek(ahead);
    }

    /** @param line from 0 */
    static YAMLException tooLong(int line) {
        return new YAMLException(
                "line " + (line + 1) + " has a value or comment of more than " + MAX_AHEAD + " characters: shorten it");
    }
}
