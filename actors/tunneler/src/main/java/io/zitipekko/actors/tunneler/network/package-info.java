/** The networks of an engine's identities, and the one to which each name belongs. */
@NullMarked
package io.zitipekko.actors.tunneler.network;

import org.jspecify.annotations.NullMarked;
