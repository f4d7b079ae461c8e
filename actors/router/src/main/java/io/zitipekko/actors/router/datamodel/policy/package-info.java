/** Policies and the entities that they name. */
@NullMarked
package io.zitipekko.actors.router.datamodel.policy;

import org.jspecify.annotations.NullMarked;
