/** Enrolls and starts a router. */
@NullMarked
package io.zitipekko.node.router;

import org.jspecify.annotations.NullMarked;
