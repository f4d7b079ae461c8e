package io.zitipekko.actors.tunneler.host;

import java.net.InetAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** The addresses of the names on which it depends whether the limits allow a terminator. Only {@link TunnelHosting} uses it. */
final class ServerNames {
    private final Consumer<String> lookUp;
    private final Map<String, List<InetAddress>> known = new HashMap<>();
    private final Set<String> awaited = new HashSet<>();
    private final Set<String> used = new HashSet<>();
    private int guesses;

    /** @param lookUp must lead to one call of {@link #found} */
    ServerNames(Consumer<String> lookUp) {
        this.lookUp = lookUp;
    }

    /** None until the first lookup has ended. */
    List<InetAddress> addresses(String name) {
        used.add(name);
        if (!known.containsKey(name)) {
            guesses++;
            ask(name);
        }
        return known.getOrDefault(name, List.of());
    }

    /** Grows whenever {@link #addresses} answers before the first lookup has ended. */
    int guesses() {
        return guesses;
    }

    /** Returns whether anything has changed. A failed lookup, which finds nothing, ends no terminator. */
    boolean found(String name, List<InetAddress> addresses) {
        awaited.remove(name);
        return addresses.isEmpty()
                ? known.putIfAbsent(name, addresses) == null
                : !addresses.equals(known.put(name, addresses));
    }

    /** Forgets the names that nobody has asked for since the last call. */
    void forgetUnused() {
        known.keySet().retainAll(used);
        used.clear();
    }

    void refresh() {
        known.keySet().forEach(this::ask);
    }

    private void ask(String name) {
        if (awaited.add(name)) {
            lookUp.accept(name);
        }
    }
}
