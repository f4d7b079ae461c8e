/** What Linux offers for sockets and the JDK does not. Constants and offsets are those of x86-64 and ARM64. */
@NullMarked
package io.zitipekko.transport.linux;

import org.jspecify.annotations.NullMarked;
