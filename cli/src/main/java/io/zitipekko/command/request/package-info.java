/** The commands that make, list and decide access requests. */
@NullMarked
package io.zitipekko.command.request;

import org.jspecify.annotations.NullMarked;
