package io.zitipekko.actors.tunneler.tproxy;

import java.io.IOException;

/** This machine or process lacks something that interception needs. The message says what to do. */
public final class InterceptionUnavailableException extends IOException {
    private static final long serialVersionUID = 1L;

    /** What is missing. */
    public enum Missing {
        LINUX,
        NFT,
        IP,
        UNSHARE,
        CAPABILITY,
        KERNEL_FEATURE,
        USER_NAMESPACES,
        /** Another tunneler intercepts in this network namespace. */
        EXCLUSIVE_USE
    }

    private final Missing missing;

    public InterceptionUnavailableException(Missing missing, String message) {
        super(message);
        this.missing = missing;
    }

    public Missing missing() {
        return missing;
    }
}
