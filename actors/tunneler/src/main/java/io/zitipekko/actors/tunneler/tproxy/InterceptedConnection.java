package io.zitipekko.actors.tunneler.tproxy;

import java.net.InetSocketAddress;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.util.ByteString;

/**
 * A TCP connection whose handshake is complete.
 *
 * @param destination the address that the program connected to
 * @param flow must be run at once, on the event loop's dispatcher. Completing its input closes our direction only, and
 *     failing it resets the connection
 */
public record InterceptedConnection(
        InetSocketAddress source, InetSocketAddress destination, Flow<ByteString, ByteString, NotUsed> flow) {}
