package io.zitipekko.api.history.sentence;

import io.zitipekko.actors.controller.history.fact.Value;
import io.zitipekko.actors.controller.history.fact.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** A piece of a sentence. Users' text is always a part of its own, so that a page can set it apart. */
public record Words(List<Part> parts) {
    static final Words NONE = new Words(List.of());

    /**
     * @param kind empty for our own words, or {@code text}, {@code time}, {@code name}, or the page that it links to
     * @param name the parameter of that page
     */
    public record Part(String text, String kind, String name) {}

    static Words part(String text, String kind, String name) {
        return new Words(List.of(new Part(text, kind, name)));
    }

    static Words name(String name) {
        return part(name, "name", "");
    }

    /** @param template never a user's text. Each {@code {}} takes the next value, and spare values are left out */
    static Words of(String template, Object... values) {
        List<Part> parts = new ArrayList<>();
        String[] own = template.split("\\{}", -1);
        for (int i = 0; i < own.length; i++) {
            parts.add(new Part(own[i], "", ""));
            if (i < own.length - 1) {
                parts.addAll((values[i] instanceof Words words ? words : part(values[i].toString(), "text", "")).parts);
            }
        }
        parts.removeIf(part -> part.text().isEmpty());
        return new Words(parts);
    }

    /** Appends the value in its template, unless the value is empty. */
    Words with(String template, Object value) {
        return value.equals(NONE) || value.equals("") ? this : of("{}" + template, this, value);
    }

    static Words list(List<Words> all) {
        Words list = NONE;
        for (int i = 0; i < all.size(); i++) {
            list = list.with(i == 0 ? "{}" : i < all.size() - 1 ? ", {}" : " and {}", all.get(i));
        }
        return list;
    }

    /** @param each gives the words for a value's text */
    static Words list(Values values, Function<String, Words> each) {
        return listOf(values, value -> each.apply(value.text()));
    }

    static Words listOf(Values values, Function<Value, Words> each) {
        Stream<Words> rest = values.more() == 0 ? Stream.empty() : Stream.of(of("{}", values.more() + " more"));
        return list(Stream.concat(values.listed().stream().map(each), rest).toList());
    }
}
