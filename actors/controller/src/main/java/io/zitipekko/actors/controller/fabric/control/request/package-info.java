/** The handlers for routers' messages on their control channels, one class for each subject. */
@NullMarked
package io.zitipekko.actors.controller.fabric.control.request;

import org.jspecify.annotations.NullMarked;
