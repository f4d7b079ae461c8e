/** What commands and the tunneler share to talk to a user: streams, failures, and text that is safe to print or paste. */
@NullMarked
package io.zitipekko.terminal;

import org.jspecify.annotations.NullMarked;
