/** What differs between operating systems. */
@NullMarked
package io.zitipekko.transport.system;

import org.jspecify.annotations.NullMarked;
