/** The credentials of an application, and what controllers answer: API sessions, services, edge routers and errors. */
@NullMarked
package io.zitipekko.sdk.auth;

import org.jspecify.annotations.NullMarked;
