/** The entity types of temporary access: grants, access requests and CI jobs. */
@NullMarked
package io.zitipekko.actors.model.type.access;

import org.jspecify.annotations.NullMarked;
