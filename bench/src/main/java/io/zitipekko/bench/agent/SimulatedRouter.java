package io.zitipekko.bench.agent;

import com.google.protobuf.MessageLite;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.channel.Channel;
import io.zitipekko.transport.channel.ChannelDial;
import io.zitipekko.transport.channel.ChannelDialer;
import io.zitipekko.transport.channel.ChannelHandler;
import io.zitipekko.transport.channel.ChannelKind;
import io.zitipekko.transport.channel.ChannelOptions;
import io.zitipekko.transport.channel.Lane;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Capabilities;
import io.zitipekko.transport.channel.message.ChannelHeaders;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.channel.message.VersionInfo;
import io.zitipekko.transport.control.ControlContentType;
import io.zitipekko.transport.control.proto.Fault;
import io.zitipekko.transport.control.proto.FaultSubject;
import io.zitipekko.transport.control.proto.RouterLinks;
import io.zitipekko.transport.control.proto.edge.ClientHello;
import io.zitipekko.transport.identity.Identity;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.pattern.Patterns;
import org.jspecify.annotations.Nullable;

/**
 * A router that has a control channel and only claims to have links. Like a real one it dials the controller until that
 * answers, and lists its links when it has to connect again.
 */
final class SimulatedRouter {
    private static final Duration DIAL_PAUSE = Duration.ofSeconds(1);
    private static final String VERSION = new VersionInfo("v2.1.0", "simulated", "", "", "").toString();

    private final ClassicActorSystemProvider system;
    private final Identity identity;
    private final TransportAddress controller;
    /** The iterations of the links that this router dialed, by their other end. */
    private final Map<String, Integer> links = new ConcurrentHashMap<>();

    private volatile @Nullable Channel channel;
    private volatile boolean lost;

    SimulatedRouter(ClassicActorSystemProvider system, Identity identity, TransportAddress controller) {
        this.system = system;
        this.identity = identity;
        this.controller = controller;
    }

    String id() {
        return identity.token();
    }

    /** Dials until the controller answers. */
    CompletionStage<Channel> connect() {
        lost = false;
        return dial();
    }

    private CompletionStage<Channel> dial() {
        Headers hello = Headers.builder()
                .string(ChannelHeaders.HELLO_VERSION, VERSION)
                .mask(
                        Capabilities.HEADER,
                        Capabilities.mask(Capabilities.ROUTER_MULTI_CHANNEL, Capabilities.ROUTER_CONNECT_V2))
                .build();
        ChannelDial spec = new ChannelDial(
                ChannelKind.CONTROL,
                controller,
                () -> identity,
                List.of(ChannelKind.CONTROL.alpn()),
                id(),
                hello,
                ChannelOptions.CONTROL,
                true,
                Map.of());
        return ChannelDialer.dial(system, spec, Answers::new)
                .thenApply(opened -> {
                    channel = opened;
                    if (!links.isEmpty()) {
                        RouterLinks.Builder all = RouterLinks.newBuilder().setFullRefresh(true);
                        links.forEach((other, iteration) -> all.addLinks(link(other, iteration)));
                        send(ControlContentType.ROUTER_LINKS, all.build());
                    }
                    return opened;
                })
                .exceptionallyCompose(failure ->
                        lost ? CompletableFuture.failedStage(failure) : Patterns.after(DIAL_PAUSE, system, this::dial));
    }

    /** Loses the connection without a word. */
    void lose() {
        lost = true;
        links.clear();
        Channel open = channel;
        if (open != null) {
            open.close("lost");
        }
    }

    private void send(int contentType, MessageLite body) {
        Channel open = channel;
        if (open != null) {
            open.send(Lane.DEFAULT, Message.of(contentType, Headers.EMPTY, body.toByteArray()));
        }
    }

    /** Reports a link that this router dialed. */
    void linked(SimulatedRouter other, int iteration) {
        links.put(other.id(), iteration);
        send(
                ControlContentType.ROUTER_LINKS,
                RouterLinks.newBuilder().addLinks(link(other.id(), iteration)).build());
    }

    private RouterLinks.RouterLink link(String other, int iteration) {
        return RouterLinks.RouterLink.newBuilder()
                .setId(id() + "-" + other)
                .setDestRouterId(other)
                .setLinkProtocol("tls")
                .setDialAddress("tls:simulated:1")
                .setIteration(iteration)
                .build();
    }

    /** Reports the end of a link that {@code source} dialed. */
    void unlinked(SimulatedRouter source, SimulatedRouter dest, int iteration) {
        send(
                ControlContentType.FAULT,
                Fault.newBuilder()
                        .setSubject(FaultSubject.LINK_FAULT)
                        .setId(source.id() + "-" + dest.id())
                        .setIteration(iteration)
                        .build());
    }

    /** Answers the controller's greeting and ignores everything else. */
    private final class Answers implements ChannelHandler {
        private final Channel opened;

        Answers(Channel opened) {
            this.opened = opened;
        }

        @Override
        public void onMessage(Message message) {
            if (message.contentType() == ControlContentType.SERVER_HELLO) {
                opened.reply(
                        Lane.DEFAULT,
                        message,
                        Message.of(
                                ControlContentType.CLIENT_HELLO,
                                Headers.EMPTY,
                                ClientHello.newBuilder()
                                        .setVersion(VERSION)
                                        .build()
                                        .toByteArray()));
            }
        }

        @Override
        public void onClosed(String reason) {
            if (!lost && channel == opened) {
                dial();
            }
        }
    }
}
