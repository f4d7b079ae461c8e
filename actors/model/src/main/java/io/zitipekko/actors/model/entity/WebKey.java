package io.zitipekko.actors.model.entity;

import io.zitipekko.actors.model.id.ServiceId;

/**
 * Signs the assertions for one web app. No API returns it.
 *
 * @param secret the private key in PEM
 */
public record WebKey(ServiceId id, Entity.Meta meta, String secret) implements Entity {
    @Override
    public String toString() {
        return "WebKey[" + id + ", ***]";
    }
}
