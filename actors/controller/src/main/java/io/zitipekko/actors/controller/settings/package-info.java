/** Settings of a controller, from its node file or from an embedding program. */
@NullMarked
package io.zitipekko.actors.controller.settings;

import org.jspecify.annotations.NullMarked;
