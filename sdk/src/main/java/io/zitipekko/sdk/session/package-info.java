/** Keeps the API session alive, and asks controllers for services, edge routers and service sessions. */
@NullMarked
package io.zitipekko.sdk.session;

import org.jspecify.annotations.NullMarked;
