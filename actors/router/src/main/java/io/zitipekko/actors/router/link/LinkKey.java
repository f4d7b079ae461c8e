package io.zitipekko.actors.router.link;

import io.zitipekko.actors.model.id.RouterId;

/**
 * Identifies a link between two routers, which have at most one per key:
 * {@code dialerBinding->protocol:remote->listenerBinding} (protocol/04 section 1.2).
 */
public record LinkKey(String dialerBinding, String protocol, RouterId remote, String listenerBinding) {
    public LinkKey {
        dialerBinding = dialerBinding.isEmpty() ? "default" : dialerBinding;
        listenerBinding = listenerBinding.isEmpty() ? "default" : listenerBinding;
    }

    @Override
    public String toString() {
        return dialerBinding + "->" + protocol + ":" + remote + "->" + listenerBinding;
    }
}
