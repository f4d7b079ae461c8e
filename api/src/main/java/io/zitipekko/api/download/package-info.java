/** The client packages that a controller offers, and the scripts that install them. */
@NullMarked
package io.zitipekko.api.download;

import org.jspecify.annotations.NullMarked;
