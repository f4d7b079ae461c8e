/** API sessions, service sessions and their tokens. */
@NullMarked
package io.zitipekko.actors.controller.session;

import org.jspecify.annotations.NullMarked;
