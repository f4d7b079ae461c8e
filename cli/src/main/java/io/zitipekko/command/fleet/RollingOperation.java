package io.zitipekko.command.fleet;

import io.zitipekko.command.fleet.FleetSite.Before;
import io.zitipekko.command.fleet.FleetSite.Host;
import io.zitipekko.command.fleet.FleetSite.Member;
import io.zitipekko.command.fleet.FleetSite.Progress;
import io.zitipekko.management.ManagementException;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.transport.refusal.PlainText;
import io.zitipekko.transport.text.GoDuration;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Does the same with all routers of a fleet, some at a time. Goes on only when the links and the
 * {@linkplain AwaitedHosts hosts} of these routers are back. The controller stores the progress, so the same command
 * continues an interrupted operation.
 */
final class RollingOperation {
    private static final Duration LOOK_EVERY = Duration.ofSeconds(1);
    /** The controller lets another command go on when this one has saved nothing for half a minute. */
    private static final Duration SAVE_EVERY = Duration.ofSeconds(5);

    private static final Duration INTERRUPTED_AFTER = Duration.ofSeconds(35);

    /** The most services that a message names. */
    private static final int MAX_NAMED = 5;

    /**
     * The kind of an operation.
     *
     * @param order sent to each router
     * @param reconnects whether the router's control channel ends meanwhile
     * @param quiesced whether the router gets few new circuits meanwhile
     */
    enum Kind {
        RESTART("restart", "restart", true, true),
        RENEW("renew", "renew-certificates", false, false),
        QUIESCE("quiesce", "quiesce", false, false),
        DEQUIESCE("dequiesce", "dequiesce", false, false);

        final String text;
        private final String order;
        private final boolean reconnects;
        private final boolean quiesced;

        Kind(String text, String order, boolean reconnects, boolean quiesced) {
            this.text = text;
            this.order = order;
            this.reconnects = reconnects;
            this.quiesced = quiesced;
        }
    }

    /**
     * @param batchSize number of routers at a time
     * @param drain time between the quiescing of a router and its restart
     * @param patience time for these routers to return
     */
    record Pace(int batchSize, Duration drain, Duration patience) {}

    /** Waits. Tests need no real time. */
    interface Pause {
        void sleep(Duration time);
    }

    private final FleetSite site;
    private final Kind kind;
    private final Pace pace;
    private final Pause pause;
    private final Consumer<String> say;
    private final AwaitedHosts hosts;
    private final Set<String> done = new LinkedHashSet<>();
    private final Map<String, Before> underWay = new LinkedHashMap<>();
    /** The routers of the fleet at the last look, by id. */
    private Map<String, Member> present = Map.of();

    private long savedAt = System.nanoTime();

    RollingOperation(FleetSite site, Kind kind, Pace pace, Pause pause, Consumer<String> say) {
        this.site = site;
        this.kind = kind;
        this.pace = pace;
        this.pause = pause;
        this.say = say;
        this.hosts = new AwaitedHosts(site);
    }

    /**
     * Runs to the end.
     *
     * @param startOver forgets the progress of an unfinished operation
     * @throws CommandFailure if a router does not return, or if another command is at work
     */
    void run(boolean startOver) {
        claim().ifPresent(startOver ? this::release : this::resume);
        Set<String> leftOut = new LinkedHashSet<>();
        while (true) {
            List<Member> members = site.members();
            List<Member> batch = next(members, leftOut);
            if (batch.isEmpty()) {
                break;
            }
            act(batch);
            save();
            say.accept(String.format(
                    "%s: %s of %s routers done",
                    kind.text,
                    members.stream()
                            .filter(member -> done.contains(member.id()))
                            .count(),
                    members.size()));
        }
        site.clear();
        if (!leftOut.isEmpty()) {
            say.accept("skipped (offline or disabled): " + String.join(", ", leftOut));
        }
    }

    /**
     * Makes this command the only one that works on the fleet. One that was interrupted seems to be at work for some
     * seconds.
     *
     * @return the progress of an unfinished operation
     */
    private Optional<Progress> claim() {
        for (Duration waited = Duration.ZERO; site.busy(); waited = waited.plus(LOOK_EVERY)) {
            if (waited.isZero()) {
                say.accept("another operation is running on this fleet, or was just interrupted: waiting up to 35 s");
            }
            if (waited.compareTo(INTERRUPTED_AFTER) >= 0) {
                throw new CommandFailure(
                        "another operation is running on this fleet: wait for it to finish, or stop it");
            }
            pause.sleep(LOOK_EVERY);
        }
        Optional<Progress> earlier = site.progress();
        site.save(earlier.orElse(new Progress(kind.text, Set.of(), Map.of())));
        return earlier;
    }

    private void resume(Progress progress) {
        if (!progress.operation().equals(kind.text)) {
            site.leave(progress);
            throw new CommandFailure("an earlier '" + progress.operation()
                    + "' of this fleet is unfinished: resume it with 'fabric fleet " + progress.operation()
                    + "', or discard it with --start-over");
        }
        done.addAll(progress.done());
        underWay.putAll(progress.underWay());
        say.accept("resuming the interrupted " + kind.text + ": " + done.size() + " routers already done");
    }

    /** Ends the quiescing by an interrupted restart. Routers that were quiesced before it stay so. */
    private void release(Progress progress) {
        if (!progress.operation().equals(Kind.RESTART.text)) {
            return;
        }
        for (Member member : site.members()) {
            Before before = progress.underWay().get(member.id());
            if (before != null && !before.quiesced()) {
                site.order(member.id(), "dequiesce");
            }
        }
    }

    /** Routers that an interrupted operation left half-way come first. */
    private List<Member> next(List<Member> members, Set<String> leftOut) {
        List<Member> halfWay = members.stream()
                .filter(member -> underWay.containsKey(member.id()))
                .toList();
        if (!halfWay.isEmpty()) {
            return halfWay;
        }
        // Somebody may have deleted those that did not return.
        underWay.clear();
        List<Member> batch = new ArrayList<>();
        for (Member member : members) {
            if (done.contains(member.id()) || batch.size() == pace.batchSize()) {
                continue;
            }
            if (member.online()) {
                batch.add(member);
                leftOut.remove(member.name());
                Map<Host, Integer> hosting = member.terminators() == 0 ? Map.of() : hosts.at(member.id());
                underWay.put(member.id(), new Before(member.links(), member.terminators(), member.quiesced(), hosting));
            } else {
                leftOut.add(member.name());
            }
        }
        return batch;
    }

    private Progress progress() {
        return new Progress(kind.text, Set.copyOf(done), Map.copyOf(underWay));
    }

    private void save() {
        site.save(progress());
        savedAt = System.nanoTime();
    }

    /** Shows that this command is still at work. */
    private void stay() {
        if (System.nanoTime() - savedAt > SAVE_EVERY.toNanos()) {
            save();
        }
    }

    private void sleep(Duration time) {
        for (Duration left = time; !left.isZero(); ) {
            Duration step = left.compareTo(SAVE_EVERY) > 0 ? SAVE_EVERY : left;
            pause.sleep(step);
            stay();
            left = left.minus(step);
        }
    }

    private void act(List<Member> batch) {
        save();
        List<Member> online = batch.stream().filter(Member::online).toList();
        if (kind.quiesced) {
            for (Member member : online) {
                site.order(member.id(), "quiesce");
                stay();
            }
            sleep(pace.drain());
        }
        Map<String, String> channels = new HashMap<>();
        Map<String, String> faults = new LinkedHashMap<>();
        for (Member member : online) {
            say.accept(kind.text + " " + member.name());
            channels.put(member.id(), member.connectedAt());
            try {
                site.order(member.id(), kind.order);
            } catch (ManagementException e) {
                faults.put(member.id(), "router " + member.name() + " failed the request: " + e.getMessage());
            }
            stay();
        }
        for (Member member : awaitReturn(batch, faults.keySet(), channels)) {
            faults.put(member.id(), lacking(member));
        }
        finish(batch, faults.keySet());
        if (!faults.isEmpty()) {
            site.leave(progress());
            throw new CommandFailure(String.join("; ", faults.values())
                    + ". The remaining routers were not touched. Fix the router, then rerun this command to"
                    + " resume, or add --skip-failed to skip it");
        }
    }

    /** Gives the routers back to new circuits and counts them as done, without those that have a fault. */
    private void finish(List<Member> batch, Set<String> faulty) {
        look();
        for (Member member : batch) {
            Member now = present.get(member.id());
            boolean back = now == null || !faulty.contains(member.id());
            if (back && now != null && !hasOwnTerminators(now)) {
                say.accept("router " + member.name() + " has " + now.terminators() + " of "
                        + before(member).terminators() + " terminators: its hosts have moved to other routers");
            }
            // A router that was quiesced before stays so. One that did not follow works as before.
            if (kind.quiesced
                    && now != null
                    && (back || isWhole(now))
                    && !before(member).quiesced()) {
                site.order(member.id(), "dequiesce");
            }
            if (back) {
                done.add(member.id());
            }
        }
        underWay.keySet().removeAll(done);
    }

    private void look() {
        present = site.members().stream().collect(Collectors.toMap(Member::id, Function.identity()));
    }

    /**
     * Waits for the routers, except for those that did not follow. Returns those that are still away in the end.
     *
     * @param channels the beginnings of the old control channels, by router
     */
    private List<Member> awaitReturn(List<Member> batch, Set<String> unwilling, Map<String, String> channels) {
        for (Duration waited = Duration.ZERO; ; waited = waited.plus(LOOK_EVERY)) {
            look();
            List<Member> awaited = batch.stream()
                    .map(member -> present.get(member.id()))
                    // A router that was deleted meanwhile does not return.
                    .filter(member -> member != null && !unwilling.contains(member.id()))
                    .toList();
            if (awaited.stream().anyMatch(member -> isWhole(member) && !hasOwnTerminators(member))) {
                hosts.look(underWay.values());
            }
            List<Member> away = awaited.stream()
                    .filter(member -> !isBack(member, channels.getOrDefault(member.id(), "")))
                    .toList();
            if (away.isEmpty() || waited.compareTo(pace.patience()) >= 0) {
                return away;
            }
            sleep(LOOK_EVERY);
        }
    }

    private Before before(Member member) {
        return underWay.getOrDefault(member.id(), new Before(0, 0, false, Map.of()));
    }

    private boolean isBack(Member member, String oldChannel) {
        return isWhole(member)
                && isHosting(member)
                && (!kind.reconnects || !member.connectedAt().equals(oldChannel));
    }

    /**
     * Whether the router has its links again. Those with routers of its batch that are away cannot return. Losses outside
     * the batch count, so the command stops when routers fail some time after their restart.
     */
    private boolean isWhole(Member member) {
        long missing = member.links() == 0 ? 0 : away();
        return member.ready() && member.links() + missing >= before(member).links();
    }

    /** Number of routers under way that had links, and are offline, without links or deleted. */
    private long away() {
        return underWay.entrySet().stream()
                .filter(router -> router.getValue().links() > 0)
                .map(router -> present.get(router.getKey()))
                .filter(now -> now == null || !now.online() || now.links() == 0)
                .count();
    }

    private boolean isHosting(Member member) {
        return hasOwnTerminators(member) || hosts.areBack(before(member));
    }

    private boolean hasOwnTerminators(Member member) {
        return member.terminators() >= before(member).terminators();
    }

    private String lacking(Member member) {
        if (member.disabled()) {
            return "router " + member.name() + " is disabled";
        }
        if (isWhole(member) && !isHosting(member)) {
            List<String> services = hosts.missing(before(member));
            return "router " + member.name() + " has " + member.terminators() + " of "
                    + before(member).terminators() + " terminators after " + GoDuration.text(pace.patience())
                    + (services.isEmpty() ? "" : ": hosts of " + named(services) + " did not come back on any router");
        }
        if (isWhole(member)) {
            return "router " + member.name() + " did not restart within " + GoDuration.text(pace.patience());
        }
        return "router " + member.name()
                + (member.online()
                        ? " has " + member.links() + " of " + before(member).links() + " links"
                        : " did not come back")
                + " after " + GoDuration.text(pace.patience());
    }

    private static String named(List<String> services) {
        String some = services.stream()
                .limit(MAX_NAMED)
                .map(service -> "'" + PlainText.of(service) + "'")
                .collect(Collectors.joining(", "));
        return services.size() <= MAX_NAMED ? some : some + " and " + (services.size() - MAX_NAMED) + " more services";
    }

    /** Counts the routers that did not return as done. */
    void skipUnderWay() {
        claim().ifPresent(progress -> {
            release(progress);
            Set<String> all = new LinkedHashSet<>(progress.done());
            all.addAll(progress.underWay().keySet());
            site.save(new Progress(progress.operation(), all, Map.of()));
        });
    }
}
