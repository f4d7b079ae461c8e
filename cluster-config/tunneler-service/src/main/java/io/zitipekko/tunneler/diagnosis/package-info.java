/** Trial dials for {@code explain} and {@code ping}, which a command or a tunneler makes. */
@NullMarked
package io.zitipekko.tunneler.diagnosis;

import org.jspecify.annotations.NullMarked;
