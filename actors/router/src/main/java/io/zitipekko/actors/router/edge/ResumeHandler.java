package io.zitipekko.actors.router.edge;

import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.router.datamodel.RouterDataModel;
import io.zitipekko.actors.router.edge.session.EdgeSession;
import io.zitipekko.transport.channel.Lane;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.edge.EdgeContentType;
import io.zitipekko.transport.edge.EdgeHeader;
import io.zitipekko.transport.resume.Lost;
import io.zitipekko.transport.resume.Parties;
import io.zitipekko.transport.xgress.PathNotice;
import java.util.Optional;

/** Serves an SDK's resumable connections while they have no working circuit (protocol/02 section 19). */
record ResumeHandler(EdgeConnection connection, EdgeServices services) {
    private static final int MAX_ID_LENGTH = 256;

    /** A host has a new channel, and has left this circuit on an older one. Asks the dialer for another circuit. */
    void stranded(EdgeSession owner, Message message) {
        String circuit = message.body().take(MAX_ID_LENGTH).utf8String();
        for (EdgeConnection other : services.registry().of(owner.identityId())) {
            other.hostedRelay(circuit).ifPresent(relay -> relay.tellOtherEnd(PathNotice.MOVE));
        }
    }

    void lost(EdgeSession owner, Message report) {
        Lost.ofLabel(report.body().take(MAX_ID_LENGTH).utf8String())
                .ifPresent(reason -> services.parts()
                        .refusals()
                        .lost(
                                "identity " + owner.identityId(),
                                id(report, EdgeHeader.SERVICE_ID),
                                id(report, EdgeHeader.CIRCUIT_ID),
                                reason));
    }

    private static String id(Message report, int header) {
        return report.headers()
                .string(header)
                .filter(id -> id.length() <= MAX_ID_LENGTH)
                .orElse("");
    }

    /** Tells a host whether an identity has lost its access to a service that the host may bind. */
    void dialerAccess(EdgeSession owner, Message request) {
        Optional<String> service =
                request.headers().string(EdgeHeader.SERVICE_ID).filter(EntityId::isPossible);
        String dialer = request.headers().string(EdgeHeader.DIALER_IDENTITY_ID).orElse("");
        boolean lost = service.filter(id -> services.access().of(owner, new ServiceId(id), PolicyType.BIND)
                                instanceof RouterDataModel.Access.Granted)
                        .isPresent()
                && services.parts().ends().dialerLostAccess().test(new Parties(service.get(), "", dialer));
        Headers.Builder headers = Headers.builder();
        if (lost) {
            headers.uint8(EdgeHeader.PATH_NOTICE, PathNotice.ACCESS_LOST.code());
        }
        connection.channel().reply(Lane.HIGH, request, Message.of(EdgeContentType.DIALER_ACCESS, headers.build(), ""));
    }
}
