package io.zitipekko.gateway.http2;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.http.impl.engine.http2.FrameEvent;
import org.apache.pekko.util.ByteString;
import org.apache.pekko.util.ByteStringBuilder;
import scala.Option;

/** Pekko's HPACK encoder turns each byte above 127 into a question mark, as in the name of a download. This one keeps them. */
final class RawHeaders {
    private static final int SHORT = 127;

    private RawHeaders() {}

    /** Writes such headers as literals, which leave the encoder's table alone (RFC 7541 section 6.2.2). */
    static List<FrameEvent> ifNotAscii(FrameEvent frame) {
        if (!(frame instanceof FrameEvent.ParsedHeadersFrame head)
                || head.keyValuePairs()
                        .forall(field -> field._2().toString().chars().allMatch(c -> c <= SHORT))) {
            return List.of(frame);
        }
        ByteStringBuilder block = new ByteStringBuilder();
        head.keyValuePairs().foreach(field -> put(field._2().toString(), put(field._1(), block.putByte((byte) 0))));
        List<FrameEvent> frames = new ArrayList<>();
        for (ByteString rest = block.result(); rest.nonEmpty(); rest = rest.drop(FrameInput.MAX_FRAME)) {
            ByteString part = rest.take(FrameInput.MAX_FRAME);
            boolean last = part.size() == rest.size();
            frames.add(
                    frames.isEmpty()
                            ? new FrameEvent.HeadersFrame(head.streamId(), head.endStream(), last, part, Option.empty())
                            : new FrameEvent.ContinuationFrame(head.streamId(), last, part));
        }
        return frames;
    }

    private static ByteStringBuilder put(String text, ByteStringBuilder block) {
        block.putByte((byte) Math.min(text.length(), SHORT));
        for (int rest = text.length() - SHORT; rest >= 0; rest = rest > SHORT ? rest >> 7 : -1) {
            block.putByte((byte) (rest > SHORT ? rest | 0x80 : rest));
        }
        return block.putBytes(text.getBytes(ISO_8859_1));
    }
}
