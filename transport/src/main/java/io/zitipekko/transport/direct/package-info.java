/**
 * Direct paths between verified ends (protocol/02 section 20). A connection always has its circuit through the routers. A
 * direct path is a second way for its payloads, which the ends use only while that circuit proves that it still works.
 */
@NullMarked
package io.zitipekko.transport.direct;

import org.jspecify.annotations.NullMarked;
