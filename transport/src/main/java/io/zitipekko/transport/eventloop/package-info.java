/** The selectors, and the dispatcher that runs the stream of a socket on the thread of its selector. */
@NullMarked
package io.zitipekko.transport.eventloop;

import org.jspecify.annotations.NullMarked;
