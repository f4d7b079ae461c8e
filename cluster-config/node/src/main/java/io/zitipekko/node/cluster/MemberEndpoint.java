package io.zitipekko.node.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.actors.controller.cluster.RemovedMembers;
import io.zitipekko.actors.controller.raft.member.RemovalQuestion;
import io.zitipekko.node.NodeException;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.eventloop.EventLoopConfigurator;
import io.zitipekko.transport.identity.ControllerCheck;
import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.identity.SpiffeId;
import io.zitipekko.transport.identity.trust.LeafVerifier;
import io.zitipekko.transport.identity.trust.PresentedCertificates;
import io.zitipekko.transport.identity.trust.UntrustedPeerException;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.tls.TlsDialer;
import io.zitipekko.transport.tls.TlsPeer;
import io.zitipekko.transport.tls.listener.ClientAuth;
import io.zitipekko.transport.tls.listener.TlsServerProtocol;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.ActorAttributes;
import org.apache.pekko.stream.KillSwitches;
import org.apache.pekko.stream.SharedKillSwitch;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Framing;
import org.apache.pekko.stream.javadsl.FramingTruncation;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/**
 * The protocol by which controllers get to know each other, at the control address of each. Both sides prove by their
 * certificates that they are controllers of the same trust domain. A removed controller only hears that it was removed.
 */
public final class MemberEndpoint {
    private static final String ALPN = "ziti-pekko-members";
    private static final String REMOVED = "removed";
    private static final Duration CONNECTING = Duration.ofSeconds(10);
    /** An answer may wait until a new member has the whole log. */
    private static final Duration ANSWERING = Duration.ofMinutes(10);

    private static final ByteString END = ByteString.fromString("\n");

    private final Supplier<Identity> identity;
    private final String trustDomain;
    private final RemovedMembers former;

    /**
     * @param trustDomain trust domain of the network, without {@code spiffe://}
     * @param former the removed controllers
     */
    public MemberEndpoint(Supplier<Identity> identity, String trustDomain, RemovedMembers former) {
        this.identity = identity;
        this.trustDomain = trustDomain;
        this.former = former;
    }

    /**
     * The protocol for the listener of the control address.
     *
     * @param self names of this controller
     */
    public TlsServerProtocol serving(MemberHello self, MemberCalls calls) {
        return new TlsServerProtocol(
                Set.of(ALPN),
                identity,
                ClientAuth.REQUIRE,
                presented -> {
                    requireController(presented);
                    return true;
                },
                peer -> answering(callsOf(requireController(peer.certificates()), self, calls)));
    }

    /** The answers for one controller, decided anew for each call. */
    private MemberCalls callsOf(String controller, MemberHello self, MemberCalls calls) {
        return call -> {
            Optional<String> refusal = former.refusal(controller);
            if (call instanceof MemberCall.AskRemoval) {
                // Without a leader this model may be old, and the caller may have been added again since.
                return refusal.isPresent()
                        ? calls.answer(call).thenApply(_ -> CallLine.object().put(REMOVED, true))
                        : CompletableFuture.completedFuture(self.json().put(REMOVED, false));
            }
            return refusal.isPresent()
                    ? CompletableFuture.failedFuture(new NodeException(refusal.get()))
                    : calls.answer(call);
        };
    }

    /**
     * Asks the controller at a control address for its cluster address, and whether it refuses this one because it was
     * removed. Fails without an answer.
     */
    public CompletionStage<RemovalQuestion.Answer> askRemoval(ActorSystem<?> system, TransportAddress address) {
        return call(system, address, new MemberCall.AskRemoval())
                .thenApply(answer -> new RemovalQuestion.Answer(
                        answer.path(REMOVED).asBoolean(),
                        answer.has("address") ? MemberHello.of(answer).addressById() : Map.of()));
    }

    /** Answers one call after the other. Completes when the caller closes the connection, and fails after ten minutes. */
    private static Flow<ByteString, ByteString, NotUsed> answering(MemberCalls calls) {
        return Flow.of(ByteString.class)
                .completionTimeout(ANSWERING)
                .via(Framing.delimiter(END, CallLine.MAX_LENGTH, FramingTruncation.DISALLOW))
                .mapAsync(1, line -> CallLine.answer(line.utf8String(), true, calls))
                .map(answer -> ByteString.fromString(answer).concat(END));
    }

    /**
     * Calls the controller at a control address.
     *
     * @return the content of its answer; fails with {@link NodeException} that names the address and the reason
     */
    public CompletionStage<JsonNode> call(ActorSystem<?> system, TransportAddress address, MemberCall call) {
        Flow<ByteString, ByteString, CompletionStage<TlsPeer>> connection = TlsDialer.dial(
                system,
                address,
                () -> identity.get().dialingControllers(ControllerCheck.idOnly()),
                List.of(ALPN),
                CONNECTING);
        // A connection stays open while either of its directions does.
        SharedKillSwitch end = KillSwitches.shared("member-call");
        Pair<CompletionStage<TlsPeer>, CompletionStage<Optional<ByteString>>> exchange = Source.single(
                        ByteString.fromString(CallLine.of(call)).concat(END))
                .concat(Source.maybe())
                .via(end.flow())
                .viaMat(connection, Keep.right())
                .completionTimeout(ANSWERING)
                .via(Framing.delimiter(END, CallLine.MAX_LENGTH, FramingTruncation.DISALLOW))
                .toMat(Sink.headOption(), Keep.both())
                .withAttributes(ActorAttributes.dispatcher(EventLoopConfigurator.DISPATCHER))
                .run(system);
        var _ = exchange.second().whenComplete((_, _) -> end.shutdown());
        return exchange.first()
                .thenAccept(peer -> requireController(peer.certificates()))
                .thenCombine(exchange.second(), (_, answer) -> answer)
                .handle((answer, failure) -> {
                    if (failure != null) {
                        Throwable cause = Cause.of(failure);
                        throw new NodeException(address + ": " + Explanation.of(cause), cause);
                    }
                    return CallLine.content(answer.map(ByteString::utf8String)
                            .orElseThrow(() -> new NodeException(
                                    address + " closed the connection: is it the control address of a controller?")));
                });
    }

    /** The id of the controller that presents these certificates. */
    private String requireController(PresentedCertificates presented) {
        try {
            Identity own = identity.get();
            return LeafVerifier.verify(presented, own.anchors(), own.clock().instant())
                    .spiffeId()
                    .flatMap(name -> name.controllerIn(trustDomain))
                    .orElseThrow(() -> new NodeException(
                            "its certificate does not identify a controller of this network (expected: "
                                    + SpiffeId.controller(trustDomain, "…") + ")"));
        } catch (UntrustedPeerException e) {
            throw new NodeException("its certificate is not trusted: " + Explanation.of(e), e);
        }
    }
}
