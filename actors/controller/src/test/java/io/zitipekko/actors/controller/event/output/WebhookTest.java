package io.zitipekko.actors.controller.event.output;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.standardwebhooks.exceptions.WebhookVerificationException;
import io.zitipekko.actors.controller.event.EventBus;
import io.zitipekko.actors.controller.event.access.AccessRefused;
import io.zitipekko.actors.controller.event.fabric.RouterEvent;
import io.zitipekko.actors.controller.event.output.WebhookReceiver.Post;
import io.zitipekko.actors.controller.outbound.AddressGuard;
import io.zitipekko.actors.controller.outbound.GuardedHttp;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.id.WebhookId;
import io.zitipekko.actors.model.type.Webhooks;
import io.zitipekko.actors.model.writer.InMemoryModel;
import io.zitipekko.transport.address.AddressRange;
import io.zitipekko.transport.dial.NameResolver;
import io.zitipekko.transport.identity.TestPki;
import io.zitipekko.transport.retry.Backoff;
import io.zitipekko.transport.tls.SystemRoots;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.X509TrustManager;
import okhttp3.HttpUrl;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** Connects only to its own receiver on loopback, whatever the guard says. */
final class WebhookTest {
    private static final String OLD = secret("an old key of 24 bytes..");
    private static final String NEW = secret("a new key, which has all 32 bytes");
    private static final List<AddressRange> LOOPBACK = List.of(AddressRange.parse("127.0.0.1"));
    private static final Backoff.Policy QUICK = Backoff.Policy.doubling(Duration.ofMillis(1), Duration.ofMillis(50));
    private static final WebhookQueue.Limits SMALL =
            new WebhookQueue.Limits(3, 1 << 20, Duration.ofDays(1), QUICK, QUICK);

    private final Logger logger = (Logger) LoggerFactory.getLogger(Webhook.class);
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();
    private final List<Runnable> closers = new ArrayList<>();
    private final List<InetAddress> connected = new CopyOnWriteArrayList<>();
    private WebhookReceiver receiver;

    @TempDir
    Path data;

    private WebhookFormat format = WebhookFormat.JSON;
    private volatile Supplier<X509TrustManager> trust = SystemRoots::trust;

    private static String secret(String key) {
        return "whsec_" + Base64.getEncoder().encodeToString(key.getBytes(StandardCharsets.UTF_8));
    }

    @BeforeEach
    void start() throws IOException {
        receiver = new WebhookReceiver();
        log.list = new CopyOnWriteArrayList<>();
        log.start();
        logger.addAppender(log);
        logger.setLevel(Level.INFO);
    }

    @AfterEach
    void stop() {
        receiver.close();
        closers.forEach(Runnable::run);
        logger.detachAppender(log);
        assertThat(logged())
                .noneMatch(line -> line.matches(".*(hidden|whsec_|" + WebhookReceiver.RESPONSE_BODY + ").*"));
    }

    private List<String> logged() {
        return log.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
    }

    private EventOutputSettings.Receiver settings(String host, List<AddressRange> allowed, Duration timeout) {
        return new EventOutputSettings.Receiver(
                HttpUrl.get(receiver.scheme() + "://" + host + ":" + receiver.port() + "/hidden-path"),
                format,
                Stream.of(NEW, OLD)
                        .map(text -> WebhookSecret.parse(text).orElseThrow())
                        .toList(),
                AddressGuard.publicAnd("events.audit.handler", allowed),
                timeout);
    }

    private Webhook webhook(NameResolver names, List<AddressRange> allowed, Duration timeout) {
        return webhook("hidden.test", names, allowed, timeout);
    }

    private Webhook webhook(String host, NameResolver names, List<AddressRange> allowed, Duration timeout) {
        var settings = settings(host, allowed, timeout);
        GuardedHttp http = new GuardedHttp(
                settings.guard(),
                names,
                () -> trust.get(),
                address -> {
                    connected.add(address.getAddress());
                    if (!address.getAddress().isLoopbackAddress()) {
                        throw new IOException("a test must not connect to " + address);
                    }
                },
                0);
        Webhook webhook = new Webhook("audit", settings, http, SMALL, data, Optional::empty, InstantSource.system());
        closers.add(webhook::close);
        return webhook;
    }

    private Webhook webhook() {
        return webhook(knowing("127.0.0.1"), LOOPBACK, Duration.ofMinutes(1));
    }

    private static NameResolver knowing(String literal) {
        return _ -> List.of(InetAddress.getByName(literal));
    }

    private EventBus controller(String id, boolean leads) throws IOException {
        return controller(id, leads, _ -> {});
    }

    private EventBus controller(String id, boolean leads, Consumer<EventOutput> prepare) throws IOException {
        EventBus bus = new EventBus();
        List<EventSubscription> wanted = Stream.of("router", "accessRefused")
                .map(type -> new EventSubscription(
                        type, Set.of(), 2, Optional.empty(), Optional.empty(), false, Duration.ofMinutes(5)))
                .toList();
        var settings = new EventOutputSettings("audit", wanted, settings("127.0.0.1", LOOPBACK, Duration.ofMinutes(1)));
        EventOutput output = EventOutput.start(
                settings, id, data.resolve(id), bus, InstantSource.system(), () -> leads, Optional::empty);
        closers.add(output::close);
        prepare.accept(output);
        return bus;
    }

    private static AccessRefused refusal(String reason) {
        return new AccessRefused(Instant.EPOCH, AccessRefused.RequestKind.API, "identity i1", "", "GET /", reason);
    }

    private static void send(Webhook webhook, int number) throws IOException {
        webhook.write(("{\"namespace\":\"n" + number + "\"}").getBytes(StandardCharsets.UTF_8));
    }

    private static void verify(String secret, Post post) throws Exception {
        new com.standardwebhooks.Webhook(secret).verify(post.body(), post.headers());
    }

    @Test
    void undeliveredEventsOutlastARestartWithTheirIdsAndOrder() throws Exception {
        Webhook first = webhook();
        send(first, 1);
        receiver.next();
        receiver.responds(503, "Retry-After", "600");
        send(first, 2);
        send(first, 3);
        Post refused = receiver.next();
        first.close();

        Webhook second = webhook();

        Post repeated = receiver.next();
        assertThat(repeated.body()).contains("n2");
        assertThat(repeated.headers().get("webhook-id"))
                .isEqualTo(refused.headers().get("webhook-id"))
                .isNotNull();
        assertThat(receiver.next().body()).contains("n3");
        await().until(() -> second.status().queued() == 0);
        assertThat(data).isEmptyDirectory();
    }

    @Test
    void anotherReceiverGetsNoEventOfAFormerWebhookWithItsName() throws Exception {
        receiver.responds(503, "Retry-After", "600");
        Webhook first = webhook();
        send(first, 1);
        receiver.next();
        first.close();

        try (WebhookReceiver _ = receiver) {
            receiver = new WebhookReceiver();
            send(webhook(), 2);
        }

        assertThat(receiver.next().body()).contains("n2");
    }

    @Test
    void aStoredWebhookRunsFromItsCommitUntilItsRemoval() throws Exception {
        InMemoryModel model = InMemoryModel.create();
        EventBus bus = new EventBus();
        List<List<Webhook>> seen = new ArrayList<>();
        RunningWebhooks running = new RunningWebhooks(
                List.of(),
                model,
                settings -> assertDoesNotThrow(() -> EventOutput.start(
                        settings, "c1", data, bus, InstantSource.system(), () -> true, Optional::empty)),
                AddressGuard.publicAnd("test", LOOPBACK),
                Runnable::run);
        closers.add(running::close);
        running.watch(seen::add);
        String secret = WebhookSecret.random();
        var stored = new io.zitipekko.actors.model.entity.Webhook(
                new WebhookId("w1"),
                Samples.META,
                "audit",
                "json",
                List.of("accessRefused.api", "accessRefused"),
                "http://127.0.0.1:" + receiver.port() + "/hidden",
                secret);

        model.propose(new Proposal(List.of(new Change.Put<>(Webhooks.TYPE, stored, null)), Proposal.Author.CONTROLLER))
                .toCompletableFuture()
                .join();
        bus.publish(refusal("first"));
        verify(secret, receiver.next());
        assertThat(seen.get(1).get(0).test(Instant.now())).isEmpty();
        assertThat(receiver.next().json().path("type").asText()).isEqualTo("webhook.test");
        assertThat(EntityStates.json(stored, Instant.EPOCH) + " " + stored).doesNotContain("hidden", secret);

        model.propose(new Proposal(List.of(new Change.Delete(Webhooks.TYPE, stored.id())), Proposal.Author.CONTROLLER))
                .toCompletableFuture()
                .join();
        bus.publish(refusal("second"));
        running.close();
        assertThat(seen.get(2)).isEmpty();
        assertThat(receiver.posts).isEmpty();
    }

    @Test
    void theStandardWebhooksLibraryVerifiesAnEventWithEitherSecretAndNoOther() throws Exception {
        controller("ctrl1", true).publish(refusal("Zoë \"東京\""));

        Post post = receiver.next();
        verify(OLD, post);
        verify(NEW, post);
        assertThatThrownBy(() -> verify(secret("the key of somebody else"), post))
                .isInstanceOf(WebhookVerificationException.class);
        assertThat(post.json().path("type").asText()).isEqualTo("accessRefused.api");
        assertThat(post.json().path("timestamp").asText()).isEqualTo("1970-01-01T00:00:00Z");
        assertThat(post.json().at("/data/reason").asText()).isEqualTo("Zoë \"東京\"");
    }

    @Test
    void whatEveryControllerSeesIsSentOnlyByTheLeader() throws Exception {
        RouterEvent offline = new RouterEvent(Instant.EPOCH, "router-offline", new RouterId("r1"), "r1", "closed");
        EventBus follower = controller("follower", false);

        follower.publish(offline);
        follower.publish(refusal("only here"));
        assertThat(receiver.next().json().path("type").asText()).isEqualTo("accessRefused.api");

        controller("leader", true).publish(offline);
        assertThat(receiver.next().json().at("/data/event_src_id").asText()).isEqualTo("leader");
    }

    @Test
    void aControllerThatStopsCallsNoRouterOffline() throws Exception {
        EventBus leader = controller("leader", true, EventOutput::controllerStops);

        leader.publish(new RouterEvent(Instant.EPOCH, "router-offline", new RouterId("r1"), "r1", "closed"));
        leader.publish(refusal("still sent"));

        assertThat(receiver.next().json().path("type").asText()).isEqualTo("accessRefused.api");
    }

    @Test
    void aFailedEventIsRetriedUnderTheSameIdAndLoggedOnce() throws Exception {
        receiver.responds(500).responds(500).responds(500);
        Webhook webhook = webhook();

        send(webhook, 1);

        String id = receiver.next().id();
        for (int retry = 0; retry < 3; retry++) {
            Post post = receiver.next();
            verify(NEW, post);
            assertThat(post.id()).isEqualTo(id);
        }
        await().until(() -> webhook.status().equals(new Webhook.Status(1, 3, 0, 0, "")));
        assertThat(logged())
                .containsExactly(
                        "webhook 'audit' failed, retrying: the receiver responded with status 500",
                        "webhook 'audit' delivers again");
        send(webhook, 2);
        assertThat(receiver.next().id()).isNotEqualTo(id);
    }

    @Test
    void retryAfterDelaysTheNextAttempt() throws Exception {
        receiver.responds(429, "Retry-After", "1");

        send(webhook(), 1);

        long first = receiver.next().nanoTime();
        assertThat(Duration.ofNanos(receiver.next().nanoTime() - first)).isGreaterThanOrEqualTo(Duration.ofSeconds(1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"soon", "-5", "99999999999999999999999", "Wed, 21 Oct 2015 07:28:00 GMT"})
    void anUnusableRetryAfterEndsNoRetries(String header) throws Exception {
        receiver.responds(503, "Retry-After", header);
        Webhook webhook = webhook();

        send(webhook, 1);

        await().until(() -> webhook.status().delivered() == 1);
    }

    /** Returns the CAs of its certificate, which is for {@code localhost}. */
    private X509TrustManager receiveWithTls() throws Exception {
        TestPki pki = new TestPki("receiver");
        receiver.close();
        receiver = WebhookReceiver.withTls(pki.server());
        return SystemRoots.under(List.of(pki.root.certificate()));
    }

    @Test
    void overHttpsAnEventWaitsUntilTheReceiversCaIsTrusted() throws Exception {
        X509TrustManager ofReceiver = receiveWithTls();
        Webhook webhook = webhook("localhost", knowing("127.0.0.1"), LOOPBACK, Duration.ofMinutes(1));

        send(webhook, 1);
        await().until(() -> webhook.status().problem().contains("the receiver's certificate is not trusted"));
        assertThat(receiver.posts).isEmpty();
        trust = () -> ofReceiver;

        verify(NEW, receiver.next());
        await().until(() -> webhook.status().delivered() == 1);
    }

    @Test
    void overHttpsACertificateForAnotherNameGetsNoEvent() throws Exception {
        X509TrustManager ofReceiver = receiveWithTls();
        trust = () -> ofReceiver;
        Webhook webhook = webhook();

        send(webhook, 1);

        await().until(() -> webhook.status().problem().contains("the receiver's certificate is for another name"));
        assertThat(receiver.posts).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"400, invalid_payload", "403, action_prohibited", "404, no_service"})
    void aMessageThatSlackRefusesForGoodIsDroppedWithSlacksWord(int status, String word) throws Exception {
        format = WebhookFormat.SLACK;
        receiver.respondsWith(word, status);
        Webhook webhook = webhook();

        send(webhook, 1);
        await().until(() -> webhook.status().failures() == 1);

        assertThat(webhook.status().problem()).contains(word, "0 events queued, 1 dropped");
        assertThat(logged()).anyMatch(line -> line.contains(word)).noneMatch(line -> line.contains("retrying"));
    }

    @ParameterizedTest
    @CsvSource({"SLACK, 404, " + WebhookReceiver.RESPONSE_BODY, "SLACK, 500, no_service", "JSON, 404, no_service"})
    void otherRefusalsAreRetried(WebhookFormat sent, int status, String body) throws Exception {
        format = sent;
        receiver.respondsWith(body, status);
        Webhook webhook = webhook();

        send(webhook, 1);

        await().until(() -> webhook.status().delivered() == 1);
    }

    @Test
    void status410TurnsTheWebhookOff() throws Exception {
        receiver.responds(410);
        Webhook webhook = webhook();

        send(webhook, 1);
        await().until(() -> webhook.status().problem().contains("is off until the controller restarts"));
        send(webhook, 2);
        webhook.close();

        assertThat(webhook.status().dropped()).isEqualTo(2);
        assertThat(receiver.posts).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {301, 307})
    void aRedirectIsNotFollowed(int status) throws Exception {
        try (WebhookReceiver other = new WebhookReceiver()) {
            receiver.responds(status, "Location", "http://127.0.0.1:" + other.port() + "/hidden");
            Webhook webhook = webhook();

            send(webhook, 1);

            await().until(() -> webhook.status().delivered() == 1);
            assertThat(other.posts).isEmpty();
            assertThat(logged().get(0)).endsWith("webhooks follow no redirect");
        }
    }

    @Test
    void aSilentReceiverTimesOutAndGetsTheEventAgain() throws Exception {
        receiver.staysSilent();

        send(webhook(knowing("127.0.0.1"), LOOPBACK, Duration.ofSeconds(1)), 1);

        assertThat(receiver.next().id()).isEqualTo(receiver.next().id());
        assertThat(logged().get(0)).endsWith("no response within 1000 ms");
    }

    @Test
    void whileTheReceiverHangsAFullQueueDropsTheNewestAndSaysSoOnce() throws Exception {
        receiver.staysSilent();
        Webhook webhook = webhook();

        for (int number = 0; number < 10; number++) {
            send(webhook, number);
        }

        assertThat(webhook.status())
                .isEqualTo(
                        new Webhook.Status(0, 0, 7, 3, "has dropped events within the last hour (7 since the start)"));
        assertThat(logged()).containsExactly("webhook 'audit' drops events: its queue is full");
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1", "::1", "10.1.2.3", "100.64.0.7", "fd12::1", "169.254.7.7", "fe80::7"})
    void aNameWithAPrivateAddressIsRefusedBeforeAnyConnection(String address) throws Exception {
        Webhook webhook = webhook(knowing(address), List.of(), Duration.ofMinutes(1));

        send(webhook, 1);

        await().until(() -> webhook.status().failures() > 0);
        assertThat(webhook.status().problem()).contains("is refused", "events.audit.handler.allowedIPs");
        assertThat(connected).isEmpty();
    }

    @Test
    void theAddressIsCheckedAgainAtEachConnection() throws Exception {
        NameResolver changing =
                host -> knowing(connected.isEmpty() ? "127.0.0.1" : "127.0.0.2").resolve(host);
        receiver.responds(200, "Connection", "close");
        Webhook webhook = webhook(changing, LOOPBACK, Duration.ofMinutes(1));

        send(webhook, 1);
        send(webhook, 2);

        await().until(() -> webhook.status().problem().contains("127.0.0.2 is refused"));
        assertThat(connected).hasSize(1);
    }

    @Test
    void aFailedLookUpDoesNotShowTheHost() throws Exception {
        NameResolver nothing = host -> {
            throw new UnknownHostException(host);
        };
        Webhook webhook = webhook(nothing, List.of(), Duration.ofMinutes(1));

        send(webhook, 1);

        await().until(() -> webhook.status().failures() > 0);
        assertThat(webhook.status().problem())
                .isEqualTo("is failing: the receiver's name does not resolve (1 events queued, 0 dropped)");
    }
}
