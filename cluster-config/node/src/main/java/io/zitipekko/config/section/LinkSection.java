package io.zitipekko.config.section;

import io.zitipekko.actors.router.RouterSettings;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.channel.ChannelOptions;
import io.zitipekko.transport.dial.LocalInterface;
import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.retry.Backoff;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads the section {@code link} of a router's file (protocol/07 section 12): listeners and dialers of links. */
public final class LinkSection {
    /** OpenZiti has the same minimum. */
    private static final Duration MIN_UNRESPONSIVE = Duration.ofSeconds(30);

    private final Section link;
    private final Identity identity;

    /** @param identity its certificate must name the advertised hosts */
    public LinkSection(Section link, Identity identity) {
        this.link = link;
        this.identity = identity;
    }

    public RouterSettings.Links links() {
        Duration unresponsive = link.section("heartbeats")
                .flatMap(h -> h.duration("closeUnresponsiveTimeout", MIN_UNRESPONSIVE))
                .orElse(ChannelOptions.LINK.closeUnresponsive());
        List<RouterSettings.LinkListener> listeners = new ArrayList<>();
        for (Section s : link.sections("listeners")) {
            requireTransport(s);
            TransportAddress bind = s.requiredAddress("bind");
            if (!bind.type().equals("tls")) {
                throw s.wrong(
                        "bind",
                        bind,
                        "an address that starts with tls:, because other link types are not supported yet");
            }
            TransportAddress advertise = s.address("advertise").orElse(bind);
            IdentitySection.requireCovered(identity, advertise.host(), s.at("advertise"));
            listeners.add(new RouterSettings.LinkListener(
                    bind,
                    advertise,
                    s.text("bindInterface").orElseGet(() -> interfaceOf(bind.host())),
                    groups(s),
                    linkOptions(s, ChannelOptions.LINK.forListener(), unresponsive)));
        }
        List<RouterSettings.LinkDialer> dialers = new ArrayList<>();
        RouterSettings.LinkDialer d = RouterSettings.LinkDialer.DEFAULT;
        List<Section> dialerSections = link.sections("dialers");
        // Without this, two routers that dial each other would give their links different keys and keep both.
        String adopted = listeners.size() == 1 && dialerSections.size() == 1
                ? listeners.getFirst().localBinding()
                : d.localBinding();
        for (Section s : dialerSections) {
            requireTransport(s);
            dialers.add(new RouterSettings.LinkDialer(
                    s.text("bindInterface").or(() -> s.text("bind")).orElse(adopted),
                    groups(s),
                    s.integer("maxDefaultConnections", 1, 100).orElse(d.maxDefaultConnections()),
                    s.integer("maxAckConnections", 0, 100).orElse(d.maxAckConnections()),
                    backoff(s.section("healthyDialBackoff"), d.healthy()),
                    backoff(s.section("unhealthyDialBackoff"), d.unhealthy()),
                    linkOptions(s, ChannelOptions.LINK.forDialer(), unresponsive),
                    s.text("bind")
                            .or(() -> s.text("bindInterface"))
                            .filter(name -> !name.isEmpty())
                            .map(LocalInterface::new)));
        }
        return new RouterSettings.Links(listeners, dialers);
    }

    private static ChannelOptions linkOptions(Section s, ChannelOptions d, Duration unresponsive) {
        ChannelOptions o = ChannelSection.read(s.section("options"), d);
        return new ChannelOptions(
                o.helloTimeout(),
                o.maxMessageBytes(),
                o.laneBytes(),
                unresponsive,
                unresponsive.multipliedBy(2),
                s.duration("startupDelay").orElse(o.startupDelay()),
                o.connectTimeout());
    }

    private static void requireTransport(Section s) {
        String binding = s.requiredText("binding");
        if (!binding.equals("transport")) {
            throw s.error("binding", ": '" + binding + "' (expected: transport)");
        }
    }

    private static List<String> groups(Section s) {
        List<String> groups = s.texts("groups");
        return groups.isEmpty() ? List.of("default") : groups;
    }

    private static Backoff.Policy backoff(Optional<Section> section, Backoff.Policy d) {
        return section.map(s -> new Backoff.Policy(
                        s.duration("minRetryInterval").orElse(d.min()),
                        s.duration("maxRetryInterval").orElse(d.max()),
                        s.decimal("retryBackoffFactor", 1, 100).orElse(d.factor()),
                        d.jitter()))
                .orElse(d);
    }

    /** The name of the interface that has a bind address, or empty text. It becomes part of link keys. */
    private static String interfaceOf(String host) {
        try {
            InetAddress address = InetAddress.getByName(host);
            if (address.isAnyLocalAddress()) {
                return "";
            }
            NetworkInterface owner = NetworkInterface.getByInetAddress(address);
            return owner == null ? "" : owner.getName();
        } catch (UnknownHostException | SocketException _) {
            return "";
        }
    }
}
