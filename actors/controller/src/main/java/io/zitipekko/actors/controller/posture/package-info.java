/** What devices answer to posture queries (protocol/05 section 9.4), and the requests that fail because of it. */
@NullMarked
package io.zitipekko.actors.controller.posture;

import org.jspecify.annotations.NullMarked;
