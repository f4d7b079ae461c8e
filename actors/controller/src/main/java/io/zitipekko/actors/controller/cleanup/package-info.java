/** Deletes large numbers of entities in small batches, such as the remains of deleted ones. */
@NullMarked
package io.zitipekko.actors.controller.cleanup;

import org.jspecify.annotations.NullMarked;
