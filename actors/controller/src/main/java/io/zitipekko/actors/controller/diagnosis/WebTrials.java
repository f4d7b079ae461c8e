package io.zitipekko.actors.controller.diagnosis;

import static io.zitipekko.bodies.json.SharedMapper.JSON;

import io.zitipekko.actors.controller.fabric.FabricDirectory;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.type.web.WebApp;
import io.zitipekko.transport.control.WebQuestion;
import io.zitipekko.transport.thread.Background;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/**
 * Lets a host try a web app that has just been exposed. The gateway cannot, because it dials only as a person who has logged
 * in.
 */
public record WebTrials(ModelView view, FabricDirectory fabric) {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final Duration PAUSE = Duration.ofMillis(200);

    /** {@link WebQuestion#FINE}, the host's advice, or empty if none has answered. Never fails. */
    public CompletionStage<String> of(WebApp app, String origin) {
        boolean given = !app.options().host().isEmpty();
        WebQuestion question = new WebQuestion(
                app.tls(),
                app.target().toString(),
                app.options().path().isEmpty() ? "/" : app.options().path(),
                given ? app.options().host() : origin.substring("https://".length()),
                given,
                app.ca());
        return ask(app, JSON.valueToTree(question.values()).toString(), System.nanoTime() + TIMEOUT.toNanos());
    }

    /** A host needs a moment to learn of the service. */
    private CompletionStage<String> ask(WebApp app, String question, long end) {
        return fabric.terminators(app.service().id()).stream()
                .findFirst()
                .map(host -> LimitSteps.askHost(view, fabric, host.terminator(), question))
                .orElse(CompletableFuture.completedStage(""))
                .thenCompose(answer -> !answer.isEmpty() || System.nanoTime() - end > 0
                        ? CompletableFuture.completedStage(answer)
                        : new CompletableFuture<String>()
                                .completeOnTimeout("", PAUSE.toMillis(), TimeUnit.MILLISECONDS)
                                .thenComposeAsync(_ -> ask(app, question, end), Background.THREADS));
    }
}
