package io.zitipekko.transport.dial;

import io.zitipekko.transport.address.HostPort;
import io.zitipekko.transport.http.BadMessageException;
import io.zitipekko.transport.http.HttpHead;
import io.zitipekko.transport.text.Cause;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import org.apache.pekko.Done;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.BidiShape;
import org.apache.pekko.stream.Inlet;
import org.apache.pekko.stream.Outlet;
import org.apache.pekko.stream.stage.AbstractInHandler;
import org.apache.pekko.stream.stage.AbstractOutHandler;
import org.apache.pekko.stream.stage.GraphStage;
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * Asks a proxy for a connection, and passes bytes on once there is one.
 *
 * <pre>
 *             +---------------------+
 *    in    ~&gt; |  CONNECT, then all  | ~&gt; toProxy
 *    out   &lt;~ |  all behind the 200 | &lt;~ fromProxy
 *             +---------------------+
 * </pre>
 *
 * <p><b>Emits when</b> the other side of the same direction does; the request at once
 *
 * <p><b>Back-pressures when</b> the downstream does, and {@code in} until the proxy has connected
 *
 * <p><b>Completes when</b> the upstream of that direction completes
 *
 * <p><b>Fails when</b> the proxy refuses: {@link DialException}
 */
final class ProxyTunnel extends GraphStage<BidiShape<ByteString, ByteString, ByteString, ByteString>> {
    private static final int MAX_ANSWER = 16 << 10;
    private static final Pattern BASIC = Pattern.compile("(?i)(?:^|,)[ \\t]*Basic\\b");

    /** The cause of a refusal with status 407 and the scheme Basic. */
    static final class PasswordWanted extends Exception {
        private static final long serialVersionUID = 1;

        PasswordWanted() {
            super("the proxy requires a username and password");
        }
    }

    private final Inlet<ByteString> in = Inlet.create("ProxyTunnel.in");
    private final Outlet<ByteString> toProxy = Outlet.create("ProxyTunnel.toProxy");
    private final Inlet<ByteString> fromProxy = Inlet.create("ProxyTunnel.fromProxy");
    private final Outlet<ByteString> out = Outlet.create("ProxyTunnel.out");
    private final BidiShape<ByteString, ByteString, ByteString, ByteString> shape =
            BidiShape.of(in, toProxy, fromProxy, out);
    private final HttpProxy proxy;
    private final String target;
    private final CompletableFuture<Done> whenConnected;

    ProxyTunnel(HttpProxy proxy, String host, int port) {
        this(proxy, host, port, new CompletableFuture<>());
    }

    /** @param whenConnected completes when the proxy has connected, and fails when it does not */
    ProxyTunnel(HttpProxy proxy, String host, int port, CompletableFuture<Done> whenConnected) {
        this.whenConnected = whenConnected;
        this.proxy = proxy;
        this.target = new HostPort(host, port).toString();
    }

    @Override
    public BidiShape<ByteString, ByteString, ByteString, ByteString> shape() {
        return shape;
    }

    @Override
    public GraphStageLogic createLogic(Attributes inheritedAttributes) {
        return new Logic();
    }

    private ByteString request() {
        return ByteString.fromString("CONNECT " + target + " HTTP/1.1\r\nHost: " + target + "\r\n"
                + proxy.authorization()
                        .map(value -> "Proxy-Authorization: " + value + "\r\n")
                        .orElse("")
                + "\r\n");
    }

    private final class Logic extends GraphStageLogic {
        private boolean asked;
        private boolean connected;
        private final HttpHead answer = HttpHead.ofResponse(MAX_ANSWER);
        /** The first bytes behind the proxy's answer. */
        private ByteString early = ByteString.emptyByteString();

        Logic() {
            super(shape);
            setHandler(in, new AbstractInHandler() {
                @Override
                public void onPush() {
                    push(toProxy, grab(in));
                }

                @Override
                public void onUpstreamFinish() {
                    complete(toProxy);
                }
            });
            setHandler(toProxy, new AbstractOutHandler() {
                @Override
                public void onPull() {
                    if (!asked) {
                        asked = true;
                        push(toProxy, request());
                    } else if (connected) {
                        pull(in);
                    }
                }

                @Override
                public void onDownstreamFinish(Throwable cause) {
                    cancel(in, cause);
                }
            });
            setHandler(fromProxy, new AbstractInHandler() {
                @Override
                public void onPush() {
                    if (connected) {
                        push(out, grab(fromProxy));
                    } else {
                        read(grab(fromProxy));
                    }
                }

                @Override
                public void onUpstreamFinish() {
                    if (!connected) {
                        refuse("it closed the connection");
                    } else if (early.isEmpty()) {
                        complete(out);
                    }
                }
            });
            setHandler(out, new AbstractOutHandler() {
                @Override
                public void onPull() {
                    if (connected) {
                        passOn();
                    }
                }

                @Override
                public void onDownstreamFinish(Throwable cause) {
                    cancel(fromProxy, cause);
                }
            });
        }

        @Override
        public void preStart() {
            pull(fromProxy);
        }

        private void read(ByteString bytes) {
            try {
                answer.read(bytes).ifPresentOrElse(this::answered, () -> pull(fromProxy));
            } catch (BadMessageException e) {
                refuse(Cause.text(e));
            }
        }

        private void answered(ByteString rest) {
            String status = answer.startLine();
            if (!status.matches("HTTP/1\\.[01] 2\\d\\d.*")) {
                boolean asks = status.matches("HTTP/1\\.[01] 407.*")
                        && BASIC.matcher(answer.value("proxy-authenticate")).find();
                refuse("it responded '" + status + "'", asks ? new PasswordWanted() : null);
                return;
            }
            connected = true;
            whenConnected.complete(Done.getInstance());
            early = rest;
            if (isAvailable(toProxy) && !isClosed(in)) {
                pull(in);
            }
            if (isAvailable(out)) {
                passOn();
            }
        }

        private void passOn() {
            if (early.isEmpty()) {
                pull(fromProxy);
                return;
            }
            push(out, early);
            early = ByteString.emptyByteString();
            if (isClosed(fromProxy)) {
                complete(out);
            }
        }

        private void refuse(String why) {
            refuse(why, null);
        }

        private void refuse(String why, @Nullable Exception cause) {
            DialException refusal = new DialException(target, "proxy " + proxy + " did not connect: " + why, cause);
            whenConnected.completeExceptionally(refusal);
            failStage(refusal);
        }

        @Override
        public void postStop() {
            whenConnected.cancel(false);
        }
    }
}
