/** States and latencies of links, for controllers. */
@NullMarked
package io.zitipekko.actors.router.link.report;

import org.jspecify.annotations.NullMarked;
