/** The commands that set up SSO providers. */
@NullMarked
package io.zitipekko.command.sso;

import org.jspecify.annotations.NullMarked;
