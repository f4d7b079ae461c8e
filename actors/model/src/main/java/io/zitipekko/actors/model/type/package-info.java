/**
 * The entity types. Each has one class with its look-ups, references and rules, and {@code EntityTypes} registers them.
 */
@NullMarked
package io.zitipekko.actors.model.type;

import org.jspecify.annotations.NullMarked;
