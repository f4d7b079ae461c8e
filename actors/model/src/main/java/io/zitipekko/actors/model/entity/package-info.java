/** The entities of the model, as immutable records. Does not use Pekko. */
@NullMarked
package io.zitipekko.actors.model.entity;

import org.jspecify.annotations.NullMarked;
