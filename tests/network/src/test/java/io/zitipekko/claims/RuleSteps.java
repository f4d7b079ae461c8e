package io.zitipekko.claims;

import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.type.PostureChecks;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.transport.seeded.Dice;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The steps that give access to services and take it away. Several services can lead to one target. */
final class RuleSteps {
    private static final List<String> SINGLES = List.of("db", "reports", Browser.WEB_APP);
    private static final String SUBNET = "office";

    private final World world;
    private final Network network;
    private final PreviewClaims previews;

    RuleSteps(World world, PreviewClaims previews) {
        this.world = world;
        this.network = world.network;
        this.previews = previews;
    }

    Stream<Step> all() {
        return Stream.of(
                new Step("expose a server", 6, dice -> exposeServer(dice.oneOf(SINGLES), dice)),
                new Step("expose a subnet", 2, this::exposeSubnet),
                new Step("expose a shell", 3, this::exposeShell),
                new Step("change an option of a service", 3, this::changeOption),
                new Step("unexpose", 1, this::unexpose),
                new Step("apply a file", 2, this::applyFile),
                new Step("narrow the subnet", 1, this::narrow),
                new Step("switch direct paths", 1, dice -> world.command("direct " + (dice.oneIn(2) ? "on" : "off"))),
                new Step("change the trusted routers", 4, this::changeTrust),
                new Step("replace the web apps' keys", 2, _ -> world.command("pki replace assertion-keys")));
    }

    void changeTrust(Dice dice) {
        world.command("trusted-routers " + dice.oneOf(List.of("--add ", "--add ", "--remove ")) + Network.ROUTER);
    }

    private String who(Dice dice) {
        Stream<String> people = network.view().all(People.TYPE).stream().map(person -> "person:" + person.name());
        List<String> all = Stream.concat(people, Stream.of("group:eng", "group:sales", "group:partner:eng", "#kiosks"))
                .toList();
        return dice.oneIn(2) ? dice.oneOf(List.of("group:eng", "group:sales", "#kiosks")) : dice.oneOf(all);
    }

    private String target(Dice dice) {
        return "127.0.0.1:"
                + network.targets.get(dice.below(network.targets.size())).port();
    }

    private String rules(Dice dice) {
        return " --allow " + who(dice) + " --requesters group:eng,group:sales --approvers " + who(dice);
    }

    /** Shows the change first, as a careful administrator would. */
    private boolean planned(String preview, String change) {
        previews.ofPlan(network.attempt(preview + " --output-json"));
        return previews.unless(world.command(change));
    }

    private boolean planned(String line) {
        return planned(line + " --dry-run", line);
    }

    void exposeServer(String name, Dice dice) {
        planned("expose %s --replace --no-verified --on %s --to %s%s%s"
                .formatted(
                        name,
                        Network.ROUTER,
                        target(dice),
                        rules(dice),
                        name.equals(Browser.WEB_APP) ? " --web --no-web-trial" : ""));
    }

    private void exposeSubnet(Dice dice) {
        planned("expose %s --replace --no-verified --on %s --to 127.0.0.0/30%s%s"
                .formatted(SUBNET, Network.ROUTER, rules(dice), dice.oneIn(2) ? " --except " + target(dice) : ""));
    }

    /** Often nobody has it for good, and a request is the only way to it. */
    void exposeShell(Dice dice) {
        Posture needs = dice.oneIn(2) ? Posture.NONE : dice.oneOf(List.of(Posture.DOMAIN, Posture.CODE));
        boolean posture = needs != Posture.NONE;
        if (posture
                && network.view().all(PostureChecks.TYPE).stream()
                        .noneMatch(check -> check.name().equals(needs.check()))) {
            network.run("edge create posture-check " + needs.creation);
        }
        if (planned("expose %s --replace --on %s --ssh root --requesters group:eng,group:sales%s%s"
                .formatted(
                        SshHost.SERVICE,
                        SshHost.NAME,
                        posture && dice.oneIn(2) ? "" : " --allow group:eng," + who(dice),
                        posture ? " --posture " + needs.check() : ""))) {
            world.rootNeeds = needs;
        }
    }

    private void changeOption(Dice dice) {
        Service service = world.service(dice, _ -> true);
        planned("expose " + service.name() + " "
                + dice.oneOf(
                        List.of("--direct", "--no-direct", "--max-duration 30h", "--requesters ''", "--allow ''")));
    }

    private void unexpose(Dice dice) {
        planned("unexpose " + world.service(dice, _ -> true).name());
    }

    private void applyFile(Dice dice) {
        Path file = network.write("network.yml", """
                    name: office
                    expose:
                      %s: {on: %s, to: '%s', verified: false, allow: ['%s']}
                    """.formatted(
                        dice.oneOf(List.of("nas", "printer")), Network.ROUTER, target(dice), who(dice)));
        planned("plan --all --prune " + file, "apply --prune " + file);
    }

    private void narrow(Dice dice) {
        Dice.require(network.service(SUBNET).isPresent());
        Path file = network.folder().resolve("proposal-" + world.story.steps() + ".yml");
        world.command("unused --service " + SUBNET + " -o " + file);
        if (Files.exists(file)) {
            planned("plan --all " + file, "apply " + file);
        }
    }
}
