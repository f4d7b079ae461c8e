package io.zitipekko.actors.controller.history.fact;

import java.util.List;

/**
 * What a change of an entity does to access.
 *
 * @param rules whom a policy lets in and no longer does. Empty unless that is the whole change
 * @param gains what new attributes, groups or a person's new state give and take
 */
public record AccessChange(List<Rule> rules, List<Gain> gains, Administration administration) {
    public static final AccessChange NONE = new AccessChange(List.of(), List.of(), Administration.UNCHANGED);

    public enum Right {
        DIAL,
        HOST,
        ASK_FOR,
        APPROVE
    }

    public enum Administration {
        UNCHANGED,
        GAINED,
        LOST
    }

    public record Rule(boolean lets, Roles who, Right right, Roles what, boolean withPostureChecks) {}

    /** @param allAtOnce whether one needs all of its attributes */
    public record Roles(Values roles, boolean allAtOnce) {}

    /** @param services only counted if there are very many */
    public record Gain(boolean gained, Right right, Values services) {}
}
