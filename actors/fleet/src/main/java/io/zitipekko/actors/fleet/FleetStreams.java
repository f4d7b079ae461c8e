package io.zitipekko.actors.fleet;

import io.zitipekko.transport.address.HostPort;
import io.zitipekko.transport.identity.CertificateNames;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.ActorPath;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.SinkRef;
import org.apache.pekko.stream.SourceRef;
import org.apache.pekko.stream.StreamRefResolver;
import org.apache.pekko.stream.javadsl.AsPublisher;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.stream.javadsl.StreamRefs;
import org.apache.pekko.util.ByteString;
import org.reactivestreams.Publisher;
import org.reactivestreams.Subscriber;

/**
 * Carries the bytes of a connection between two members, in one stream reference for each direction. The references live
 * in the fleet's system, and the returned flows run in any other one. When the fleet's system ends, the flows fail.
 */
public final class FleetStreams {
    private FleetStreams() {}

    /**
     * A new connection to a controller's door: bytes to send in, received bytes out. Materialize it once.
     *
     * @param from address of this node, for people
     */
    public static Flow<ByteString, ByteString, NotUsed> enter(
            ActorSystem<?> fleet, ActorRef<FleetEndpoint.Command> door, String from) {
        Pair<Subscriber<ByteString>, SourceRef<ByteString>> sent = Source.<ByteString>asSubscriber()
                .toMat(StreamRefs.<ByteString>sourceRef(), Keep.both())
                .run(fleet);
        Pair<SinkRef<ByteString>, Publisher<ByteString>> received = StreamRefs.<ByteString>sinkRef()
                .toMat(Sink.<ByteString>asPublisher(AsPublisher.WITHOUT_FANOUT), Keep.both())
                .run(fleet);
        door.tell(new FleetEndpoint.Enter(from, sent.second(), received.first()));
        return Flow.fromSinkAndSourceCoupled(
                Sink.fromSubscriber(sent.first()), Source.fromPublisher(received.second()));
    }

    /** The controller's end of a connection: bytes to send in, received bytes out. Materialize it once. */
    public static Flow<ByteString, ByteString, NotUsed> accept(ActorSystem<?> fleet, FleetEndpoint.Enter entering) {
        Publisher<ByteString> received =
                entering.sent().getSource().runWith(Sink.asPublisher(AsPublisher.WITHOUT_FANOUT), fleet);
        Subscriber<ByteString> sent = Source.<ByteString>asSubscriber()
                .to(entering.received().getSink())
                .run(fleet);
        return Flow.fromSinkAndSourceCoupled(Sink.fromSubscriber(sent), Source.fromPublisher(received));
    }

    /** The member whose streams these are. A message cannot forge it, because the bytes come from there. */
    public static Address origin(ActorSystem<?> fleet, FleetEndpoint.Enter entering) {
        return ActorPath.fromString(StreamRefResolver.get(fleet).toSerializationFormat(entering.sent()))
                .address();
    }

    /**
     * A member's address in logs and events. Makes no name look-up.
     *
     * @param hostAndPort as a member wrote it; any text is possible
     */
    public static InetSocketAddress shown(String hostAndPort) {
        try {
            HostPort address = HostPort.parse(hostAndPort);
            byte[] literal = CertificateNames.literalAddress(address.host());
            return new InetSocketAddress(
                    InetAddress.getByAddress(address.host(), literal == null ? new byte[4] : literal), address.port());
        } catch (IllegalArgumentException | UnknownHostException e) {
            return new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        }
    }
}
