package io.zitipekko.transport.channel.frame;

import java.util.Locale;

/**
 * A frame does not begin with the marker of version 2. If this happens with the first frame, a listener answers with
 * the versions that it supports.
 */
public final class UnknownMarkerException extends FramingException {
    private static final long serialVersionUID = 1L;

    UnknownMarkerException(int marker) {
        super(String.format(Locale.ROOT, "frame starts with %08x (expected: 0306090c)", Integer.reverseBytes(marker)));
    }
}
