package io.zitipekko.config;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A reader asks for the keys of a section only if the section is there, so these config files have every section, and no key that has a
 * default. Add a new section to them.
 */
enum FullConfig {
    CONTROLLER("Controller", "ctrl1", """
            cluster: {dataDir: data, pekko: {host: localhost, port: 6262}}
            ctrl: {listener: "tls:localhost:1280", options: {}}
            history: {}
            backup: {}
            ownRouters: {names: [router1], tokenFile: router-token}
            downloads: {}
            public: {address: net.example.com, acme: {}}
            gateway: {}
            healthChecks: {}
            network: {smart: {}}
            edge:
              api: {address: "localhost:1280"}
              enrollment: {signingCert: {cert: SIGNER, key: SIGNER_KEY}, edgeIdentity: {}, edgeRouter: {}}
              oidc: {}
              totp: {}
              authRateLimiter: {}
              externalJwtSigners: {jwksFetch: {}}
            events:
              NAME:
                subscriptions: [{type: usage}]
                handler: {type: file, format: json, path: events.log}
            """),
    ROUTER("Router", "r1", """
            ctrl: {endpoints: ["tls:localhost:1280"], join: cluster, options: {}, heartbeats: {}}
            proxy: {type: http, address: "localhost:3128"}
            metrics: {}
            healthChecks: {linkCheck: {}}
            forwarder: {}
            allow: {}
            edge: {csr: {sans: {}}}
            transport: {wss: {identity: IDENTITY}}
            link:
              heartbeats: {}
              listeners: [{binding: transport, bind: "tls:localhost:3022", options: {}}]
              dialers: [{binding: transport, options: {}, healthyDialBackoff: {}, unhealthyDialBackoff: {}}]
            listeners:
              - {binding: edge, address: "wss:localhost:3023", options: {advertise: "localhost:3023"}}
              - {binding: tunnel, options: {}}
            dialers: [{binding: transport, options: {}}]
            """);

    private static final String IDENTITY =
            "{cert: CERT, server_cert: CERT, key: KEY, ca: CA, alt_server_certs: [{server_cert: CERT}]}";

    private static final String ALL_NODES = """
            v: 3
            log: {}
            identity: IDENTITY
            tls: {rateLimiter: {enabled: true}}
            fleet: {host: localhost, port: 6263}
            web:
              - name: apis
                identity: IDENTITY
                bindPoints: [{interface: "127.0.0.1:1280", address: "localhost:1280"}]
                options: {}
                apis:
                  - {binding: metrics, options: {}}
                  - {binding: edge-client}
                  - {binding: edge-oidc, options: {}}
                  - {binding: zac, options: {location: console}}
              - name: automatic-oidc
                bindPoints: [{interface: "127.0.0.1:1281", address: "localhost:1281"}]
                apis: [{binding: edge-client}]
            """;

    private final String chapter;
    private final String certificate;
    private final String yaml;

    FullConfig(String chapter, String certificate, String yaml) {
        this.chapter = chapter;
        this.certificate = certificate;
        this.yaml = yaml;
    }

    KnownKeys keys() {
        return this == CONTROLLER ? KnownKeys.CONTROLLER : KnownKeys.ROUTER;
    }

    /** Whether the page says that this node may read the key. */
    boolean has(DocumentedKey key) {
        return Arrays.stream(values()).noneMatch(other -> other != this && other.chapter.equals(key.chapter()));
    }

    Map<?, ?> content(NodePki pki) {
        String text = pki.fill(certificate, (ALL_NODES + yaml).replace("IDENTITY", IDENTITY));
        return (Map<?, ?>) new PlainYaml().documents(text).iterator().next();
    }

    /** The file, and one with the settings that exclude some of its own. */
    List<Map<?, ?>> variants(NodePki pki) {
        Map<?, ?> other = content(pki);
        if (this == ROUTER) {
            // This section hides edge.csr.
            set(other, "csr", new LinkedHashMap<>(Map.of("sans", new LinkedHashMap<>())));
            set(((List<?>) other.get("listeners")).getLast(), "options.mode", "proxy");
        } else {
            set(
                    other,
                    "events.NAME.handler",
                    new LinkedHashMap<>(Map.of("type", "webhook", "format", "slack", "url", "https://hooks.example")));
        }
        return new ArrayList<>(List.of(content(pki), other));
    }

    /** Sets a key in each entry of the lists on its path. */
    @SuppressWarnings("unchecked")
    static void set(@Nullable Object parent, String path, @Nullable Object value) {
        if (parent instanceof List<?> entries) {
            entries.forEach(entry -> set(entry, path, value));
        } else if (parent instanceof Map<?, ?> map) {
            String[] parts = path.split("(\\[])?\\.", 2);
            if (parts.length == 1) {
                ((Map<String, Object>) map).put(path, value);
            } else {
                set(map.get(parts[0]), parts[1], value);
            }
        }
    }
}
