package io.zitipekko.actors.controller.diagnosis;

import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.id.SsoProviderId;
import io.zitipekko.actors.model.type.people.ClaimTrust;
import io.zitipekko.actors.model.type.people.SsoProviders;
import io.zitipekko.bodies.HealthBody;
import io.zitipekko.transport.refusal.PlainText;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.text.Explanation;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Whether the SSO providers are safe, and answer this controller. They are asked only while somebody looks. Thread-safe. */
final class ProviderHealth {
    private static final Duration FRESH = Duration.ofMinutes(1);

    private final Function<String, CompletionStage<?>> discover;
    private final InstantSource clock;

    /** The text is empty for a provider that has answered. */
    private final Map<SsoProviderId, String> problems = new ConcurrentHashMap<>();

    // Guarded by this.
    private CompletableFuture<Void> round = CompletableFuture.completedFuture(null);
    private Instant began = Instant.EPOCH;

    /** @param discover reads an issuer's discovery document, within a time limit */
    ProviderHealth(Function<String, CompletionStage<?>> discover, InstantSource clock) {
        this.discover = discover;
        this.clock = clock;
    }

    /** For pages that refresh themselves, and for scrapes: they show the answers the next time. */
    synchronized void askNowAndThen(ModelView view) {
        if (Duration.between(began, clock.instant()).abs().compareTo(FRESH) >= 0) {
            var _ = ask(view);
        }
    }

    /** Never fails. */
    synchronized CompletionStage<Void> ask(ModelView view) {
        if (round.isDone()) {
            began = clock.instant();
            problems.keySet().removeIf(id -> view.get(SsoProviders.TYPE, id).isEmpty());
            round = CompletableFuture.allOf(
                    view.all(SsoProviders.TYPE).stream().map(this::ask).toArray(CompletableFuture<?>[]::new));
        }
        return round;
    }

    private CompletableFuture<?> ask(SsoProvider provider) {
        // The built-in provider is this controller.
        return (provider.hasAccounts() ? CompletableFuture.completedStage(null) : discover.apply(provider.issuer()))
                .handle((_, failure) -> problems.put(
                        provider.id(),
                        failure == null
                                ? ""
                                : "cannot log people in: " + PlainText.of(Explanation.of(Cause.of(failure)))))
                .toCompletableFuture();
    }

    /** Counts only the providers that have been asked. */
    HealthBody.Section section(ModelView view, int limit) {
        return Health.section(
                view.all(SsoProviders.TYPE).stream()
                        .filter(provider -> problems.containsKey(provider.id()))
                        .toList(),
                SsoProvider::name,
                provider -> Stream.concat(
                                Stream.ofNullable(problems.get(provider.id())),
                                ClaimTrust.problem(view, provider).stream())
                        .filter(text -> !text.isEmpty())
                        .collect(Collectors.joining(". It also ")),
                limit);
    }
}
