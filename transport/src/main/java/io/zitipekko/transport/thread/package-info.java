/** Threads and timers for the work that belongs to no actor and no stream. */
@NullMarked
package io.zitipekko.transport.thread;

import org.jspecify.annotations.NullMarked;
