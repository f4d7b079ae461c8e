package io.zitipekko.api.fabric.validation;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.actors.controller.status.LinkId;
import io.zitipekko.actors.controller.status.LinkStatus;
import io.zitipekko.actors.model.entity.EdgeRouter;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.api.management.entity.ManagementContext;
import io.zitipekko.transport.management.proto.LinkState;
import io.zitipekko.transport.management.proto.RouterLinkDetail;
import io.zitipekko.transport.management.proto.RouterLinkDetails;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Compares the links of a router with those of the controller. */
final class LinkCheck implements RouterCheck<RouterLinkDetails> {
    private final ManagementContext context;

    LinkCheck(ManagementContext context) {
        this.context = context;
    }

    @Override
    public CompletionStage<RouterLinkDetails> check(EdgeRouter router) {
        return InspectedRouter.ask(context, router.id(), "links", "links", links -> compare(router, links));
    }

    private RouterLinkDetails compare(EdgeRouter router, JsonNode atRouter) {
        Map<LinkId, LinkStatus> known = context.fabric().links().stream()
                .filter(link -> link.state() == LinkStatus.State.CONNECTED)
                .filter(link -> link.source().equals(router.id()) || link.dest().equals(router.id()))
                .collect(Collectors.toMap(LinkStatus::id, Function.identity()));
        RouterLinkDetails.Builder details = RouterLinkDetails.newBuilder()
                .setRouterId(router.id().value())
                .setRouterName(router.name())
                .setValidateSuccess(true);
        for (JsonNode link : atRouter) {
            String id = link.path("id").asText();
            details.addLinkDetails(link(id, link, id.isEmpty() ? null : known.remove(new LinkId(id))));
        }
        known.values().forEach(link -> {
            boolean dialed = link.source().equals(router.id());
            RouterId other = dialed ? link.dest() : link.source();
            details.addLinkDetails(RouterLinkDetail.newBuilder()
                    .setLinkId(link.id().value())
                    .setCtrlState(LinkState.LINK_ESTABLISHED)
                    .setRouterState(LinkState.LINK_UNKNOWN)
                    .setDestConnected(isConnected(other))
                    .setDestRouterId(other.value())
                    .setDialed(dialed));
        });
        return details.build();
    }

    private RouterLinkDetail link(String id, JsonNode link, @Nullable LinkStatus known) {
        String dest = link.path("dest").asText();
        boolean destConnected = !dest.isEmpty() && isConnected(new RouterId(dest));
        boolean dialed = link.path("dialed").asBoolean();
        List<String> messages = known != null && dialed ? differences(known, link.path("connections")) : List.of();
        return RouterLinkDetail.newBuilder()
                .setLinkId(id)
                .setCtrlState(known == null ? LinkState.LINK_UNKNOWN : LinkState.LINK_ESTABLISHED)
                .setRouterState(LinkState.LINK_ESTABLISHED)
                .setDestConnected(destConnected)
                // A link to a router that is away is unknown here, and rightly so.
                .setIsValid(messages.isEmpty() && (known != null) == destConnected)
                .setDestRouterId(dest)
                .setDialed(dialed)
                .addAllMessages(messages)
                .build();
    }

    /** Compares the underlays. Only the dialing router reports them, so they have its view of the addresses. */
    private static List<String> differences(LinkStatus known, JsonNode connections) {
        TreeSet<String> here = new TreeSet<>();
        known.connections().forEach(c -> here.add(c.type() + " from " + c.source() + " to " + c.dest()));
        TreeSet<String> there = new TreeSet<>();
        connections.forEach(c -> there.add(c.path("Type").asText() + " from "
                + c.path("Source").asText() + " to " + c.path("Dest").asText()));
        return here.equals(there) || connections.isEmpty()
                ? List.of()
                : List.of("connections differ: the controller knows " + here + ", the router has " + there);
    }

    private boolean isConnected(RouterId router) {
        return context.fabric().router(router).isPresent();
    }

    @Override
    public boolean agrees(RouterLinkDetails result) {
        return result.getLinkDetailsList().stream().allMatch(RouterLinkDetail::getIsValid);
    }

    @Override
    public RouterLinkDetails failed(EdgeRouter router, String reason) {
        return RouterLinkDetails.newBuilder()
                .setRouterId(router.id().value())
                .setRouterName(router.name())
                .setMessage(reason)
                .build();
    }
}
