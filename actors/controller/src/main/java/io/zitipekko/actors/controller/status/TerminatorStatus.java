package io.zitipekko.actors.controller.status;

import io.zitipekko.actors.model.entity.Terminator;

/**
 * A terminator with its state at run time.
 *
 * @param terminator the configured terminator, or a soft one that a router announced
 * @param dynamicCost 0 to 65535, from open circuits and failed dials
 * @param soft whether its router announced it for an SDK or tunneler; it is not in the replicated model then
 */
public record TerminatorStatus(Terminator terminator, int dynamicCost, boolean soft) {}
