package io.zitipekko.actors.tunneler.status;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What keeps the programs of this machine from the engine, as a front end has found it.
 *
 * @param byService by the name of the only service that each concerns
 * @param general the others, each with its remedy
 * @param passed the services that programs reach. Those without a verdict are unchecked
 * @param notices what the user may not expect, although nothing fails
 */
public record MachineProblems(
        Map<String, String> byService, List<String> general, Set<String> passed, List<String> notices) {
    public static final MachineProblems NONE = new MachineProblems(Map.of(), List.of());

    public MachineProblems {
        byService = Map.copyOf(byService);
        general = List.copyOf(general);
        passed = Set.copyOf(passed);
        notices = List.copyOf(notices);
    }

    public MachineProblems(Map<String, String> byService, List<String> general) {
        this(byService, general, Set.of(), List.of());
    }

    public boolean isEmpty() {
        return byService.isEmpty() && general.isEmpty();
    }
}
