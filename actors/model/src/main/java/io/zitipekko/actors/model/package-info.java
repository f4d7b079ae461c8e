/** The configured model: entities, change sets and views. Does not use Pekko. */
@NullMarked
package io.zitipekko.actors.model;

import org.jspecify.annotations.NullMarked;
