/** Web apps: the services that browsers reach through the gateway. */
@NullMarked
package io.zitipekko.actors.model.type.web;

import org.jspecify.annotations.NullMarked;
