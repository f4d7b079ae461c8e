/** The entity types and rules that limit which keys, routers, names and tokens a network trusts. */
@NullMarked
package io.zitipekko.actors.model.type.trust;

import org.jspecify.annotations.NullMarked;
