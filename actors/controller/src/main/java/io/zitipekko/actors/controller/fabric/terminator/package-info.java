/** The terminators of services: announcements, dial costs and the choice among them. */
@NullMarked
package io.zitipekko.actors.controller.fabric.terminator;

import org.jspecify.annotations.NullMarked;
