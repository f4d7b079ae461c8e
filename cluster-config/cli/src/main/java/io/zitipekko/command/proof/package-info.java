/** Options and dialogs to log in: password, token of an identity provider, one-time password. */
@NullMarked
package io.zitipekko.command.proof;

import org.jspecify.annotations.NullMarked;
