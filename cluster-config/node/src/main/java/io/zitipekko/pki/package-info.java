/**
 * Certificates as files, in the folder layout of quickstart and of the {@code pki} command (protocol/07 section 20).
 */
@NullMarked
package io.zitipekko.pki;

import org.jspecify.annotations.NullMarked;
