/** The routes of retired keys. */
@NullMarked
package io.zitipekko.api.retirement;

import org.jspecify.annotations.NullMarked;
