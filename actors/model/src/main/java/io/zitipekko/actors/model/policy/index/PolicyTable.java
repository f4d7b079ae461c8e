package io.zitipekko.actors.model.policy.index;

import io.vavr.collection.HashMap;
import io.vavr.collection.Set;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.roaringbitmap.RoaringBitmap;

/**
 * All policies of one type. Each policy joins its selected entities on the left side with its selected entities on the
 * right side. Immutable.
 *
 * @param <T> a label by which callers filter policies
 */
final class PolicyTable<T> {
    /** To look at so many policies costs less than to count those of the other side. */
    private static final int FEW = 4;

    private final PolicySide left;
    private final PolicySide right;
    private final HashMap<String, T> labels;

    private PolicyTable(PolicySide left, PolicySide right, HashMap<String, T> labels) {
        this.left = left;
        this.right = right;
        this.labels = labels;
    }

    static <T> PolicyTable<T> empty() {
        return new PolicyTable<>(PolicySide.EMPTY, PolicySide.EMPTY, HashMap.empty());
    }

    PolicySide left() {
        return left;
    }

    PolicySide right() {
        return right;
    }

    PolicyTable<T> put(
            String policy,
            T label,
            RoleList leftRoles,
            Members leftMembers,
            RoleList rightRoles,
            Members rightMembers) {
        return new PolicyTable<>(
                left.put(policy, leftRoles, leftMembers),
                right.put(policy, rightRoles, rightMembers),
                labels.put(policy, label));
    }

    PolicyTable<T> remove(String policy) {
        return new PolicyTable<>(left.remove(policy), right.remove(policy), labels.remove(policy));
    }

    PolicyTable<T> leftChanged(Members.@Nullable Member before, Members.@Nullable Member after) {
        PolicySide changed = left.memberChanged(before, after);
        return changed == left ? this : new PolicyTable<>(changed, right, labels);
    }

    PolicyTable<T> rightChanged(Members.@Nullable Member before, Members.@Nullable Member after) {
        PolicySide changed = right.memberChanged(before, after);
        return changed == right ? this : new PolicyTable<>(left, changed, labels);
    }

    boolean joins(Members.@Nullable Member l, Members.@Nullable Member r, Predicate<T> wanted) {
        if (l == null || r == null) {
            return false;
        }
        for (Set<String> policies : candidates(l, r)) {
            for (String policy : policies) {
                if (joins(policy, l, r, wanted)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** The policies that join the two members, sorted. */
    List<String> joining(Members.@Nullable Member l, Members.@Nullable Member r, Predicate<T> wanted) {
        if (l == null || r == null) {
            return List.of();
        }
        TreeSet<String> joining = new TreeSet<>();
        for (Set<String> policies : candidates(l, r)) {
            for (String policy : policies) {
                if (joins(policy, l, r, wanted)) {
                    joining.add(policy);
                }
            }
        }
        return List.copyOf(joining);
    }

    private boolean joins(String policy, Members.Member l, Members.Member r, Predicate<T> wanted) {
        return Objects.requireNonNull(left.of(policy)).contains(l)
                && Objects.requireNonNull(right.of(policy)).contains(r)
                && wanted.test(labels.get(policy).get());
    }

    /**
     * The policies that may join the two members, some of them several times. Begins at the side that fewer policies
     * name: in a network with a policy for each service, all of them may name an identity, but only one names the
     * service.
     */
    private List<Set<String>> candidates(Members.Member l, Members.Member r) {
        List<Set<String>> ofLeft = left.naming(l);
        int count = count(ofLeft);
        if (count <= FEW) {
            return ofLeft;
        }
        List<Set<String>> ofRight = right.naming(r);
        return count(ofRight) < count ? ofRight : ofLeft;
    }

    private static int count(List<Set<String>> policies) {
        int count = 0;
        for (Set<String> some : policies) {
            count += some.size();
        }
        return count;
    }

    /** The members on the right side that any policy joins with {@code member} on the left side. */
    RoaringBitmap rightOf(Members.@Nullable Member member, Members rightMembers, Predicate<T> wanted) {
        return across(left, right, member, rightMembers, wanted);
    }

    /**
     * Those of {@code among} on the right side that any policy joins with {@code member} on the left side. It stops once it has
     * found them all, because thousands of policies may give a member the same few.
     */
    RoaringBitmap rightAmong(Members.@Nullable Member member, Members rightMembers, RoaringBitmap among) {
        RoaringBitmap reached = new RoaringBitmap();
        if (member == null || among.isEmpty()) {
            return reached;
        }
        for (Set<String> policies : left.naming(member)) {
            for (String policy : policies) {
                if (Objects.requireNonNull(left.of(policy)).contains(member)) {
                    reached.or(Objects.requireNonNull(right.of(policy)).among(rightMembers));
                    if (reached.contains(among)) {
                        return among;
                    }
                }
            }
        }
        return RoaringBitmap.and(reached, among);
    }

    /** The members on the left side that any policy joins with {@code member} on the right side. */
    RoaringBitmap leftOf(Members.@Nullable Member member, Members leftMembers, Predicate<T> wanted) {
        return across(right, left, member, leftMembers, wanted);
    }

    private RoaringBitmap across(
            PolicySide from, PolicySide to, Members.@Nullable Member member, Members others, Predicate<T> wanted) {
        return member == null ? new RoaringBitmap() : selected(to, from.selecting(member), others, wanted);
    }

    /** The members on one side that any of these policies selects. */
    RoaringBitmap selected(PolicySide to, Iterable<String> policies, Members others, Predicate<T> wanted) {
        RoaringBitmap reached = new RoaringBitmap();
        for (String policy : policies) {
            if (wanted.test(labels.get(policy).get())) {
                PolicySide.Selection selection = Objects.requireNonNull(to.of(policy));
                if (selection.roles().all()) {
                    return others.live();
                }
                reached.or(selection.among(others));
            }
        }
        return reached;
    }
}
