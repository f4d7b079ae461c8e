package io.zitipekko.api.oidc;

import io.zitipekko.api.oidc.AccessCast.Purpose;
import io.zitipekko.provider.FakeProvider;
import io.zitipekko.transport.seeded.Dice;
import io.zitipekko.transport.seeded.SeededRuns;
import io.zitipekko.transport.seeded.Story;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;

/** One sequence of steps on a new controller, with a comparison after each. */
final class AccessRun implements SeededRuns.Run<AccessTopic> {
    /** The controller's clock also runs by itself. No period ends within five minutes after a sum of these. */
    private static final List<Integer> WAITS = List.of(10, 20, 3 * 60, 2 * 24 * 60, 5 * 24 * 60);

    private static final int IDLE_SESSION_MINUTES = 30;

    private final Story<AccessTopic> story = new Story<>(AccessTopic::isOfState);
    private final AccessModel model = new AccessModel();
    private final AccessNetwork network;
    private final LoginSteps logins;
    private final RuleSteps rules;
    private final AccessComparison comparison;
    private final AccessPredictions predictions;
    /** Each as often as its weight says. */
    private final List<Consumer<Dice>> kinds = new ArrayList<>();

    AccessRun(FakeProvider provider) {
        network = new AccessNetwork(provider);
        logins = new LoginSteps(model, network, story);
        predictions = new AccessPredictions(model, network, story);
        rules = new RuleSteps(model, network, story, logins, predictions);
        comparison = new AccessComparison(model, network, story);
        ScimSteps scim = new ScimSteps(model, network, story, logins.providers);
        kind(14, logins::join);
        kind(8, logins::renew);
        kind(8, logins::administer);
        kind(3, logins::openApprovals);
        kind(8, logins::browse);
        kind(1, logins::logOut);
        kind(7, logins::changeLoginPeriod);
        kind(2, logins::addProviderAgain);
        kind(3, logins::invite);
        kind(2, logins::deleteDevice);
        kind(3, logins::approve);
        kind(3, logins::deletePerson);
        kind(1, logins::replaceProviders);
        kind(5, scim::turnOn);
        kind(3, scim::turnOff);
        kind(16, scim::pushUser);
        kind(2, scim::renameUser);
        kind(4, scim::deactivate);
        kind(4, scim::reactivate);
        kind(4, scim::changeSubject);
        kind(2, scim::deleteUser);
        kind(20, scim::pushGroup);
        kind(8, scim::renameGroup);
        kind(4, scim::deleteGroup);
        kind(7, rules::writeFile);
        kind(7, rules::applyAgain);
        kind(4, rules::grant);
        kind(1, rules::endGrant);
        kind(7, rules::ask);
        kind(10, rules::approve);
        kind(3, rules::revoke);
        kind(5, rules::restore);
        kind(6, this::letTimePass);
    }

    private void kind(int weight, Consumer<Dice> step) {
        kinds.addAll(Collections.nCopies(weight, step));
    }

    AccessRun begin(long seed) {
        take(seed, dice -> {
            logins.addProvider("company", dice);
            logins.addProvider("partner", dice);
            AccessNetwork.SERVICES.forEach(service -> rules.writeFile(service, dice));
        });
        return this;
    }

    @Override
    public Story<AccessTopic> story() {
        return story;
    }

    @Override
    public void step(long seed) {
        take(seed, dice -> kinds.get(dice.below(kinds.size())).accept(dice));
    }

    private void take(long seed, Consumer<Dice> step) {
        try {
            step.accept(new Dice(seed));
            model.settle();
            if (!story.diverged()) {
                comparison.compare();
            }
            if (!story.diverged()) {
                predictions.compareExplanations();
            }
            rules.rememberNames();
        } catch (Dice.NoCandidate skipped) {
            // Nothing has happened, so there is nothing to compare.
        } catch (AssertionError refused) {
            story.differs(AccessTopic.ANSWER, String.valueOf(refused.getMessage()));
        }
    }

    private void letTimePass(Dice dice) {
        int minutes = dice.oneOf(WAITS);
        story.step(minutes + " minutes pass");
        // These have been seen not to work. Asking them for ever would cost most of the time.
        model.logins.removeIf(login -> login.ended || login.purpose != Purpose.DEVICE && model.now >= login.until);
        network.pass(minutes);
        model.now += minutes;
        logins.logOutOverdue();
        // A timer ends idle sessions, so a jump of the clock leaves open when.
        model.logins.removeIf(login -> login.purpose == Purpose.ADMINISTRATOR && minutes >= IDLE_SESSION_MINUTES);
    }

    @Override
    public void close() {
        network.close();
    }
}
