/** The sessions of browsers in web apps, which the portal opens and the gateway checks. */
@NullMarked
package io.zitipekko.actors.controller.session.browser;

import org.jspecify.annotations.NullMarked;
