/** The tunneler: it connects unmodified programs to services, and services to unmodified servers. */
@NullMarked
package io.zitipekko.actors.tunneler;

import org.jspecify.annotations.NullMarked;
