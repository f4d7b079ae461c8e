/** The ids of entities, with one class per entity type. Does not use Pekko. */
@NullMarked
package io.zitipekko.actors.model.id;

import org.jspecify.annotations.NullMarked;
