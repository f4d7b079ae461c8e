package io.zitipekko.actors.controller.fabric;

import io.zitipekko.transport.control.ControlContentType;

/** An order of an operator to a router. Only this project's routers know these orders. */
public enum OperatorCommand {
    /** Start again. The answer comes before. */
    RESTART(ControlContentType.RESTART_ROUTER),
    /** Renew the certificates now. The answer comes afterwards. */
    RENEW_CERTIFICATES(ControlContentType.RENEW_ROUTER_CERTIFICATES);

    private final int contentType;

    OperatorCommand(int contentType) {
        this.contentType = contentType;
    }

    int contentType() {
        return contentType;
    }
}
