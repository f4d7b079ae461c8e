/** Renews the certificates of a router. */
@NullMarked
package io.zitipekko.actors.router.control.renewal;

import org.jspecify.annotations.NullMarked;
