/** The native TLS engine, which has the hybrid post-quantum group, and what adapts engines to their users. */
@NullMarked
package io.zitipekko.transport.tls.engine;

import org.jspecify.annotations.NullMarked;
