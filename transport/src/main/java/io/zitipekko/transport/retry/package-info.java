/** Failures that repeat: when to retry, and when to log them. */
@NullMarked
package io.zitipekko.transport.retry;

import org.jspecify.annotations.NullMarked;
