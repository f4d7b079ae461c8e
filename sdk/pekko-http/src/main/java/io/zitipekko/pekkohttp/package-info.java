/** Pekko HTTP's routes and clients over the services of a network. */
@NullMarked
package io.zitipekko.pekkohttp;

import org.jspecify.annotations.NullMarked;
