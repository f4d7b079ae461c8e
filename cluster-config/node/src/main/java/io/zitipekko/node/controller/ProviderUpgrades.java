package io.zitipekko.node.controller;

import io.zitipekko.actors.controller.raft.entry.ModelCodec;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.type.people.DefaultPassword;
import io.zitipekko.actors.model.type.people.FreshLogins;
import io.zitipekko.actors.model.type.people.Leavers;
import io.zitipekko.actors.model.type.people.ProviderUpgrade;
import io.zitipekko.actors.model.type.people.SsoProviders;
import io.zitipekko.node.NodeException;
import io.zitipekko.transport.retry.Backoff;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.thread.Timers;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores each {@link ProviderUpgrade} before a controller serves, and logs who is locked out. Every member does so at its start, so
 * the first one of a new release need not lead, and the last one repairs what the others have stored meanwhile.
 */
record ProviderUpgrades(Model model, InstantSource clock, Timers timers) {
    private static final Logger LOG = LoggerFactory.getLogger(ProviderUpgrades.class);

    /** The options of 0.7.0, by their stored fields. */
    private static final Map<String, String> SWITCHES = Map.of(
            "totpPerDevice", "--no-shared-totp",
            "oldLoginsAllowed", "--no-fresh-login",
            "keepLocalGroups", "--keep-local-groups");

    private static final int CHANGES_AT_ONCE = 250;
    private static final int MAX_NAMES = 200;
    private static final int ATTEMPTS = 10;
    private static final Backoff.Policy RETRY = Backoff.Policy.doubling(Duration.ofMillis(50), Duration.ofSeconds(5));

    CompletionStage<Void> run() {
        return next(new Backoff(RETRY));
    }

    private CompletionStage<Void> next(Backoff backoff) {
        ModelView view = model.view();
        for (SsoProvider provider : view.all(SsoProviders.TYPE)) {
            ProviderUpgrade upgrade = ProviderUpgrade.of(view, provider, switches(provider), clock.instant())
                    .orElse(null);
            if (upgrade != null) {
                return store(
                        upgrade.changes(),
                        () -> upgrade.notices()
                                .forEach(notice -> LOG.warn("SSO provider '{}' {}", provider.name(), notice)),
                        backoff);
            }
        }
        // A leader of 0.7.0 does not log out those whom a rule without groups no longer admits.
        List<Change> logouts =
                Leavers.due(view, clock.instant()).limit(CHANGES_AT_ONCE).toList();
        if (!logouts.isEmpty()) {
            return store(logouts, () -> {}, backoff);
        }
        FreshLogins.waiting(view, MAX_NAMES).ifPresent(text -> LOG.warn("an approval is needed for {}", text));
        view.all(SsoProviders.TYPE).stream()
                .flatMap(provider -> DefaultPassword.notice(view, provider).stream())
                .findFirst()
                .ifPresent(LOG::info);
        return CompletableFuture.completedStage(null);
    }

    private static List<String> switches(SsoProvider provider) {
        return SWITCHES.entrySet().stream()
                .filter(each -> ModelCodec.hasField(provider, each.getKey()))
                .map(Map.Entry::getValue)
                .sorted()
                .toList();
    }

    /** Derives the changes again after a failure, because a login or another member may have come first. */
    private CompletionStage<Void> store(List<Change> changes, Runnable stored, Backoff backoff) {
        return model.propose(new Proposal(changes, Proposal.Author.CONTROLLER))
                .handle((_, failure) -> {
                    if (failure == null) {
                        stored.run();
                        return timers.after(Duration.ZERO);
                    }
                    if (backoff.failures() + 1 >= ATTEMPTS) {
                        throw new NodeException(
                                "the SSO providers of an earlier release cannot be made safe: "
                                        + Explanation.of(failure) + ": start this controller again",
                                failure);
                    }
                    return timers.after(backoff.next());
                })
                .thenCompose(later -> CompletableFuture.runAsync(() -> {}, later))
                .thenCompose(_ -> next(backoff));
    }
}
