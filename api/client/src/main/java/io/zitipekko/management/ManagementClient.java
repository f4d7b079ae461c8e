package io.zitipekko.management;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.bodies.EntityFields;
import io.zitipekko.bodies.PublicUrlBody;
import io.zitipekko.bodies.json.Bodies;
import io.zitipekko.sdk.auth.Refusal;
import io.zitipekko.sdk.auth.SessionToken;
import io.zitipekko.sdk.http.Failover;
import io.zitipekko.sdk.http.HttpAnswer;
import io.zitipekko.sdk.http.HttpsCalls;
import io.zitipekko.sdk.json.JsonText;
import io.zitipekko.sdk.login.ControllerSite;
import io.zitipekko.transport.address.ControllerUrl;
import io.zitipekko.transport.pki.CertsOnlyPkcs7;
import io.zitipekko.transport.staleness.StaleHeaders;
import io.zitipekko.transport.text.ConnectionFailure;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.text.FilterText;
import io.zitipekko.transport.text.ProgramName;
import io.zitipekko.transport.text.RefusalText;
import io.zitipekko.transport.tls.PeerTrust;
import io.zitipekko.transport.tls.SslContexts;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls a controller's management API for the command line and for quickstart. Each method waits for the answer, and
 * throws {@link ManagementException} when the call fails. Thread-safe.
 */
public final class ManagementClient {
    public static final String NOT_OURS =
            "the controller does not support this command (expected: a current ziti-pekko controller)";

    private static final Logger LOG = LoggerFactory.getLogger(ManagementClient.class);
    private static final String MANAGEMENT = "/edge/management/v1/";
    private static final String FABRIC = "/fabric/v1/";
    private static final Duration TIMEOUT = RequestSettings.DEFAULTS.timeout();
    private static final int MAX_ANSWER_SIZE = 64 << 20;
    private static final int MISSING = 404;
    private static final int OTHER_METHOD = 405;
    /** Answers to the end of a session that has ended already. */
    private static final Set<Integer> ENDED_BEFORE = Set.of(401, MISSING);
    /** Collections whose entities have an id but no name. */
    private static final Set<String> NAMELESS = Set.of(
            "api-sessions",
            "authenticators",
            "circuits",
            "enrollments",
            "grants",
            "links",
            "revocations",
            "sessions",
            "terminators");

    private static final Duration HEAD_START = Duration.ofSeconds(2);
    private static final Duration HANDSHAKE_WITHIN = Duration.ofSeconds(6);

    private static final Pattern NOT_IN_URL = Pattern.compile("[^\\w.~!$&'()*+,;=:@/?%-]|%(?!\\p{XDigit}{2})");

    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    private final Controllers controllers;
    private final Handshakes handshakes;
    private final List<Map.Entry<String, String>> credentials;
    private final SSLContext tls;
    private final HttpsCalls http;
    private final RequestSettings settings;

    /** Path of the API that has the collections. */
    private final String base;

    /**
     * @param url URL of the controller's API, e.g. {@code https://localhost:1280}
     * @param token token of the API session; a secret; empty for calls without a session
     * @param caPem certificates of the trusted authorities
     */
    public ManagementClient(String url, String token, String caPem) {
        this(
                url,
                token.isEmpty() ? List.of() : List.of(new SessionToken(token).header()),
                SslContexts.anonymousClientOfControllers(caPem));
    }

    /**
     * @param credentials headers with the token of the API session; secrets
     * @param tls trusted authorities, and the client certificate if the API session needs one
     */
    public ManagementClient(String url, List<Map.Entry<String, String>> credentials, SSLContext tls) {
        this(List.of(url), credentials, tls, _ -> {}, RequestSettings.DEFAULTS);
    }

    /**
     * A client that goes on at the next controller when one cannot be reached or cannot serve.
     *
     * @param urls URLs of the controllers' APIs, the preferred one first
     * @param moved is told the URL of the controller that gets the requests from now on
     */
    public ManagementClient(
            List<String> urls,
            List<Map.Entry<String, String>> credentials,
            SSLContext tls,
            Consumer<String> moved,
            RequestSettings settings) {
        this.controllers = new Controllers(urls, moved);
        this.handshakes = new Handshakes(HEAD_START, HANDSHAKE_WITHIN);
        this.credentials = List.copyOf(credentials);
        this.tls = tls;
        this.http = HttpsCalls.ofAdministrator(tls, settings.timeout(), MAX_ANSWER_SIZE);
        this.settings = settings;
        this.base = MANAGEMENT;
    }

    private ManagementClient(ManagementClient other, RequestSettings settings, String base) {
        this.controllers = other.controllers;
        this.handshakes = other.handshakes;
        this.credentials = other.credentials;
        this.tls = other.tls;
        this.http = settings.timeout().equals(other.settings.timeout())
                ? other.http
                : HttpsCalls.ofAdministrator(tls, settings.timeout(), MAX_ANSWER_SIZE);
        this.settings = settings;
        this.base = base;
    }

    /** The same client for the collections of the fabric API. */
    public ManagementClient inFabric() {
        return new ManagementClient(this, settings, FABRIC);
    }

    /** The same client for the collections of the management API. */
    public ManagementClient inEdge() {
        return new ManagementClient(this, settings, MANAGEMENT);
    }

    /** The same client for requests that change nothing although they are no GET. A read-only login may send them. */
    public ManagementClient withoutEffect() {
        return new ManagementClient(this, settings.withReadOnly(false), base);
    }

    /** @throws ManagementException if the login is read-only */
    public ManagementClient requireWritable() {
        if (settings.readOnly()) {
            throw new ManagementException(
                    "this login is read-only, so nothing was changed: log in again without --read-only, or choose another login with -i");
        }
        return this;
    }

    /** The URL of a controller's management API. */
    public static URI api(String url) {
        return URI.create(url + MANAGEMENT.substring(0, MANAGEMENT.length() - 1));
    }

    /** The management API of a controller, for a log-in. */
    public static ControllerSite site(String url, SSLContext tls) {
        return new ControllerSite(HttpsCalls.ofAdministrator(tls, TIMEOUT, MAX_ANSWER_SIZE), api(url));
    }

    /** Logs in with a password and returns the session's token. */
    public static String login(String url, String caPem, String user, String password) {
        ManagementClient client = new ManagementClient(url, "", caPem);
        ObjectNode body = JSON.objectNode().put("username", user).put("password", password);
        return client.send("POST", MANAGEMENT + "authenticate?method=password", body)
                .path("token")
                .asText();
    }

    /**
     * Asks a host for the certificates of its authorities. Nobody has verified this host, so an attacker may have sent
     * them. The caller must let the user confirm them.
     */
    public static List<X509Certificate> fetchAuthorities(String url) {
        try {
            SSLContext context = SslContexts.anonymousClient(new AcceptUnverified());
            HttpAnswer answer = HttpsCalls.ofAdministrator(context, TIMEOUT, MAX_ANSWER_SIZE)
                    .sendAndWait("GET", URI.create(url + "/.well-known/est/cacerts"), Map.of(), null);
            if (answer.status() != 200) {
                throw new ManagementException(url + " did not send its CA bundle (status " + answer.status()
                        + "): is it a controller? A proxy or a captive portal may also have answered");
            }
            return CertsOnlyPkcs7.decodeBase64(answer.body());
        } catch (IOException e) {
            throw unreachable(url, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ManagementException("interrupted", e);
        }
    }

    public JsonNode get(String path) {
        return send("GET", base + path, null);
    }

    public <T extends Record> T get(String path, Class<T> type) {
        return Bodies.read(get(path), type);
    }

    /** The URL of this controller's public name, without a slash at its end; empty if it has none. */
    public Optional<String> publicUrl() {
        return Bodies.read(getIfPresent("public-url"), PublicUrlBody.class).url();
    }

    /** Like {@link #get}, but a missing node if there is no such entity or operation. */
    public JsonNode getIfPresent(String path) {
        return exchange("GET", MANAGEMENT + path, null, "application/json", Set.of(MISSING))
                .path("data");
    }

    /** Like {@link #get}, for an operation that OpenZiti's controller lacks. */
    public JsonNode getOwn(String path) {
        JsonNode data = getIfPresent(path);
        if (data.isMissingNode()) {
            throw notOurs();
        }
        return data;
    }

    /** The refusal of a command for which the controller lacks an operation. */
    public static ManagementException notOurs() {
        return new ManagementException(NOT_OURS);
    }

    public JsonNode create(String collection, ObjectNode body) {
        return send("POST", base + collection, body);
    }

    public JsonNode create(String collection, Record body) {
        return create(collection, Bodies.json(body));
    }

    /**
     * Ends the API session of this client, if it has not ended before. OpenZiti does not find sessions with an access token here. The caller
     * revokes such tokens at the OpenID provider, also when the access token has expired.
     */
    public void endSession() {
        withoutEffect().exchange("DELETE", MANAGEMENT + "current-api-session", null, "application/json", ENDED_BEFORE);
    }

    /** The external JWT signers whose tokens the network accepts. Needs no API session. */
    public JsonNode signers() {
        return send("GET", "/edge/client/v1/external-jwt-signers?limit=500", null);
    }

    /** Changes the given fields of an entity. Returns the whole answer. */
    public JsonNode patch(String collection, String id, ObjectNode fields) {
        return exchange("PATCH", base + collection + "/" + id, fields);
    }

    /** Replaces an entity. Fields that are absent get their defaults. Returns the whole answer. */
    public JsonNode replace(String collection, String id, ObjectNode entity) {
        return exchange("PUT", base + collection + "/" + id, entity);
    }

    /**
     * Gives an identity a config for a service in place of the service's own one of that type, or takes it away again.
     *
     * @param given whether the identity has this config from now on
     */
    public void overrideConfig(String identity, String service, String config, boolean given) {
        String body = JsonText.of(
                JSON.arrayNode().add(JSON.objectNode().put("serviceId", service).put("configId", config)));
        exchange(
                given ? "POST" : "DELETE",
                MANAGEMENT + "identities/" + identity + "/service-configs",
                body,
                "application/json");
    }

    public void delete(String collection, String id) {
        send("DELETE", base + collection + "/" + id, null);
    }

    /** Deletes an entity if it exists. Returns whether it did. */
    public boolean deleteIfPresent(String collection, String id) {
        return deleteIfPresent(collection, id, null);
    }

    /** @param options body of the request */
    public boolean deleteIfPresent(String collection, String id, @Nullable ObjectNode options) {
        JsonNode answer = exchange(
                "DELETE",
                base + collection + "/" + id,
                options == null ? null : JsonText.of(options),
                "application/json",
                Set.of(MISSING));
        if (!answer.has("error")) {
            return true;
        }
        // The answer is the same if the collection does not exist. Then this fails.
        list(collection, "true limit 1");
        return false;
    }

    /**
     * Proves to the controller that the caller has the key of a third party's authority.
     *
     * @param certificatePem certificate of that authority, with the verification token as common name
     */
    public void verifyAuthority(String id, String certificatePem) {
        exchange("POST", MANAGEMENT + "cas/" + id + "/verify", certificatePem, "text/plain");
    }

    /**
     * An operation on the whole network, which may take long, and which OpenZiti's controller lacks.
     *
     * @return the data of the answer, or of a refusal that lists its reasons
     */
    public JsonNode network(String method, String path, @Nullable ObjectNode body) {
        return networkIfPresent(method, path, body).orElseThrow(ManagementClient::notOurs);
    }

    /** Like {@link #network}, but empty if the controller lacks the operation. */
    public Optional<JsonNode> networkIfPresent(String method, String path, @Nullable ObjectNode body) {
        JsonNode answer = new ManagementClient(this, settings.forLongWork(), base)
                .exchange(
                        method,
                        MANAGEMENT + path,
                        body == null ? null : JsonText.of(body),
                        "application/json",
                        Set.of(400, MISSING, OTHER_METHOD));
        JsonNode error = answer.path("error");
        if (error.isMissingNode() || error.path("cause").has("data")) {
            return Optional.ofNullable((error.isMissingNode() ? answer : error.path("cause")).get("data"));
        }
        if (lacksRoute(error)) {
            return Optional.empty();
        }
        throw refused(
                method, MANAGEMENT + path, error.path("code").asText().equals("NOT_FOUND") ? MISSING : 400, answer);
    }

    /** A controller that lacks a route says so, or takes its last segment for an id and refuses the method. */
    private static boolean lacksRoute(JsonNode error) {
        String code = error.path("code").asText();
        String cause = error.path("cause").path("message").asText();
        return code.equals("METHOD_NOT_ALLOWED") || (code.equals("NOT_FOUND") && RefusalText.isOfMissingRoute(cause));
    }

    /** An operation of the fabric API, such as {@code cluster/add-member}. */
    public JsonNode fabric(String method, String path, @Nullable ObjectNode body) {
        return send(method, FABRIC + path, body);
    }

    /** Opens a management channel, for events and validations. Only administrators may do that. */
    public ManagementChannel channel() {
        return ManagementChannel.open(http, reachable(), credentials);
    }

    private String reachable() {
        List<String> urls = controllers.failover.inTurn();
        Optional<String> found = urls.size() > 1 ? firstReachable(urls) : Optional.empty();
        found.ifPresent(controllers::use);
        return found.orElse(urls.getFirst());
    }

    private Optional<String> firstReachable(List<String> urls) {
        try {
            return handshakes.first(urls, url -> http.handshake(URI.create(url)));
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    /** The URLs of all controllers' management APIs, without {@code /edge/management/v1}. Leaves out addresses that cannot be used here. */
    public List<String> controllers() {
        try {
            return addresses(evenIfStale(base + "controllers"), "edge-management");
        } catch (ManagementException e) {
            if (e.status() != 401) {
                throw e;
            }
            // Every identity may list the client APIs. If this controller has both at one address, the others likely do
            // too.
            List<String> urls = addresses(evenIfStale("/edge/client/v1/controllers"), "edge-client");
            return urls.contains(controllers.failover.inTurn().getFirst()) ? urls : List.of();
        }
    }

    private static List<String> addresses(JsonNode controllers, String api) {
        List<String> urls = new ArrayList<>();
        for (JsonNode controller : controllers) {
            for (JsonNode address : controller.path("apiAddresses").path(api)) {
                try {
                    urls.add(ControllerUrl.base(address.path("url").asText()).toString());
                } catch (IllegalArgumentException e) {
                    // Names of containers may have an underscore, which URLs of this program may not.
                    LOG.debug("skipped: {}", e.getMessage());
                }
            }
        }
        return urls;
    }

    /** The links of the fabric. */
    public JsonNode links() {
        return send("GET", "/fabric/v1/links?limit=500", null);
    }

    /** The first 500 entities of the fabric API that a filter selects, with their {@code meta}. */
    public JsonNode listFabric(String collection, String filter) {
        String query = filter.isBlank() ? "" : "&filter=" + URLEncoder.encode(filter, StandardCharsets.UTF_8);
        return exchange("GET", FABRIC + collection + "?limit=500" + query, null);
    }

    /** Any operation of this client's API. Returns the whole answer. */
    public JsonNode call(String method, String path, @Nullable ObjectNode body) {
        return exchange(method, base + path, body);
    }

    /** One open circuit, with the number of all open circuits in {@code meta}. */
    public JsonNode circuits() {
        return exchange("GET", "/fabric/v1/circuits?limit=1", null);
    }

    /** One page of a list, with its {@code meta}. */
    public JsonNode list(String collection, String filter) {
        String query = filter.isBlank() ? "" : "?filter=" + URLEncoder.encode(filter, StandardCharsets.UTF_8);
        return exchange("GET", base + collection + query, null);
    }

    /** @throws ManagementException if this part of an answer is anything else */
    public static ObjectNode object(JsonNode data) {
        if (data instanceof ObjectNode object) {
            return object;
        }
        throw new ManagementException("the controller answered with a JSON "
                + data.getNodeType().name().toLowerCase(Locale.ROOT) + " (expected: an object): is it a controller?");
    }

    /** A text as a value in a filter. */
    public static String quoted(String text) {
        return FilterText.quoted(text);
    }

    /** Whether users name the entities of a collection. The others have only ids. */
    public static boolean hasNames(String collection) {
        return !NAMELESS.contains(collection);
    }

    /**
     * The id of an entity that the user has named. Does not check an id with the prefix {@code id:}.
     *
     * @param named {@code id:ID}, {@code name:NAME}, or an id or name without prefix
     * @throws ManagementException when no entity has this name or id, or several have it
     */
    public String resolve(String collection, String named) {
        return find(collection, named)
                .orElseThrow(() -> new ManagementException(
                        "none of the " + collection + " has the name or id '" + named + "': see '" + ProgramName.typed()
                                + (base.equals(FABRIC) ? " fabric" : " edge") + " list " + collection + "'"));
    }

    /** Like {@link #resolve}, for a router with or without an edge. */
    public String resolveRouter(String named) {
        if (base.equals(FABRIC)) {
            return resolve("routers", named);
        }
        return find("edge-routers", named)
                .or(() -> find("transit-routers", named))
                .orElseThrow(() -> new ManagementException("no router has the name or id '" + named + "': see '"
                        + ProgramName.typed() + " edge list edge-routers' and 'edge list transit-routers'"));
    }

    /**
     * Like {@link #resolve}, but empty when no entity has this name or id.
     *
     * @throws ManagementException when several entities have it
     */
    public Optional<String> find(String collection, String named) {
        if (named.startsWith("id:")) {
            return Optional.of(named.substring(3));
        }
        if (collection.equals("people") && !named.startsWith("name:")) {
            // The controller also knows addresses and short names.
            JsonNode people = getOwn("named-people?name="
                    + URLEncoder.encode(named, StandardCharsets.UTF_8).replace("+", "%20"));
            return Bodies.readAll(people, EntityFields.class).stream()
                    .map(EntityFields::id)
                    .findFirst();
        }
        String text = named.startsWith("name:") ? named.substring(5) : named;
        String quoted = quoted(text);
        String byId = "id=" + quoted;
        String filter = !hasNames(collection)
                ? byId
                : named.startsWith("name:") ? "name=" + quoted : byId + " or name=" + quoted;
        JsonNode found = list(collection, filter).path("data");
        if (found.size() > 1) {
            throw new ManagementException(
                    "more than one of the " + collection + " has the name or id '" + text + "': choose one with id:ID");
        }
        return found.isEmpty()
                ? Optional.empty()
                : Optional.of(found.path(0).path("id").asText());
    }

    private JsonNode send(String method, String path, @org.jspecify.annotations.Nullable ObjectNode body) {
        return exchange(method, path, body).path("data");
    }

    private JsonNode exchange(String method, String path, @org.jspecify.annotations.Nullable ObjectNode body) {
        return exchange(method, path, body == null ? null : JsonText.of(body), "application/json");
    }

    private JsonNode exchange(
            String method, String path, @org.jspecify.annotations.Nullable String body, String contentType) {
        return exchange(method, path, body, contentType, Set.of());
    }

    /** @param tolerated statuses of errors that count as a success */
    private JsonNode exchange(
            String method,
            String path,
            @org.jspecify.annotations.Nullable String body,
            String contentType,
            Set<Integer> tolerated) {
        Map<String, String> headers = body == null
                ? Map.of("Accept", "application/json")
                : Map.of("Accept", "application/json", "Content-Type", contentType);
        return exchange(method, path, body, headers, tolerated::contains, answer -> JsonText.parse(answer.body()))
                .json();
    }

    /**
     * Any request, for {@code ziti-pekko api}. Also returns a refusal, unless it is 503.
     *
     * @param path of the management API, or of another API if it starts with a slash. It cannot change the host
     */
    public Response request(String method, String path, @Nullable String body, Map<String, String> headers) {
        return new ManagementClient(this, settings.forLongWork(), base)
                .exchange(
                        method,
                        path.startsWith("/") ? path : MANAGEMENT + path,
                        body,
                        headers,
                        status -> status != 503,
                        answer -> answer.header("content-type").orElse("").contains("json")
                                ? JsonText.parse(answer.body())
                                : MissingNode.getInstance());
    }

    /** @param json a missing node if the body is empty or of another type */
    public record Response(HttpAnswer http, JsonNode json) {}

    private interface Parser {
        JsonNode parse(HttpAnswer answer) throws IOException;
    }

    /** What the copies of a client share. */
    private static final class Controllers {
        final Failover<String> failover;
        /** Learns the URL of the controller that gets the requests from now on. */
        private final Consumer<String> moved;

        volatile boolean answered;

        Controllers(List<String> urls, Consumer<String> moved) {
            this.failover = new Failover<>(urls);
            this.moved = moved;
        }

        /** This controller has answered. */
        void use(String url) {
            answered = true;
            if (failover.prefer(url)) {
                moved.accept(url);
            }
        }
    }

    private Response exchange(
            String method,
            String path,
            @Nullable String body,
            Map<String, String> more,
            IntPredicate tolerated,
            Parser parser) {
        if (!method.equals("GET")) {
            requireWritable();
        }
        List<Map.Entry<String, String>> headers = new ArrayList<>(credentials);
        headers.addAll(more.entrySet());
        if (StaleAnswers.areAllowed()) {
            return atAny(method, path, body, headers, tolerated, parser);
        }
        List<Map.Entry<String, String>> demanding = new ArrayList<>(headers);
        demanding.add(Map.entry(StaleHeaders.REQUIRE_CURRENT, "true"));
        try {
            return atAny(method, path, body, demanding, tolerated, parser);
        } catch (ManagementException none) {
            if (!none.code().equals(StaleHeaders.REFUSAL)) {
                throw none;
            }
            if (!credentials.isEmpty() && learnsControllers()) {
                return exchange(method, path, body, more, tolerated, parser);
            }
            if (StaleAnswers.serve(path)) {
                return atAny(method, path, body, headers, tolerated, parser);
            }
            throw none;
        }
    }

    /** A server's own login knows only that server, which must name the others even if it is stale. */
    private JsonNode evenIfStale(String path) {
        List<Map.Entry<String, String>> headers = new ArrayList<>(credentials);
        headers.add(Map.entry("Accept", "application/json"));
        return atAny("GET", path, null, headers, _ -> false, answer -> JsonText.parse(answer.body()))
                .json()
                .path("data");
    }

    private boolean learnsControllers() {
        try {
            return controllers.failover.add(inEdge().controllers());
        } catch (ManagementException e) {
            LOG.debug("cannot list the other controllers: {}", e.getMessage());
            return false;
        }
    }

    private Response atAny(
            String method,
            String path,
            @Nullable String body,
            List<Map.Entry<String, String>> headers,
            IntPredicate tolerated,
            Parser parser) {
        // A frozen controller accepts connections. Such a request could not be repeated elsewhere, or only after
        // minutes.
        if (!controllers.answered
                && (!method.equals("GET") || settings.timeout().compareTo(RequestSettings.DEFAULTS.timeout()) > 0)) {
            reachable();
        }
        ManagementException failure = null;
        ManagementException stale = null;
        List<String> untried = new ArrayList<>(controllers.failover.inTurn());
        Deque<String> busy = new ArrayDeque<>();
        for (Optional<String> next = Optional.of(untried.getFirst()); next.isPresent(); next = nextOf(untried, busy)) {
            String url = next.get();
            untried.remove(url);
            try {
                settings.sending(method, url + path, body);
                URI uri = URI.create(url + escaped(path));
                HttpAnswer answer = untried.isEmpty()
                        ? http.sendAndWait(method, uri, headers, body)
                        : http.sendUnlessBusy(method, uri, headers, body);
                settings.results().accept(method + " " + url + path + ": " + answer.status());
                JsonNode json = parser.parse(answer);
                boolean done = answer.status() < 300 || tolerated.test(answer.status());
                if (done || !RepeatPolicy.mayRepeat(method, answer.status(), json)) {
                    controllers.use(url);
                    if (done) {
                        return new Response(answer, json);
                    }
                    throw refused(method, path, answer.status(), json);
                }
                ManagementException refusal = refused(method, path, answer.status(), json);
                failure = failure == null ? refusal : failure;
                stale = refusal.code().equals(StaleHeaders.REFUSAL) ? refusal : stale;
            } catch (IOException e) {
                ManagementException lost = unreachable(url, e);
                if (!RepeatPolicy.mayRepeat(method, e)) {
                    // This controller may have made the change, whatever the ones before it answered.
                    throw lost;
                }
                failure = failure == null ? lost : failure;
                if (!untried.isEmpty() && ConnectionFailure.of(e) == ConnectionFailure.BUSY) {
                    busy.add(url);
                }
            } catch (InterruptedException e) {
                throw interrupted(e);
            }
        }
        throw Objects.requireNonNull(stale == null ? failure : stale, "at least one controller is required");
    }

    /** If no other controller can be reached, the request waits for the first one that was busy. */
    private Optional<String> nextOf(List<String> untried, Deque<String> busy) {
        Optional<String> other = firstReachable(untried);
        if (other.isPresent()) {
            return other;
        }
        Optional<String> last = Optional.ofNullable(busy.peek());
        untried.clear();
        busy.clear();
        return last;
    }

    /** Paths contain ids from answers and arguments, and an id may be any text. */
    private static String escaped(String path) {
        return NOT_IN_URL
                .matcher(path)
                .replaceAll(found ->
                        URLEncoder.encode(found.group(), StandardCharsets.UTF_8).replace("+", "%20"));
    }

    private static ManagementException interrupted(InterruptedException e) {
        Thread.currentThread().interrupt();
        return new ManagementException("interrupted", e);
    }

    private static ManagementException refused(String method, String path, int status, JsonNode json) {
        Refusal refusal = Refusal.of(status, json);
        if (refusal.causeCode().equals("ADMINISTRATOR_REQUIRED")) {
            refusal = refusal.withMessage("the login is valid, but lacks this right");
        } else if (status == 401
                && !path.contains("authenticate")
                && !refusal.code().equals("SSO_REFUSED")) {
            refusal = refusal.withMessage(
                    "the login has expired or was revoked, or this identity is not an administrator: run '"
                            + ProgramName.typed() + " edge login' again");
        }
        String text = refusal.text(
                method + " " + path.replaceFirst("^" + MANAGEMENT, "").replaceFirst("\\?.*", ""));
        return new ManagementException(
                text, status, refusal.code(), refusal.cause().isEmpty() ? text : refusal.cause());
    }

    private static ManagementException unreachable(String url, IOException e) {
        return new ManagementException("cannot reach the controller at " + url + ": " + Explanation.of(e), e);
    }

    /** Accepts any server. Used only to ask a host for its authorities, when no one can verify it yet. */
    private static final class AcceptUnverified extends PeerTrust {
        @Override
        protected void checkServer(X509Certificate[] chain, @Nullable String host) {}
    }
}
