/** The sessions of browsers in web apps, which the portal opens and the gateway checks. */
@NullMarked
package io.zitipekko.actors.controller.browser;

import org.jspecify.annotations.NullMarked;
