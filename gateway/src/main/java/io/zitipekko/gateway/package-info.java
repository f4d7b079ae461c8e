/** The web gateway: it lets a browser reach a web app by dialing the service as the browser's person. */
@NullMarked
package io.zitipekko.gateway;

import org.jspecify.annotations.NullMarked;
