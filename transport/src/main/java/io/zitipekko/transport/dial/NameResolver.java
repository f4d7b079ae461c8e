package io.zitipekko.transport.dial;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import org.apache.pekko.actor.setup.Setup;

/** Finds the addresses of a host name. May block, because it runs on threads of its own. */
@FunctionalInterface
public interface NameResolver {
    /** The operating system's resolver, through the JDK and its cache. */
    NameResolver SYSTEM = host -> List.of(InetAddress.getAllByName(host));

    /** All addresses, in the order in which to try them. A literal address is returned unchanged. */
    List<InetAddress> resolve(String host) throws UnknownHostException;

    /** Makes an actor system use another resolver. Pass it to {@code ActorSystem.create}. */
    final class Choice extends Setup {
        private final NameResolver resolver;

        public Choice(NameResolver resolver) {
            this.resolver = resolver;
        }

        NameResolver resolver() {
            return resolver;
        }
    }
}
