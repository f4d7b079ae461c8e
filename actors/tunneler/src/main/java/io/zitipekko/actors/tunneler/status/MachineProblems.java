package io.zitipekko.actors.tunneler.status;

import java.util.List;
import java.util.Map;

/**
 * What keeps the programs of this machine from the engine, as a front end has found it.
 *
 * @param byService by the name of the only service that each concerns
 * @param general the others, each with its remedy
 */
public record MachineProblems(Map<String, String> byService, List<String> general) {
    public static final MachineProblems NONE = new MachineProblems(Map.of(), List.of());

    public MachineProblems {
        byService = Map.copyOf(byService);
        general = List.copyOf(general);
    }
}
