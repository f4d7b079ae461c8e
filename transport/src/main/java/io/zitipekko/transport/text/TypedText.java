package io.zitipekko.transport.text;

import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Keyboards send an accented letter as one character, or as the letter and its accent. People cannot tell the two apart. Pure. */
public final class TypedText {
    private TypedText() {}

    /** The same for both spellings. */
    public static String normalized(String text) {
        return Normalizer.normalize(text, Normalizer.Form.NFC);
    }

    /** The same for both spellings, and for capitals. */
    public static String folded(String text) {
        return normalized(text).toLowerCase(Locale.ROOT);
    }

    /** What to look up where texts are stored as they came. The text itself is first, so that each of two stored spellings stays reachable. */
    public static List<String> spellings(String text) {
        return Stream.of(text, normalized(text), Normalizer.normalize(text, Normalizer.Form.NFD))
                .distinct()
                .toList();
    }

    /** @param exactly looks up one spelling */
    public static <T> Optional<T> find(String text, Function<String, Optional<T>> exactly) {
        return exactly.apply(text)
                .or(() -> spellings(text).stream()
                        .skip(1)
                        .flatMap(spelling -> exactly.apply(spelling).stream())
                        .findFirst());
    }
}
