/** Log lines with fields for the circuit, identity, service, router and link that they concern. */
@NullMarked
package io.zitipekko.transport.logging;

import org.jspecify.annotations.NullMarked;
