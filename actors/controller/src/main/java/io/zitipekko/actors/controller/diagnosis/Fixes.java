package io.zitipekko.actors.controller.diagnosis;

import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.EdgeRouter;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.PostureCheck;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.entity.ServicePolicy;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.type.EdgeRouterPolicies;
import io.zitipekko.actors.model.type.EdgeRouters;
import io.zitipekko.actors.model.type.ExposedParts;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.PostureChecks;
import io.zitipekko.actors.model.type.ServiceEdgeRouterPolicies;
import io.zitipekko.actors.model.type.ServicePolicies;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.actors.model.type.people.Selection;
import io.zitipekko.actors.model.type.people.Subject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the commands that fix faults. Each one changes as little as it can, and is safe to paste into a shell. */
public record Fixes(ModelView view) {

    private static final Pattern BARE = Pattern.compile("[A-Za-z0-9_@./:-][A-Za-z0-9_@./:,=-]*");

    /** Commands split roles at commas, mind quotes and strip spaces. Terminals may garble all but printable ASCII. */
    private static final Pattern USABLE = Pattern.compile("(?![- ]|id:|name:)[ -~&&[^,\"\\\\]]+(?<! )");

    private static final int MAX_STEM_LENGTH = 60;

    public static String line(String... words) {
        return line(List.of(words));
    }

    static String line(List<String> words) {
        return words.stream()
                .map(word -> BARE.matcher(word).matches() ? word : "'" + word.replace("'", "'\\''") + "'")
                .collect(Collectors.joining(" "));
    }

    /** The name if a command finds exactly this entity by it, otherwise the id. */
    String ref(EntityType<?> type, EntityId id, String name) {
        boolean othersId = !name.equals(id.value())
                && EntityId.isPossible(name)
                && view.get(type, type.idOf().apply(name)).isPresent();
        return USABLE.matcher(name).matches() && !othersId ? name : "id:" + id.value();
    }

    String ref(Identity identity) {
        return ref(Identities.TYPE, identity.id(), identity.name());
    }

    /** The role by which a new policy selects the identity. For a device it is the person, who may replace the device. */
    private String role(Identity identity) {
        if (identity.id().equals(Subject.IMAGINED)) {
            return "#" + Selection.of(view, identity.name()).orElseThrow().attribute();
        }
        return Devices.owner(view, identity.id())
                .map(person -> "#" + new Selection.OfPerson(person).attribute())
                .orElseGet(() -> "@" + ref(identity));
    }

    String ref(Service service) {
        return ref(Services.TYPE, service.id(), service.name());
    }

    String ref(EdgeRouter router) {
        return ref(EdgeRouters.TYPE, router.id(), router.name());
    }

    /** A name for a file or a new entity. */
    static String stem(String... parts) {
        String stem = String.join("-", parts).replaceAll("[^A-Za-z0-9_.]+", "-").replaceAll("^[-.]+|-$", "");
        return stem.isEmpty() ? "unnamed" : stem.substring(0, Math.min(stem.length(), MAX_STEM_LENGTH));
    }

    <E extends Entity> String unusedName(EntityType<E> type, EntityType.Key<E> byName, String... parts) {
        String name = stem(parts);
        for (int i = 2; view.find(type, byName, name).isPresent(); i++) {
            name = stem(parts) + "-" + i;
        }
        return name;
    }

    /**
     * Lets one more identity dial or host the service, under the posture checks that others must pass. One passing policy is
     * enough, so a policy without them would exempt the identity.
     *
     * @param identity empty prints a placeholder
     */
    Step allow(Step fault, String advice, PolicyType type, Optional<Identity> identity, Service service) {
        List<ServicePolicy> present = view.policies().policiesOf(service.id()).stream()
                .flatMap(id -> view.get(ServicePolicies.TYPE, id).stream())
                .filter(policy -> policy.type() == type)
                .sorted(Comparator.comparing(ServicePolicy::name))
                .toList();
        Optional<ServicePolicy> strictest = present.stream()
                .max(Comparator.comparing(policy -> checks(policy).size()));
        List<PostureCheck> checks = strictest.map(this::checks).orElse(List.of());
        if (!checks.isEmpty() && identity.filter(PolicySteps::isRouter).isPresent()) {
            return fault.fix("The service requires posture checks, which a router cannot pass. Use another identity.");
        }
        return present.stream()
                .filter(policy -> isExposed(policy, service) && checks(policy).containsAll(checks))
                .findAny()
                .flatMap(policy -> expose(policy, identity, service))
                .map(command -> fault.fix(advice, Remedy.changeService(service.name()), command))
                .orElseGet(() -> fault.fix(advice, create(type, identity, service, checks)));
    }

    private List<PostureCheck> checks(ServicePolicy policy) {
        return view.policies().selectedPostureChecks(policy.id()).stream()
                .flatMap(id -> view.get(PostureChecks.TYPE, id).stream())
                .sorted(Comparator.comparing(PostureCheck::name))
                .toList();
    }

    private static boolean isExposed(ServicePolicy policy, Service service) {
        return service.name().equals(policy.meta().tags().get(Services.EXPOSED_TAG))
                && policy.name()
                        .equals(service.name()
                                + (policy.type() == PolicyType.DIAL ? ExposedParts.DIAL : ExposedParts.BIND));
    }

    /** The present list and the identity. Empty if a name would not arrive as it is. */
    private Optional<String> expose(ServicePolicy policy, Optional<Identity> identity, Service service) {
        String added = identity.map(this::role)
                .filter(role -> role.startsWith("#"))
                .orElseGet(() -> "@" + identity.map(Identity::name).orElse("HOST"));
        List<String> names = Stream.concat(
                        policy.identityRoles().stream()
                                .map(role -> role.startsWith("@")
                                        ? "@"
                                                + view.get(Identities.TYPE, new IdentityId(role.substring(1)))
                                                        .map(Identity::name)
                                                        .orElse(role.substring(1))
                                        : role),
                        Stream.of(added))
                .map(role -> Selection.written(view, role).replaceFirst("^@(?![@#]|group:|person:)", ""))
                .toList();
        return Stream.concat(names.stream(), Stream.of(service.name())).allMatch(USABLE.asMatchPredicate())
                ? Optional.of(line(
                        "expose",
                        service.name(),
                        policy.type() == PolicyType.DIAL ? "--allow" : "--on",
                        String.join(",", names)))
                : Optional.empty();
    }

    private String create(PolicyType type, Optional<Identity> identity, Service service, List<PostureCheck> checks) {
        String word = type == PolicyType.DIAL ? "Dial" : "Bind";
        String name = unusedName(
                ServicePolicies.TYPE,
                ServicePolicies.BY_NAME,
                identity.map(Identity::name).orElse(""),
                service.name(),
                word.toLowerCase(Locale.ROOT));
        List<String> words = new ArrayList<>(List.of("edge", "create", "service-policy", name, word));
        words.addAll(List.of("--identity-roles", identity.map(this::role).orElse("@HOST")));
        words.addAll(List.of("--service-roles", "@" + ref(service)));
        if (!checks.isEmpty()) {
            words.add("--posture-check-roles");
            words.add(checks.stream()
                    .map(check -> "@" + ref(PostureChecks.TYPE, check.id(), check.name()))
                    .collect(Collectors.joining(",")));
        }
        return line(words);
    }

    /** The missing router policies by which the identity reaches the service over this router. */
    String[] open(Identity identity, Service service, EdgeRouter router) {
        List<String> commands = new ArrayList<>();
        if (!view.policies().routers(identity.id()).contains(router.id())) {
            String name =
                    unusedName(EdgeRouterPolicies.TYPE, EdgeRouterPolicies.BY_NAME, identity.name(), router.name());
            commands.add(routerPolicy("edge-router-policy", name, "--identity-roles", role(identity), router));
        }
        if (!view.policies().routers(service.id()).contains(router.id())) {
            String name = unusedName(
                    ServiceEdgeRouterPolicies.TYPE, ServiceEdgeRouterPolicies.BY_NAME, service.name(), router.name());
            commands.add(
                    routerPolicy("service-edge-router-policy", name, "--service-roles", "@" + ref(service), router));
        }
        return commands.toArray(String[]::new);
    }

    private String routerPolicy(String kind, String name, String option, String role, EdgeRouter router) {
        return line("edge", "create", kind, name, option, role, "--edge-router-roles", "@" + ref(router));
    }

    String enable(Identity identity) {
        return line("edge", "update", "identity", ref(identity), "--disabled=false");
    }

    String update(EdgeRouter router, String option) {
        return line("edge", "update", router.transit() ? "transit-router" : "edge-router", ref(router), option);
    }

    /** Why a router that is not online cannot be used, with the fix. */
    Step revive(Step.Kind kind, String consequence, EdgeRouter router) {
        String text = consequence + ": router " + Names.quoted(router.name());
        if (router.disabled()) {
            return kind.failed(text + " is disabled")
                    .fix("If it should carry traffic again, enable it:", update(router, "--disabled=false"));
        }
        if (router.fingerprint() == null) {
            String token = stem(router.name()) + ".jwt";
            return kind.failed(text + " is not enrolled")
                    .fix(
                            "Create a token, then enroll and start the router on its machine:",
                            line("edge", "re-enroll", "edge-router", ref(router), "-o", token),
                            line("router", "enroll", "CONFIG_FILE", "--jwt", token),
                            line("router", "run", "CONFIG_FILE"));
        }
        return kind.failed(text + " is offline")
                .fix("Start it on its machine. If it is running, read its log.", line("router", "run", "CONFIG_FILE"));
    }
}
