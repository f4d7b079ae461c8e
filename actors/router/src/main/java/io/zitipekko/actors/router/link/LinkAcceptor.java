package io.zitipekko.actors.router.link;

import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.router.NoControllerException;
import io.zitipekko.actors.router.RefusalReporter;
import io.zitipekko.transport.channel.Channel;
import io.zitipekko.transport.channel.ChannelAcceptor;
import io.zitipekko.transport.channel.ChannelHandler;
import io.zitipekko.transport.channel.hello.Hello;
import io.zitipekko.transport.channel.hello.HelloAnswer;
import io.zitipekko.transport.channel.message.ChannelHeaders;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.identity.Fingerprint;
import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.identity.trust.LeafVerifier;
import io.zitipekko.transport.identity.trust.UntrustedPeerException;
import io.zitipekko.transport.link.LinkHeaders;
import io.zitipekko.transport.logging.LogLine;
import io.zitipekko.transport.refusal.PlainText;
import io.zitipekko.transport.refusal.RefusalLimiter;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.tls.TlsPeer;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides about incoming links (protocol/04 section 1.4). Before the Result, on every underlay, it checks that the leaf
 * leads to our authorities and that the dialer wants to reach this router. After the Result it checks that the leaf is
 * the enrolled certificate of the claimed router, as the controllers know it ({@link RouterVerifier}). Nothing is read
 * from the link before that.
 */
public final class LinkAcceptor implements ChannelAcceptor {
    private static final Logger LOG = LoggerFactory.getLogger(LinkAcceptor.class);

    private final RouterId self;
    private final String listenerBinding;
    private final Supplier<Identity> identity;
    private final RouterVerifier verifier;
    private final SplitHalves halves;
    private final ActorRef<LinkRegistry.Command> registry;
    private final RefusalReporter refusals;
    private final InstantSource clock;
    /** Anybody with a certificate of the network can open such a link, again and again. */
    private final RefusalLimiter unverified = RefusalLimiter.everyMinute();

    /** @param listenerBinding interface name of the listener, part of the link keys */
    public LinkAcceptor(
            RouterId self,
            String listenerBinding,
            Supplier<Identity> identity,
            RouterVerifier verifier,
            ActorRef<LinkRegistry.Command> registry,
            RefusalReporter refusals,
            InstantSource clock) {
        this.self = self;
        this.listenerBinding = listenerBinding;
        this.identity = identity;
        this.verifier = verifier;
        this.halves = new SplitHalves(clock);
        this.registry = registry;
        this.refusals = refusals;
        this.clock = clock;
    }

    @Override
    public CompletionStage<HelloAnswer> onHello(Hello hello, TlsPeer peer) {
        HelloAnswer answer = judge(hello, peer);
        // A connection can join a link that exists, and no handler looks at its certificate then.
        return answer instanceof HelloAnswer.Accept && hello.headers().bool(ChannelHeaders.IS_GROUPED)
                ? verified(answer, hello, peer)
                : CompletableFuture.completedFuture(reported(answer, hello, peer));
    }

    private CompletionStage<HelloAnswer> verified(HelloAnswer accepted, Hello hello, TlsPeer peer) {
        return verifier.verify(claimed(hello), leaf(peer)).handle((refusal, failure) -> {
            HelloAnswer answer = failure != null
                    ? new HelloAnswer.Drop(unverified(failure))
                    : refusal.<HelloAnswer>map(HelloAnswer.Drop::new).orElse(accepted);
            return lacksController(failure) ? answer : reported(answer, hello, peer);
        });
    }

    private static String unverified(Throwable failure) {
        return "it cannot be verified: " + Explanation.of(failure);
    }

    /** That is no fault of the peer, and so no alert. After a restart, peers often dial before a controller has answered, and then retry. */
    private static boolean lacksController(@Nullable Throwable failure) {
        return failure != null && Cause.of(failure) instanceof NoControllerException;
    }

    private HelloAnswer reported(HelloAnswer answer, Hello hello, TlsPeer peer) {
        if (answer instanceof HelloAnswer.Drop drop) {
            String claimed = hello.headers().string(LinkHeaders.ROUTER_ID).orElse("");
            refusals.refused(
                    RefusalReporter.RequestKind.LINK,
                    line -> line.router(claimed),
                    "router '" + claimed + "'",
                    peer.remoteAddress(),
                    "a link",
                    drop.reason());
        }
        return answer;
    }

    private static RouterId claimed(Hello hello) {
        return new RouterId(hello.headers().string(LinkHeaders.ROUTER_ID).orElseThrow());
    }

    private static Fingerprint leaf(TlsPeer peer) {
        return Fingerprint.of(peer.certificates().leaf().orElseThrow());
    }

    private HelloAnswer judge(Hello hello, TlsPeer peer) {
        Optional<String> meant = hello.headers().string(LinkHeaders.DIALED_ROUTER_ID);
        if (meant.isPresent() && !meant.get().equals(self.value())) {
            return new HelloAnswer.Drop("the dialer wants router " + meant.get() + ", but this is " + self);
        }
        Optional<String> claimed = hello.headers().string(LinkHeaders.ROUTER_ID).filter(s -> !s.isBlank());
        if (claimed.isEmpty() || claimed.get().length() > 255) {
            return new HelloAnswer.Drop("the dialer did not send its router id (header " + LinkHeaders.ROUTER_ID + ")");
        }
        if (linkId(hello).isBlank() || linkId(hello).length() > 255) {
            return new HelloAnswer.Drop("the dialer sent no valid link id");
        }
        try {
            LeafVerifier.verify(peer.certificates(), identity.get().anchors(), clock.instant());
            // The router's id is enough, because each connection proves it. The certificate may have been renewed since
            // the link's first connection.
            return new HelloAnswer.Accept(claimed.get() + " " + linkId(hello), Headers.EMPTY);
        } catch (UntrustedPeerException e) {
            return new HelloAnswer.Drop(e.getMessage());
        }
    }

    @Override
    public ChannelHandler onChannel(Channel channel, Hello hello) {
        channel.pauseReading();
        RouterId claimed = claimed(hello);
        LinkHandler handler = new LinkHandler(
                registry,
                reason -> unverified.tell(
                        channel.peer().remote().getHostString(),
                        reason,
                        more -> LogLine.info(LOG)
                                .router(claimed)
                                .link(linkId(hello))
                                .log(
                                        "link {} from {} closed before it was verified: {}{}",
                                        PlainText.of(linkId(hello)),
                                        PlainText.of(claimed.value()),
                                        PlainText.of(reason),
                                        more)));
        verifier.verify(claimed, leaf(channel.peer())).whenComplete((refusal, failure) -> {
            if (lacksController(failure)) {
                channel.close("refused: " + unverified(failure));
            } else if (failure != null) {
                refuse(channel, hello, claimed, unverified(failure));
            } else if (refusal.isPresent()) {
                refuse(channel, hello, claimed, refusal.get());
            } else {
                accepted(channel, hello, claimed, handler);
            }
        });
        return handler;
    }

    private void accepted(Channel channel, Hello hello, RouterId remote, LinkHandler handler) {
        LinkKey key = new LinkKey(
                hello.headers().string(LinkHeaders.DIALER_BINDING).orElse(""), "tls", remote, listenerBinding);
        int iteration = hello.headers().int32(LinkHeaders.ITERATION).orElse(0);
        int half = hello.headers().uint8(LinkHeaders.CHANNEL_TYPE).orElse(0);
        if (half == 0) {
            RouterLink link = new RouterLink(linkId(hello), key, iteration, false, "", channel, channel);
            registry.tell(new LinkRegistry.Up(link, java.util.List.of(handler)));
            return;
        }
        String pairing = hello.headers().string(LinkHeaders.CONNECTION_ID).orElse("");
        if (half > 2 || pairing.isEmpty()) {
            refuse(channel, hello, remote, "half " + half + " of a split link without a connection id");
            return;
        }
        halves.add(remote + " " + pairing, new SplitHalves.Half(half == 1, channel, handler))
                .ifPresent(pair -> registry.tell(new LinkRegistry.Up(
                        new RouterLink(
                                linkId(hello),
                                key,
                                iteration,
                                false,
                                "",
                                pair.payloads().channel(),
                                pair.acknowledgements().channel()),
                        java.util.List.of(
                                pair.payloads().handler(),
                                pair.acknowledgements().handler()))));
    }

    private void refuse(Channel channel, Hello hello, RouterId claimed, String why) {
        refusals.refused(
                RefusalReporter.RequestKind.LINK,
                line -> line.router(claimed).link(linkId(hello)),
                "router '" + claimed + "'",
                channel.peer().remoteAddress(),
                "link " + linkId(hello),
                why);
        channel.close("refused: " + why);
    }

    private static String linkId(Hello hello) {
        return hello.headers()
                .string(LinkHeaders.LINK_ID)
                .filter(s -> !s.isEmpty())
                .orElse(hello.token());
    }
}
