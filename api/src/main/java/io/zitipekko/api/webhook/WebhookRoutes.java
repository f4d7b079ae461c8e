package io.zitipekko.api.webhook;

import io.zitipekko.actors.controller.event.output.EventOutput;
import io.zitipekko.actors.controller.event.output.EventOutputSettings;
import io.zitipekko.actors.controller.event.output.RunningWebhooks;
import io.zitipekko.actors.controller.event.output.WebhookSecret;
import io.zitipekko.actors.controller.outbound.AddressGuard;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Webhook;
import io.zitipekko.actors.model.id.WebhookId;
import io.zitipekko.actors.model.type.Webhooks;
import io.zitipekko.api.http.ApiContext;
import io.zitipekko.api.http.ApiHandler;
import io.zitipekko.api.http.ApiRoutes;
import io.zitipekko.api.http.RequestContext;
import io.zitipekko.api.http.answer.ApiError;
import io.zitipekko.api.http.answer.ApiErrors;
import io.zitipekko.api.http.answer.ApiResponse;
import io.zitipekko.api.http.caller.Access;
import io.zitipekko.api.management.ManagementApi;
import io.zitipekko.api.management.entity.Writes;
import io.zitipekko.bodies.WebhookBody;
import io.zitipekko.transport.dial.TcpDialer;
import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import okhttp3.HttpUrl;
import org.apache.pekko.actor.typed.DispatcherSelector;

/** No answer has any part of a webhook's URL, and only the answer to POST has its secret. OpenZiti has no such operations. */
public final class WebhookRoutes {
    /** Each has two threads and a queue at every controller. */
    private static final int MAX_COUNT = 8;

    private static final int MAX_URL_LENGTH = 2048;
    private static final Duration LOOKUP_TIMEOUT = Duration.ofSeconds(2);

    private final ApiContext api;
    private final RunningWebhooks running;
    private final Semaphore tests = new Semaphore(2);

    private WebhookRoutes(ApiContext api, RunningWebhooks running) {
        this.api = api;
        this.running = running;
    }

    /** @param bindings the APIs of the listener */
    public static List<ApiRoutes> routes(Set<String> bindings, ApiContext api, RunningWebhooks running) {
        WebhookRoutes own = new WebhookRoutes(api, running);
        return !bindings.contains("edge-management")
                ? List.of()
                : List.of(ApiRoutes.under(ManagementApi.BASE)
                        .get("webhooks", Access.permission("diagnosis", Access.Action.READ), _ -> own.list())
                        .post("webhooks", Access.ADMIN, own::add)
                        .delete("webhooks/{name}", Access.ADMIN, own::remove)
                        .post("webhooks/{name}/test", Access.ADMIN, ApiHandler.slow(Duration.ofMinutes(1), own::test))
                        .build());
    }

    private CompletionStage<ApiResponse> list() {
        return running.current()
                .thenApply(outputs -> ApiResponse.ok(outputs.stream()
                        .map(this::body)
                        .sorted(Comparator.comparing(WebhookBody::name))
                        .toList()));
    }

    private WebhookBody body(EventOutput output) {
        EventOutputSettings settings = output.settings();
        List<String> events = settings.subscriptions().stream()
                .map(each -> each.type()
                        + (each.include().isEmpty() ? "" : ".")
                        + String.join(",", new TreeSet<>(each.include())))
                .toList();
        String format =
                ((EventOutputSettings.Receiver) settings.target()).format().name();
        var status = output.webhook().orElseThrow().status();
        return new WebhookBody(
                settings.name(),
                format.toLowerCase(Locale.ROOT),
                events,
                !running.isConfigured(output),
                status.delivered(),
                status.failures(),
                status.dropped(),
                status.queued(),
                status.problem());
    }

    private CompletionStage<ApiResponse> add(RequestContext request) {
        WebhookBody.Create body = request.body(WebhookBody.Create.class);
        Webhook webhook = read(body, request.now());
        CompletionStage<Void> checked = checkAddresses(webhook)
                .thenCompose(_ -> running.current())
                .thenAccept(outputs -> {
                    if (outputs.stream().anyMatch(each -> each.settings().name().equals(webhook.name()))) {
                        throw ApiErrors.couldNotValidate("name", "another webhook has this name", webhook.name());
                    }
                    if (api.model().view().count(Webhooks.TYPE) >= MAX_COUNT) {
                        throw ApiErrors.couldNotValidate(
                                "name",
                                MAX_COUNT + " webhooks are stored, which is the limit: remove one",
                                webhook.name());
                    }
                });
        if (body.dryRun().orElse(false)) {
            return checked.thenApply(_ -> ApiResponse.empty());
        }
        return checked.thenCompose(_ -> new Writes(api.model())
                        .put(request.author(), List.of(new Change.Put<>(Webhooks.TYPE, webhook, null))))
                .thenCompose(_ -> running.current())
                .thenApply(_ -> ApiResponse.ok(new WebhookBody.Created(webhook.secret()))
                        .withStatus(201));
    }

    private static Webhook read(WebhookBody.Create body, Instant now) {
        String name = body.name();
        if (!name.matches("[A-Za-z0-9][\\w-]{0,62}")) {
            throw ApiErrors.couldNotValidate(
                    "name", "expected up to 63 letters, digits and dashes, such as approvers", name);
        }
        String format = body.format();
        if (!format.matches("json|slack|teams")) {
            throw ApiErrors.couldNotValidate("format", "expected json, slack or teams", format);
        }
        List<String> events = body.events().stream().distinct().toList();
        if (events.isEmpty() || !RunningWebhooks.EVENTS.containsAll(events)) {
            throw ApiErrors.couldNotValidate(
                    "events", "expected some of " + String.join(", ", new TreeSet<>(RunningWebhooks.EVENTS)), events);
        }
        return new Webhook(
                new WebhookId(UUID.randomUUID().toString()),
                Entity.Meta.created(now, Map.of()),
                name,
                format,
                events,
                url(body.url().strip()),
                format.equals("json") ? WebhookSecret.random() : "");
    }

    /** Each delivery checks its address again. A name without one may get it later. */
    private CompletionStage<Void> checkAddresses(Webhook webhook) {
        return TcpDialer.get(api.system())
                .addresses(HttpUrl.get(webhook.url()).host())
                .exceptionally(_ -> List.of())
                .toCompletableFuture()
                .completeOnTimeout(List.of(), LOOKUP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .thenAccept(addresses -> {
                    List<ApiError> refusals = addresses.stream()
                            .flatMap(address -> refusal(address).stream())
                            .toList();
                    if (!refusals.isEmpty() && refusals.size() == addresses.size()) {
                        throw refusals.getFirst();
                    }
                });
    }

    private static Optional<ApiError> refusal(InetAddress address) {
        try {
            RunningWebhooks.GUARD.check(address);
            return Optional.empty();
        } catch (AddressGuard.RefusedAddressException e) {
            return Optional.of(refusal(e));
        }
    }

    private static ApiError refusal(AddressGuard.RefusedAddressException cause) {
        return ApiErrors.couldNotValidate("url", String.valueOf(cause.getMessage()), null)
                .coded(cause.reason());
    }

    /** A refusal does not quote the URL. */
    private static String url(String text) {
        HttpUrl url = text.length() > MAX_URL_LENGTH ? null : HttpUrl.parse(text);
        if (url == null || !url.isHttps() || !(url.username() + url.password()).isEmpty()) {
            throw ApiErrors.couldNotValidate("url", "expected an https URL without a user name", null);
        }
        try {
            RunningWebhooks.GUARD.check(url);
        } catch (AddressGuard.RefusedAddressException e) {
            throw refusal(e);
        }
        return url.toString();
    }

    private CompletionStage<ApiResponse> remove(RequestContext request) {
        String name = request.variable("name");
        return new Writes(api.model())
                .derived(
                        request.author(),
                        view -> List.of(new Change.Delete(
                                Webhooks.TYPE,
                                view.find(Webhooks.TYPE, Webhooks.BY_NAME, name)
                                        .orElseThrow(() -> ApiErrors.notFound("no stored webhook is named '" + name
                                                + "': remove one of the config file there"))
                                        .id())))
                .thenCompose(_ -> running.current())
                .thenApply(_ -> ApiResponse.empty());
    }

    private CompletionStage<ApiResponse> test(RequestContext request) {
        String name = request.variable("name");
        Executor blocking = api.system().dispatchers().lookup(DispatcherSelector.blocking());
        return running.current().thenCompose(outputs -> {
            var webhook = outputs.stream()
                    .filter(output -> output.settings().name().equals(name))
                    .findFirst()
                    .flatMap(EventOutput::webhook)
                    .orElseThrow(() -> ApiErrors.notFound("no webhook is named '" + name + "'"));
            if (!tests.tryAcquire()) {
                throw ApiErrors.tooManyRequests();
            }
            return CompletableFuture.supplyAsync(() -> webhook.test(request.now()), blocking)
                    .whenComplete((_, _) -> tests.release())
                    .thenApply(problem -> ApiResponse.ok(new WebhookBody.Test(problem)));
        });
    }
}
