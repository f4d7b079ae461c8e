/** Events about callers: their log-ins, sessions and connections, and refusals. */
@NullMarked
package io.zitipekko.actors.controller.event.access;

import org.jspecify.annotations.NullMarked;
