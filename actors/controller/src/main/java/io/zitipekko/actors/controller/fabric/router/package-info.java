/** A connected router, as the other parts of the fabric see it. */
@NullMarked
package io.zitipekko.actors.controller.fabric.router;

import org.jspecify.annotations.NullMarked;
