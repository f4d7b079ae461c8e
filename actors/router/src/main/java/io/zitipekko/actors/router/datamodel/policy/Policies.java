package io.zitipekko.actors.router.datamodel.policy;

import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.router.datamodel.Roster;
import io.zitipekko.transport.control.proto.edge.DataState;
import io.zitipekko.transport.control.proto.edge.DataState.ServicePolicy;
import java.util.Objects;

/**
 * The service policies with their members. Immutable.
 *
 * @param all by id; a policy may have members before it arrives itself, and grants nothing until then
 * @param dialing numbers of the policies that allow dialing
 * @param binding numbers of the policies that allow binding
 * @param guarded numbers of the policies that require posture checks
 * @param grants the policies that end at a set time
 */
public record Policies(
        Roster<ServicePolicy> all,
        Memberships identities,
        Memberships services,
        Memberships postureChecks,
        PolicyNumbers dialing,
        PolicyNumbers binding,
        PolicyNumbers guarded,
        Grants grants) {

    /** An expired one keeps its members, because an extension may still arrive. */
    public record Grants(PolicyNumbers running, PolicyNumbers expired) {
        Grants changed(int number, boolean runs, boolean hasExpired) {
            return new Grants(running.changed(number, runs), expired.changed(number, hasExpired));
        }
    }

    public static final Policies NONE = new Policies(
            Roster.empty(),
            Memberships.NONE,
            Memberships.NONE,
            Memberships.NONE,
            PolicyNumbers.NONE,
            PolicyNumbers.NONE,
            PolicyNumbers.NONE,
            new Grants(PolicyNumbers.NONE, PolicyNumbers.NONE));

    /** The policies in force that select the identity. */
    public PolicyNumbers of(int identity) {
        PolicyNumbers selecting = identities.policiesOf(identity);
        // Identities share these objects, by which ServiceLists finds its cached lists.
        return grants.expired.isEmpty() || selecting.and(grants.expired).isEmpty()
                ? selecting
                : selecting.andNot(grants.expired);
    }

    /** The policies of this type that select both the identity and the service. */
    public PolicyNumbers joining(int identity, int service, PolicyType type) {
        return of(identity).and(services.policiesOf(service)).and(type == PolicyType.DIAL ? dialing : binding);
    }

    public boolean hasExpiredGrant(int identity, int service) {
        return !grants.expired
                .and(identities.policiesOf(identity))
                .and(services.policiesOf(service))
                .isEmpty();
    }

    public Policies expire(int policy) {
        return new Policies(
                all,
                identities,
                services,
                postureChecks,
                dialing,
                binding,
                guarded,
                grants.changed(policy, false, true));
    }

    public Policies put(ServicePolicy policy) {
        Roster<ServicePolicy> more = all.put(policy.getId(), policy);
        int number = Objects.requireNonNull(more.entry(policy.getId())).number();
        return new Policies(
                more,
                identities,
                services,
                postureChecks,
                dialing.changed(number, policy.getPolicyType() == DataState.PolicyType.DIAL_POLICY),
                binding.changed(number, policy.getPolicyType() == DataState.PolicyType.BIND_POLICY),
                guarded,
                grants.changed(number, policy.getExpiresAt() != 0, false));
    }

    public Policies remove(String id) {
        Roster.Entry<ServicePolicy> entry = all.entry(id);
        if (entry == null) {
            return this;
        }
        int number = entry.number();
        return new Policies(
                all.remove(id),
                identities.withoutPolicy(number),
                services.withoutPolicy(number),
                postureChecks.withoutPolicy(number),
                dialing.changed(number, false),
                binding.changed(number, false),
                guarded.changed(number, false),
                grants.changed(number, false, false));
    }

    /** Assigns a number to a policy that has not arrived yet. */
    public Policies name(String id) {
        return withAll(all.name(id));
    }

    public Policies settled() {
        return withAll(all.settled());
    }

    private Policies withAll(Roster<ServicePolicy> roster) {
        return roster == all
                ? this
                : new Policies(roster, identities, services, postureChecks, dialing, binding, guarded, grants);
    }

    public Policies withIdentities(Memberships selected) {
        return new Policies(all, selected, services, postureChecks, dialing, binding, guarded, grants);
    }

    public Policies withServices(Memberships selected) {
        return new Policies(all, identities, selected, postureChecks, dialing, binding, guarded, grants);
    }

    /** @param policy the policy whose members have changed */
    public Policies withPostureChecks(int policy, Memberships selected) {
        return new Policies(
                all,
                identities,
                services,
                selected,
                dialing,
                binding,
                guarded.changed(policy, !selected.of(policy).isEmpty()),
                grants);
    }
}
