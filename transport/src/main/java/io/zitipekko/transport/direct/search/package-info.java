/**
 * The search for a direct path (protocol/02 section 20). The ends exchange addresses in notes, open a TCP connection, and
 * run TLS on it. The host never listens, and neither end connects to an address on the other's word alone.
 */
@NullMarked
package io.zitipekko.transport.direct.search;

import org.jspecify.annotations.NullMarked;
