/** The public name of a controller, and its certificate from an ACME server or from files. */
@NullMarked
package io.zitipekko.gateway.publicname;

import org.jspecify.annotations.NullMarked;
