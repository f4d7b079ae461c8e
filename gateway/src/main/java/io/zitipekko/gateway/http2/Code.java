package io.zitipekko.gateway.http2;

import org.apache.pekko.http.impl.engine.http2.Http2Compliance.Http2ProtocolException;
import org.apache.pekko.http.impl.engine.http2.Http2Protocol.ErrorCode;
import org.apache.pekko.http.impl.engine.http2.Http2Protocol.ErrorCode$;

/** The error codes of RFC 9113 section 7. */
enum Code {
    NO_ERROR(0),
    PROTOCOL_ERROR(1),
    INTERNAL_ERROR(2),
    FLOW_CONTROL_ERROR(3),
    STREAM_CLOSED(5),
    FRAME_SIZE_ERROR(6),
    REFUSED_STREAM(7),
    COMPRESSION_ERROR(9),
    ENHANCE_YOUR_CALM(11);

    private final int id;

    Code(int id) {
        this.id = id;
    }

    ErrorCode pekko() {
        return ErrorCode$.MODULE$.byId(id);
    }

    /** Ends the connection with this code, by an exception, if the condition does not hold. */
    void unless(boolean condition, String reason) {
        if (!condition) {
            throw new Http2ProtocolException(pekko(), reason);
        }
    }
}
