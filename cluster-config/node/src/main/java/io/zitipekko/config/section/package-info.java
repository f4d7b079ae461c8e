/** The sections of a node file. */
@NullMarked
package io.zitipekko.config.section;

import org.jspecify.annotations.NullMarked;
