package io.zitipekko.actors.router.tunnel;

import io.zitipekko.actors.tunneler.overlay.Precedence;
import io.zitipekko.actors.tunneler.overlay.Rank;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.control.ControlContentType;
import io.zitipekko.transport.control.ControlHeader;
import io.zitipekko.transport.control.TerminatorDigest;
import io.zitipekko.transport.control.proto.edge.CreateTunnelTerminatorRequestV2;
import io.zitipekko.transport.control.proto.edge.TerminatorPrecedence;
import io.zitipekko.transport.control.proto.edge.UpdateTunnelTerminatorRequest;
import org.apache.pekko.util.ByteString;

/** The messages about terminators of a tunneler (protocol/03 section 10). */
final class TunnelMessages {
    private TunnelMessages() {}

    /**
     * 20413.
     *
     * @param repeated whether the controllers have this rank already. They keep an operator's change of it
     */
    static Message create(TunnelTerminator terminator, Rank rank, long now, boolean repeated) {
        return Message.of(
                ControlContentType.CREATE_TUNNEL_TERMINATOR_V2_REQUEST,
                Headers.builder()
                        .bool(ControlHeader.TERMINATOR_REPEATED, repeated)
                        .build(),
                CreateTunnelTerminatorRequestV2.newBuilder()
                        .setServiceId(terminator.binding().service().id())
                        .setAddress(terminator.id())
                        .setCost(rank.cost())
                        .setPrecedence(wire(rank.precedence()))
                        .setInstanceId(terminator.binding().instance())
                        .setStartTime(now)
                        .build()
                        .toByteArray());
    }

    /** 20408. */
    static Message update(String id, Rank rank) {
        return Message.of(
                ControlContentType.UPDATE_TUNNEL_TERMINATOR_REQUEST,
                Headers.EMPTY,
                UpdateTunnelTerminatorRequest.newBuilder()
                        .setTerminatorId(id)
                        .setCost(rank.cost())
                        .setPrecedence(wire(rank.precedence()))
                        .setUpdateCost(true)
                        .setUpdatePrecedence(true)
                        .build()
                        .toByteArray());
    }

    /** 20412. */
    static Message health(String id, boolean passed) {
        return Message.of(
                ControlContentType.TUNNEL_HEALTH_EVENT,
                Headers.builder()
                        .string(ControlHeader.TUNNEL_TERMINATOR_ID, id)
                        .bool(ControlHeader.TUNNEL_CHECK_PASSED, passed)
                        .build(),
                ByteString.emptyByteString());
    }

    static int digestOf(Rank rank) {
        return TerminatorDigest.rank(rank.cost(), wire(rank.precedence()).getNumber());
    }

    private static TerminatorPrecedence wire(Precedence precedence) {
        return switch (precedence) {
            case DEFAULT -> TerminatorPrecedence.TERMINATOR_PRECEDENCE_DEFAULT;
            case REQUIRED -> TerminatorPrecedence.TERMINATOR_PRECEDENCE_REQUIRED;
            case FAILED -> TerminatorPrecedence.TERMINATOR_PRECEDENCE_FAILED;
        };
    }
}
