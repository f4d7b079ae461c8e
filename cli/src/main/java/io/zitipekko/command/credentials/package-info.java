/** Options and dialogs to log in: password, token of an identity provider, one-time password. */
@NullMarked
package io.zitipekko.command.credentials;

import org.jspecify.annotations.NullMarked;
