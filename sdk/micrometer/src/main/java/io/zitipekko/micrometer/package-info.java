/** An application's metrics of the SDK, for Micrometer. */
@NullMarked
package io.zitipekko.micrometer;

import org.jspecify.annotations.NullMarked;
