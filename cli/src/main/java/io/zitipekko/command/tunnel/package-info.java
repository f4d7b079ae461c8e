/** The group {@code tunnel}: the engine for the identities of files, with one front end or another. */
@NullMarked
package io.zitipekko.command.tunnel;

import org.jspecify.annotations.NullMarked;
