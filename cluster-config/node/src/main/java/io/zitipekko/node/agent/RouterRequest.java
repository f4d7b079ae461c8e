package io.zitipekko.node.agent;

import java.util.Optional;
import java.util.stream.Stream;

/** What {@code agent router …} asks a router for, with the content type of the message. */
public enum RouterRequest {
    DUMP_ROUTES(10074),
    DUMP_LINKS(10075),
    QUIESCE(10077),
    DEQUIESCE(10078),
    DECOMMISSION(10079);

    final int contentType;

    RouterRequest(int contentType) {
        this.contentType = contentType;
    }

    static Optional<RouterRequest> of(int contentType) {
        return Stream.of(values()).filter(one -> one.contentType == contentType).findFirst();
    }
}
