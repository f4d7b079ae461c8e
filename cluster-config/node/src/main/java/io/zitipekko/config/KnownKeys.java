package io.zitipekko.config;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The keys that a node's config file may have: ours, and those of OpenZiti's files (protocol/07). Immutable.
 *
 * <p>The tables below have rows such as {@code ctrl.options listeners.options: CHANNEL ?bind -mtu}:
 *
 * <ul>
 *   <li>Before the colon are the sections that have these keys. None means the top of the file. Positions in lists are left out.
 *   <li>After it are the keys. A prefix {@code ?}, {@code -} or {@code !} gives a key's {@link Use}.
 *   <li>A word in capitals stands for the keys in the constant of that name.
 * </ul>
 */
final class KnownKeys {
    /** What a node does with a key. */
    enum Use {
        /** No mark. */
        READ,
        /** {@code ?}: it may be empty, because OpenZiti's templates or other commands leave it so, and that weakens nothing. */
        READ_OR_EMPTY,
        /** {@code -}: it tunes a part of OpenZiti that does not exist here. */
        IGNORED,
        /** {@code !}: somebody may rely on it, so it gets a warning. */
        UNSUPPORTED;

        boolean isRead() {
            return this == READ || this == READ_OR_EMPTY;
        }
    }

    /** In a table, it stands for a name that the user chooses, as in {@code events.*}. */
    static final String ANY = "*";

    private static final Pattern POSITION = Pattern.compile("\\[\\d+]");
    private static final Pattern EVENT_OUTPUT = Pattern.compile("^events\\..+?(?=\\.(?:handler|subscriptions)\\b|$)");

    private static final String IDENTITY = "?cert ?key ?server_cert ?server_key ca alt_server_certs";
    private static final String CHANNEL =
            "connectTimeout connectTimeoutMs -outQueueSize -maxQueuedConnects -maxOutstandingConnects -writeTimeout";
    private static final String FLOW = """
            txPortalStartSize txPortalMinSize txPortalMaxSize rxBufferSize retxStartMs retxMaxMs maxCloseWaitMs \
            circuitStartTimeout -txPortalIncreaseThresh -txPortalIncreaseScale -txPortalRetxThresh -txPortalRetxScale \
            -txPortalDupAckThresh -txPortalDupAckScale -txQueueSize -retxScale -retxAddMs -maxRttScale \
            -getCircuitTimeout -mtu -randomDrops -drop1InN -retransmission""";
    private static final String LIMITER = """
            -minSize -maxSize -timeout -successThreshold -increaseFactor -decreaseFactor -increaseCheckInterval \
            -decreaseCheckInterval""";

    private static final String OF_ALL = """
            : v identity maxStaleness tls loadBalancers log web fleet healthChecks ctrl edge -profile -trace !connectEvents
            identity web.identity: IDENTITY
            identity.alt_server_certs web.identity.alt_server_certs: server_cert ?server_key
            tls: handshakeTimeout rateLimiter postQuantum
            tls.rateLimiter: enabled LIMITER
            log: ?format
            fleet: host port bind
            web: name bindPoints identity options apis
            web.bindPoints: interface address newAddress !identity
            web.options: minTLSVersion maxTLSVersion readTimeout idleTimeout writeTimeout
            web.apis: binding options
            web.apis.options: scrapeCert allowAnyone includeTimestamps redirectURIs postLogoutURIs allowedHostnames \
            location path indexFile -secret
            """;

    private static final String OF_CONTROLLER = """
            : db ?trustDomain cluster backup ownRouters history downloads network events public gateway !additionalTrustDomains \
            !command !commandRateLimiter !routerDataModel -mgmt -terminator -metrics -example
            terminator.validators: -edge
            mgmt.options: -connectTimeout -connectTimeoutMs
            healthChecks: -boltCheck
            fleet: maxRouters
            ctrl: listener options !dialer !maxQueuedConnects !maxOutstandingConnects !connectTimeoutMs
            ctrl.options: advertiseAddress newListener CHANNEL !routerHeartbeats !peerHeartbeats
            backup: enabled directory every keep encryptTo
            ownRouters: names tokenFile
            history: enabled maxAge maxSize
            downloads: enabled directory
            cluster: dataDir pekko preferredLeader heartbeatTimeout electionTimeout applyTimeout -restartSelfOnSnapshot \
            -leaderLeaseTimeout -commitTimeout -snapshotInterval -snapshotThreshold -trailingLogs -maxAppendEntries \
            -logLevel -logFile -warnWhenLeaderlessFor -commandHandler -rateLimiter -dialer -nonMemberGrace \
            !advertiseAddress !bindAddress !cycleSeconds !minRouterCost !routerConnectChurnLimit
            cluster.rateLimiter: LIMITER
            cluster.pekko: host port bind peers ownSettings
            edge: api enrollment oidc totp externalJwtSigners !authRateLimiter -identityStatusConfig !disablePostureChecks
            edge.authRateLimiter: -enabled LIMITER
            edge.api: address sessionTimeout disableOidcAutoBinding -activityUpdateInterval -activityUpdateBatchSize
            edge.enrollment: signingCert edgeIdentity edgeRouter
            edge.enrollment.signingCert: cert key ca
            edge.enrollment.edgeIdentity edge.enrollment.edgeRouter: duration !durationMinutes
            edge.oidc: accessTokenDuration idTokenDuration refreshTokenDuration -revocationMinTokenLifetime \
            -revocationBucketInterval -revocationBucketMaxSize -revocationMaxQueued -revocationEnforcerFrequency
            edge.totp: hostname
            edge.externalJwtSigners: jwksFetch
            edge.externalJwtSigners.jwksFetch: blockPrivateAddresses allowedIPs deniedIPs allowedHostnames \
            deniedHostnames timeout maxRedirects
            network: minRouterCost initialLinkLatency routeTimeoutSeconds createCircuitRetries routerConnectChurnLimit \
            cycleSeconds smart !pendingLinkTimeoutSeconds !metricsReportInterval !intervalAgeThreshold !routerMessaging \
            !enableLegacyLinkMgmt
            network.smart: rerouteFraction rerouteCap minCostDelta
            events: *
            events.*: subscriptions handler
            events.*.subscriptions: type include version sourceFilter metricFilter interval propagateAlways \
            -includeParentEvents
            events.*.handler: type format path maxsizemb maxbackups ?url ?urlFile ?secret ?secretFile allowedIPs timeout \
            -bufferSize -queue -durable -autoDelete -exclusive -noWait -connectionString -topic
            public: address interface acme cert key
            public.acme: directory ca email
            gateway: domain httpPort maxConnections maxPeople idleTimeout http2
            """;

    private static final String OF_ROUTER = """
            : proxy metrics csr link listeners dialers transport allow forwarder -plugins -enableDebugOps \
            !interfaceDiscovery !managedConfig !ha
            managedConfig: !allow
            ctrl: ?endpoint ?endpoints endpointsFile ?bind startupTimeout defaultRequestTimeout heartbeats options join \
            -dataDir !rateLimiter !listeners
            ctrl.listeners: !bindInterface
            ctrl.listeners.options: !connectTimeout !connectTimeoutMs
            ctrl.options link.listeners.options link.dialers.options listeners.options: CHANNEL
            ctrl.heartbeats link.heartbeats: closeUnresponsiveTimeout !sendInterval !checkInterval !unresponsiveAfter
            proxy: type ?address ?username ?password
            metrics: reportInterval -messageQueueSize -eventQueueSize !intervalAgeThreshold !enableDataDelayMetric
            healthChecks: linkCheck -ctrlPingCheck
            healthChecks.linkCheck: minLinks -interval -initialDelay
            edge: csr heartbeatIntervalSeconds sessionValidateChunkSize sessionValidateMinInterval \
            sessionValidateMaxInterval -db -dbSaveIntervalSeconds !apiProxy
            csr edge.csr: sans ?country ?province ?locality ?organization ?organizationalUnit
            csr.sans edge.csr.sans: ?dns ?ip ?email ?uri
            link: listeners dialers heartbeats !payloadSenderQueueSize !ackSenderQueueSize
            link.listeners link.dialers: binding ?bind ?bindInterface groups options startupDelay
            link.listeners: advertise
            link.dialers: maxDefaultConnections maxAckConnections healthyDialBackoff unhealthyDialBackoff !split
            link.dialers.healthyDialBackoff link.dialers.unhealthyDialBackoff: minRetryInterval maxRetryInterval \
            retryBackoffFactor
            listeners: binding ?address options -service !identity
            listeners.options: advertise lookupApiSessionTimeout mode ?services bind udpIdleTimeout ?lanIf ?resolver \
            ?dnsSvcIpRange ?dnsUpstream dnsUpstreamMode dnsUnanswerable systemResolver ownLan clientAddress \
            -getSessionTimeout -lookupSessionTimeout -svcPollRate -udpCheckInterval
            dialers: binding options
            dialers.options: connectTimeout
            listeners.options dialers.options: FLOW
            transport: wss !ws
            transport.wss: identity handshakeTimeout pingInterval pongTimeout -writeTimeout -readTimeout -idleTimeout \
            -readBufferSize -writeBufferSize -enableCompression
            transport.ws: !identity !handshakeTimeout !pingInterval !pongTimeout !writeTimeout !readTimeout !idleTimeout
            transport.wss.identity: IDENTITY
            transport.wss.identity.alt_server_certs: server_cert ?server_key
            allow: targets names routes lowPorts localTargets
            forwarder: drainTimeout idleTxInterval idleCircuitTimeout xgressCloseCheckInterval resumeTimeout \
            xgressDialQueueLength xgressDialWorkerCount -latencyProbeInterval -linkDialQueueLength -linkDialWorkerCount \
            -rateLimitedQueueLength -rateLimitedWorkerCount -unresponsiveLinkTimeout -xgressDialDwellTime -faultTxInterval
            """;

    static final KnownKeys CONTROLLER = new KnownKeys("controller", OF_ALL + OF_CONTROLLER);
    static final KnownKeys ROUTER = new KnownKeys("router", OF_ALL + OF_ROUTER);
    /** For a caller that takes one key from a file of either kind. */
    static final KnownKeys NONE = new KnownKeys("node", "");

    private final String node;
    private final Map<String, Map<String, Use>> sections = new LinkedHashMap<>();

    private KnownKeys(String node, String table) {
        this.node = node;
        table.replace("IDENTITY", IDENTITY)
                .replace("CHANNEL", CHANNEL)
                .replace("FLOW", FLOW)
                .replace("LIMITER", LIMITER)
                .lines()
                .forEach(this::add);
    }

    private void add(String row) {
        int colon = row.indexOf(':');
        for (String section : row.substring(0, colon).split(" ", -1)) {
            Map<String, Use> keys = sections.computeIfAbsent(section, _ -> new LinkedHashMap<>());
            for (String key : row.substring(colon + 2).split(" ", -1)) {
                Use use = switch (key.charAt(0)) {
                    case '?' -> Use.READ_OR_EMPTY;
                    case '-' -> Use.IGNORED;
                    case '!' -> Use.UNSUPPORTED;
                    default -> Use.READ;
                };
                keys.put(use == Use.READ ? key : key.substring(1), use);
            }
        }
    }

    /** {@code controller} or {@code router}. */
    String node() {
        return node;
    }

    /** The keys of the other kind of node. */
    KnownKeys other() {
        return this == CONTROLLER ? ROUTER : CONTROLLER;
    }

    /**
     * Empty if the path is that of a plain value.
     *
     * @param section as the table has it; the empty string for the top of the file
     */
    Map<String, Use> keysOf(String section) {
        return sections.getOrDefault(section, Map.of());
    }

    /** @param path as messages have it, such as {@code web[0].name} */
    Optional<Use> use(String path) {
        String inTable = tablePath(path);
        int dot = inTable.lastIndexOf('.');
        String section = inTable.substring(0, Math.max(0, dot));
        return Optional.ofNullable(keysOf(section).get(inTable.substring(dot + 1)));
    }

    /** Whether the key at this path is read, and means nothing without a value. */
    boolean needsValue(String path) {
        return use(path).equals(Optional.of(Use.READ))
                && keysOf(tablePath(path)).isEmpty();
    }

    /** Turns {@code web[0].name} into {@code web.name}, and {@code events.audit.handler} into {@code events.*.handler}. */
    private static String tablePath(String path) {
        return EVENT_OUTPUT.matcher(POSITION.matcher(path).replaceAll("")).replaceFirst("events." + ANY);
    }

    /** The paths of the keys that the node reads. */
    List<String> readPaths() {
        return sections.entrySet().stream()
                .flatMap(section -> section.getValue().entrySet().stream()
                        .filter(key -> key.getValue().isRead())
                        .map(key -> join(section.getKey(), key.getKey())))
                .toList();
    }

    static String join(String section, String key) {
        return section.isEmpty() ? key : section + "." + key;
    }
}
