/** The single writer, which accepts or refuses proposals. */
@NullMarked
package io.zitipekko.actors.model.writer;

import org.jspecify.annotations.NullMarked;
