/** What {@code up --service} and {@code server --service} share: units, their users, and root's way to their files. */
@NullMarked
package io.zitipekko.command.systemd;

import org.jspecify.annotations.NullMarked;
