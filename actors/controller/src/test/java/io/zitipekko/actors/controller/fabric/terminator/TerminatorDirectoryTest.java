package io.zitipekko.actors.controller.fabric.terminator;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.controller.event.EventBus;
import io.zitipekko.actors.controller.fabric.terminator.SoftTerminators.Announced;
import io.zitipekko.actors.controller.fabric.terminator.SoftTerminators.Announcement;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Precedence;
import io.zitipekko.actors.model.entity.Semantic;
import io.zitipekko.actors.model.entity.Terminator;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.id.TerminatorId;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.Terminators;
import io.zitipekko.actors.model.writer.InMemoryModel;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class TerminatorDirectoryTest {
    private static final ServiceId SERVICE = new ServiceId("web");

    private final InstantSource clock = InstantSource.system();
    private final InMemoryModel model = InMemoryModel.create();
    private final DialCosts costs = new DialCosts(clock);
    private final SoftTerminators soft = new SoftTerminators(model, new EventBus(), clock, costs);
    private final TerminatorDirectory directory =
            new TerminatorDirectory(model, soft, costs, new QuiescedRouters(clock));

    private static Terminator terminator(String id, String instance, String host) {
        return terminator(id, instance, host, "r1", "edge");
    }

    /** A terminator of a router's tunneler. */
    private static Terminator tunneled(String id, String instance, String router) {
        return terminator(id, instance, router, router, "tunnel");
    }

    private static Terminator terminator(String id, String instance, String host, String router, String binding) {
        return new Terminator(
                new TerminatorId(id),
                Samples.META,
                SERVICE,
                new RouterId(router),
                binding,
                "hosted:" + id,
                instance,
                new byte[0],
                0,
                Precedence.DEFAULT,
                java.util.Map.of(),
                new IdentityId(host));
    }

    /** A third controller may hear of the return before the removal. */
    @Test
    void aTerminatorThatReturnsOutranksItsRemovalByAControllerWhoseClockIsAhead() {
        Terminator returning = terminator("t", "", "host");
        long ahead = clock.millis() + 60_000;
        soft.take(new Announced(returning, null, ahead));
        soft.removedElsewhere(returning.id(), ahead);

        soft.announce(returning, null);

        assertThat(soft.announced(returning.id()).orElseThrow().version()).isGreaterThan(ahead);
    }

    @Test
    @Timeout(20)
    void oneHostWithVeryManyInstancesDoesNotDelayOthers() {
        for (int i = 0; i < SoftTerminators.MAX_PER_HOST; i++) {
            assertThat(soft.announce(terminator("t" + i, "i" + i, "host"), null))
                    .isEqualTo(Announcement.CREATED);
        }
        assertThat(soft.announce(terminator("more", "more", "host"), null)).isEqualTo(Announcement.TOO_MANY_OF_HOST);
        assertThat(soft.announce(terminator("t5", "i5", "host"), null)).isEqualTo(Announcement.UPDATED);
        assertThat(soft.announce(terminator("mine", "mine", "other"), null)).isEqualTo(Announcement.CREATED);

        assertThat(soft.announce(terminator("x", "i5", "other"), null)).isEqualTo(Announcement.INSTANCE_TAKEN);
        assertThat(directory.ofInstance(SERVICE, "i5")).hasSize(1);
    }

    @Test
    void theNameOfAnIdentityThatMayBindIsItsOwnInstance() {
        Terminator early = terminator("early", "db1", "db2");
        assertThat(soft.announce(early, null)).isEqualTo(Announcement.CREATED);
        model.propose(Samples.proposal(
                        Samples.put(Samples.service("web")),
                        Samples.put(Samples.identity("db1")),
                        Samples.put(Samples.identity("db2")),
                        Samples.put(Samples.servicePolicy(
                                "bind", PolicyType.BIND, Semantic.ANY_OF, List.of("#all"), List.of("#all")))))
                .toCompletableFuture()
                .join();

        assertThat(soft.refusal(early, model.view())).contains("instance 'db1' belongs to the identity of that name");
        assertThat(soft.announce(terminator("late", "db1", "db2"), null)).isEqualTo(Announcement.INSTANCE_TAKEN);
        assertThat(soft.announce(tunneled("router", "db1", "r1"), null)).isEqualTo(Announcement.INSTANCE_TAKEN);
        assertThat(soft.announce(terminator("own", "db1", "db1"), null)).isEqualTo(Announcement.CREATED);
        assertThat(soft.take(new Announced(terminator("told", "db1", "db1"), null, Long.MAX_VALUE)))
                .isPresent();
        assertThat(soft.take(new Announced(terminator("older", "db1", "db2"), null, 1)))
                .contains(List.of());
    }

    @Test
    void theTunnelersOfSeveralRoutersHostOneInstance() {
        assertThat(soft.announce(tunneled("t1", "pay", "r1"), null)).isEqualTo(Announcement.CREATED);
        assertThat(soft.announce(tunneled("t2", "pay", "r2"), null)).isEqualTo(Announcement.CREATED);

        assertThat(soft.announce(terminator("t3", "pay", "sdk"), null)).isEqualTo(Announcement.INSTANCE_TAKEN);
        assertThat(directory.ofInstance(SERVICE, "pay")).hasSize(2);
    }

    @Test
    void controllersTellEachOtherOfAllTunnelersOfAnInstanceInAnyOrder() {
        assertThat(soft.take(new Announced(tunneled("t2", "pay", "r2"), null, 2)))
                .contains(List.of());
        assertThat(soft.take(new Announced(tunneled("t1", "pay", "r1"), null, 1)))
                .contains(List.of());
        assertThat(soft.take(new Announced(tunneled("t3", "pay", "r3"), null, 3)))
                .contains(List.of());

        assertThat(soft.take(new Announced(terminator("t4", "pay", "sdk"), null, 4)))
                .isEmpty();
        assertThat(directory.ofInstance(SERVICE, "pay")).hasSize(3);
    }

    @Test
    void aDialFindsTheOnlyInstanceThatDiffersInCase() {
        soft.announce(terminator("t1", "Shop", "host"), null);
        assertThat(directory.ofInstance(SERVICE, "shop"))
                .extracting(Terminator::instanceId)
                .containsExactly("Shop");

        soft.announce(terminator("t2", "SHOP", "other"), null);

        assertThat(directory.ofInstance(SERVICE, "shop")).isEmpty();
        assertThat(directory.ofInstance(SERVICE, "SHOP"))
                .extracting(Terminator::instanceId)
                .containsExactly("SHOP");
    }

    @Test
    void noOtherSpellingStandsInForAnIdentityThatIsAway() {
        model.propose(Samples.proposal(
                        Samples.put(Samples.service("web")),
                        Samples.put(Samples.identity("db1")),
                        Samples.put(Samples.servicePolicy(
                                "bind", PolicyType.BIND, Semantic.ANY_OF, List.of("#all"), List.of("#all")))))
                .toCompletableFuture()
                .join();
        soft.announce(terminator("t", "DB1", "other"), null);

        assertThat(directory.ofInstance(SERVICE, "db1")).isEmpty();
    }

    @Test
    void aTerminatorIsFoundUnderItsLatestInstanceOnly() {
        soft.announce(terminator("t", "first", "host"), null);
        soft.announce(terminator("t", "second", "host"), null);

        assertThat(directory.ofInstance(SERVICE, "first")).isEmpty();
        assertThat(directory.ofInstance(SERVICE, "second")).hasSize(1);

        soft.remove(new TerminatorId("t"));

        assertThat(directory.ofInstance(SERVICE, "second")).isEmpty();
        assertThat(soft.hostsAnything(new IdentityId("host"))).isFalse();
    }

    @Test
    void aDeletedServiceHasNoTerminatorsEvenIfTheyAreStillStored() {
        List<Change> many = new ArrayList<>();
        many.add(Samples.put(Samples.service("web")));
        many.add(Samples.put(Samples.router("r1", false)));
        for (int i = 0; i < 300; i++) {
            many.add(Samples.put(Samples.terminator("t" + i, "web", "r1")));
        }
        model.propose(Samples.proposal(many.toArray(Change[]::new)))
                .toCompletableFuture()
                .join();
        assertThat(directory.all()).hasSize(300);

        model.propose(Samples.proposal(new Change.Delete(Services.TYPE, SERVICE)))
                .toCompletableFuture()
                .join();

        assertThat(model.view().all(Terminators.TYPE)).isNotEmpty();
        assertThat(directory.all()).isEmpty();
        assertThat(directory.ofRouter(new RouterId("r1"))).isEmpty();
    }
}
