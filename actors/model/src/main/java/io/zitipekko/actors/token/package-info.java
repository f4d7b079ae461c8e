/** Signed tokens and their keys. The claims of a token are available only after it was verified. */
@NullMarked
package io.zitipekko.actors.token;

import org.jspecify.annotations.NullMarked;
