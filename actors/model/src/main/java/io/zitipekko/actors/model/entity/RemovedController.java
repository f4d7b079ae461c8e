package io.zitipekko.actors.model.entity;

import io.soabase.recordbuilder.core.RecordBuilder;
import io.zitipekko.actors.model.id.ControllerId;

/**
 * A controller that was removed from the network. The other controllers refuse its certificate.
 *
 * @param id its node id, which is also the name in its certificate
 * @param beingAdded whether an administrator is adding it again. Its certificate is accepted meanwhile
 */
@RecordBuilder
public record RemovedController(ControllerId id, Meta meta, boolean beingAdded)
        implements Entity, RemovedControllerBuilder.With {}
