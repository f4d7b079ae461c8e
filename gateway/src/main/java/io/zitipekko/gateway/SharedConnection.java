package io.zitipekko.gateway;

import io.zitipekko.actors.controller.session.browser.BrowserCookie;
import io.zitipekko.actors.controller.session.browser.BrowserSession;
import io.zitipekko.actors.controller.session.browser.BrowserSessions;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.transport.http.BadMessageException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP/2 connection, which all names of one certificate share. It counts as a stranger's until it shows a
 * session, and then as that person's or device's. Each of its requests is still checked by a {@link BrowserConnection}.
 */
final class SharedConnection implements Destinations {
    private final BrowserConnection.Shared shared;
    private final Function<String, Flow<ByteString, ByteString, ?>> lanes;
    private final BrowserSessions sessions;
    private final Optional<DevicePass> device;
    private @Nullable Visitor visitor;

    /** @param lanes makes an HTTP/1.1 connection for a host in lower case */
    SharedConnection(
            BrowserConnection.Shared shared,
            BrowserSessions sessions,
            Optional<DevicePass> device,
            Function<String, Flow<ByteString, ByteString, ?>> lanes) {
        this.shared = shared;
        this.lanes = lanes;
        this.sessions = sessions;
        this.device = device;
    }

    @Override
    public void opened(Consumer<Throwable> abort) {
        shared.strangers().add(this, abort);
    }

    @Override
    public void closed() {
        shared.strangers().remove(this);
        Optional.ofNullable(visitor).ifPresent(shared.visitors()::leave);
    }

    @Override
    public Flow<ByteString, ByteString, ?> connect(String authority) {
        return lanes.apply(host(authority));
    }

    private static String host(String authority) {
        return authority.split(":", 2)[0].toLowerCase(Locale.ROOT);
    }

    @Override
    public boolean hasSession(String authority, String cookies) {
        Optional<IdentityId> browser = BrowserCookie.APP
                .in(List.of(cookies))
                .flatMap(cookie -> sessions.ofApp(host(authority), cookie))
                .map(BrowserSession::device);
        Optional<DevicePass> pass =
                device.filter(own -> browser.isEmpty() && own.current().isPresent());
        Optional<IdentityId> caller = browser.or(() -> pass.map(DevicePass::device));
        if (caller.isPresent() && visitor == null) {
            try {
                visitor = shared.visitors().enter(caller.get(), pass);
                shared.strangers().remove(this);
            } catch (BadMessageException full) {
                // The request meets the same limit, and gets the page that names it.
                return false;
            }
        }
        return caller.isPresent();
    }
}
