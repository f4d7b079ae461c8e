/** TCP sockets as stream stages on the event loop (decision 0001). */
@NullMarked
package io.zitipekko.transport.tcp;

import org.jspecify.annotations.NullMarked;
