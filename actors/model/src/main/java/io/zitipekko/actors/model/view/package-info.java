/** Immutable states of the model that share unchanged data, and the holder of the latest state. */
@NullMarked
package io.zitipekko.actors.model.view;

import org.jspecify.annotations.NullMarked;
