/** {@code edge update} for identities, routers, services, configs, policies and terminators. */
@NullMarked
package io.zitipekko.command.edge.update;

import org.jspecify.annotations.NullMarked;
