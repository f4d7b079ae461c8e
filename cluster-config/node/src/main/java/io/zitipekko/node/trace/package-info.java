/** Sends the spans of nodes and commands to a collector, with OpenTelemetry's SDK. */
@NullMarked
package io.zitipekko.node.trace;

import org.jspecify.annotations.NullMarked;
