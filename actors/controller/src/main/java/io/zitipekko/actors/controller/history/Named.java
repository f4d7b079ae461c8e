package io.zitipekko.actors.controller.history;

/** An entity, with the name that it had at the time of a record. Either part is empty if it is unknown. */
public record Named(String id, String name) {
    public static final Named NONE = new Named("", "");
}
