/** Collects the nodes' confirmations that an identity has lost its connections. */
@NullMarked
package io.zitipekko.actors.controller.fabric.receipt;

import org.jspecify.annotations.NullMarked;
