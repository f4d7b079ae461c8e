/** HTTP calls of the controller to other servers, and the addresses that they may reach. */
@NullMarked
package io.zitipekko.actors.controller.outbound;

import org.jspecify.annotations.NullMarked;
