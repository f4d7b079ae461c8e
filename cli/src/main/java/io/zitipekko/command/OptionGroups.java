package io.zitipekko.command;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The options of a long help under headings, with the common ones first. Picocli's own groups would change how arguments are parsed. */
public final class OptionGroups {
    /** A help with more options is long. {@code --help} and {@code --version} do not count. */
    private static final int MAX_WITHOUT_GROUPS = 15;

    /**
     * A line at the margin is a pattern for the last words of commands. Each line below it has a heading and its options in order, as patterns
     * without their dashes. An option goes to the first line that matches it. The last block holds what many commands share.
     */
    private static final String TABLE = """
            up
              Common options: service no-wait home browser device signer forward port-user enroll-only
              Routers: address
              Key storage: key
            tunnel \\S+
              Common options: identity identity-dir port password-file bind port-user verbose
            exec
              Common options: identity strict read write hide env
            up|tunnel \\S+|exec
              Limits on this machine: strict allow-.* no-host
              CI jobs: join network oidc-token-file
              DNS: resolver dns-.* system-resolver state-dir
              Interception: lan-if own-lan client-address udp-idle-timeout
              Proxy, where interception is not possible: port password-file
              Connections: resume-timeout direct
            server
              Common options: address router-port home service hardened strict
              Public name: acme acme-.* public-.*
              Cluster: join cluster-port fleet-port
              Addresses: new-name load-balancer
            invite
              Common options: person group provider force role expires re-enroll allow-target
              Many machines: uses ephemeral.*
              Routers: router address
              OpenZiti's tunnelers: qr.* jwt-output-file
              Unused tokens: list revoke csv
            sso (add|update)
              Common options: issuer client-id domain group anyone admin-group
              Accounts on this server: built-in admin
              Provider: preset client-secret-file groups-claim trust-claims scopes same-groups replaces force
              Logins: login-period bound-only device-codes auth-policy
              OpenZiti's tunnelers: apps
              Trial login: device no-trial
            expose
              Common options: on to ssh allow name port dry-run
              Access requests: requesters approvers max-duration
              Monitoring: health-check
              Web apps: web.* no-web-trial
              Restrictions: except verified no-verified posture via direct
              Changing a service: add rename replace
              Attributes and configs: role-attributes configs
            history
              Common options: service person device destination since until kind result identity network
              Output: limit expand csv
            login
              Common options: username password browser device file ca yes read-only
            ops (export|import)
              Common options: output-file (in|out)put-format
            verify traffic
              Common options: mode prefix cleanup allow-multiple-servers
            ext-jwt-signer oidc
              Common options: authenticate additional-scopes redirect-url
              Output: .*-token
            stream events
              Common options: all access-.* grants devices authentications entity-change
              Sessions and traffic: api-sessions sessions sdk connect circuits services usage.* web-requests
              Network: routers links terminators cluster alerts outages
              Metrics: metrics.* entity-counts.*
            (create|update) identity
              Common options: name role-attributes jwt-output-file admin disabled
              Authentication and permissions: updb auth-policy external-id permissions
              Hosting: default-hosting-.* service-.*
            (create|update) edge-router
              Common options: name role-attributes jwt-output-file tunneler-enabled disabled allowed-names
              Routing: cost no-traversal
            (create|update) auth-policy
              Common options: name primary-(cert|ext-jwt|updb)-allowed secondary-.*
              Certificates and external JWTs: primary-(cert|ext-jwt)-.*
              Passwords: primary-updb-.*
            (create|update) ext-jwt-signer
              Common options: name issuer audience jwks-endpoint claims-property external-id enabled
              Fixed signing key: cert-.* kid
              Browser login: external-auth-url client-id scopes target-token
              Enrollment: enroll-.*
            (create|update) ca
              Common options: name auth autoca ottca role-attributes identity-.*
              External id claim: location matcher.* parser.* index clear-external-id-claim
            posture-check mfa
              Common options: name role-attributes seconds (no-)?wake (no-)?unlock ignore-legacy
            \\S+
              Authentication: controller-url username password browser device signer ext-jwt file client-(cert|key) token ca yes no-oidc
              Tags and app data: tags.* t app-data.*
              Output: output-json log-formatter
              Requests to the controller: cli-identity timeout verbose output-request-json
              Help: help version
            """;

    private OptionGroups() {}

    /** The options that the help shows, by heading and in order. It is empty for a short help. */
    public static Map<String, List<OptionSpec>> of(CommandSpec command) {
        List<OptionSpec> left = new ArrayList<>(command.options());
        left.removeIf(OptionSpec::hidden);
        if (left.stream()
                        .filter(each -> !each.usageHelp() && !each.versionHelp())
                        .count()
                <= MAX_WITHOUT_GROUPS) {
            return Map.of();
        }
        Map<String, List<OptionSpec>> groups = new LinkedHashMap<>();
        boolean applies = false;
        for (String line : TABLE.lines().toList()) {
            if (!line.startsWith(" ")) {
                applies = command.qualifiedName().matches(".* (" + line + ")");
            } else if (applies) {
                String[] parts = line.strip().split(": ", 2);
                for (String pattern : parts[1].split(" ", -1)) {
                    move(left, pattern, parts[0], groups);
                }
            }
        }
        move(left, ".*", "Other options", groups);
        return groups;
    }

    private static void move(
            List<OptionSpec> left, String pattern, String heading, Map<String, List<OptionSpec>> groups) {
        for (OptionSpec option : List.copyOf(left)) {
            List<String> names = OptionHelp.names(option);
            if (names.getLast().replaceFirst("^-+", "").matches(pattern)) {
                groups.computeIfAbsent(heading, _ -> new ArrayList<>()).add(option);
                left.remove(option);
            }
        }
    }
}
