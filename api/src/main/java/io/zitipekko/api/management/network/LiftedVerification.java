package io.zitipekko.api.management.network;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.policy.AutoVerification;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.api.entity.Shapes;
import io.zitipekko.api.entity.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The identities that lift {@code verified: auto}: all for the file's own short forms, and for other services if the plan
 * adds one. Those that only a grant allows are listed apart. Services with the same identities form a group.
 */
final class LiftedVerification {
    private record Lifters(PolicyType type, List<String> identities) {}

    private interface Source {
        List<String> lifters(AutoVerification rule, Service service, PolicyType type);
    }

    private final ModelView before;
    private final ModelView after;
    private final AutoVerification was;
    private final AutoVerification is;
    /** By identity: services with the same roles share their lists, which may be long. */
    private final Map<List<String>, Map<List<String>, Boolean>> grown = new IdentityHashMap<>();

    LiftedVerification(ModelView before, ModelView after) {
        this.before = before;
        this.after = after;
        this.was = new AutoVerification(before);
        this.is = new AutoVerification(after);
    }

    void addTo(ObjectNode report, Set<String> exposed, boolean all, TimeLimit time) {
        list(groups(AutoVerification::liftersByPolicy, exposed, time), report.putObject("lifted"), all);
        list(groups(AutoVerification::liftersByGrant, exposed, time), report.putObject("liftedByGrants"), all);
    }

    private Map<Lifters, List<String>> groups(Source source, Set<String> exposed, TimeLimit time) {
        Map<Lifters, List<String>> groups = new LinkedHashMap<>();
        List<Service> services = after.all(Services.TYPE).stream()
                .filter(service -> AutoVerification.isOn(after, service))
                .sorted(Comparator.comparing(Service::name))
                .toList();
        for (Service service : services) {
            time.check();
            for (PolicyType type : List.of(PolicyType.BIND, PolicyType.DIAL)) {
                List<String> lifters = source.lifters(is, service, type);
                if (!lifters.isEmpty()
                        && (exposed.contains(service.name()) || hasNew(source, lifters, service, type))) {
                    groups.computeIfAbsent(new Lifters(type, lifters), first -> new ArrayList<>())
                            .add(service.name());
                }
            }
        }
        return groups;
    }

    private static void list(Map<Lifters, List<String>> groups, ObjectNode effect, boolean all) {
        int most = all ? 1000 : 20;
        ArrayNode listed = effect.put(
                        "pairs",
                        groups.entrySet().stream()
                                .mapToLong(group ->
                                        (long) group.getKey().identities().size()
                                                * group.getValue().size())
                                .sum())
                .putArray("groups");
        groups.entrySet().stream().limit(most).forEach(group -> {
            List<String> identities = group.getKey().identities();
            ObjectNode out = listed.addObject()
                    .put("type", Words.of(group.getKey().type()))
                    .put("identityCount", identities.size())
                    .put("serviceCount", group.getValue().size());
            out.set("identities", Shapes.texts(identities.stream().limit(most).toList()));
            out.set(
                    "services",
                    Shapes.texts(group.getValue().stream().limit(most).toList()));
        });
    }

    private boolean hasNew(Source source, List<String> lifters, Service service, PolicyType type) {
        return before.get(Services.TYPE, service.id())
                .filter(old -> AutoVerification.isOn(before, old))
                .map(old -> grown.computeIfAbsent(lifters, first -> new IdentityHashMap<>())
                        .computeIfAbsent(
                                source.lifters(was, old, type), known -> !new HashSet<>(known).containsAll(lifters)))
                .orElse(true);
    }
}
