package io.zitipekko.actors.controller.fabric.terminator;

import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Precedence;
import io.zitipekko.actors.model.entity.Terminator;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.id.TerminatorId;
import io.zitipekko.actors.model.policy.verdict.SessionOrigin;
import java.util.List;
import java.util.Optional;

/** Read-only view of the terminators, for dials. */
public interface TerminatorView {
    /** The terminators of one instance of a service. The empty instance stands for terminators without an instance. */
    List<Terminator> ofInstance(ServiceId service, String instanceId);

    /** The number of all terminators. */
    int count();

    /** Whether the terminator's host has the permissions that it needs. */
    boolean mayServe(Terminator terminator, ModelView view);

    /** The sessions of the SDK that hosts the terminator; empty without an SDK. */
    Optional<SessionOrigin> hostedBy(TerminatorId id);

    /** The effective precedence: failed while the router is quiesced. */
    Precedence precedence(Terminator terminator);
}
