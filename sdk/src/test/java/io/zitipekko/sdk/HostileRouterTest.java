package io.zitipekko.sdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.zitipekko.overlay.TestClock;
import io.zitipekko.sdk.dial.DialOptions;
import io.zitipekko.sdk.dial.OutgoingConnection;
import io.zitipekko.sdk.host.BindOptions;
import io.zitipekko.sdk.host.IncomingConnection;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.direct.PathReport;
import io.zitipekko.transport.edge.EdgeHeader;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.pki.AlternativeNames;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.pki.KeyPairs;
import io.zitipekko.transport.secret.KeyExchange;
import io.zitipekko.transport.verified.VerifiedPeer;
import io.zitipekko.transport.xgress.PathNotice;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.stream.BoundedSourceQueue;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Two SDKs, and between them a router that the test controls. */
@Tag("slow")
class HostileRouterTest {
    private static final String SECRET = "the secret";
    private static final ActorTestKit KIT = ActorTestKit.create();
    private static final TestKeys KEYS = new TestKeys();

    private static final DialOptions VERIFIED = DialOptions.DEFAULTS.withVerified(true);

    private final List<ZitiContext> contexts = new ArrayList<>();
    private final List<IncomingConnection> accepted = new CopyOnWriteArrayList<>();
    private final TestClock clock = new TestClock();
    private FakeController controller;
    private FakeRouter router;
    private OutgoingConnection dialed;

    @BeforeEach
    void startNetwork() throws Exception {
        controller = new FakeController(KEYS);
        router = new FakeRouter(KIT.system(), KEYS);
        controller.routers.put("router-1", router.url());
        controller.services.put("echo", true);
    }

    @AfterEach
    void stopNetwork() throws Exception {
        contexts.forEach(context -> get(context.close()));
        router.close();
        controller.close();
    }

    @AfterAll
    static void stopSystem() {
        KIT.shutdownTestKit();
    }

    @Test
    void aRouterThatSwapsTheKeysReadsAClassicConnection() {
        host(connect(), BindOptions.DEFAULTS);
        KeySwap swap = new KeySwap(router.hostKeys.get("echo"));
        router.tampering = swap;

        assertThat(echo(connect(), DialOptions.DEFAULTS)).isEqualTo(SECRET);

        assertThat(swap.read()).isEqualTo(SECRET + SECRET);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theEndsLearnWhoTheOtherIsFromTheProof(boolean ownFlowControl) {
        router.letsCircuitsEndInSdks = ownFlowControl;
        controller.requiresVerification = true;
        host(identity("server"), BindOptions.DEFAULTS);
        ZitiContext alice = identity("alice");

        for (int dial = 0; dial < 2; dial++) {
            assertThat(echo(alice, DialOptions.DEFAULTS)).isEqualTo(SECRET);

            assertThat(dialed.verifiedHost()).contains(new VerifiedPeer("id-of-server", "server"));
            assertThat(dialed.ownFlowControl()).isEqualTo(ownFlowControl);
            assertThat(accepted.get(dial).verifiedDialer()).contains(new VerifiedPeer("id-of-alice", "alice"));
            assertThat(accepted.get(dial).dialerIdentityName())
                    .as("the router says 'client'")
                    .contains("alice");
        }
    }

    @Test
    void aLaterDialNeedsNoHandshakeAndNoController() {
        host(identity("server"), BindOptions.DEFAULTS);
        ZitiContext alice = identity("alice");
        echo(alice, VERIFIED);
        router.data.clear();

        echo(alice, VERIFIED);

        assertThat(router.data)
                .extracting(message -> message.body().size())
                .containsOnly(24, SECRET.length() + 17, 17, 0);
        assertThat(controller.requests)
                .filteredOn(call -> call.endsWith("verify-peer"))
                .hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"dialer", "host", "service"})
    void theSameSwapGetsNothingIfVerificationIsRequired(String by) {
        controller.requiresVerification = by.equals("service");
        host(identity("server"), BindOptions.DEFAULTS.withVerified(by.equals("host")));
        KeySwap swap = new KeySwap(router.hostKeys.get("echo"));
        router.tampering = swap;

        assertThatThrownBy(() -> echo(identity("alice"), DialOptions.DEFAULTS.withVerified(by.equals("dialer"))))
                .hasMessageContaining("a verified connection is required");

        assertThat(swap.read()).isEmpty();
        // A host that requires nothing cannot tell the router from an old client.
        await().until(() -> accepted.size() == (by.equals("dialer") ? 1 : 0));
    }

    @ParameterizedTest
    @CsvSource({
        "dialer, true, is required unless a controller vouches for the host",
        "host, true, is required unless a controller vouches for the dialer",
        "dialer, false, no controller has said",
        "host, false, no controller has said"
    })
    void theSameSwapGetsNothingFromAnOwnEnd(String own, boolean controllerAnswers, String reason) {
        ZitiContext alice = dialerWithOwnEnd(own);
        controller.verifies = controllerAnswers;
        KeySwap swap = new KeySwap(router.hostKeys.get("echo"));
        router.tampering = swap;

        assertThatThrownBy(() -> echo(alice, DialOptions.DEFAULTS)).hasMessageContaining(reason);

        assertThat(swap.read()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"dialer", "host"})
    void anOwnEndTakesAClassicPeerOnceAnIdentityLiftsTheRequirement(String own) {
        ZitiContext alice = dialerWithOwnEnd(own);
        controller.lifted = true;
        router.tampering = new KeySwap(router.hostKeys.get("echo"));

        assertThat(echo(alice, DialOptions.DEFAULTS)).isEqualTo(SECRET);
    }

    /** Starts a host and a dialer. Only one of them is an own end, so that the other cannot be what refuses. */
    private ZitiContext dialerWithOwnEnd(String own) {
        controller.autoVerified = own.equals("host");
        // A host that lacks routers would soon read its service again.
        host(identity("server"), BindOptions.DEFAULTS.withMaxRouters(1));
        controller.autoVerified = own.equals("dialer");
        ZitiContext alice = identity("alice");
        get(alice.knownService("echo"));
        return alice;
    }

    @Test
    void anEndWithoutTheMarkAsksTooAndNamesTheRouterThatHasAnswered() {
        host(identity("server"), BindOptions.DEFAULTS.withMaxRouters(1));
        controller.vouching = true;
        KeySwap swap = new KeySwap(router.hostKeys.get("echo"));
        router.tampering = swap;

        assertThatThrownBy(() -> echo(identity("alice"), DialOptions.DEFAULTS))
                .hasMessageContaining("unless a controller vouches for the host");

        assertThat(swap.read()).isEmpty();
        assertThat(controller.routersWithoutProof).containsOnly("router-1");
    }

    @Test
    void anOwnHostRefusesARouterThatDropsItsAnswer() {
        ZitiContext alice = dialerWithOwnEnd("host");
        router.tampering = new FakeRouter.Tampering() {
            @Override
            public byte[] hostKey(byte[] toDialer) {
                return router.hostKeys.get("echo");
            }
        };

        assertThatThrownBy(() -> echo(alice, DialOptions.DEFAULTS)).isInstanceOf(CompletionException.class);
        assertThat(accepted).isEmpty();

        controller.lifted = true;

        assertThat(echo(alice, DialOptions.DEFAULTS) + echo(alice, DialOptions.DEFAULTS))
                .isEqualTo(SECRET + SECRET);
    }

    @ParameterizedTest
    @ValueSource(strings = {"dialer", "host"})
    void anOwnEndTakesNoProofThatNoControllerConfirms(String own) {
        ZitiContext alice = dialerWithOwnEnd(own);
        controller.verifies = false;

        assertThatThrownBy(() -> echo(alice, DialOptions.DEFAULTS)).hasMessageContaining("no controller has confirmed");
    }

    @Test
    void aDialToTheNameOfOneHostReachesNoOther() {
        identity("db1");
        host(identity("db2"), BindOptions.DEFAULTS.withInstance("db1"));

        assertThatThrownBy(() -> echo(identity("alice"), DialOptions.DEFAULTS.withInstance("db1")))
                .hasMessageContaining("no identity that may bind the service as instance 'db1'");
        assertThat(router.data)
                .as("encrypted data")
                .noneMatch(message -> message.body().size() == SECRET.length() + 17);
    }

    @Test
    void aRouterCannotBeAnEndWithItsOwnCertificate() {
        host(identity("server"), BindOptions.DEFAULTS);

        assertThatThrownBy(() -> echo(connect(), VERIFIED)).hasMessageContaining("no identity that may dial");
        assertThat(accepted).isEmpty();

        host(connect(), BindOptions.DEFAULTS);

        assertThatThrownBy(() -> echo(identity("alice"), VERIFIED)).hasMessageContaining("no identity that may bind");
        assertThat(router.data)
                .as("encrypted data")
                .noneMatch(message -> message.body().size() == SECRET.length() + 17);
    }

    @ParameterizedTest
    @ValueSource(ints = {EdgeHeader.APP_DATA, EdgeHeader.PUBLIC_KEY})
    void anAlteredDialReachesNoApplication(int header) {
        host(identity("server"), BindOptions.DEFAULTS);
        ZitiContext known = identity("alice");
        echo(known, VERIFIED);
        router.tampering = new FakeRouter.Tampering() {
            @Override
            public Headers dial(Headers toHost) {
                return toHost.toBuilder()
                        .bytes(header, KeyExchange.generate().publicKey())
                        .build();
            }
        };

        for (ZitiContext dialer : List.of(known, identity("bob"))) {
            assertThatThrownBy(() -> echo(dialer, VERIFIED)).hasMessageContaining("verification failed");
        }
        assertThat(accepted).hasSize(1);
    }

    @Test
    void aDialDoesNotReachAnotherInstanceOrService() {
        controller.services.put("other", true);
        ZitiContext server = identity("server");
        host(server, BindOptions.DEFAULTS.withInstance("a"));
        router.hosts.put("other", router.hosts.get("echo"));
        ZitiContext alice = identity("alice");

        assertThatThrownBy(() -> echo(alice, VERIFIED.withInstance("b"))).hasMessageContaining("verification failed");
        assertThatThrownBy(() -> echo(alice, "other", VERIFIED.withInstance("a")))
                .hasMessageContaining("verification failed");
        assertThat(accepted).isEmpty();
        assertThat(echo(alice, VERIFIED.withInstance("a"))).isEqualTo(SECRET);
    }

    @Test
    void aReplayedDialReachesNoApplication() {
        host(identity("server"), BindOptions.DEFAULTS.withVerified(true));
        ZitiContext alice = identity("alice");
        List<ByteString> recorded = new CopyOnWriteArrayList<>();
        router.tampering = new FakeRouter.Tampering() {
            @Override
            public ByteString payload(boolean fromDialer, ByteString body) {
                if (fromDialer) {
                    recorded.add(body);
                }
                return body;
            }
        };

        for (int dials = 1; dials <= 2; dials++) {
            recorded.clear();
            echo(alice, VERIFIED);
            int replayed = get(router.replayDial("echo", List.copyOf(recorded)));

            await().until(() -> router.closes.stream()
                    .anyMatch(close -> close.headers().int32(EdgeHeader.CONN_ID).orElse(0) == replayed));
            assertThat(accepted).hasSize(dials);
        }
    }

    @Test
    void aReplayedAnswerIsRefused() {
        host(identity("server"), BindOptions.DEFAULTS);
        ZitiContext alice = identity("alice");
        echo(alice, VERIFIED);
        List<byte[]> answers = new CopyOnWriteArrayList<>();
        router.tampering = new FakeRouter.Tampering() {
            @Override
            public byte[] hostKey(byte[] toDialer) {
                answers.add(toDialer);
                return answers.get(0);
            }
        };
        echo(alice, VERIFIED);

        assertThatThrownBy(() -> echo(alice, VERIFIED)).hasMessageContaining("not genuine");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLaterDialsAnswerWithAnotherKeyIsRefused(boolean weak) {
        host(identity("server"), BindOptions.DEFAULTS);
        ZitiContext alice = identity("alice");
        echo(alice, VERIFIED);
        router.tampering = new FakeRouter.Tampering() {
            @Override
            public byte[] hostKey(byte[] toDialer) {
                byte[] key = weak ? new byte[32] : KeyExchange.generate().publicKey();
                // It follows the kind and the session id.
                System.arraycopy(key, 0, toDialer, 1 + Long.BYTES, key.length);
                return toDialer;
            }
        };

        assertThatThrownBy(() -> echo(alice, VERIFIED)).hasMessageContaining("not genuine");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aReflectedHandshakeFails(boolean toHost) {
        host(identity("server"), BindOptions.DEFAULTS);
        router.tampering = new FakeRouter.Tampering() {
            private volatile ByteString own = ByteString.emptyByteString();

            @Override
            public byte[] hostKey(byte[] toDialer) {
                own = ByteString.fromArray(toDialer);
                return toDialer;
            }

            @Override
            public ByteString payload(boolean fromDialer, ByteString body) {
                if (fromDialer && !toHost) {
                    own = body;
                }
                return fromDialer == toHost ? own : body;
            }
        };

        assertThatThrownBy(() -> echo(identity("alice"), VERIFIED)).hasMessageContaining("verification failed");
        assertThat(accepted).hasSizeLessThanOrEqualTo(toHost ? 0 : 1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRouterThatDropsTheAnswerLeavesAClassicConnectionOrNone(boolean required) {
        host(identity("server"), BindOptions.DEFAULTS.withVerified(required));
        ZitiContext alice = identity("alice");
        router.tampering = new FakeRouter.Tampering() {
            @Override
            public byte[] hostKey(byte[] toDialer) {
                return router.hostKeys.get("echo");
            }
        };

        if (required) {
            assertThatThrownBy(() -> echo(alice, DialOptions.DEFAULTS)).isInstanceOf(CompletionException.class);
            assertThat(accepted).isEmpty();
        } else {
            assertThat(echo(alice, DialOptions.DEFAULTS) + echo(alice, DialOptions.DEFAULTS))
                    .isEqualTo(SECRET + SECRET);
            assertThat(accepted).extracting(IncomingConnection::verifiedDialer).containsOnly(Optional.empty());
        }
    }

    @Test
    void aStreamThatTheRouterCutsShortFails() {
        host(identity("server"), BindOptions.DEFAULTS);
        router.tampering = new FakeRouter.Tampering() {
            @Override
            public ByteString payload(boolean fromDialer, ByteString body) {
                return !fromDialer && body.size() == 17 ? ByteString.emptyByteString() : body;
            }
        };

        assertThatThrownBy(() -> echo(identity("alice"), VERIFIED)).hasMessageContaining("data may be missing");
    }

    @Test
    void aDialerCanPinItsHost() {
        host(identity("server"), BindOptions.DEFAULTS);
        ZitiContext alice = identity("alice");

        assertThatThrownBy(() -> echo(alice, DialOptions.DEFAULTS.withHost("vault")))
                .hasMessageContaining("the host is identity 'server' (expected: 'vault')");
        assertThat(echo(alice, DialOptions.DEFAULTS.withHost("server"))).isEqualTo(SECRET);
    }

    @Test
    void aHostAppliesANewRequirementAndStaysBound() {
        // It lacks routers, so it soon reads its service again.
        host(identity("server"), BindOptions.DEFAULTS);
        ZitiContext alice = identity("alice");
        FakeRouter.Tampering honest = router.tampering;
        router.tampering = new FakeRouter.Tampering() {
            @Override
            public byte[] hostKey(byte[] toDialer) {
                return router.hostKeys.get("echo");
            }
        };
        assertThat(echo(alice, DialOptions.DEFAULTS)).isEqualTo(SECRET);

        controller.requiresVerification = true;

        // The dialer still knows the old service, so only the host can refuse.
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThatThrownBy(() -> echo(alice, DialOptions.DEFAULTS))
                        .isInstanceOf(CompletionException.class));
        router.tampering = honest;
        assertThat(echo(alice, VERIFIED)).isEqualTo(SECRET);
        assertThat(router.binds).hasValue(1);
    }

    @Test
    void aDialerLearnsOfANewRequirementThatTheRouterWithholds() throws Exception {
        try (FakeController ofHost = controller) {
            ZitiContext alice = dialerWithItsOwnController(ofHost);
            router.tampering = new FakeRouter.Tampering() {
                @Override
                public byte[] hostKey(byte[] toDialer) {
                    return router.hostKeys.get("echo");
                }
            };
            assertThat(echo(alice, DialOptions.DEFAULTS)).isEqualTo(SECRET);

            controller.requiresVerification = true;
            clock.advance(Duration.ofMinutes(6));

            await().untilAsserted(() -> assertThatThrownBy(() -> echo(alice, DialOptions.DEFAULTS))
                    .hasMessageContaining("a verified connection is required"));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDialerStopsUsingTheFormerNameOfAService(boolean requiresVerification) throws Exception {
        try (FakeController ofHost = controller) {
            ZitiContext alice = dialerWithItsOwnController(ofHost);
            controller.requiresVerification = requiresVerification;
            assertThat(echo(alice, DialOptions.DEFAULTS)).isEqualTo(SECRET);

            controller.services.remove("echo");
            clock.advance(Duration.ofMinutes(6));

            await().untilAsserted(() -> assertThatThrownBy(() -> echo(alice, DialOptions.DEFAULTS))
                    .hasMessageContaining("service 'echo' does not exist"));
        }
    }

    /** Hosts the service, and replaces {@link #controller}. So the host sees no change, and stays bound. */
    private ZitiContext dialerWithItsOwnController(FakeController ofHost) throws Exception {
        host(identity("server"), BindOptions.DEFAULTS);
        controller = new FakeController(KEYS);
        controller.routers.putAll(ofHost.routers);
        controller.services.putAll(ofHost.services);
        controller.peers.putAll(ofHost.peers);
        ZitiContext alice = identity("alice");
        ofHost.peers.putAll(controller.peers);
        return alice;
    }

    @Test
    void aRequirementEncryptsAServiceWithoutEncryption() {
        controller.services.put("echo", false);
        host(identity("server"), BindOptions.DEFAULTS);

        assertThat(echo(identity("alice"), VERIFIED)).isEqualTo(SECRET);

        assertThat(router.data).noneMatch(message -> message.bodyText().contains(SECRET));
    }

    @Test
    void withoutAControllerThatVerifiesOnlyARequirementFails() {
        host(identity("server"), BindOptions.DEFAULTS);
        ZitiContext alice = identity("alice");
        get(alice.knownService("echo"));
        controller.verifies = false;

        assertThat(echo(alice, DialOptions.DEFAULTS)).isEqualTo(SECRET);
        assertThat(dialed.verifiedHost()).isEmpty();
        assertThatThrownBy(() -> echo(alice, VERIFIED)).hasMessageContaining("no controller has confirmed the host");
    }

    @Test
    void aHostsRefusalAfterAHandshakeIsRepeatedWhereTheControllerSeesIt() {
        get(identity("server")
                .bind("echo", BindOptions.DEFAULTS.withDecidesItself(true))
                .to(Sink.foreach(connection -> connection.refuse("the server is down")))
                .run(KIT.system()));

        assertThatThrownBy(() -> echo(identity("alice"), VERIFIED))
                .hasMessageContaining("refused: host: the server is down");
    }

    @Test
    void endsWithRsaKeysVerifyEachOther() {
        KeyPair rsa = KeyPairs.rsa(2048);
        host(identity("server", rsa), BindOptions.DEFAULTS);
        ZitiContext alice = identity("alice", rsa);

        for (int dial = 0; dial < 2; dial++) {
            assertThat(echo(alice, VERIFIED)).isEqualTo(SECRET);

            assertThat(dialed.verifiedHost()).map(VerifiedPeer::identityName).contains("server");
            assertThat(accepted.get(dial).verifiedDialer())
                    .map(VerifiedPeer::identityName)
                    .contains("alice");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void datagramsKeepTheirBoundaries(boolean ownFlowControl) {
        router.letsCircuitsEndInSdks = ownFlowControl;
        hostDatagrams();
        ZitiContext alice = identity("alice");
        // Among them the lengths of a stream header and of the last message.
        List<ByteString> datagrams = Stream.of(1, 7, 17, 24, 65_507, 1)
                .map(HostileRouterTest::datagram)
                .toList();

        for (int dial = 0; dial < 2; dial++) {
            assertThat(echoDatagrams(alice, datagrams)).isEqualTo(datagrams);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aDatagramThatTheRouterDropsFailsTheConnection(int dropped) {
        hostDatagrams();
        router.tampering = new FakeRouter.Tampering() {
            @Override
            public ByteString payload(boolean fromDialer, ByteString body) {
                return !fromDialer && body.size() == dropped + 17 ? ByteString.emptyByteString() : body;
            }
        };

        assertThatThrownBy(() -> echoDatagrams(identity("alice"), List.of(datagram(1), datagram(2))))
                .hasMessageContaining("altered or is out of order");
    }

    /** Returns a dialer whose connections start on a direct path. */
    private ZitiContext neighbor() {
        router.letsCircuitsEndInSdks = true;
        router.allowsDirectPaths = true;
        router.dialerId = "id-of-alice";
        host(identity("server"), BindOptions.DEFAULTS);
        ZitiContext alice = identity("alice");
        // The router is so near that only a connection that stays can carry the search.
        new Chat(alice).say();
        await().atMost(Duration.ofSeconds(30)).until(() -> {
            long routed = report(alice).routedBytes();
            return echo(alice, VERIFIED).equals(SECRET) && report(alice).routedBytes() == routed;
        });
        return alice;
    }

    private static PathReport report(ZitiContext end) {
        return TunnelerView.of(end).directPaths().reports().get(0);
    }

    /** An open connection to the echo service. */
    private static final class Chat {
        private final BoundedSourceQueue<ByteString> out;
        private final AtomicLong heardAt = new AtomicLong();

        Chat(ZitiContext dialer) {
            var run = Source.<ByteString>queue(1000)
                    .viaMat(dialer.outgoingConnection("echo", VERIFIED), Keep.both())
                    .to(Sink.foreach(_ -> heardAt.set(System.nanoTime())))
                    .run(KIT.system());
            out = run.first();
            get(run.second());
        }

        void say() {
            out.offer(ByteString.fromString(SECRET));
        }

        /** Talks for this time. Returns when the last echo has arrived, or 0. */
        long talk(Duration time) {
            await().during(time).pollInterval(Duration.ofMillis(20)).until(() -> {
                say();
                return true;
            });
            return heardAt.get();
        }
    }

    @Test
    void aRouterThatPassesOnlyTheDialLeavesTheConnectionOneLease() {
        ZitiContext alice = neighbor();
        router.losesPayloads = true;
        router.losesAcknowledgements = true;

        Chat chat = new Chat(alice);
        long opened = System.nanoTime();

        assertThat(chat.talk(PathNotice.LEASE_TIME.plusSeconds(1)))
                .isBetween(opened, opened + PathNotice.LEASE_TIME.toNanos());
    }

    @Test
    void anAnswerThatARouterHoldsBackIsNoLease() {
        ZitiContext alice = neighbor();
        router.losesPayloads = true;
        router.losesAcknowledgements = true;
        router.answerTime = PathNotice.LEASE_TIME;

        assertThat(new Chat(alice).talk(Duration.ofMillis(500))).isZero();
    }

    @Test
    void aRouterCannotPutADialerOnThePathOfAnother() {
        neighbor();
        byte[] ofAlice = router.connects
                .get(0)
                .headers()
                .bytes(EdgeHeader.DIRECT_PROCESS)
                .orElseThrow();
        router.tampering = new FakeRouter.Tampering() {
            @Override
            public Headers dial(Headers toHost) {
                return toHost.toBuilder()
                        .bytes(EdgeHeader.DIRECT_PROCESS, ofAlice)
                        .build();
            }
        };
        ZitiContext mallory = identity("mallory");

        // One dial with a handshake, and one without.
        assertThat(echo(mallory, VERIFIED) + echo(mallory, VERIFIED)).isEqualTo(SECRET + SECRET);

        assertThat(TunnelerView.of(contexts.get(0)).directPaths().reports())
                .filteredOn(report -> report.peer().equals("mallory"))
                .extracting(PathReport::directBytes)
                .containsExactly(0L);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFirstLeaseThatARouterHidesOrInventsLosesNoData(boolean invents) {
        ZitiContext alice = neighbor();
        router.tampering = new FakeRouter.Tampering() {
            @Override
            public Headers dial(Headers toHost) {
                return toHost.filtered(id -> id != EdgeHeader.DIRECT_PROCESS || !invents);
            }

            @Override
            public Headers answer(Headers toDialer) {
                return invents ? withFirstLease(toDialer) : toDialer.filtered(id -> id != EdgeHeader.FIRST_LEASE);
            }
        };
        long routed = report(alice).routedBytes();

        assertThat(echo(alice, VERIFIED)).isEqualTo(SECRET);

        assertThat(report(alice).routedBytes()).isGreaterThan(routed);
    }

    private Headers withFirstLease(Headers answer) {
        Headers.Builder forged = answer.toBuilder().bool(EdgeHeader.FIRST_LEASE, true);
        TunnelerView.of(contexts.get(0)).directPaths().name(forged);
        return forged.build();
    }

    private void hostDatagrams() {
        get(identity("server")
                .bind("echo", BindOptions.DEFAULTS.withVerified(true))
                .to(Sink.foreach(connection ->
                        connection.datagrams().join(Flow.of(ByteString.class)).run(KIT.system())))
                .run(KIT.system()));
    }

    private static List<ByteString> echoDatagrams(ZitiContext dialer, List<ByteString> datagrams) {
        return get(Source.from(datagrams)
                .via(dialer.outgoingDatagrams("echo", VERIFIED))
                .runWith(Sink.seq(), KIT.system()));
    }

    private static ByteString datagram(int size) {
        return ByteString.fromString("x".repeat(size));
    }

    private ZitiContext identity(String name) {
        return identity(name, KeyPairs.p256());
    }

    /** An identity that the controller lets dial and bind. */
    private ZitiContext identity(String name, KeyPair pair) {
        X509Certificate leaf = KEYS.authority.issueClient(
                CertificateSubject.of(name, pair.getPublic(), AlternativeNames.NONE), Duration.ofDays(1));
        controller.verifies = true;
        controller.peers.put(leaf, name);
        return connect(new ZitiIdentityFile(
                List.of(controller.uri()),
                List.of(),
                "pem:" + Pem.write(leaf),
                "pem:" + Pem.write(pair.getPrivate()),
                "pem:" + Pem.write(KEYS.authority.chain())));
    }

    private ZitiContext connect() {
        return connect(KEYS.clientFile(controller.uri()));
    }

    private ZitiContext connect(ZitiIdentityFile identity) {
        ZitiContext context = get(ZitiContext.connect(KIT.system(), identity, ZitiOptions.DEFAULTS.withClock(clock)));
        contexts.add(context);
        return context;
    }

    private void host(ZitiContext host, BindOptions options) {
        get(host.bind("echo", options)
                .to(Sink.foreach(connection -> {
                    accepted.add(connection);
                    connection.handleWith(Flow.of(ByteString.class), KIT.system());
                }))
                .run(KIT.system()));
    }

    private String echo(ZitiContext dialer, DialOptions options) {
        return echo(dialer, "echo", options);
    }

    private String echo(ZitiContext dialer, String service, DialOptions options) {
        var run = Source.single(ByteString.fromString(SECRET))
                .viaMat(dialer.outgoingConnection(service, options), Keep.right())
                .toMat(Sink.fold(ByteString.emptyByteString(), ByteString::concat), Keep.both())
                .run(KIT.system());
        dialed = get(run.first());
        return get(run.second()).utf8String();
    }

    private static <T> T get(CompletionStage<T> stage) {
        return stage.toCompletableFuture().orTimeout(60, TimeUnit.SECONDS).join();
    }
}
