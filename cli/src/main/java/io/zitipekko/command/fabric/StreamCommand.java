package io.zitipekko.command.fabric;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.command.Subcommands;
import io.zitipekko.command.edge.login.RefreshingLogin;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.management.ManagementChannel;
import io.zitipekko.management.ManagementException;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Results;
import io.zitipekko.transport.management.ManagementContentType;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code fabric stream …}. */
@Command(name = "stream", description = "Stream events or traces from the controller.")
@Subcommands({StreamCommand.Events.class, StreamTraces.class})
public final class StreamCommand {
    private StreamCommand() {}

    /** Lets {@code printer} read a channel, and a new one whenever the access token expires. */
    static void follow(Consumer<ManagementChannel> printer) {
        RefreshingLogin login = new RefreshingLogin(SavedLogin.load());
        while (!Invocation.out().checkError()) {
            // If no channel can be opened, another attempt would fail, too.
            ManagementChannel channel = login.get().channel();
            try (channel) {
                printer.accept(channel);
            } catch (ManagementException e) {
                if (!login.needsRenewal()) {
                    throw e;
                }
            }
        }
    }

    @Command(
            name = "events",
            description =
                    "Print events as they happen, one JSON object per line. Without options, prints all event types.")
    static final class Events implements Runnable {
        @Option(names = "--all", description = "All event types (the default).")
        boolean all;

        @Option(names = "--access-refused", description = "Refused enrollments, sessions, connections and requests.")
        boolean accessRefused;

        @Option(names = "--access-requests", description = "Access requests and their decisions.")
        boolean accessRequests;

        @Option(names = "--web-requests", description = "Requests at the web gateway.")
        boolean webRequests;

        @Option(names = "--alerts", description = "Router alerts.")
        boolean alerts;

        @Option(names = "--api-sessions", description = "API session events.")
        boolean apiSessions;

        @Option(names = "--authentications", description = "Successful and failed authentications.")
        boolean authentications;

        @Option(names = "--circuits", description = "Circuit events.")
        boolean circuits;

        @Option(names = "--cluster", description = "Cluster membership and leadership changes.")
        boolean cluster;

        @Option(names = "--connect", description = "SDK connections to routers.")
        boolean connect;

        @Option(names = "--devices", description = "People's new and deleted devices.")
        boolean devices;

        @Option(names = "--entity-change", description = "Entity changes.")
        boolean entityChange;

        @Option(names = "--entity-counts", description = "Periodic entity counts.")
        boolean entityCounts;

        @Option(names = "--grants", description = "New, extended, ended and expired grants.")
        boolean grants;

        @Option(names = "--outages", description = "What is down, and what is back.")
        boolean outages;

        @Option(names = "--links", description = "Link events.")
        boolean links;

        @Option(names = "--metrics", description = "Router metrics.")
        boolean metrics;

        @Option(names = "--routers", description = "Router connects and disconnects.")
        boolean routers;

        @Option(names = "--sdk", description = "Identities going online or offline.")
        boolean sdk;

        @Option(names = "--services", description = "Dial counts per service.")
        boolean services;

        @Option(names = "--sessions", description = "Service session events.")
        boolean sessions;

        @Option(names = "--terminators", description = "Terminator events.")
        boolean terminators;

        @Option(names = "--usage", description = "Traffic per circuit.")
        boolean usage;

        @Option(
                names = "--entity-counts-interval",
                paramLabel = "DURATION",
                description = "Interval of entity counts, e.g. 30s (default: 5m).")
        String countsInterval = "";

        @Option(
                names = "--metrics-source-filter",
                paramLabel = "REGEX",
                description = "Only metrics from nodes whose id matches.")
        String metricsSource = "";

        @Option(names = "--metrics-filter", paramLabel = "REGEX", description = "Only metrics whose name matches.")
        String metricsFilter = "";

        @Option(
                names = "--usage-version",
                paramLabel = "2|3",
                description = "Version of the usage event format (default: 3).")
        int usageVersion = 3;

        private record Kind(String type, boolean wanted) {}

        @Override
        public void run() {
            follow(this::print);
        }

        private void print(ManagementChannel channel) {
            Message answer = channel.request(
                    ManagementContentType.STREAM_EVENTS_REQUEST,
                    request().toString().getBytes(StandardCharsets.UTF_8));
            if (!Results.isSuccess(answer)) {
                throw new ManagementException("the controller refused the event subscription: " + answer.bodyText());
            }
            while (!Invocation.out().checkError()) {
                Message message = channel.next();
                if (message.contentType() == ManagementContentType.STREAM_EVENTS_EVENT) {
                    Invocation.out().println(message.bodyText());
                }
            }
        }

        ObjectNode request() {
            List<Kind> kinds = new ArrayList<>(List.of(
                    new Kind("accessRefused", accessRefused),
                    new Kind("accessRequest", accessRequests),
                    new Kind("alert", alerts),
                    new Kind("webRequest", webRequests),
                    new Kind("apiSession", apiSessions),
                    new Kind("authentication", authentications),
                    new Kind("circuit", circuits),
                    new Kind("cluster", cluster),
                    new Kind("connect", connect),
                    new Kind("device", devices),
                    new Kind("entityChange", entityChange),
                    new Kind("entityCount", entityCounts),
                    new Kind("grant", grants),
                    new Kind("link", links),
                    new Kind("metrics", metrics),
                    new Kind("outage", outages),
                    new Kind("router", routers),
                    new Kind("sdk", sdk),
                    new Kind("service", services),
                    new Kind("session", sessions),
                    new Kind("terminator", terminators),
                    new Kind("usage", usage)));
            boolean everything = all || kinds.stream().noneMatch(Kind::wanted);
            ObjectNode request = JsonNodeFactory.instance.objectNode().put("format", "json");
            ArrayNode subscriptions = request.putArray("subscriptions");
            for (Kind kind : kinds) {
                if (everything || kind.wanted()) {
                    ObjectNode subscription = subscriptions.addObject().put("type", kind.type());
                    options(kind.type(), subscription.putObject("options"));
                }
            }
            return request;
        }

        private void options(String type, ObjectNode options) {
            switch (type) {
                case "entityCount" -> put(options, "interval", countsInterval);
                case "metrics" -> {
                    put(options, "sourceFilter", metricsSource);
                    put(options, "metricFilter", metricsFilter);
                }
                case "usage" -> options.put("version", usageVersion);
                default -> {
                    // The other kinds have no options here.
                }
            }
        }

        private static void put(ObjectNode options, String name, String value) {
            if (!value.isEmpty()) {
                options.put(name, value);
            }
        }
    }
}
