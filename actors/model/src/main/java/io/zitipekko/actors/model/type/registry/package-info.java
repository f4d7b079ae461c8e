/** The list of all entity types, and what needs all of them. No entity type depends on this package. */
@NullMarked
package io.zitipekko.actors.model.type.registry;

import org.jspecify.annotations.NullMarked;
