/** Times each interface of the SDK, beside the Java SDK of OpenZiti and plain TLS. */
@NullMarked
package io.zitipekko.bench.sdk;

import org.jspecify.annotations.NullMarked;
