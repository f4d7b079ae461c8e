/** Reads and checks node files in OpenZiti's YAML format and converts them to settings (protocol/07). */
@NullMarked
package io.zitipekko.config;

import org.jspecify.annotations.NullMarked;
