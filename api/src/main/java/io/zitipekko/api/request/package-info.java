/** The REST operations behind {@code request}, {@code requests}, {@code approve} and {@code deny}. */
@NullMarked
package io.zitipekko.api.request;

import org.jspecify.annotations.NullMarked;
