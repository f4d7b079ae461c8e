/** What connects nodes to the log of their process: entity names and the log level. */
@NullMarked
package io.zitipekko.node.logging;

import org.jspecify.annotations.NullMarked;
