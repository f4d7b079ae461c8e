package io.zitipekko.sdk.session;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.sdk.Internal;
import io.zitipekko.sdk.ZitiException;
import io.zitipekko.sdk.ZitiIdentityFile;
import io.zitipekko.sdk.auth.ApiAnswers;
import io.zitipekko.sdk.auth.ApiException;
import io.zitipekko.sdk.auth.SessionToken;
import io.zitipekko.sdk.http.CallKind;
import io.zitipekko.sdk.http.Failover;
import io.zitipekko.sdk.http.HttpAnswer;
import io.zitipekko.sdk.http.HttpsCalls;
import io.zitipekko.sdk.json.JsonText;
import io.zitipekko.sdk.login.ControllerSite;
import io.zitipekko.sdk.login.LoginOptions;
import io.zitipekko.sdk.login.SecondTokens;
import io.zitipekko.sdk.session.SecondOpinion.Answered;
import io.zitipekko.transport.address.ControllerUrl;
import io.zitipekko.transport.identity.KnownRetirements;
import io.zitipekko.transport.staleness.StaleHeaders;
import io.zitipekko.transport.text.Cause;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls the client API of a network's controllers. When a controller cannot be reached or cannot serve (5xx, 429), the
 * next controller gets the call, because all controllers share the API sessions. A query also goes there if its controller is frozen or stale.
 * Thread-safe; nothing blocks.
 */
@Internal
public final class ControllerClient {
    private static final Logger LOG = LoggerFactory.getLogger(ControllerClient.class);
    /** Room for a page of services with very long configs. */
    private static final int MAX_ANSWER = 80 << 20;
    /** Controllers give no larger pages. */
    private static final int PAGE = 500;

    private static final int MAX_ITEMS = 100_000;
    private static final int MAX_CONTROLLERS = 32;

    /** The POSTs that are safe to repeat, as each GET is. */
    private static final Pattern POSTED_QUERIES =
            Pattern.compile("/sessions|/services/[^/]+/(verify-peer|ssh-login|callers)");

    private static final Pattern POLLS =
            Pattern.compile("/(controllers|current-api-session/service-updates|ssh)(\\?.*)?");

    /** The controllers of a network. Those of the identity file stay, the others are the last known list. */
    private static final class Controllers {
        private final List<URI> own;
        private final SecondOpinion secondOpinion = new SecondOpinion();
        private final Failover<URI> failover;
        private volatile Set<String> listedIds = Set.of();
        /** Whether another one may be faster: the preferred one has not answered yet, or a call to it has failed. */
        private volatile boolean inDoubt;

        Controllers(List<URI> own) {
            this.own = own;
            this.failover = new Failover<>(own);
            this.inDoubt = own.size() > 1;
        }

        boolean serves(URI controller) {
            return !inDoubt && controller.equals(failover.preferred());
        }

        void prefer(URI controller) {
            failover.prefer(controller);
            inDoubt = false;
        }

        void suspectConnection(URI controller) {
            if (controller.equals(failover.preferred())) {
                inDoubt = true;
            }
        }

        void replaceOthers(Stream<URI> others) {
            failover.replace(Stream.concat(own.stream(), others.limit(MAX_CONTROLLERS)));
        }
    }

    private final Controllers controllers;
    private final Duration timeout;
    private final SecondTokens seconds;
    private volatile HttpsCalls http;
    private volatile SSLContext tls;
    private volatile @Nullable RetirementFollower retirements;
    private volatile boolean listFailed;
    private volatile BooleanSupplier patient = () -> false;
    /** Guarded by this. */
    private boolean keepsConnections;

    /** @param tls trusted authorities, and the client certificate if there is one */
    public ControllerClient(List<URI> controllers, SSLContext tls, Duration timeout) {
        this(controllers, tls, timeout, new SecondTokens(LoginOptions.DEFAULTS.tokens(), Clock.systemUTC()));
    }

    /** @param seconds source of the external tokens that a policy requires in addition to the session's token */
    public ControllerClient(List<URI> controllers, SSLContext tls, Duration timeout, SecondTokens seconds) {
        this.controllers = new Controllers(
                controllers.stream().map(ZitiIdentityFile::clientApi).distinct().toList());
        this.timeout = timeout;
        this.seconds = seconds;
        this.tls = tls;
        this.http = new HttpsCalls(tls, timeout, MAX_ANSWER);
    }

    private ControllerClient(ControllerClient other) {
        this.controllers = other.controllers;
        this.timeout = other.timeout;
        this.seconds = other.seconds;
        this.tls = other.tls;
        this.http = other.http;
    }

    /** A copy that keeps the current client certificate when {@link #use} gives this client another one. */
    public ControllerClient unchanged() {
        return new ControllerClient(this);
    }

    /** Uses another client certificate for the following calls. */
    public synchronized void use(SSLContext other) {
        tls = other;
        http.releaseConnections();
        http = new HttpsCalls(other, timeout, MAX_ANSWER);
        if (keepsConnections) {
            http.keepConnections();
        }
    }

    /** Keeps the connection to a controller open from now on, until {@link #releaseConnections}. */
    public synchronized void keepConnections() {
        keepsConnections = true;
        http.keepConnections();
    }

    /** @param busy whether a slow answer means a busy server and not a lost path, so that no new connection would help */
    public void bePatientWhile(BooleanSupplier busy) {
        patient = busy;
    }

    /** See {@link HttpsCalls#releaseConnections}. */
    public synchronized void releaseConnections() {
        keepsConnections = false;
        http.releaseConnections();
    }

    /** Keeps {@code known} up to date from now on. */
    public void follow(KnownRetirements known) {
        retirements = new RetirementFollower(known);
    }

    /** The digest of the retirements that a controller has sent last. */
    public String retirementsDigest() {
        RetirementFollower follower = retirements;
        return follower == null ? "" : follower.digest();
    }

    /** Makes the following calls over new connections, whose servers are verified again. */
    public synchronized void reconnect() {
        use(tls);
    }

    /** See {@link HttpsCalls#repeatUnanswered}. */
    public void repeatUnanswered() {
        http.repeatUnanswered();
    }

    /** The client APIs of all known controllers. */
    public List<URI> controllers() {
        return controllers.failover.all();
    }

    /** The same, and first the one that has answered last. */
    public List<URI> inTurn() {
        return controllers.failover.inTurn();
    }

    /** The ids in the last list of {@link #presentControllers}. */
    public Set<String> listedIds() {
        return controllers.listedIds;
    }

    /** Whether the last call of {@link #presentControllers} has got no list. */
    public boolean listFailed() {
        return listFailed;
    }

    SecondTokens seconds() {
        return seconds;
    }

    /**
     * Adds controllers of the same network. They get calls when the others fail. Forgets the controllers of the last
     * call, because the network may have removed them.
     */
    public void add(List<URI> others) {
        controllers.replaceOthers(others.stream().map(ZitiIdentityFile::clientApi));
    }

    /** As {@link #presentControllers}, for callers that do not need the addresses. */
    public CompletionStage<Void> discover(String token) {
        return presentControllers(token).thenAccept(_ -> {});
    }

    /**
     * Asks a controller for the other controllers of the network, and uses them from now on. Never fails, because the known
     * controllers are enough.
     *
     * @return addresses of the client API at all controllers, and first the address that answered. Empty if no
     *     controller answered, or if the only one has no OIDC, which the Go SDK demands of a file with two addresses
     */
    public CompletionStage<List<URI>> presentControllers(String token) {
        return list("/controllers", token).handle((known, failure) -> {
            listFailed = failure != null;
            if (failure != null) {
                LOG.debug("could not list the network's other controllers: {}", Cause.text(failure));
                return List.of();
            }
            List<URI> listed = known.stream()
                    .flatMap(controller ->
                            addresses(controller.path("apiAddresses").path("edge-client")))
                    .map(ZitiIdentityFile::clientApi)
                    .toList();
            add(listed);
            controllers.listedIds = known.stream()
                    .map(controller -> controller.path("id").asText())
                    .collect(Collectors.toUnmodifiableSet());
            // A standalone controller counts too, because it may have got a new address.
            boolean storable = known.size() > 1
                    || known.stream().anyMatch(one -> one.path("apiAddresses").has("edge-oidc"));
            return !storable || listed.isEmpty()
                    ? List.of()
                    : Stream.concat(Stream.of(controllers.failover.preferred()), listed.stream())
                            .distinct()
                            .limit(MAX_CONTROLLERS)
                            .toList();
        });
    }

    private static Stream<URI> addresses(JsonNode urls) {
        return StreamSupport.stream(urls.spliterator(), false)
                .filter(url -> url.path("version").asText("v1").equals("v1"))
                .map(url -> url.path("url").asText(""))
                .filter(url -> url.startsWith("https://"))
                .map(ControllerUrl::exact);
    }

    /**
     * Completes with the {@code data} of the answer. Fails with {@link ApiException} when the controller answers with
     * an error, and with {@link ZitiException} when no controller can be reached.
     */
    public CompletionStage<JsonNode> get(String path, @Nullable String token) {
        return call("GET", path, null, token);
    }

    /** Like {@link #get} without a token, but completes with any answer as it came. */
    public CompletionStage<HttpAnswer> getAnswer(String path) {
        return atOne(site -> site.http().send("GET", URI.create(site.api() + path), headers(null), null));
    }

    /** Completes with all items of a list, which it reads page by page. Fails like {@link #get}. */
    public CompletionStage<List<JsonNode>> list(String path, @Nullable String token) {
        return list(path, token, item -> item, null);
    }

    /** Like {@link #get(String, String)}, and adds the answer to {@code index}. */
    CompletionStage<JsonNode> get(String path, String token, AnswerIndex index) {
        return answer("GET", path, null, token, index).thenApply(answer -> answer.path("data"));
    }

    /** Converts each page at once, because the JSON of thousands of items is many times their size. */
    <T> CompletionStage<List<T>> list(
            String path, @Nullable String token, Function<JsonNode, T> read, @Nullable AnswerIndex index) {
        return page(path, token, read, index, new ArrayList<>());
    }

    private <T> CompletionStage<List<T>> page(
            String path,
            @Nullable String token,
            Function<JsonNode, T> read,
            @Nullable AnswerIndex index,
            List<T> before) {
        String query = (path.indexOf('?') < 0 ? "?" : "&") + "limit=" + PAGE + "&offset=" + before.size();
        return answer("GET", path + query, null, token, index).thenCompose(answer -> {
            JsonNode items = answer.path("data");
            items.forEach(item -> before.add(read.apply(item)));
            long total =
                    answer.path("meta").path("pagination").path("totalCount").asLong(-1);
            // A page may have fewer items than requested, so compare with the total count. If the controller sends no
            // total count, a page with fewer items is the last one.
            boolean more = total < 0 ? items.size() >= PAGE : before.size() < total;
            return items.isEmpty() || !more || before.size() >= MAX_ITEMS
                    ? CompletableFuture.completedStage(List.copyOf(before))
                    : page(path, token, read, index, before);
        });
    }

    /** Sends this JSON. Completes with the {@code data} of the answer. Fails like {@link #get}. */
    public CompletionStage<JsonNode> post(String path, JsonNode body, @Nullable String token) {
        return call("POST", path, body, token);
    }

    /** Deletes an entity. Completes with the {@code data} of the answer. Fails like {@link #get}. */
    public CompletionStage<JsonNode> delete(String path, @Nullable String token) {
        return call("DELETE", path, null, token);
    }

    private CompletionStage<JsonNode> call(
            String method, String path, @Nullable JsonNode body, @Nullable String token) {
        return answer(method, path, body, token, null).thenApply(answer -> answer.path("data"));
    }

    private CompletionStage<JsonNode> answer(
            String method, String path, @Nullable JsonNode body, @Nullable String token, @Nullable AnswerIndex index) {
        Function<List<Map.Entry<String, String>>, CompletionStage<JsonNode>> ask = headers -> {
            if (index != null) {
                headers.add(Map.entry(StaleHeaders.INDEX, "true"));
            }
            return answer(method, path, body, headers, index);
        };
        if (token == null) {
            return ask.apply(headers(body));
        }
        SessionToken session = new SessionToken(token);
        return seconds.with(session)
                .thenCompose(second -> ask.apply(headers(body, session, second)).exceptionallyCompose(failure -> {
                    Throwable cause = ZitiException.unwrapped(failure);
                    return cause instanceof ApiException api
                                    && api.isUnauthorized()
                                    && seconds.mayBeReason(session, second)
                            ? seconds.current().thenCompose(newer -> ask.apply(headers(body, session, newer)))
                            : CompletableFuture.failedStage(cause);
                }));
    }

    private CompletionStage<JsonNode> answer(
            String method,
            String path,
            @Nullable JsonNode body,
            List<Map.Entry<String, String>> headers,
            @Nullable AnswerIndex index) {
        boolean isQuery = method.equals("GET")
                || (method.equals("POST") && POSTED_QUERIES.matcher(path).matches());
        boolean isPoll = isQuery && POLLS.matcher(path).matches();
        boolean waits = isPoll || index != null || (isQuery && patient.getAsBoolean());
        CallKind kind = waits ? CallKind.BACKGROUND : isQuery ? CallKind.QUERY : CallKind.CHANGE;
        Function<ControllerSite, CompletionStage<JsonNode>> call = site -> {
            String text = body == null ? null : JsonText.of(body);
            Function<URI, CompletionStage<HttpAnswer>> send =
                    api -> site.http().send(method, URI.create(api + path), headers, text, kind);
            CompletionStage<Answered> answered =
                    isQuery && controllers.failover.all().size() > 1
                            ? controllers.secondOpinion.of(
                                    site.api(),
                                    send,
                                    isPoll ? SecondOpinion.LONG_TIMEOUT : SecondOpinion.TIMEOUT,
                                    () -> search(controllers.failover.inTurn(), SecondOpinion.TIMEOUT))
                            : send.apply(site.api()).thenApply(answer -> new Answered(site.api(), answer));
            return answered.thenCompose(at -> learn(
                            new ControllerSite(site.http(), at.controller()), path, headers, at.answer())
                    .thenApply(_ -> {
                        JsonNode json = ApiAnswers.accepted(method, URI.create(at.controller() + path), at.answer());
                        if (index != null) {
                            index.add(at.answer());
                        }
                        return json;
                    }));
        };
        return isQuery ? atOne(call, controllers.failover.inTurn()) : atOne(call);
    }

    private CompletionStage<Void> learn(
            ControllerSite site, String path, List<Map.Entry<String, String>> headers, HttpAnswer answer) {
        RetirementFollower follower = retirements;
        return follower == null
                ? CompletableFuture.completedStage(null)
                : follower.answered(path, answer, () -> {
                    URI uri = URI.create(site.api() + "/retirements");
                    return site.http()
                            .send("GET", uri, headers, null)
                            .thenApply(list -> ApiAnswers.accepted("GET", uri, list));
                });
    }

    private static List<Map.Entry<String, String>> headers(@Nullable JsonNode body) {
        List<Map.Entry<String, String>> headers = new ArrayList<>(List.of(Map.entry("Accept", "application/json")));
        if (body != null) {
            headers.add(Map.entry("Content-Type", "application/json"));
        }
        return headers;
    }

    private static List<Map.Entry<String, String>> headers(
            @Nullable JsonNode body, SessionToken session, Optional<String> second) {
        List<Map.Entry<String, String>> headers = headers(body);
        headers.add(session.header());
        second.map(SessionToken::bearer).ifPresent(headers::add);
        return headers;
    }

    /**
     * Makes several calls at the same controller. When this controller cannot be reached or cannot serve, repeats all
     * of them at another one. They cannot be repeated while a frozen controller may still run them, so it first looks for one
     * that answers.
     */
    <T> CompletionStage<T> atOne(Function<ControllerSite, CompletionStage<T>> calls) {
        controllers.suspectConnection(controllers.failover.preferred());
        return atOne(calls, controllers.failover.inTurn());
    }

    private <T> CompletionStage<T> atOne(Function<ControllerSite, CompletionStage<T>> calls, List<URI> left) {
        return serving(left)
                .thenCompose(controller -> calls.apply(new ControllerSite(http, controller))
                        .exceptionallyCompose(failure -> {
                            Throwable cause = ZitiException.unwrapped(failure);
                            if (FirstAnswer.isWorthAnotherController(cause)) {
                                controllers.suspectConnection(controller);
                                if (left.size() > 1) {
                                    return atOne(
                                            calls,
                                            left.stream()
                                                    .filter(other -> !other.equals(controller))
                                                    .toList());
                                }
                            }
                            return CompletableFuture.failedStage(FirstAnswer.explained(controller, cause));
                        }));
    }

    /** The first of these controllers if it has served the last call, otherwise the one that answers first. */
    private CompletionStage<URI> serving(List<URI> left) {
        URI next = left.getFirst();
        if (left.size() > 1 && !controllers.serves(next)) {
            return search(left, FirstAnswer.HEAD_START);
        }
        controllers.prefer(next);
        return CompletableFuture.completedStage(next);
    }

    private CompletionStage<URI> search(List<URI> among, Duration headStart) {
        return FirstAnswer.of(http, among, headStart).thenApply(controller -> {
            controllers.prefer(controller);
            return controller;
        });
    }
}
