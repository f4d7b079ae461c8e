package io.zitipekko.actors.router.datamodel.policy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.BitSet;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.roaringbitmap.RoaringBitmap;

/** Both directions agree, for members in whole blocks, in parts of blocks, and alone. */
final class MembershipsTest {
    private static final int MEMBERS = 5_000;
    private static final int POLICIES = 12;

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void bothDirectionsAgreeWithPlainBits(long seed) {
        Random random = new Random(seed);
        Memberships memberships = Memberships.NONE;
        SharedSets sets = new SharedSets(Policies.NONE);
        BitSet[] plain = new BitSet[POLICIES];
        for (int policy = 0; policy < POLICIES; policy++) {
            plain[policy] = new BitSet();
        }
        for (int step = 0; step < 200; step++) {
            int policy = random.nextInt(POLICIES);
            int from = random.nextInt(3) == 0 ? 0 : random.nextInt(MEMBERS);
            int to = random.nextInt(3) == 0 ? from + 1 : from + random.nextInt(MEMBERS - from) + 1;
            boolean add = random.nextInt(3) > 0;
            RoaringBitmap range = new RoaringBitmap();
            range.add((long) from, to);

            memberships = memberships.changed(policy, range, add, sets);
            plain[policy].set(from, to, add);
        }
        Memberships rest = memberships.withoutMember(7, sets).withoutPolicy(3);
        plain[3].clear();

        for (int policy = 0; policy < POLICIES; policy++) {
            plain[policy].clear(7);
            assertThat(rest.of(policy).toArray())
                    .isEqualTo(plain[policy].stream().toArray());
        }
        for (int member = 0; member < MEMBERS; member++) {
            for (int policy = 0; policy < POLICIES; policy++) {
                assertThat(rest.policiesOf(member).contains(policy))
                        .as("policy %d, member %d", policy, member)
                        .isEqualTo(plain[policy].get(member));
            }
        }
    }

    @Test
    void theSetsOfPoliciesForOneUserAndAllAdministratorsDoNotCollide() {
        RoaringBitmap administrators = RoaringBitmap.bitmapOf(
                IntStream.range(0, 10).map(i -> MEMBERS + 3 * i).toArray());

        assertThat(IntStream.range(0, MEMBERS)
                        .mapToObj(user -> RoaringBitmap.or(administrators, RoaringBitmap.bitmapOf(user)))
                        .map(set -> SharedSets.Members.of(set).hashCode()))
                .doesNotHaveDuplicates();
    }

    @Test
    void policiesWithTheSameMembersShareOneSet() {
        Policies policies = Policies.NONE;
        for (int policy = 0; policy < 3; policy++) {
            // Each one arrives in a change set of its own.
            policies = policies.withIdentities(policies.identities()
                    .changed(policy, RoaringBitmap.bitmapOf(1, 70_000), true, new SharedSets(policies)));
        }
        SharedSets sets = new SharedSets(policies);
        Memberships before = policies.identities();
        Memberships after = before;
        for (int policy = 0; policy < 3; policy++) {
            after = after.changed(policy, RoaringBitmap.bitmapOf(5), true, sets);
        }
        Memberships rest = after.withoutMember(1, sets);

        for (Memberships memberships : List.of(before, after, rest)) {
            assertThat(memberships.of(1)).isSameAs(memberships.of(0));
            assertThat(memberships.of(2)).isSameAs(memberships.of(0));
        }
        assertThat(before.of(0).toArray()).containsExactly(1, 70_000);
        assertThat(after.of(0).toArray()).containsExactly(1, 5, 70_000);
        assertThat(rest.of(0).toArray()).containsExactly(5, 70_000);
    }
}
