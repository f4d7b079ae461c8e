package io.zitipekko.actors.controller.history.store;

import io.zitipekko.actors.controller.event.EntityChangeEvent;
import io.zitipekko.actors.controller.history.Action;
import io.zitipekko.actors.controller.history.Named;
import io.zitipekko.actors.controller.history.fact.AccessChange;
import io.zitipekko.actors.controller.history.fact.AccessChange.Administration;
import io.zitipekko.actors.controller.history.fact.AccessChange.Gain;
import io.zitipekko.actors.controller.history.fact.AccessChange.Right;
import io.zitipekko.actors.controller.history.fact.AccessChange.Roles;
import io.zitipekko.actors.controller.history.fact.Value;
import io.zitipekko.actors.controller.history.fact.Values;
import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Config;
import io.zitipekko.actors.model.entity.EdgeRouterPolicy;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.PostureCheck;
import io.zitipekko.actors.model.entity.RequestPolicy;
import io.zitipekko.actors.model.entity.RevokedAccount;
import io.zitipekko.actors.model.entity.RoleExpression;
import io.zitipekko.actors.model.entity.Semantic;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.entity.ServiceEdgeRouterPolicy;
import io.zitipekko.actors.model.entity.ServicePolicy;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.entity.Terminator;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.RequestPolicies;
import io.zitipekko.actors.model.type.ServicePolicies;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.people.ReservedAttributes;
import io.zitipekko.actors.model.type.people.SsoAdministrators;
import io.zitipekko.actors.model.type.people.SsoProviders;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Whose access to which services one change of the model concerns, and how to say that. */
final class Effects {
    /** Of each kind, in one record. */
    private static final int MOST = 200;

    private static final int ROOM = 300;

    /**
     * One statement of a policy.
     *
     * @param right null if it gives no service, so that it makes no sentence
     * @param terms all else that its effect depends on
     */
    private record Rule(List<String> who, List<String> what, Semantic semantic, @Nullable Right right, List<?> terms) {
        static final Rule NONE = new Rule(List.of(), List.of(), Semantic.ANY_OF, null, List.of());

        Rule with(List<String> otherWho, List<String> otherWhat) {
            return new Rule(otherWho, otherWhat, semantic, right, terms);
        }
    }

    private final AccessValues values;
    private final EntityChangeEvent change;
    private final Set<String> services = new TreeSet<>();
    private final Set<String> people = new TreeSet<>();
    private final Set<String> devices = new TreeSet<>();
    private final List<AccessChange.Rule> statements = new ArrayList<>();
    private final List<Gain> gains = new ArrayList<>();
    private Administration administration = Administration.UNCHANGED;
    private boolean isSaid = true;

    Effects(AccessValues values, EntityChangeEvent change) {
        this.values = values;
        this.change = change;
        List<Rule> was = rules(change.before());
        List<Rule> is = rules(change.after());
        for (int i = 0; i < Math.max(was.size(), is.size()); i++) {
            compare(was.isEmpty() ? Rule.NONE : was.get(i), is.isEmpty() ? Rule.NONE : is.get(i));
        }
        Entity entity = Changes.entity(change);
        if (entity instanceof Terminator terminator) {
            services.add(terminator.serviceId().value());
        }
        for (ModelView view : List.of(values.before(), values.after())) {
            if (entity instanceof Config) {
                view.findAll(Services.TYPE, Services.BY_CONFIG, entity.id())
                        .forEach(service -> services.add(service.id().value()));
            } else if (entity instanceof PostureCheck check) {
                view.policies().policiesOf(check.id()).stream()
                        .flatMap(policy -> view.policies().selectedServices(policy).stream())
                        .forEach(service -> services.add(service.value()));
            }
        }
        if (entity instanceof SsoProvider provider) {
            values.after().findAll(People.TYPE, People.BY_PROVIDER, provider.id()).stream()
                    .filter(person -> administers(values.before(), person) != administers(values.after(), person))
                    .forEach(person -> people.add(person.id().value()));
        } else if (change.after() instanceof Person person
                && administers(values.before(), person) != administers(values.after(), person)) {
            administration = administers(values.after(), person) ? Administration.GAINED : Administration.LOST;
        }
        // Jobs and enrollment keys make identities all the time. Their access was given with the rule or the key.
        if (change.after() instanceof Person
                || (change.after() instanceof Identity && Changes.isAdministrator(change.author()))) {
            compareAttributes(entity.id().value());
        }
    }

    private static boolean administers(ModelView view, Person whom) {
        return view.get(People.TYPE, whom.id())
                .flatMap(person -> SsoProviders.of(view, person)
                        .filter(provider -> SsoAdministrators.includes(view, provider, person)))
                .isPresent();
    }

    private static List<Rule> rules(@Nullable Entity entity) {
        if (entity instanceof ServicePolicy policy) {
            Right right = policy.type() == PolicyType.DIAL ? Right.DIAL : Right.HOST;
            return List.of(new Rule(
                    policy.identityRoles(),
                    policy.serviceRoles(),
                    policy.semantic(),
                    right,
                    policy.postureCheckRoles()));
        }
        if (entity instanceof RequestPolicy policy) {
            List<?> terms = List.of(policy.maxDurationSeconds());
            return List.of(
                    new Rule(policy.requesterRoles(), policy.serviceRoles(), Semantic.ANY_OF, Right.ASK_FOR, terms),
                    new Rule(policy.approverRoles(), policy.serviceRoles(), Semantic.ANY_OF, Right.APPROVE, terms));
        }
        if (entity instanceof EdgeRouterPolicy policy) {
            return List.of(
                    new Rule(policy.identityRoles(), List.of(), policy.semantic(), null, policy.edgeRouterRoles()));
        }
        return entity instanceof ServiceEdgeRouterPolicy policy
                ? List.of(new Rule(List.of(), policy.serviceRoles(), policy.semantic(), null, policy.edgeRouterRoles()))
                : List.of();
    }

    private void compare(Rule was, Rule is) {
        if (was.equals(is)) {
            return;
        }
        boolean onlyWho = was.with(is.who(), was.what()).equals(is);
        boolean onlyWhat = was.with(was.who(), is.what()).equals(is);
        services.addAll(concerned(Services.TYPE, was, is, Rule::what, onlyWhat));
        people.addAll(concerned(People.TYPE, was, is, Rule::who, onlyWho));
        for (String identity : concerned(Identities.TYPE, was, is, Rule::who, onlyWho)) {
            devices.add(identity);
            values.get(Devices.TYPE, identity)
                    .ifPresent(device -> people.add(device.personId().value()));
        }
        if (was == Rule.NONE || is == Rule.NONE) {
            say(true, is);
            say(false, was);
        } else if (onlyWho && is.semantic() == Semantic.ANY_OF) {
            say(true, is.with(Changes.without(is.who(), was.who()), is.what()));
            say(false, was.with(Changes.without(was.who(), is.who()), was.what()));
        } else {
            isSaid = false;
        }
    }

    /** @param onlyThisSide then the change means nothing to those whom the rule selects before and after */
    private Set<String> concerned(
            EntityType<?> type, Rule was, Rule is, Function<Rule, List<String>> side, boolean onlyThisSide) {
        Set<String> then = selected(values.before(), type, side.apply(was), was.semantic());
        Set<String> now = selected(values.after(), type, side.apply(is), is.semantic());
        return Stream.concat(then.stream(), now.stream())
                .filter(id -> !onlyThisSide || then.contains(id) != now.contains(id))
                .collect(Collectors.toSet());
    }

    private static Set<String> selected(ModelView view, EntityType<?> type, List<String> roles, Semantic semantic) {
        List<String> attributes = byAttribute(roles);
        Stream<String> named = type == People.TYPE
                ? Stream.empty()
                : roles.stream().skip(attributes.size()).map(role -> role.substring(1));
        Stream<? extends Entity> all = attributes.isEmpty() ? Stream.empty() : view.all(type).stream();
        return Stream.concat(
                        named,
                        all.filter(entity -> RoleExpression.selects(attributes, semantic, attributes(entity)))
                                .map(entity -> entity.id().value()))
                .collect(Collectors.toSet());
    }

    /** Roles are sorted, so these come before those with an id. */
    private static List<String> byAttribute(List<String> roles) {
        return roles.subList(0, -Collections.binarySearch(roles, "@") - 1);
    }

    private static Set<String> attributes(@Nullable Entity entity) {
        if (entity instanceof Person person) {
            return ReservedAttributes.of(person);
        }
        if (entity instanceof Service service) {
            return service.roleAttributes();
        }
        return entity instanceof Identity identity ? identity.roleAttributes() : Set.of();
    }

    private void say(boolean lets, Rule rule) {
        if (rule.right() != null && !rule.who().isEmpty() && !rule.what().isEmpty()) {
            statements.add(new AccessChange.Rule(
                    lets,
                    roles("identityRoles", rule.who(), rule),
                    rule.right(),
                    roles("serviceRoles", rule.what(), rule),
                    Changes.entity(change) instanceof ServicePolicy
                            && !rule.terms().isEmpty()));
        }
    }

    private Roles roles(String field, List<String> roles, Rule rule) {
        return new Roles(
                Values.within(ROOM, values.roles(field, roles)),
                rule.semantic() == Semantic.ALL_OF && byAttribute(roles).size() > 1);
    }

    /** Uses the same policies for both states, because a changed policy has its own record. */
    private void compareAttributes(String id) {
        Optional<Set<String>> had = counting(change.before());
        Optional<Set<String>> has = counting(change.after());
        if (had.equals(has)) {
            return;
        }
        Map<Right, Function<Set<String>, List<String>>> rights = new EnumMap<>(Right.class);
        rights.put(Right.DIAL, attributes -> reached(id, attributes, PolicyType.DIAL));
        rights.put(Right.HOST, attributes -> reached(id, attributes, PolicyType.BIND));
        rights.put(Right.ASK_FOR, attributes -> requestable(id, attributes, RequestPolicy::requesterRoles));
        rights.put(Right.APPROVE, attributes -> requestable(id, attributes, RequestPolicy::approverRoles));
        rights.forEach((right, reach) -> {
            List<String> then = had.map(reach).orElse(List.of());
            List<String> now = has.map(reach).orElse(List.of());
            gain(true, right, Changes.without(now, then));
            gain(false, right, Changes.without(then, now));
        });
    }

    /** Empty for a blocked person and for their devices, because not even {@code #all} lets them in. */
    private Optional<Set<String>> counting(@Nullable Entity entity) {
        Optional<Person> person = entity instanceof Identity device
                ? Devices.owner(values.after(), device.id())
                : Optional.ofNullable((Person) entity);
        return person.filter(Person::blocked).isPresent() ? Optional.empty() : Optional.of(attributes(entity));
    }

    private static boolean selects(List<String> roles, Semantic semantic, String id, Set<String> attributes) {
        return Collections.binarySearch(roles, "@" + id) >= 0
                || RoleExpression.selects(byAttribute(roles), semantic, attributes);
    }

    private List<String> requestable(String id, Set<String> attributes, Function<RequestPolicy, List<String>> side) {
        return values.after().all(RequestPolicies.TYPE).stream()
                .filter(policy -> selects(side.apply(policy), Semantic.ANY_OF, id, attributes))
                .flatMap(policy ->
                        selected(values.after(), Services.TYPE, policy.serviceRoles(), Semantic.ANY_OF).stream())
                .distinct()
                .toList();
    }

    private List<String> reached(String id, Set<String> attributes, PolicyType type) {
        return values.after().all(ServicePolicies.TYPE).stream()
                .filter(policy -> policy.type() == type && !ServicePolicies.isOfGrant(policy))
                .filter(policy -> selects(policy.identityRoles(), policy.semantic(), id, attributes))
                .flatMap(policy -> values.after().policies().selectedServices(policy.id()).stream())
                .map(ServiceId::value)
                .distinct()
                .toList();
    }

    private void gain(boolean gained, Right right, List<String> ids) {
        ids.stream().limit(MOST + 1L).forEach(services::add);
        if (ids.size() > MOST) {
            // Their names would cost a file with thousands of identities and services a minute.
            gains.add(new Gain(gained, right, new Values(List.of(), ids.size())));
        } else if (!ids.isEmpty()) {
            List<Value> names = ids.stream()
                    .map(id -> Changes.name(named(Services.TYPE, id).name()))
                    .sorted(Comparator.comparing(Value::toString))
                    .toList();
            gains.add(new Gain(gained, right, Values.within(ROOM, names)));
        }
    }

    AccessChange access() {
        return new AccessChange(isSaid ? statements : List.of(), gains, administration);
    }

    /** The end of the record's detail. Each part begins with a semicolon. */
    String gains() {
        StringBuilder text = new StringBuilder(
                switch (administration) {
                    case UNCHANGED -> "";
                    case GAINED -> "; is now an administrator";
                    case LOST -> "; is no longer an administrator";
                });
        if (change.before() instanceof RevokedAccount
                && change.after() == null
                && change.author().type().equals("scim")) {
            text.append("; their new person stays revoked");
        }
        for (Gain gain : gains) {
            text.append(gain.gained() ? "; may now " : "; may no longer ")
                    .append(Changes.words(gain.right()))
                    .append(' ')
                    .append(
                            gain.services().listed().isEmpty()
                                    ? gain.services().count() + " services"
                                    : gain.services());
        }
        return text.toString();
    }

    /** The summary of a change of a policy. Empty unless its rules are the whole change. */
    String sentences() {
        String policy = Changes.quoted(
                Changes.field(Changes.entity(change), Set.of("name")).orElse(""));
        return access().rules().stream()
                .map(rule -> "policy " + policy + (rule.lets() ? " lets " : " no longer lets ") + text(rule.who()) + " "
                        + Changes.words(rule.right()) + " " + text(rule.what())
                        + (rule.withPostureChecks() ? " with posture checks" : ""))
                .collect(Collectors.joining("; "));
    }

    private static String text(Roles roles) {
        return (roles.allAtOnce() ? "all of " : "") + roles.roles();
    }

    List<Named> services() {
        return named(Services.TYPE, services);
    }

    List<Named> people() {
        return named(People.TYPE, people);
    }

    List<Named> devices() {
        return named(Identities.TYPE, devices);
    }

    private List<Named> named(EntityType<?> type, Set<String> ids) {
        return ids.size() > MOST
                ? List.of(Action.MANY)
                : ids.stream().map(id -> named(type, id)).toList();
    }

    private Named named(EntityType<?> type, String id) {
        return new Named(
                id,
                values.get(type, id)
                        .flatMap(entity -> Changes.field(entity, Set.of("name")))
                        .orElse("")
                        .toString());
    }
}
