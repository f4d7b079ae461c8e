package io.zitipekko.claims;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.transport.seeded.Dice;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Backups and restores, and what {@code controller compare} says of them. */
final class RestoreSteps {
    private static final List<String> LISTS = List.of(
            "services",
            "configs",
            "service-policies",
            "request-policies",
            "grants",
            "direct-paths",
            "trusted-routers",
            "cas",
            "join-rules",
            "enrollment-keys");

    private record Backup(Path folder, int step, Posture rootNeeds, Duration jobLifetime) {
        @Override
        public String toString() {
            return "the backup of step " + step;
        }
    }

    private final World world;
    private final Network network;
    private final List<Backup> backups = new ArrayList<>();
    private int copies;

    RestoreSteps(World world) {
        this.world = world;
        this.network = world.network;
    }

    Stream<Step> all() {
        return Stream.of(new Step("back up", 2, this::backUp), new Step("restore", 2, this::restore));
    }

    private Path copy() {
        Path folder = network.folder().resolveSibling("backup-" + ++copies);
        network.run("controller backup " + network.overlay.network().home().controllerFile() + " " + folder);
        return folder;
    }

    private String compare(Path older, Path newer) {
        return network.run("controller compare " + older + " " + newer);
    }

    private void backUp(Dice dice) {
        world.story.step("make a backup");
        backups.add(new Backup(copy(), world.story.steps(), world.rootNeeds, world.jobLifetime));
    }

    /**
     * With the former data, what has ended may come back only if the restore names a change that it undoes. Otherwise the comparison must
     * name it. No login may.
     */
    private void restore(Dice dice) {
        Backup backup = dice.oneOf(backups);
        boolean withFormer = !dice.oneIn(3);
        world.story.step("restore " + backup + (withFormer ? "" : " without the former data"));
        backups.remove(backup);
        String reverted = compare(backup.folder, copy());
        try {
            network.restart(backup.folder, withFormer);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        String confirmed = network.run("ops confirm-restore --yes");
        world.credentials.stream()
                .filter(_ -> confirmed.matches("(?s).*(no former data|nothing is carried over|the restore undoes).*"))
                .filter(each -> !each.isLogin() && !(each instanceof Browser))
                .filter(each -> Stream.concat(each.ids.stream(), Stream.of(each.identity, each.person))
                        .anyMatch(id -> !id.isEmpty() && reverted.contains(id)))
                .forEach(each -> each.barredBy = "");
        world.bar(
                each -> each.isLogin() && !(each instanceof RootCommand)
                        || each instanceof Browser
                        || each instanceof AccountLink,
                "the restore");
        world.loggedOut.clear();
        world.accountNames.clear();
        world.rootNeeds = backup.rootNeeds;
        world.jobLifetime = backup.jobLifetime;
        world.accounts().forEach(human -> {
            human.told = Optional.empty();
            human.lostDevice = "";
            human.forgetPreparation();
        });
    }

    /** Makes the step check, now and then, that a restore to the moment before it would not undo it in silence. */
    Step compared(Step decision) {
        return new Step(decision.name(), decision.weight(), dice -> {
            if (!dice.oneIn(2)) {
                decision.action().accept(dice);
                return;
            }
            Map<String, String> before = observed();
            Path older = copy();
            decision.action().accept(dice);
            Map<String, String> after = observed();
            after.keySet().retainAll(before.keySet());
            after.entrySet().removeAll(before.entrySet());
            // The table has a line of headings.
            if (!after.isEmpty() && compare(older, copy()).lines().count() < 2) {
                world.story.differs(Topic.COMPARE, "it lists nothing, although these have changed: " + after.keySet());
            }
        });
    }

    /** What an administrator or a web app can see of the decisions so far. */
    private Map<String, String> observed() {
        Map<String, String> seen = new TreeMap<>();
        for (String list : LISTS) {
            JsonNode data = network.administrator()
                    .get(Api.MANAGEMENT + list + "?limit=500")
                    .data();
            data.findParents("updatedAt")
                    .forEach(entity -> ((ObjectNode) entity).remove(List.of("createdAt", "updatedAt")));
            seen.put(list, data.toString());
        }
        seen.put(
                "people",
                network.administrator()
                        .get(Api.MANAGEMENT + "people")
                        .data()
                        .valueStream()
                        .map(person -> person.path("id") + " " + person.path("state") + person.path("localGroups"))
                        .collect(Collectors.joining()));
        Browser.publicKeys(network).ifPresent(keys -> seen.put("the web app's key", keys));
        return seen;
    }
}
