package io.zitipekko.actors.controller.fabric.control.request;

import com.google.protobuf.InvalidProtocolBufferException;
import io.zitipekko.actors.controller.enrollment.EnrollmentException;
import io.zitipekko.actors.controller.enrollment.RouterRenewals;
import io.zitipekko.actors.controller.fabric.FabricContext;
import io.zitipekko.actors.controller.fabric.router.ConnectedRouter;
import io.zitipekko.actors.model.type.EdgeRouters;
import io.zitipekko.transport.channel.Lane;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.control.ControlContentType;
import io.zitipekko.transport.control.proto.edge.EnrollmentCertsResponse;
import io.zitipekko.transport.control.proto.edge.EnrollmentExtendRouterRequest;
import io.zitipekko.transport.control.proto.edge.EnrollmentExtendRouterVerifyRequest;
import io.zitipekko.transport.control.proto.edge.Error;
import io.zitipekko.transport.logging.LogLine;
import io.zitipekko.transport.refusal.RefusalLimiter;
import io.zitipekko.transport.text.Cause;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Renews a router's certificates over its control channel, in two phases (protocol/03 section 5.4). First the router
 * gets new certificates, which do not count yet. They count once the router has shown that it has them. A failed
 * request gets no answer, and the router asks again.
 */
public final class RenewalRequests implements ControlRequests.Subject {
    private static final Logger LOG = LoggerFactory.getLogger(RenewalRequests.class);

    private final FabricContext state;
    private final RouterRenewals renewals;
    /** OpenZiti's routers repeat a refused request every 35 seconds. */
    private final RefusalLimiter failures = new RefusalLimiter(Duration.ofHours(1), System::nanoTime);

    public RenewalRequests(FabricContext state, RouterRenewals renewals) {
        this.state = state;
        this.renewals = renewals;
    }

    @Override
    public void register(ControlRequests handlers) {
        handlers.on(ControlContentType.ENROLLMENT_EXTEND_ROUTER_REQUEST, this::extend)
                .on(ControlContentType.ENROLLMENT_EXTEND_ROUTER_VERIFY, this::verify);
    }

    private void extend(ConnectedRouter router, Message message) throws InvalidProtocolBufferException {
        EnrollmentExtendRouterRequest request = EnrollmentExtendRouterRequest.parseFrom(message.bodyBytes());
        renewals.extend(
                        router.id(),
                        request.getClientCertCsr(),
                        request.getServerCertCsr(),
                        request.getRequireVerification(),
                        router.source("renew certificates"))
                .whenComplete((certificates, failure) -> {
                    if (failure != null) {
                        String reason = Cause.text(failure);
                        failures.tell(
                                router.id(),
                                reason,
                                more -> LogLine.warn(LOG)
                                        .router(router.id())
                                        .log("{}: certificates not renewed: {}{}", router, reason, more));
                    } else {
                        router.send(
                                Lane.DEFAULT,
                                ControlContentType.ENROLLMENT_CERTS_RESPONSE,
                                EnrollmentCertsResponse.newBuilder()
                                        .setClientCertPem(certificates.certPem())
                                        .setServerCertPem(certificates.serverCertPem())
                                        .setCaCertsPem(certificates.caPem())
                                        .build());
                    }
                });
    }

    private void verify(ConnectedRouter router, Message message) {
        String pem;
        try {
            pem = EnrollmentExtendRouterVerifyRequest.parseFrom(message.bodyBytes())
                    .getClientCertPem();
        } catch (InvalidProtocolBufferException _) {
            answer(router, message, "COULD_NOT_UNMARSHAL", "the request cannot be decoded");
            return;
        }
        if (pem.isBlank()) {
            answer(router, message, "MISSING_CLIENT_PEM", "no client certificate was provided");
            return;
        }
        renewals.verify(router.id(), pem, router.source("verify certificates")).whenComplete((_, failure) -> {
            if (failure == null) {
                answer(router, message, "", "");
            } else {
                answer(router, message, code(router, Cause.of(failure)), Cause.text(failure));
            }
        });
    }

    private String code(ConnectedRouter router, Throwable failure) {
        if (failure instanceof EnrollmentException refused) {
            return switch (refused.code()) {
                case NOT_FOUND -> "ROUTER_NOT_FOUND";
                case COULD_NOT_VALIDATE -> "INVALID_ROUTER_STATE";
                case INVALID_CLIENT_CERT -> "INVALID_CLIENT_PEM";
                default -> "VERIFY_ERROR";
            };
        }
        return state.model().view().get(EdgeRouters.TYPE, router.id()).isEmpty() ? "ROUTER_NOT_FOUND" : "VERIFY_ERROR";
    }

    private static void answer(ConnectedRouter router, Message message, String code, String text) {
        router.reply(
                message,
                ControlContentType.ERROR,
                Error.newBuilder().setCode(code).setMessage(text).build());
    }
}
