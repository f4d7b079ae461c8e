package io.zitipekko.actors.model.policy.verdict;

import io.zitipekko.actors.model.id.IdentityId;

/** The login from which something that lasts has its access: whose it is, with which credential it began, and when. */
public sealed interface Origin
        permits SessionOrigin, BrowserOrigin, PortalOrigin, CommandOrigin, Origin.NextLogin, Origin.Tunneler {
    /** A login that the identity would begin now. Its credential is checked elsewhere. */
    record NextLogin(IdentityId identity) implements Origin {}

    /** A router's own tunneler. It has no login, and no device that could pass a posture check. */
    record Tunneler(IdentityId identity) implements Origin {}
}
