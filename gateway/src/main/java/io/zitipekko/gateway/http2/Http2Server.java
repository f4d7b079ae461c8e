package io.zitipekko.gateway.http2;

import com.typesafe.config.ConfigFactory;
import io.zitipekko.gateway.Destinations;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.http.impl.engine.http2.FrameEvent;
import org.apache.pekko.http.impl.engine.http2.Http2Blueprint;
import org.apache.pekko.http.impl.engine.http2.Http2SubStream;
import org.apache.pekko.http.impl.engine.http2.hpack.HeaderCompression$;
import org.apache.pekko.http.scaladsl.settings.Http2ServerSettings$;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.javadsl.BidiFlow;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import scala.collection.immutable.Vector$;
import scala.concurrent.duration.FiniteDuration;

/**
 * Puts Pekko HTTP's framing, HPACK and multiplexer around an {@link Http2Connection}. They are internal to Pekko. Its public
 * API would not do for a proxy: it normalizes paths and headers, refuses unknown methods, and hides a client's reset.
 */
public final class Http2Server {
    /** A client can make Pekko's stages fail, even by hanging up, and must not fill the log by that. */
    private static final Attributes QUIET =
            Attributes.createLogLevels(Attributes.logLevelOff(), Attributes.logLevelOff(), Attributes.logLevelOff());

    /** A malformed frame cancels the input, which resets the socket. The GOAWAY must leave first. */
    private static final Attributes LATE_CANCEL =
            Attributes.apply(new Attributes.CancellationStrategy(Attributes.cancellationStrategyAfterDelay(
                    FiniteDuration.create(1, TimeUnit.SECONDS), Attributes.cancellationStrategyPropagateFailure())));

    private final BidiFlow<Http2SubStream, FrameEvent, FrameEvent, Http2SubStream, ?> multiplexer;
    private final BidiFlow<FrameEvent, ByteString, ByteString, FrameEvent, NotUsed> framing;

    public Http2Server(ActorSystem system) {
        var settings = Http2ServerSettings$.MODULE$.apply(
                ConfigFactory.parseString("max-concurrent-streams = " + Http2Connection.MAX_STREAMS)
                        .atPath("pekko.http.server.http2")
                        .withFallback(system.settings().config()));
        multiplexer = Http2Blueprint.serverDemux(settings, Vector$.MODULE$.empty(), false)
                .addAttributes(QUIET)
                .asJava();
        framing = BidiFlow.fromFlows(
                        Flow.<FrameEvent>create()
                                .mapConcat(RawHeaders::ifNotAscii)
                                .via(HeaderCompression$.MODULE$),
                        Flow.<FrameEvent>create())
                .atop(Http2Blueprint.framing(system.log()).addAttributes(QUIET).asJava());
    }

    /** From the bytes that TLS has decrypted to those that it sends. */
    public Flow<ByteString, ByteString, NotUsed> flow(Destinations destinations) {
        Http2Connection connection = new Http2Connection(destinations);
        Flow<Http2SubStream, Http2SubStream, NotUsed> responses = Flow.fromSinkAndSource(
                Sink.<Http2SubStream>ignore(),
                Source.<Http2SubStream>queue(8 * Http2Connection.MAX_STREAMS)
                        .mapMaterializedValue(connection.responses::complete));
        return Flow.<ByteString>create()
                .map(bytes -> bytes)
                .addAttributes(LATE_CANCEL)
                .via(Flow.fromFunction(connection.input::checked).addAttributes(QUIET))
                .via(responses.join(
                        multiplexer.atop(BidiFlow.fromGraph(connection)).atop(framing)));
    }
}
