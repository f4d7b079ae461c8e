package io.zitipekko.config;

import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.parser.Parser;
import org.yaml.snakeyaml.parser.ParserImpl;

/**
 * A YAML or JSON file that is too long for a tree with positions, and is read event by event instead. Accepts what config
 * files may have, and has their error messages.
 *
 * @param text as the parser gets it, with the lines of the file
 */
public record YamlText(Path file, String text) {
    /** @throws ConfigException if the file cannot be read */
    public static YamlText read(Path file, int maxBytes) {
        String text = YamlFile.text(file, maxBytes);
        // JSON is YAML, except that it may indent with tabs.
        return new YamlText(
                file, YamlDialect.repaired(text.stripLeading().startsWith("{") ? text.replace('\t', ' ') : text));
    }

    /** @throws ConfigException if the text is not YAML */
    public <T> T parse(Function<Parser, T> reader) {
        LoaderOptions options = new LoaderOptions();
        options.setCodePointLimit(Integer.MAX_VALUE);
        try {
            return reader.apply(new ParserImpl(new BoundedYamlReader(text), options) {
                /** The reader does not notice a value of many words or lines. */
                @Override
                public Event getEvent() {
                    Event event = super.getEvent();
                    if (event instanceof ScalarEvent scalar
                            && scalar.getValue().length() > BoundedYamlReader.MAX_AHEAD) {
                        throw BoundedYamlReader.tooLong(event.getStartMark().getLine());
                    }
                    return event;
                }
            });
        } catch (YAMLException e) {
            throw YamlFile.invalid(file, text, e);
        }
    }

    /** A message about an invisible character that may be the cause of a mistake. */
    public Optional<String> oddSpace() {
        return OddSpaces.in(text);
    }
}
