package io.zitipekko.actors.controller.history.fact;

import com.fasterxml.jackson.annotation.JsonFormat;
import java.util.List;
import java.util.stream.Collectors;

/** @param more how many found no room */
@JsonFormat(shape = JsonFormat.Shape.ARRAY)
public record Values(List<Value> listed, int more) {
    public static final Values NONE = new Values(List.of(), 0);

    public Values {
        listed = List.copyOf(listed);
    }

    public static Values of(Value... all) {
        return new Values(List.of(all), 0);
    }

    /** @param room for their text. The last listed one may exceed it */
    public static Values within(int room, List<Value> all) {
        int fitting = 0;
        for (int left = room; fitting < all.size() && left > 0; fitting++) {
            left -= all.get(fitting).toString().length() + 2;
        }
        return new Values(all.subList(0, fitting), all.size() - fitting);
    }

    public int count() {
        return listed.size() + more;
    }

    /** Whether this is one value with this text. */
    public boolean are(String text) {
        return count() == 1 && listed.stream().anyMatch(value -> value.text().equals(text));
    }

    /** As in a record's detail. */
    @Override
    public String toString() {
        return listed.stream().map(Value::toString).collect(Collectors.joining(", "))
                + (more > 0 ? " and " + more + " more" : "");
    }
}
