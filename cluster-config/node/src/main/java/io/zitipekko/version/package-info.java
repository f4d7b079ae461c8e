/** The version and source commit of this build. */
@NullMarked
package io.zitipekko.version;

import org.jspecify.annotations.NullMarked;
