/** The retry policy for dials, which routers and controllers share. */
@NullMarked
package io.zitipekko.actors.dial;

import org.jspecify.annotations.NullMarked;
