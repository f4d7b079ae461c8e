/** The front end that offers services at local TCP and UDP ports. */
@NullMarked
package io.zitipekko.actors.tunneler.port;

import org.jspecify.annotations.NullMarked;
