/** The history, for administrators and for each person. OpenZiti has none. */
@NullMarked
package io.zitipekko.api.history;

import org.jspecify.annotations.NullMarked;
