package io.zitipekko.junit;

import io.zitipekko.sdk.ZitiContext;
import io.zitipekko.sdk.host.Caller;
import io.zitipekko.sdk.socket.ZitiSockets;
import java.net.http.HttpClient;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.pekko.actor.ActorSystem;
import org.jspecify.annotations.Nullable;

/** An identity of a {@link TestNetwork}, which is logged in. Its connections count as verified. Thread-safe. */
public final class TestIdentity {
    private final Switchboard switchboard;
    private final MemoryAccess access;
    private final ZitiSockets sockets;
    private @Nullable HttpClient http;

    TestIdentity(ActorSystem system, Switchboard switchboard, String name) {
        this.switchboard = switchboard;
        this.access = new MemoryAccess(switchboard, name);
        this.sockets = ZitiSockets.of(system, access.newContext());
    }

    /** For sockets, Netty and HTTP clients. */
    public ZitiSockets sockets() {
        return sockets;
    }

    /** For Pekko Streams and Pekko HTTP. The calls of a controller's API fail, because this network has none. */
    public ZitiContext context() {
        return sockets.context();
    }

    /** The same client at each call. */
    public synchronized HttpClient httpClient() {
        if (http == null) {
            http = sockets.httpClient();
        }
        return http;
    }

    /** Makes this identity a device of a person with these groups. */
    public TestIdentity ofPerson(String person, String... groups) {
        access.change(now -> new Caller(
                now.identityId(),
                now.identityName(),
                now.roles(),
                Optional.of(person),
                Set.copyOf(List.of(groups)),
                true));
        return this;
    }

    /** Ends its access, as the command {@code revoke} does: its connections break, and it can neither dial nor host. */
    public void revoke() {
        switchboard.end(access);
    }

    void setRoles(Set<String> roles) {
        access.change(now -> new Caller(now.identityId(), now.identityName(), roles, now.person(), now.groups(), true));
    }

    boolean hasEnded() {
        return access.hasEnded();
    }
}
