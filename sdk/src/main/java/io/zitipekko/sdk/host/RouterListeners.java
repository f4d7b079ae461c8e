package io.zitipekko.sdk.host;

import io.zitipekko.sdk.auth.EdgeRouterDetail;
import io.zitipekko.sdk.auth.ServiceDetail;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The listeners of one hosted service, and the order in which further routers are tried. Not thread-safe. */
final class RouterListeners {
    private final int maxRouters;
    private final List<RouterBinding> bound = new ArrayList<>();

    /** Outdated listeners, which serve until there is another one. */
    private final List<RouterBinding> leaving = new ArrayList<>();

    /** The routers with a bind under way. */
    private final Set<String> binding = new HashSet<>();

    /** The number of each router's last failure. Routers that have not failed come first, then the oldest failures. */
    private final Map<String, Integer> lastFailures = new HashMap<>();

    /** The trusted routers of the last list. Clients without proof reach a host only there. */
    private Set<String> trusted = Set.of();

    private int failures;
    private int failuresBeforeRound;

    RouterListeners(int maxRouters) {
        this.maxRouters = maxRouters;
    }

    List<RouterBinding> bound() {
        return List.copyOf(bound);
    }

    List<String> routers() {
        return bound.stream().map(RouterBinding::router).toList();
    }

    boolean areEnough() {
        return bound.size() >= maxRouters && (trusted.isEmpty() || isAtTrustedRouter());
    }

    boolean isAtTrustedRouter() {
        return !Collections.disjoint(trusted, routers());
    }

    boolean isBinding() {
        return !binding.isEmpty();
    }

    void beginRound() {
        failuresBeforeRound = failures;
    }

    /** The next routers to bind to, with a trusted one even beyond the limit. They count as binding from now on. */
    List<EdgeRouterDetail> take(List<EdgeRouterDetail> routers, Predicate<EdgeRouterDetail> preferred) {
        trusted = routers.stream()
                .filter(EdgeRouterDetail::trusted)
                .map(EdgeRouterDetail::name)
                .collect(Collectors.toSet());
        return takeOf(routers, preferred);
    }

    private List<EdgeRouterDetail> takeOf(List<EdgeRouterDetail> routers, Predicate<EdgeRouterDetail> preferred) {
        Set<String> taken = new HashSet<>(binding);
        taken.addAll(routers());
        List<EdgeRouterDetail> free = routers.stream()
                .filter(router -> router.address().isPresent() && !taken.contains(router.name()))
                .sorted(Comparator.comparing((EdgeRouterDetail router) -> !preferred.test(router))
                        .thenComparing(router -> !router.online())
                        .thenComparing(this::lastFailure))
                .toList();
        List<EdgeRouterDetail> next =
                new ArrayList<>(free.subList(0, Math.clamp(maxRouters - taken.size(), 0, free.size())));
        if (Collections.disjoint(trusted, taken) && next.stream().noneMatch(EdgeRouterDetail::trusted)) {
            free.stream().filter(EdgeRouterDetail::trusted).findFirst().ifPresent(next::add);
        }
        next.forEach(router -> binding.add(router.name()));
        return next;
    }

    /** Like {@link #take}, but each router is tried only once in a round. */
    List<EdgeRouterDetail> takeUntried(List<EdgeRouterDetail> routers) {
        return takeOf(
                routers.stream()
                        .filter(router -> lastFailure(router) <= failuresBeforeRound)
                        .toList(),
                _ -> true);
    }

    private int lastFailure(EdgeRouterDetail router) {
        return lastFailures.getOrDefault(router.name(), 0);
    }

    void failed(EdgeRouterDetail router) {
        binding.remove(router.name());
        lastFailures.put(router.name(), ++failures);
    }

    void add(EdgeRouterDetail router, RouterBinding listener) {
        binding.remove(router.name());
        lastFailures.remove(router.name());
        bound.add(listener);
        unbindLeaving();
    }

    /** Returns whether the listener was bound. It goes on serving until another one is. */
    boolean retire(RouterBinding listener) {
        if (!bound.remove(listener)) {
            return false;
        }
        leaving.add(listener);
        lastFailures.put(listener.router(), ++failures);
        if (!bound.isEmpty()) {
            unbindLeaving();
        }
        return true;
    }

    /** Returns whether the listener was bound. */
    boolean forget(RouterBinding listener) {
        leaving.remove(listener);
        return bound.remove(listener);
    }

    /** Unbinds the listeners of an earlier service that had the same name, and of this service with other encryption. */
    void keepOnly(ServiceDetail service) {
        List<RouterBinding> outdated =
                bound.stream().filter(listener -> !listener.serves(service)).toList();
        bound.removeAll(outdated);
        outdated.forEach(RouterBinding::unbind);
    }

    void unbindAll() {
        leaving.addAll(bound);
        bound.clear();
        unbindLeaving();
    }

    private void unbindLeaving() {
        leaving.forEach(RouterBinding::unbind);
        leaving.clear();
    }
}
