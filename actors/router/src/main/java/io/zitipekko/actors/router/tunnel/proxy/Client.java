package io.zitipekko.actors.router.tunnel.proxy;

import java.net.InetSocketAddress;

/** A client of a port. */
record Client(String protocol, InetSocketAddress address, InetSocketAddress port) {}
