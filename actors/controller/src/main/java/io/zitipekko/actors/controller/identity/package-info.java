/**
 * The live state of identities and API sessions at one controller, and the actors that own it. Stored state stays in
 * the model. {@link io.zitipekko.actors.controller.identity.LiveIdentities} is the way in.
 */
@NullMarked
package io.zitipekko.actors.controller.identity;

import org.jspecify.annotations.NullMarked;
