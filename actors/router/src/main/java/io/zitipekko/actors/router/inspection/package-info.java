/** What a router tells controllers about its own state when they ask. */
@NullMarked
package io.zitipekko.actors.router.inspection;

import org.jspecify.annotations.NullMarked;
