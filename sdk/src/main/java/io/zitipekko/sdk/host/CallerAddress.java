package io.zitipekko.sdk.host;

import io.zitipekko.sdk.Internal;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.function.Supplier;

/** The remote address of an accepted connection. Frameworks pass that object on to applications, so it carries the caller. */
@Internal
public final class CallerAddress extends InetSocketAddress {
    private static final long serialVersionUID = 1;

    private final transient Supplier<Caller> caller;

    public CallerAddress(InetAddress named, Supplier<Caller> caller) {
        super(named, 0);
        this.caller = caller;
    }

    Caller caller() {
        return caller.get();
    }

    /** A copy that was stored or sent elsewhere has no connection, and so no caller. */
    private Object writeReplace() {
        return new InetSocketAddress(getAddress(), getPort());
    }
}
