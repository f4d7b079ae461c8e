/** Posture checks, as routers decide them. */
@NullMarked
package io.zitipekko.actors.router.datamodel.posture;

import org.jspecify.annotations.NullMarked;
