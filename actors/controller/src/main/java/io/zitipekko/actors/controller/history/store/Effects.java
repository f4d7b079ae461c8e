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
import io.zitipekko.actors.model.entity.Semantic;
import io.zitipekko.actors.model.entity.ServiceEdgeRouterPolicy;
import io.zitipekko.actors.model.entity.ServicePolicy;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.entity.Terminator;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.people.SsoAdministrators;
import io.zitipekko.actors.model.type.people.SsoProviders;
import io.zitipekko.actors.model.type.people.Subject;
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
import org.jspecify.annotations.Nullable;
import org.roaringbitmap.RoaringBitmap;

/** Whose access to which services one change of the model concerns, and how to say that. */
final class Effects {
    /** Of each kind, in one record. */
    private static final int MAX_COUNT = 200;

    private static final int ROOM = 300;

    /**
     * One statement of a policy.
     *
     * @param right null if it gives no service, so that it makes no sentence
     * @param terms all else that its effect depends on
     */
    private record Rule(
            List<String> who,
            List<String> what,
            Semantic semantic,
            @Nullable Right right,
            List<?> terms) {
        static final Rule NONE = new Rule(List.of(), List.of(), Semantic.ANY_OF, null, List.of());

        Rule with(List<String> otherWho, List<String> otherWhat) {
            return new Rule(otherWho, otherWhat, semantic, right, terms);
        }
    }

    private final AccessValues values;
    private final Selections selections;
    private final EntityChangeEvent change;
    private final Set<String> services = new TreeSet<>();
    private final Set<String> people = new TreeSet<>();
    private final Set<String> devices = new TreeSet<>();
    private final List<AccessChange.Rule> statements = new ArrayList<>();
    private final List<Gain> gains = new ArrayList<>();
    private Administration administration = Administration.UNCHANGED;
    private boolean isSaid = true;
    private boolean hasManyServices;

    Effects(AccessValues values, Selections selections, EntityChangeEvent change) {
        this.selections = selections;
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
            compareAttributes();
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
        services.addAll(selections.concerned(edit(Services.TYPE, was, is, Rule::what, onlyWhat), MAX_COUNT + 1));
        people.addAll(selections.concerned(edit(People.TYPE, was, is, Rule::who, onlyWho), MAX_COUNT + 1));
        Selections.Edit ofDevices = edit(Identities.TYPE, was, is, Rule::who, onlyWho);
        devices.addAll(selections.concerned(ofDevices, MAX_COUNT + 1));
        people.addAll(selections.owners(ofDevices, MAX_COUNT + 1));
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

    private static Selections.Edit edit(
            EntityType<?> type, Rule was, Rule is, Function<Rule, List<String>> side, boolean onlyThisSide) {
        return new Selections.Edit(
                type,
                new Selections.Side(side.apply(was), was.semantic()),
                new Selections.Side(side.apply(is), is.semantic()),
                onlyThisSide);
    }

    /** Roles are sorted, so these come before those with an id. */
    private static List<String> byAttribute(List<String> roles) {
        return roles.subList(0, -Collections.binarySearch(roles, "@") - 1);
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
    private void compareAttributes() {
        Optional<Identity> had = counting(change.before());
        Optional<Identity> has = counting(change.after());
        if (had.map(Identity::roleAttributes).equals(has.map(Identity::roleAttributes))) {
            return;
        }
        Map<Right, Function<Identity, RoaringBitmap>> rights = new EnumMap<>(Right.class);
        rights.put(Right.DIAL, identity -> selections.access().granted(identity, PolicyType.DIAL));
        rights.put(Right.HOST, identity -> selections.access().granted(identity, PolicyType.BIND));
        rights.put(Right.ASK_FOR, identity -> selections.requestable(identity, false));
        rights.put(Right.APPROVE, identity -> selections.requestable(identity, true));
        rights.forEach((right, reach) -> {
            RoaringBitmap then = had.map(reach).orElseGet(RoaringBitmap::new);
            RoaringBitmap now = has.map(reach).orElseGet(RoaringBitmap::new);
            gain(true, right, RoaringBitmap.andNot(now, then));
            gain(false, right, RoaringBitmap.andNot(then, now));
        });
    }

    /**
     * The identity, or a person's new device. Empty for a blocked person and for their devices, because not even {@code #all} lets them
     * in. What does not exist yet has no attributes.
     */
    private Optional<Identity> counting(@Nullable Entity entity) {
        if (entity instanceof Identity device) {
            boolean blocked = Devices.owner(values.after(), device.id())
                    .filter(Person::blocked)
                    .isPresent();
            return blocked ? Optional.empty() : Optional.of(device);
        }
        if (entity instanceof Person person) {
            return person.blocked() ? Optional.empty() : Optional.of(Subject.newDevice(person));
        }
        return Optional.of(
                change.after() instanceof Identity created
                        ? created.withRoleAttributes(Set.of())
                        : Subject.imagined("", Set.of()));
    }

    private void gain(boolean gained, Right right, RoaringBitmap numbers) {
        if (numbers.getCardinality() > MAX_COUNT) {
            // Their names would cost a file with thousands of identities and services a minute.
            hasManyServices = true;
            gains.add(new Gain(gained, right, new Values(List.of(), numbers.getCardinality())));
        } else if (!numbers.isEmpty()) {
            List<String> names = numbers.stream()
                    .mapToObj(selections.access().numbers()::name)
                    .toList();
            names.forEach(name -> values.after()
                    .find(Services.TYPE, Services.BY_NAME, name)
                    .ifPresent(service -> services.add(service.id().value())));
            List<Value> shown = names.stream()
                    .map(Changes::name)
                    .sorted(Comparator.comparing(Value::toString))
                    .toList();
            gains.add(new Gain(gained, right, Values.within(ROOM, shown)));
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
        return hasManyServices ? List.of(Action.MANY) : named(Services.TYPE, services);
    }

    List<Named> people() {
        return named(People.TYPE, people);
    }

    List<Named> devices() {
        return named(Identities.TYPE, devices);
    }

    private List<Named> named(EntityType<?> type, Set<String> ids) {
        return ids.size() > MAX_COUNT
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
