package io.zitipekko.actors.tunneler.port;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** What became of the wanted ports, for the status. Only {@link ServicePorts} changes it. */
public final class PortStates {
    final Set<ServicePort> listening = ConcurrentHashMap.newKeySet();
    /** The last reason of each port that could not be opened. */
    final Map<ServicePort, String> failures = new ConcurrentHashMap<>();

    volatile WantedPorts wanted = WantedPorts.NONE;

    /** The open ports by the name of their service. */
    public Map<String, List<String>> listening() {
        return listening.stream()
                .sorted(Comparator.comparing(port -> port.bind().toString()))
                .collect(Collectors.groupingBy(
                        ServicePort::service,
                        Collectors.mapping(port -> port.bind().toString(), Collectors.toList())));
    }

    /** Why a service lacks a port, by its name. */
    public Map<String, String> problems() {
        Map<String, String> problems = new HashMap<>(wanted.problems());
        failures.forEach(
                (port, reason) -> problems.put(port.service(), "cannot listen at " + port.bind() + ": " + reason));
        return problems;
    }
}
