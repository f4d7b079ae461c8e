package io.zitipekko.actors.controller.settings;

import io.soabase.recordbuilder.core.RecordBuilder;
import io.zitipekko.actors.model.entity.Controller.ApiAddress;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.channel.ChannelOptions;
import io.zitipekko.transport.channel.message.VersionInfo;
import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.identity.KnownRetirements;
import io.zitipekko.transport.pki.CertificateAuthority;
import io.zitipekko.transport.tls.listener.ListenerLimits;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Settings of a controller.
 *
 * @param nodeId id of the controller: the CN of its client certificate. Routers know the controller by this id
 * @param identity key material, read at each use so that a reload takes effect
 * @param trustDomain trust domain of the SPIFFE ids that the controller issues, without {@code spiffe://}
 * @param control listener for routers
 * @param edgeApi addresses of the HTTP API for SDKs and enrolling routers
 * @param trust signing certificate and trusted authorities
 * @param enrollment validity of enrollment tokens
 * @param apiSessionTimeout a legacy API session ends after this time without activity
 * @param network tuning of the fabric
 * @param version version that peers are told
 * @param preferredLeader whether this controller leads the others when it can
 * @param totpIssuer name of the network in authenticator apps
 * @param keyFetch addresses from which the keys of external signers may be fetched
 * @param tokens how long the tokens of OIDC log-ins are good
 * @param fleet the controller's part in the cluster of a router fleet; empty if it has none
 * @param maxStaleness how long it may decide without confirmation from a quorum; empty for no limit
 * @param publicName its name for browsers; empty if it has none
 * @param listenerLimits limits of its TLS listeners
 * @param controlChannels options of the channels that routers open
 */
@RecordBuilder
public record ControllerSettings(
        String nodeId,
        Supplier<Identity> identity,
        String trustDomain,
        Control control,
        EdgeApi edgeApi,
        Trust trust,
        EnrollmentDurations enrollment,
        Duration apiSessionTimeout,
        NetworkTuning network,
        VersionInfo version,
        boolean preferredLeader,
        String totpIssuer,
        KeyFetchSettings keyFetch,
        TokenDurations tokens,
        Optional<FleetSettings> fleet,
        Optional<Duration> maxStaleness,
        Optional<PublicName> publicName,
        HistorySettings history,
        Optional<OwnRouterSettings> ownRouters,
        ListenerLimits listenerLimits,
        ChannelOptions controlChannels)
        implements ControllerSettingsBuilder.With {
    public static final Duration DEFAULT_API_SESSION_TIMEOUT = Duration.ofMinutes(30);
    public static final String DEFAULT_TOTP_ISSUER = "openziti.io";

    public ControllerSettings {
        Objects.requireNonNull(nodeId, "nodeId");
        Objects.requireNonNull(identity, "identity");
    }

    /** Settings with all defaults. Change them by {@link #with}. */
    public static ControllerSettings of(
            String nodeId,
            Supplier<Identity> identity,
            String trustDomain,
            Control control,
            EdgeApi edgeApi,
            Trust trust,
            VersionInfo version) {
        return new ControllerSettings(
                nodeId,
                identity,
                trustDomain,
                control,
                edgeApi,
                trust,
                EnrollmentDurations.DEFAULT,
                DEFAULT_API_SESSION_TIMEOUT,
                NetworkTuning.DEFAULT,
                version,
                false,
                DEFAULT_TOTP_ISSUER,
                KeyFetchSettings.DEFAULT,
                TokenDurations.DEFAULT,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                HistorySettings.OFF,
                Optional.empty(),
                ListenerLimits.DEFAULT,
                ChannelOptions.CONTROL.forListener());
    }

    /** The retired keys and routers, which limit every check of a certificate at this controller. */
    public KnownRetirements retirements() {
        return identity.get().anchors().retirements();
    }

    /**
     * @param bindHost interface to listen on
     * @param bindPort 0 for any free port
     * @param advertise address that routers are told to connect to
     * @param moved address that replaces the one at which a router has connected; empty if the controller does not move
     */
    public record Control(
            String bindHost, int bindPort, TransportAddress advertise, Optional<TransportAddress> moved) {}

    /**
     * @param hostAndPort value of {@code edge.api.address}. Tokens name {@code https://<this>} as their issuer
     * @param apiAddresses addresses by binding name, e.g. {@code edge-client}, as routers and SDKs are told
     */
    public record EdgeApi(String hostAndPort, Map<String, List<ApiAddress>> apiAddresses) {
        public EdgeApi {
            apiAddresses = Map.copyOf(apiAddresses);
        }

        /** {@code https://<hostAndPort>}. */
        public String issuer() {
            return "https://" + hostAndPort;
        }
    }

    /**
     * @param signers gives the present {@link #signer}
     * @param caBundle all CA certificates that the controller trusts. The certificates of routers and first-party
     *     identities must have a path to one of them
     * @param serverAuthorities further authorities that clients need to verify the HTTP servers of this controller. The
     *     controller itself accepts nobody because of them
     */
    public record Trust(
            Supplier<CertificateAuthority> signers,
            List<X509Certificate> caBundle,
            List<X509Certificate> serverAuthorities) {
        public Trust {
            caBundle = List.copyOf(caBundle);
            serverAuthorities = List.copyOf(serverAuthorities);
        }

        public Trust(
                CertificateAuthority signer, List<X509Certificate> caBundle, List<X509Certificate> serverAuthorities) {
            this(() -> signer, caBundle, serverAuthorities);
        }

        /** Issues certificates for identities, routers and API sessions. A rotation replaces it. */
        public CertificateAuthority signer() {
            return signers.get();
        }
    }

    /** The validity of enrollment tokens. */
    public record EnrollmentDurations(Duration identity, Duration router) {
        public static final EnrollmentDurations DEFAULT =
                new EnrollmentDurations(Duration.ofHours(3), Duration.ofHours(3));
    }
}
