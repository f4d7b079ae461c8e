/** JSON text to and from Jackson's trees. */
@NullMarked
package io.zitipekko.sdk.json;

import org.jspecify.annotations.NullMarked;
