package io.zitipekko.actors.router.datamodel.policy;

import io.vavr.collection.HashMap;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.roaringbitmap.PeekableIntIterator;
import org.roaringbitmap.RoaringBitmap;

/**
 * The policies and their members of one kind, as numbers, readable in both directions. Members that belong to the same
 * policies share one set, so a policy for everybody takes a few bytes. Policies with the same members share theirs, too.
 * Immutable: never change a bitmap that is stored here.
 */
public final class Memberships {
    public static final Memberships NONE = new Memberships(HashMap.empty(), new PolicyNumbers[0][]);

    private static final RoaringBitmap EMPTY = new RoaringBitmap();
    /** Number of members whose policies are copied together when one of them changes. */
    private static final int BLOCK = 1024;

    private static final PolicyNumbers[] NO_BLOCK = new PolicyNumbers[BLOCK];

    private final HashMap<Integer, RoaringBitmap> members;
    /** Sets of policies by the member's number. Null for a member without a policy, and for a block of such members. */
    private final @Nullable PolicyNumbers[] @Nullable [] policies;

    private Memberships(HashMap<Integer, RoaringBitmap> members, @Nullable PolicyNumbers[] @Nullable [] policies) {
        this.members = members;
        this.policies = policies;
    }

    /** The members of the policy. Do not change the returned bitmap. */
    public RoaringBitmap of(int policy) {
        return members.getOrElse(policy, EMPTY);
    }

    /** The policies that select the member. */
    public PolicyNumbers policiesOf(int member) {
        int block = member / BLOCK;
        if (block >= policies.length || policies[block] == null) {
            return PolicyNumbers.NONE;
        }
        PolicyNumbers found = policies[block][member % BLOCK];
        return found == null ? PolicyNumbers.NONE : found;
    }

    /** Calls the consumer with the members of each policy. Do not change these sets. */
    void forEachSet(Consumer<RoaringBitmap> consumer) {
        members.valuesIterator().forEachRemaining(consumer);
    }

    /** @param add whether to add the members to the policy or to remove them */
    public Memberships changed(int policy, RoaringBitmap numbers, boolean add, SharedSets sets) {
        return add ? with(policy, numbers, sets) : without(policy, numbers, sets);
    }

    private Memberships with(int policy, RoaringBitmap added, SharedSets sets) {
        RoaringBitmap before = of(policy);
        RoaringBitmap fresh = RoaringBitmap.andNot(added, before);
        return fresh.isEmpty() ? this : moved(policy, sets.with(before, fresh), fresh, true);
    }

    private Memberships without(int policy, RoaringBitmap taken, SharedSets sets) {
        RoaringBitmap before = of(policy);
        RoaringBitmap gone = RoaringBitmap.and(taken, before);
        return gone.isEmpty() ? this : moved(policy, sets.without(before, gone), gone, false);
    }

    public Memberships withoutPolicy(int policy) {
        RoaringBitmap before = of(policy);
        return before.isEmpty() ? this : moved(policy, EMPTY, before, false);
    }

    public Memberships withoutMember(int member, SharedSets sets) {
        RoaringBitmap only = RoaringBitmap.bitmapOf(member);
        Memberships rest = this;
        for (int policy : policiesOf(member)) {
            rest = rest.without(policy, only, sets);
        }
        return rest;
    }

    private Memberships moved(int policy, RoaringBitmap now, RoaringBitmap moved, boolean added) {
        return new Memberships(
                now.isEmpty() ? members.remove(policy) : members.put(policy, now), column(policy, moved, added));
    }

    private @Nullable PolicyNumbers[] @Nullable [] column(int policy, RoaringBitmap moved, boolean added) {
        @Nullable
        PolicyNumbers[] @Nullable [] next =
                Arrays.copyOf(policies, Math.max(policies.length, moved.last() / BLOCK + 1));
        Flip flip = new Flip(policy, added);
        // Blocks whose members all belong to the same policies share one array.
        Map<PolicyNumbers[], PolicyNumbers[]> whole = new IdentityHashMap<>();
        PeekableIntIterator each = moved.getIntIterator();
        while (each.hasNext()) {
            int block = each.peekNext() / BLOCK;
            int end = (block + 1) * BLOCK;
            PolicyNumbers[] before = next[block] == null ? NO_BLOCK : next[block];
            if (moved.rangeCardinality(end - BLOCK, end) == BLOCK) {
                PolicyNumbers[] after = whole.get(before);
                if (after == null) {
                    after = before.clone();
                    for (int i = 0; i < BLOCK; i++) {
                        after[i] = flip.of(after[i]);
                    }
                    whole.put(before, after);
                }
                next[block] = after;
                each.advanceIfNeeded(end);
            } else {
                PolicyNumbers[] after = before.clone();
                while (each.hasNext() && each.peekNext() < end) {
                    int i = each.next() % BLOCK;
                    after[i] = flip.of(after[i]);
                }
                next[block] = after;
            }
        }
        return next;
    }

    /** Adds one policy to the sets of members, or removes it. Computes each shared set once. */
    private static final class Flip {
        private final int policy;
        private final boolean added;
        private final Map<PolicyNumbers, PolicyNumbers> known = new IdentityHashMap<>();
        private PolicyNumbers lastBefore = PolicyNumbers.NONE;
        private PolicyNumbers lastAfter;

        Flip(int policy, boolean added) {
            this.policy = policy;
            this.added = added;
            this.lastAfter = flipped(PolicyNumbers.NONE);
        }

        @Nullable
        PolicyNumbers of(@Nullable PolicyNumbers policies) {
            PolicyNumbers before = policies == null ? PolicyNumbers.NONE : policies;
            if (before != lastBefore) {
                lastBefore = before;
                lastAfter = known.computeIfAbsent(before, this::flipped);
            }
            return lastAfter.isEmpty() ? null : lastAfter;
        }

        private PolicyNumbers flipped(PolicyNumbers before) {
            return before.changed(policy, added);
        }
    }
}
