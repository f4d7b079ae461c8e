/** {@code edge login} and {@code edge logout}, and the saved session that other commands use. */
@NullMarked
package io.zitipekko.command.edge.login;

import org.jspecify.annotations.NullMarked;
