package io.zitipekko.actors.controller.fabric.control.request;

import com.google.protobuf.InvalidProtocolBufferException;
import io.zitipekko.actors.controller.fabric.control.ControlContext;
import io.zitipekko.actors.controller.fabric.control.RouterActor;
import io.zitipekko.actors.controller.fabric.control.Routers;
import io.zitipekko.actors.controller.fabric.router.ConnectedRouter;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.ModelException;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Precedence;
import io.zitipekko.actors.model.entity.Terminator;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.id.TerminatorId;
import io.zitipekko.actors.model.policy.AutoVerification;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.Terminators;
import io.zitipekko.actors.model.type.trust.TrustedRouters;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Results;
import io.zitipekko.transport.control.ControlContentType;
import io.zitipekko.transport.control.PeerData;
import io.zitipekko.transport.control.proto.CreateTerminatorRequest;
import io.zitipekko.transport.control.proto.RemoveTerminatorRequest;
import io.zitipekko.transport.control.proto.RemoveTerminatorsRequest;
import io.zitipekko.transport.control.proto.TerminatorPrecedence;
import io.zitipekko.transport.control.proto.UpdateTerminatorRequest;
import io.zitipekko.transport.control.proto.ValidateTerminatorsV2Response;
import io.zitipekko.transport.text.Cause;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Handles terminators that routers create, change and remove as members of the fabric (protocol/03 section 10): 1011,
 * 1012, 1018, 1038, and the answers to validation. Terminators from 1011 are stored in the model, because nobody
 * announces them again. A router can change only its own.
 */
public record FabricTerminators(ControlContext state, ActorRef<Routers.Command> routers)
        implements ControlRequests.Subject {
    private static final int MAX_COST = 65535;

    @Override
    public void register(ControlRequests handlers) {
        handlers.on(ControlContentType.CREATE_TERMINATOR, this::create)
                .on(ControlContentType.UPDATE_TERMINATOR, this::update)
                .on(ControlContentType.REMOVE_TERMINATOR, this::removeOne)
                .on(ControlContentType.REMOVE_TERMINATORS, this::removeMany)
                .on(ControlContentType.VALIDATE_TERMINATORS_V2_RESPONSE, this::validated);
    }

    private void create(ConnectedRouter router, Message message) throws InvalidProtocolBufferException {
        CreateTerminatorRequest request = CreateTerminatorRequest.parseFrom(message.bodyBytes());
        Optional<Precedence> precedence = precedence(request.getPrecedence());
        String refusal = null;
        if (Integer.toUnsignedLong(request.getCost()) > MAX_COST) {
            refusal = "cost " + Integer.toUnsignedString(request.getCost()) + " (expected: 0.." + MAX_COST + ")";
        } else if (precedence.isEmpty()) {
            refusal = "unknown precedence " + request.getPrecedenceValue();
        } else if (!EntityId.isPossible(request.getServiceId())
                || state.model()
                        .view()
                        .get(Services.TYPE, new ServiceId(request.getServiceId()))
                        .isEmpty()) {
            refusal = "service with id " + request.getServiceId() + " not found";
        } else if (!state.model()
                .view()
                .policies()
                .routers(new ServiceId(request.getServiceId()))
                .contains(router.id())) {
            // Such a terminator has no identity with a right to host. So the service must at least be allowed on this
            // router.
            refusal = "no service edge router policy allows service " + request.getServiceId() + " on router "
                    + router.id();
        } else if (!mayHostWithoutProof(router, new ServiceId(request.getServiceId()))) {
            refusal = "router " + router.id() + " is not trusted, so only an administrator can give it a terminator of"
                    + " the encrypted service " + request.getServiceId();
        }
        if (refusal != null) {
            router.reply(message, Results.failure(refusal));
            return;
        }
        Terminator terminator = new Terminator(
                new TerminatorId(UUID.randomUUID().toString()),
                Entity.Meta.created(state.now(), Map.of()),
                new ServiceId(request.getServiceId()),
                router.id(),
                request.getBinding(),
                request.getAddress(),
                request.getInstanceId(),
                request.getInstanceSecret().toByteArray(),
                request.getCost(),
                precedence.orElseThrow(),
                new PeerData(request.getPeerDataMap()).toBytes(),
                null);
        int details = HostedTerminators.details(terminator)
                + terminator.address().length()
                + terminator.binding().length();
        if (details > HostedTerminators.MAX_DETAILS) {
            router.reply(
                    message,
                    Results.failure("binding, address, instance id, secret and peer data of " + details
                            + " bytes (expected: at most " + HostedTerminators.MAX_DETAILS + ")"));
            return;
        }
        if (!state.terminators().soft().instanceFree(terminator)) {
            router.reply(
                    message, Results.failure("instance id '" + request.getInstanceId() + "' belongs to another host"));
            return;
        }
        propose(
                router,
                message,
                List.of(new Change.Put<>(Terminators.TYPE, terminator, null)),
                terminator.id().value(),
                () -> routers.tell(new Routers.ToRouter(router, new RouterActor.TerminatorCreated(terminator.id()))));
    }

    /** Clients take such a terminator's router for the host, without a proof. */
    private boolean mayHostWithoutProof(ConnectedRouter router, ServiceId service) {
        ModelView view = state.model().view();
        return TrustedRouters.has(view, router.id())
                || view.get(Services.TYPE, service)
                        .filter(known -> AutoVerification.isOn(view, known))
                        .isEmpty();
    }

    private void propose(
            ConnectedRouter router, Message message, List<Change> changes, String text, Runnable onSuccess) {
        String id = router.id().value();
        Proposal.Author author = new Proposal.Author("router", id, id, router.source("change terminators"));
        state.model().propose(new Proposal(changes, author)).whenComplete((_, failure) -> {
            if (failure == null) {
                onSuccess.run();
            }
            router.reply(message, failure == null ? Results.success(text) : refusal(failure));
        });
    }

    private static Message refusal(Throwable failure) {
        boolean later = ModelException.is(failure, ModelException.Kind.OVERLOADED, ModelException.Kind.NO_LEADER);
        String text = Cause.text(failure);
        return later ? Results.busy(text) : Results.failure(text);
    }

    private void update(ConnectedRouter router, Message message) throws InvalidProtocolBufferException {
        UpdateTerminatorRequest request = UpdateTerminatorRequest.parseFrom(message.bodyBytes());
        Optional<Terminator> own = own(router, request.getTerminatorId());
        Optional<Precedence> precedence = precedence(request.getPrecedence());
        if (own.isEmpty()) {
            router.reply(message, Results.failure("terminator with id " + request.getTerminatorId() + " not found"));
            return;
        }
        if (request.getUpdatePrecedence() && precedence.isEmpty()
                || request.getUpdateCost() && Integer.toUnsignedLong(request.getCost()) > MAX_COST) {
            router.reply(message, Results.failure("cost or precedence out of range"));
            return;
        }
        Terminator now = own.get();
        int cost = request.getUpdateCost() ? request.getCost() : now.cost();
        Precedence newPrecedence = request.getUpdatePrecedence() ? precedence.orElseThrow() : now.precedence();
        if (state.terminators().soft().update(now.id(), cost, newPrecedence)) {
            router.reply(message, Results.success(""));
            return;
        }
        Terminator changed = now.withRank(cost, newPrecedence, state.now());
        propose(router, message, List.of(new Change.Put<>(Terminators.TYPE, changed, now)), "", () -> {});
    }

    private void removeOne(ConnectedRouter router, Message message) throws InvalidProtocolBufferException {
        String id = RemoveTerminatorRequest.parseFrom(message.bodyBytes()).getTerminatorId();
        if (own(router, id).isEmpty()) {
            router.reply(message, Results.failure("terminator with id " + id + " not found"));
        } else {
            remove(router, message, List.of(id));
        }
    }

    private void removeMany(ConnectedRouter router, Message message) throws InvalidProtocolBufferException {
        remove(
                router,
                message,
                RemoveTerminatorsRequest.parseFrom(message.bodyBytes()).getTerminatorIdsList());
    }

    /** Silently ignores ids of other routers. Unknown ids are no error (protocol/03 section 10). */
    private void remove(ConnectedRouter router, Message message, List<String> ids) {
        List<Change> configured = new ArrayList<>();
        for (String id : new LinkedHashSet<>(ids)) {
            own(router, id)
                    .filter(t -> !state.terminators().soft().remove(t.id()))
                    .ifPresent(t -> configured.add(new Change.Delete(Terminators.TYPE, t.id())));
        }
        if (configured.isEmpty()) {
            router.reply(message, Results.success(""));
            return;
        }
        propose(router, message, configured, "", () -> {});
    }

    private void validated(ConnectedRouter router, Message message) throws InvalidProtocolBufferException {
        routers.tell(new Routers.ToRouter(
                router,
                new RouterActor.TerminatorsValidated(ValidateTerminatorsV2Response.parseFrom(message.bodyBytes()))));
    }

    private Optional<Terminator> own(ConnectedRouter router, String id) {
        return !EntityId.isPossible(id)
                ? Optional.empty()
                : state.terminators()
                        .find(new TerminatorId(id))
                        .filter(t -> t.routerId().equals(router.id()));
    }

    private static Optional<Precedence> precedence(TerminatorPrecedence wire) {
        return switch (wire) {
            case TERMINATOR_PRECEDENCE_DEFAULT -> Optional.of(Precedence.DEFAULT);
            case TERMINATOR_PRECEDENCE_REQUIRED -> Optional.of(Precedence.REQUIRED);
            case TERMINATOR_PRECEDENCE_FAILED -> Optional.of(Precedence.FAILED);
            case UNRECOGNIZED -> Optional.empty();
        };
    }
}
