/**
 * The policy index: bitmaps of role attributes and of selected entities, updated change by change. Does not use Pekko.
 */
@NullMarked
package io.zitipekko.actors.model.policy.index;

import org.jspecify.annotations.NullMarked;
