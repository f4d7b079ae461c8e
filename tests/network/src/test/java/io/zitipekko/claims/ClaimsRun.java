package io.zitipekko.claims;

import static org.awaitility.Awaitility.await;

import io.zitipekko.transport.seeded.Dice;
import io.zitipekko.transport.seeded.SeededRuns;
import io.zitipekko.transport.seeded.Story;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;

/** One sequence of steps on a new network. After each step it tries the credentials, and holds every claim against them. */
final class ClaimsRun implements SeededRuns.Run<Topic> {
    /** No login period, grant or request ends near a sum of these. The clock also moves a little with each step and each TOTP code. */
    private static final List<Duration> WAITS = List.of(Duration.ofHours(5), Duration.ofHours(50));

    /** What has ended is tried in turns, because there are soon hundreds. Keys and secrets are always tried. */
    private static final int TURNS = 8;

    private static final Duration HOSTS_FOLLOW_WITHIN = Duration.ofSeconds(10);

    private static final int EPISODE = 15;

    /** {@code -Dziti.favor='CA|restore'} makes the steps with such a name far more likely, which helps to try new ones. */
    private static final Pattern FAVORED = Pattern.compile(System.getProperty("ziti.favor", "^$"));

    private static final Pattern ENDING =
            Pattern.compile("^(revoke|end|delete) a (person|device)|leaves|removes a device");

    private final World world = new World(new Network());

    private final Network network = world.network;
    private final Promises promises = new Promises(world);
    private final PreviewClaims previews = new PreviewClaims(world);
    /** The steps of each kind of actor. */
    private final List<List<Step>> casts = new ArrayList<>();

    private final Coverage coverage = new Coverage(world);
    private final long seed;
    private final Set<String> unused;

    /** @param unused loses what this run uses */
    ClaimsRun(long seed, Set<String> unused) {
        this.seed = seed;
        this.unused = unused;
        take(new Step("the start", 0, this::begin), seed);
    }

    private void begin(Dice dice) {
        PeopleSteps people = new PeopleSteps(world, previews);
        RuleSteps rules = new RuleSteps(world, previews);
        RestoreSteps restores = new RestoreSteps(world);
        network.logInAgain();
        network.run(
                "edge create auth-policy totp --primary-cert-allowed --primary-ext-jwt-allowed --primary-updb-allowed --secondary-req-totp");
        network.run("edge create ext-jwt-signer %s %s --audience ziti --jwks-endpoint %2$s/keys"
                .formatted(Secret.SIGNER, network.provider.issuer(Secret.SIGNER)));
        // A list of services says nothing about routers.
        network.run("edge create edge-router-policy all --identity-roles #all --edge-router-roles #all");
        OwnSteps own = new OwnSteps(world, promises, false);
        AccountSteps accounts = new AccountSteps(world, own);
        // Only a team with groups of its own can have a partner before its company's provider. That would be the first
        // otherwise.
        boolean teamFirst = dice.oneIn(2);
        if (teamFirst) {
            accounts.addProvider();
            network.run("sso account pat --group eng");
        }
        (teamFirst && dice.oneIn(2) ? List.of(Human.PARTNER, Human.COMPANY) : List.of(Human.COMPANY, Human.PARTNER))
                .forEach(name -> people.addProvider(name, dice));
        world.hire(dice);
        world.sshHost.enroll(people.inviteMachine(SshHost.NAME));
        DeviceKey helpdesk = people.inviteMachine("helpdesk");
        network.run("edge update identity helpdesk --permissions " + HelpdeskSteps.PERMISSIONS);
        Stream.of("db", Browser.WEB_APP).forEach(name -> rules.exposeServer(name, dice));
        rules.exposeShell(dice);
        rules.changeTrust(dice);
        previews.forget();
        ProviderSteps provider = new ProviderSteps(world);
        MachineSteps machines = new MachineSteps(world, previews);
        Step hire = new Step("somebody is hired", 3, chance -> {
            world.hire(chance);
            provider.push();
            switch (chance.below(3)) {
                case 0 -> people.invite(chance);
                case 1 -> people.prepare(chance);
                default -> {}
            }
        });
        Step namesake = new Step(
                "an outsider joins",
                4,
                chance -> own.join(new Actor(world.outsiders.get(world.outsiders.size() - 1), false), chance));
        Stream.of(
                        Stream.concat(own.all(), new SessionSteps(world, false).all()),
                        Stream.concat(new OwnSteps(world, promises, true).all(), new SessionSteps(world, true).all()),
                        Stream.concat(machines.ofAdministrators().map(restores::compared), machines.ofMachines()),
                        provider.all(),
                        accounts.all(),
                        Stream.concat(people.all().map(restores::compared), Stream.of(hire, namesake)),
                        Stream.concat(
                                Stream.concat(rules.all(), new WebSecretSteps(world, own).all())
                                        .map(restores::compared),
                                new HelpdeskSteps(world, promises, helpdesk).all()),
                        new GrantSteps(world, previews, own).all(),
                        new RevocationSteps(world, previews).all().map(restores::compared),
                        Stream.concat(
                                restores.all(),
                                Stream.of(
                                        new Step("time passes", 2, this::letTimePass),
                                        new Step("the SSH host returns", 3, _ -> world.sshHost.setCutOff(false)))))
                .forEach(cast -> casts.add(cast.toList()));
    }

    private void letTimePass(Dice dice) {
        Duration time = dice.oneOf(WAITS);
        world.story.step(time.toHours() + " hours pass");
        network.pass(time);
        network.logInAgain();
    }

    @Override
    public Story<Topic> story() {
        return world.story;
    }

    /** Each episode favors some of the actors, and some of their steps, so that long chains of a few kinds are likely. */
    @Override
    public void step(long stepSeed) {
        Dice episode = new Dice(seed * 1000 + world.story.steps() / EPISODE);
        List<Step> lots = new ArrayList<>();
        for (List<Step> cast : casts) {
            int favor = episode.oneIn(2) ? 4 : 1;
            cast.forEach(
                    step -> lots.addAll(Collections.nCopies(weight(step) * favor * (episode.oneIn(3) ? 3 : 1), step)));
        }
        take(lots.get(new Dice(~stepSeed).below(lots.size())), stepSeed);
    }

    /** Few steps pass before a host returns, so those that end access are more likely meanwhile. */
    private int weight(Step step) {
        boolean urgent = ENDING.matcher(step.name()).find()
                && world.strandedCommands().findAny().isPresent();
        return step.weight() * (urgent ? 10 : 1) * (FAVORED.matcher(step.name()).find() ? 20 : 1);
    }

    private void take(Step step, long seed) {
        int before = world.story.steps();
        try {
            try {
                step.action().accept(new Dice(seed));
            } catch (Dice.NoCandidate skipped) {
                // What it has done so far counts.
            }
            if (world.story.steps() > before) {
                judge(step);
            }
        } catch (AssertionError | ConditionTimeoutException failure) {
            world.story.differs(Topic.ANSWER, step.name() + ": " + failure.getMessage());
        }
        previews.forget();
    }

    private void judge(Step step) {
        // Tokens tell their time in seconds, and a revocation also ends those of its own second.
        network.pass(Duration.ofSeconds(2));
        network.settle();
        world.sshHost.host();
        world.sshHost.review();
        world.all(Credential.class)
                .filter(this::isDue)
                .sorted(Comparator.comparing(
                        each -> each instanceof SshKey || each instanceof Phone || each instanceof WebSecret))
                .forEach(this::probe);
        promises.check(step.name().startsWith("a thief"));
        coverage.removeUsed(unused);
        compareReports();
    }

    /** A host takes up a new config some time after its router has it, and nothing tells when. So only a difference that lasts counts. */
    private void compareReports() {
        Map<Topic, String> differences = new EnumMap<>(Topic.class);
        try {
            await().pollInSameThread()
                    .pollDelay(Duration.ZERO)
                    .atMost(HOSTS_FOLLOW_WITHIN)
                    .until(() -> {
                        if (!differences.isEmpty()) {
                            differences.clear();
                            world.credentials.stream()
                                    .filter(each -> each instanceof DeviceKey
                                            || each instanceof Browser
                                            || each.works()
                                                    && (each instanceof SessionCertificate
                                                            || each instanceof ServiceSession))
                                    .toList()
                                    .forEach(Credential::probe);
                        }
                        previews.difference().ifPresent(text -> differences.put(Topic.PREVIEW, text));
                        previews.wrongDenial().ifPresent(text -> differences.put(Topic.FILE_TESTS, text));
                        new StateClaims(world, differences).check();
                        differences.keySet().removeAll(world.story.differences.keySet());
                        return differences.isEmpty();
                    });
        } catch (ConditionTimeoutException lasting) {
            differences.forEach(world.story::differs);
        }
    }

    private boolean isDue(Credential credential) {
        boolean slow = credential.isLogin()
                || credential instanceof Browser
                || credential instanceof ScimToken
                || credential instanceof AccountKey;
        return !slow
                || credential.works()
                || credential.barredBy.isEmpty()
                || (credential.number + world.story.steps()) % TURNS == 0;
    }

    private void probe(Credential credential) {
        credential.probe();
        if (credential.endsWithRefusal() && !credential.works() && credential.barredBy.isEmpty()) {
            world.bar(credential::equals, "a refusal");
        }
    }

    @Override
    public void close() {
        network.close();
    }
}
