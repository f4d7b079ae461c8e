package io.zitipekko.actors.router.tunnel.health;

import io.zitipekko.actors.model.entity.Precedence;

/** The cost and precedence of a terminator. */
public record Rank(int cost, Precedence precedence) {
    static final int MOST = 65_535;
}
