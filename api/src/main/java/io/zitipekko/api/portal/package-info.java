/** The portal: a person's own page, with their services, requests and devices. */
@NullMarked
package io.zitipekko.api.portal;

import org.jspecify.annotations.NullMarked;
