/** Reads the store of an OpenZiti controller and imports it into ours. */
@NullMarked
package io.zitipekko.node.openziti;

import org.jspecify.annotations.NullMarked;
