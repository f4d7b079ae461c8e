/** The pki command: creates authorities and certificates. */
@NullMarked
package io.zitipekko.command.pki;

import org.jspecify.annotations.NullMarked;
