/** The front end that needs no privileges: a SOCKS5 and HTTP proxy on one loopback port. */
@NullMarked
package io.zitipekko.actors.tunneler.socks;

import org.jspecify.annotations.NullMarked;
