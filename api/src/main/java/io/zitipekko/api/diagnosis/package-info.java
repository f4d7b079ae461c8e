/** The REST operations behind {@code explain}, {@code ping} and {@code status}. */
@NullMarked
package io.zitipekko.api.diagnosis;

import org.jspecify.annotations.NullMarked;
