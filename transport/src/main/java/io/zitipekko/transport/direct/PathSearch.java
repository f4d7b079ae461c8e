package io.zitipekko.transport.direct;

import io.zitipekko.transport.channel.Channel;
import io.zitipekko.transport.channel.ChannelHandlerFactory;
import java.net.InetAddress;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.pekko.util.ByteString;

/** Finds a way between two verified ends that passes no router. */
public interface PathSearch {
    /**
     * A message of the other end, which nobody else can read, alter or repeat.
     *
     * @param source the address from which the other end reaches its router. That router says so, and the end cannot choose it
     */
    record Note(ByteString text, Optional<InetAddress> source) {}

    /** The notes of one attempt. They keep their order, but any of them may be lost. */
    interface Notes {
        int MAX_BYTES = 1024;

        void send(ByteString text);

        /** The listener also gets the notes that have arrived before this call. It must not block. */
        void onNote(Consumer<Note> listener);

        /** This end's channel to the router that carries the notes. */
        Channel router();
    }

    /**
     * Makes one attempt, and ends within 15 seconds. It does not block.
     *
     * @param dialer whether this end sends the first note. At the host, that note has started this call
     * @return a channel with heartbeats whose other end has sent the notes. A failure's message tells people why there is none
     */
    CompletionStage<Channel> search(boolean dialer, Notes notes, ChannelHandlerFactory handler);
}
