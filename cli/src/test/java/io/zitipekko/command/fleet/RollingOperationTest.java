package io.zitipekko.command.fleet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zitipekko.command.fleet.RollingOperation.Kind;
import io.zitipekko.command.fleet.RollingOperation.Pace;
import io.zitipekko.management.ManagementException;
import io.zitipekko.terminal.CommandFailure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RollingOperationTest {
    /** Restarted routers are away for two seconds, and have their links after two more. */
    private static final class Site implements FleetSite {
        final Map<String, Integer> restartedAt = new LinkedHashMap<>();
        /** These lack their links after a restart. */
        final Set<String> broken = new HashSet<>();

        /** Whether the hosts of a restarted router stay at others. */
        boolean hostsMove;
        /** The hosts of these routers return to no router after the restart. */
        final Set<String> withoutHosts = new HashSet<>();

        final Set<String> unwilling = new HashSet<>();
        final Set<String> offline = new HashSet<>();
        final Set<String> deleted = new HashSet<>();
        /** These stay offline after a restart, so the others lack their links with them. */
        final Set<String> dead = new HashSet<>();
        /** This one dies when the next one restarts. */
        String failing = "";
        /** Somebody disables these while they restart. */
        final Set<String> disabled = new HashSet<>();

        final Set<String> quiesced = new HashSet<>();
        final List<String> orders = new ArrayList<>();
        final int size;
        int seconds;
        int mostAway;
        /** Another command is at work until then. */
        int heldUntil;
        /** Whether the last command would make the next one wait. */
        boolean holds;

        Optional<Progress> progress = Optional.empty();

        Site(int size) {
            this.size = size;
        }

        @Override
        public List<Member> members() {
            List<Member> members = new ArrayList<>();
            int links = size
                    - 1
                    - (int) IntStream.range(0, size)
                            .filter(i -> isGone("r" + i))
                            .count();
            for (int i = 0; i < size; i++) {
                String id = "r" + i;
                if (deleted.contains(id)) {
                    continue;
                }
                int age = seconds - restartedAt.getOrDefault(id, -100);
                boolean online = age >= 2 && !offline.contains(id) && !isGone(id);
                boolean whole = age >= 4 && !(broken.contains(id) && restartedAt.containsKey(id));
                members.add(new Member(
                        id,
                        id,
                        online,
                        online,
                        disabled.contains(id) && restartedAt.containsKey(id),
                        quiesced.contains(id),
                        online && whole ? links : 0,
                        online && whole && !hostsHaveLeft(id) ? 2 : 0,
                        "since " + restartedAt.get(id)));
            }
            mostAway = Math.max(mostAway, (int)
                    members.stream().filter(member -> member.links() == 0).count());
            return members;
        }

        private boolean hostsHaveLeft(String id) {
            return (hostsMove || withoutHosts.contains(id)) && restartedAt.containsKey(id);
        }

        @Override
        public Set<Host> hostsAt(String router) {
            return hostsHaveLeft(router) ? Set.of() : Set.of(new Host("s", "shop of " + router, router));
        }

        /** A host that moves has one of its two terminators at once, and the other one after six seconds. */
        @Override
        public Map<Host, Integer> terminators(Set<Host> hosts) {
            Map<Host, Integer> counts = new LinkedHashMap<>();
            for (Host host : hosts) {
                String router = host.identity();
                if (!(withoutHosts.contains(router) && restartedAt.containsKey(router))) {
                    counts.put(host, seconds - restartedAt.getOrDefault(router, -100) < 6 ? 1 : 2);
                }
            }
            return counts;
        }

        private boolean isGone(String id) {
            return deleted.contains(id) || dead.contains(id) && restartedAt.containsKey(id);
        }

        @Override
        public Optional<Progress> progress() {
            return progress;
        }

        @Override
        public boolean busy() {
            return seconds < heldUntil;
        }

        @Override
        public void save(Progress saved) {
            assertThat(busy()).isFalse();
            progress = Optional.of(saved);
            holds = true;
        }

        @Override
        public void leave(Progress saved) {
            save(saved);
            holds = false;
        }

        @Override
        public void clear() {
            progress = Optional.empty();
        }

        @Override
        public void order(String router, String order) {
            if (order.equals("restart") && unwilling.contains(router)) {
                throw new ManagementException("not supported");
            }
            orders.add(order + " " + router);
            switch (order) {
                case "restart" -> {
                    if (restartedAt.containsKey(failing)) {
                        dead.add(failing);
                    }
                    restartedAt.put(router, seconds);
                }
                case "quiesce" -> quiesced.add(router);
                case "dequiesce" -> quiesced.remove(router);
                default -> throw new AssertionError(order);
            }
        }

        RollingOperation restart(int atOnce) {
            return new RollingOperation(
                    this,
                    Kind.RESTART,
                    new Pace(atOnce, Duration.ZERO, Duration.ofSeconds(30)),
                    time -> seconds += (int) time.toSeconds(),
                    _ -> {});
        }
    }

    @Test
    void restartsAllAndNeverMoreAtOnceThanWanted() {
        Site site = new Site(7);

        site.restart(3).run(false);

        assertThat(site.restartedAt).hasSize(7);
        assertThat(site.mostAway).isEqualTo(3);
        assertThat(site.orders).startsWith("quiesce r0", "quiesce r1", "quiesce r2", "restart r0");
        assertThat(site.orders).endsWith("dequiesce r6");
        assertThat(site.progress).isEmpty();
    }

    @Test
    void namesARouterThatDoesNotReturnBecauseItIsDisabled() {
        Site site = new Site(3);
        site.broken.add("r1");
        site.disabled.add("r1");

        assertThatThrownBy(() -> site.restart(1).run(false))
                .isInstanceOf(CommandFailure.class)
                .hasMessageStartingWith("router r1 is disabled. The remaining routers");
    }

    @Test
    void stopsWhenOneDoesNotReturnAndGoesOnWhenItIsMended() {
        Site site = new Site(5);
        site.broken.add("r2");

        assertThatThrownBy(() -> site.restart(2).run(false))
                .isInstanceOf(CommandFailure.class)
                .hasMessageContaining("router r2 has 0 of 4 links after 30s");
        assertThat(site.restartedAt).containsOnlyKeys("r0", "r1", "r2", "r3");
        assertThat(site.quiesced).as("a router that is back serves again").containsOnly("r2");
        assertThat(site.holds).as("the next command has to wait").isFalse();

        site.broken.clear();
        site.orders.clear();
        site.restart(2).run(false);

        assertThat(site.orders)
                .doesNotContain("restart r0", "restart r1", "restart r3")
                .contains("restart r2", "restart r4");
        assertThat(site.quiesced).isEmpty();
        assertThat(site.progress).isEmpty();
    }

    @Test
    void restartsAllAlthoughTheirHostsStayAtOtherRouters() {
        Site site = new Site(5);
        site.hostsMove = true;

        site.restart(2).run(false);

        assertThat(site.restartedAt).hasSize(5);
        assertThat(site.seconds)
                .as("three times six seconds, until the hosts have all their terminators")
                .isEqualTo(3 * 6);
        assertThat(site.quiesced).isEmpty();
        assertThat(site.progress).isEmpty();
    }

    @Test
    void stopsWhenAHostReturnsToNoRouter() {
        Site site = new Site(5);
        site.hostsMove = true;
        site.withoutHosts.add("r1");

        assertThatThrownBy(() -> site.restart(2).run(false))
                .isInstanceOf(CommandFailure.class)
                .hasMessageStartingWith("router r1 has 0 of 2 terminators after 30s: hosts of 'shop of r1' did not"
                        + " come back on any router. The remaining routers");

        assertThat(site.restartedAt).containsOnlyKeys("r0", "r1");
        assertThat(site.quiesced).as("the router serves the hosts that return").isEmpty();
    }

    @Test
    void aSecondCommandAwaitsTheSameHostsAtAnyRouter() {
        Site site = new Site(3);
        site.withoutHosts.add("r0");
        assertThatThrownBy(() -> site.restart(1).run(false)).isInstanceOf(CommandFailure.class);

        assertThatThrownBy(() -> site.restart(1).run(false))
                .hasMessageStartingWith("router r0 has 0 of 2 terminators after 30s: hosts of 'shop of r0' did not");
        assertThat(site.restartedAt).containsOnlyKeys("r0");

        site.withoutHosts.clear();
        site.hostsMove = true;
        site.restart(1).run(false);
        assertThat(site.restartedAt).hasSize(3);
    }

    @Test
    void aRouterThatRefusesTheRestartServesOnLikeTheOthersOfItsBatch() {
        Site site = new Site(5);
        site.unwilling.add("r0");

        assertThatThrownBy(() -> site.restart(2).run(false))
                .isInstanceOf(CommandFailure.class)
                .hasMessageContaining("router r0 failed the request: not supported");

        assertThat(site.restartedAt).containsOnlyKeys("r1");
        assertThat(site.quiesced).isEmpty();

        site.unwilling.clear();
        site.restart(2).run(false);
        assertThat(site.restartedAt).hasSize(5);
        assertThat(site.quiesced).isEmpty();
    }

    @Test
    void goesOnWithoutABrokenRouterWhenToldSo() {
        Site site = new Site(3);
        site.broken.add("r0");
        assertThatThrownBy(() -> site.restart(1).run(false)).isInstanceOf(CommandFailure.class);

        RollingOperation next = site.restart(1);
        next.skipUnderWay();
        next.run(false);

        assertThat(site.restartedAt).containsOnlyKeys("r0", "r1", "r2");
        assertThat(site.quiesced).isEmpty();
    }

    @Test
    void goesOnWithTheOthersWhenTheMissingRouterWasDeleted() {
        Site site = new Site(3);
        site.broken.add("r0");
        assertThatThrownBy(() -> site.restart(1).run(false)).isInstanceOf(CommandFailure.class);

        site.deleted.add("r0");
        site.restart(1).run(false);

        assertThat(site.restartedAt).containsOnlyKeys("r0", "r1", "r2");
        assertThat(site.progress).isEmpty();
    }

    @Test
    void givesTheOthersBackAlthoughTheyLackTheirLinksWithADeadRouter() {
        Site site = new Site(5);
        site.dead.add("r1");

        assertThatThrownBy(() -> site.restart(3).run(false))
                .isInstanceOf(CommandFailure.class)
                .hasMessageStartingWith("router r1 did not come back after 30s. The remaining routers");

        assertThat(site.quiesced).containsOnly("r1");
        assertThat(site.progress.orElseThrow().done()).containsOnly("r0", "r2");
    }

    @Test
    void goesOnWhenOneDeadRouterIsMendedAndTheOtherDeleted() {
        Site site = new Site(5);
        site.dead.addAll(Set.of("r0", "r1"));
        assertThatThrownBy(() -> site.restart(2).run(false)).isInstanceOf(CommandFailure.class);

        site.deleted.add("r0");
        site.dead.remove("r1");
        site.restart(2).run(false);

        assertThat(site.restartedAt).hasSize(5);
        assertThat(site.quiesced).containsOnly("r0");
        assertThat(site.progress).isEmpty();
    }

    @Test
    void stopsWhenRoutersFailThatWereDone() {
        Site site = new Site(5);
        site.failing = "r0";

        assertThatThrownBy(() -> site.restart(1).run(false))
                .isInstanceOf(CommandFailure.class)
                .hasMessageStartingWith("router r1 has 3 of 4 links after 30s");

        assertThat(site.restartedAt).containsOnlyKeys("r0", "r1");
    }

    @Test
    void touchesNoRouterWhileAnotherCommandIsAtWork() {
        Site site = new Site(3);
        site.heldUntil = Integer.MAX_VALUE;

        assertThatThrownBy(() -> site.restart(1).run(false))
                .isInstanceOf(CommandFailure.class)
                .hasMessageContaining("another operation is running");
        assertThatThrownBy(() -> site.restart(1).run(true)).isInstanceOf(CommandFailure.class);
        assertThat(site.orders).isEmpty();

        site.heldUntil = site.seconds + 20;
        site.restart(1).run(false);
        assertThat(site.restartedAt).hasSize(3);
    }

    @Test
    void leavesOutRoutersThatWereOffline() {
        Site site = new Site(3);
        site.offline.add("r1");

        site.restart(3).run(false);

        assertThat(site.restartedAt).containsOnlyKeys("r0", "r2");
    }

    @Test
    void anotherOperationDoesNotForgetAnUnfinishedOne() {
        Site site = new Site(1);
        site.save(new FleetSite.Progress("renew", Set.of(), Map.of()));

        assertThatThrownBy(() -> site.restart(1).run(false)).hasMessageContaining("fabric fleet renew");
        assertThat(site.holds).as("the next command has to wait").isFalse();

        site.restart(1).run(true);
        assertThat(site.restartedAt).containsKey("r0");
    }
}
