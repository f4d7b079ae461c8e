/** Events about routers, links, circuits and hosts, and the reports of routers. */
@NullMarked
package io.zitipekko.actors.controller.event.fabric;

import org.jspecify.annotations.NullMarked;
