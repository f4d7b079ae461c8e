/**
 * Decides how long a device passes a posture check. Controllers and routers use the same rules. Without side effects.
 */
@NullMarked
package io.zitipekko.actors.model.posture;

import org.jspecify.annotations.NullMarked;
