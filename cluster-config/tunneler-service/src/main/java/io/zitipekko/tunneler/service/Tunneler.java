package io.zitipekko.tunneler.service;

import io.zitipekko.actors.tunneler.Engine;
import io.zitipekko.actors.tunneler.dial.DialTable;
import io.zitipekko.actors.tunneler.overlay.ServedIdentity;
import io.zitipekko.sdk.ZitiContext;
import io.zitipekko.tunneler.protocol.Response;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * The parts of a running tunneler that its requests read and change.
 *
 * @param contexts has the context of each identity that has logged in, by its key
 * @param proxy has no port if the tunneler intercepts, and so serves every user
 * @param connectCommand starts {@code connect} from any folder
 */
public record Tunneler(
        ActorSystem<?> system,
        Engine engine,
        Function<String, Optional<ZitiContext>> contexts,
        NetworkMemory networks,
        StatusSocket status,
        Response.Proxy proxy,
        String connectCommand,
        Optional<Up> up) {

    /**
     * The parts that only {@code up} has.
     *
     * @param home its state directory
     */
    public record Up(Path home, SsoLogins logins, SshFiles ssh) {}

    /** The account of the person whose device this is. */
    public static Optional<String> ownerOf(Engine engine) {
        return engine.allowed().onlyWebUser().filter(name -> !name.equals("root"));
    }

    DialTable table() {
        return engine.dials().table();
    }

    List<ServedIdentity> identities() {
        return table().identities();
    }

    /** The identities that could have a name: those of the network that owns it, or all. */
    List<ServedIdentity> identitiesOf(Optional<String> network) {
        return network.map(table()::identitiesOf).orElseGet(this::identities);
    }

    /** Empty until the identity has logged in. */
    Optional<ZitiContext> context(ServedIdentity identity) {
        return contexts.apply(identity.key());
    }
}
