/**
 * The base entity types. Each has one class with its look-ups, references and rules, and {@code EntityTypes} registers them.
 * The subpackages build on these types, and add rules to them through {@code FeatureRules}.
 */
@NullMarked
package io.zitipekko.actors.model.type;

import org.jspecify.annotations.NullMarked;
