/** The configs of services, such as {@code host.v1} and {@code intercept.v1}, as values (protocol/04 section 6.1). */
@NullMarked
package io.zitipekko.actors.tunneler.config;

import org.jspecify.annotations.NullMarked;
