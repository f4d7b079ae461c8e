/** Keeps legacy API sessions up to date at the routers (protocol/03 section 11). */
@NullMarked
package io.zitipekko.actors.controller.fabric.apisession;

import org.jspecify.annotations.NullMarked;
