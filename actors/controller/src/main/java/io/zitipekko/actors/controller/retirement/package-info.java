/** Retiring the key of a CA, a node or an identity. */
@NullMarked
package io.zitipekko.actors.controller.retirement;

import org.jspecify.annotations.NullMarked;
