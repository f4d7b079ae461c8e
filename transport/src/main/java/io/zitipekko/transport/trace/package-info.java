/**
 * Traces of dials through the network, with the API of OpenTelemetry. Applications may bring an old version of that
 * API, so this package needs no more than 1.0.
 */
@NullMarked
package io.zitipekko.transport.trace;

import org.jspecify.annotations.NullMarked;
