package io.zitipekko.transport.verified;

import io.zitipekko.transport.control.PeerData;
import io.zitipekko.transport.edge.EdgeHeader;
import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.tls.SslEngines;
import java.util.List;

/** Whether an end verifies the other. */
public enum Verification {
    OFF,
    /** If the other end can. A router can prevent it. */
    PREFERRED,
    /** Unless a controller says that the other end needs no proof. */
    AUTO,
    REQUIRED;

    /** A service with a config of this type requires verification. */
    public static final String CONFIG_TYPE = "verified.v1";

    /**
     * Ends the name of a session certificate that was issued against the session's refresh token. No other one proves an
     * identity, because routers see the session's token, and can get a certificate with it.
     */
    public static final String SESSION_CERTIFICATE_MARK = "-verified";

    /** The {@code branch} in the {@code sdkInfo} of our SDK, if it lacks the native TLS engine. */
    public static final String UNABLE_BUILD = "jdk-tls";

    /** Whether an end with this certificate can prove itself on this machine. */
    public static boolean isPossible(Identity own) {
        return Handshake.obstacle(own).isEmpty();
    }

    /**
     * Ends the query of an enrollment by {@code up} or {@code server}. It asks for the mark of an own end, unless this machine
     * cannot verify.
     */
    public static String ownEndParameter() {
        return SslEngines.hasHybridGroup() ? "&ownEnd=true" : "";
    }

    /** Whether a proof that no controller confirms is refused. It may be a router's. */
    boolean needsController() {
        return this == AUTO || this == REQUIRED;
    }

    /** Whether a dialer's data offers verification. */
    public static boolean isOffered(PeerData ofDialer) {
        return ofDialer.string(EdgeHeader.CONNECTION_MARKER)
                .filter(Offer::isOffer)
                .isPresent();
    }

    /** Whether a host's data takes up that offer. Only the two ends know whether the proof then holds. */
    public static boolean isAnswered(PeerData ofHost) {
        return ofHost.bytes(EdgeHeader.PUBLIC_KEY).filter(Step::isAnswer).isPresent();
    }

    /** Tells a router's tunneler that its end of this circuit is {@link #AUTO}. Only controllers write the data that it gets. */
    public static PeerData autoIn(PeerData toTunneler) {
        return toTunneler.with(EdgeHeader.AUTO_VERIFIED, new byte[] {1});
    }

    public static boolean isAuto(PeerData ofController) {
        return ofController.has(EdgeHeader.AUTO_VERIFIED);
    }

    /** Adds an offer to a dial that will be closed as soon as it is answered. */
    public static PeerData offeredIn(PeerData ofDialer) {
        return ofDialer.with(EdgeHeader.CONNECTION_MARKER, new Offer(0, 1, List.of()).text());
    }
}
