/** Events of a controller, for operators and audits. */
@NullMarked
package io.zitipekko.actors.controller.event;

import org.jspecify.annotations.NullMarked;
