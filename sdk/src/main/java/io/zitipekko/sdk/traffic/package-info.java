/** Counts an application's dials, connections and bytes by service. */
@NullMarked
package io.zitipekko.sdk.traffic;

import org.jspecify.annotations.NullMarked;
