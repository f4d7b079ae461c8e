package io.zitipekko.node.controller;

import io.zitipekko.actors.controller.ControllerContext;
import io.zitipekko.actors.controller.event.output.RunningWebhooks;
import io.zitipekko.actors.controller.login.NetworkCa;
import io.zitipekko.actors.controller.settings.AcmeKeys;
import io.zitipekko.actors.controller.settings.PublicName;
import io.zitipekko.api.ControllerApi;
import io.zitipekko.api.account.AccountRoutes;
import io.zitipekko.api.client.ClientContext;
import io.zitipekko.api.client.SessionCallers;
import io.zitipekko.api.dashboard.DashboardRoutes;
import io.zitipekko.api.diagnosis.DiagnosisRoutes;
import io.zitipekko.api.download.DownloadRoutes;
import io.zitipekko.api.fabric.ClusterMembership;
import io.zitipekko.api.fabric.SnapshotRoutes;
import io.zitipekko.api.history.HistoryRoutes;
import io.zitipekko.api.http.ApiContext;
import io.zitipekko.api.http.ApiRoutes;
import io.zitipekko.api.http.ApiSettings;
import io.zitipekko.api.http.server.HttpLimits;
import io.zitipekko.api.metrics.ControllerMetrics;
import io.zitipekko.api.metrics.MetricsRoutes;
import io.zitipekko.api.oidc.Issuers;
import io.zitipekko.api.oidc.OidcContext;
import io.zitipekko.api.oidc.RedirectRules;
import io.zitipekko.api.page.PageRoutes;
import io.zitipekko.api.portal.PortalRoutes;
import io.zitipekko.api.retirement.ReplacementRoutes;
import io.zitipekko.api.retirement.RetirementRoutes;
import io.zitipekko.api.webhook.WebhookRoutes;
import io.zitipekko.config.ControllerConfig;
import io.zitipekko.node.cluster.RunningMember;
import io.zitipekko.transport.tls.listener.TlsServerProtocol;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Puts together the routes of each web server in a controller's config file. */
record WebServers(
        ControllerConfig file,
        ControllerSystem controller,
        Optional<RunningMember> member,
        Optional<ControllerMetrics> metrics,
        StoreSnapshots snapshots,
        DownloadRoutes downloads,
        RunningWebhooks webhooks,
        Optional<AcmeKeys> acmeKeys) {
    private static final Logger LOG = LoggerFactory.getLogger(WebServers.class);

    /** With {@code OIDC_AUTH}, SDKs log in at the OpenID provider instead of opening legacy API sessions. */
    private static List<String> capabilities(ControllerConfig file) {
        return file.web().stream().anyMatch(web -> web.oidc().isPresent()) ? List.of("OIDC_AUTH") : List.of();
    }

    /** The addresses of each binding on all web servers of this node. The edge API's own address comes first. */
    private static Map<String, List<String>> addresses(ControllerConfig file) {
        String first = file.settings().edgeApi().hostAndPort();
        Map<String, List<String>> addresses = new LinkedHashMap<>();
        for (ControllerConfig.WebServer web : file.web()) {
            for (String binding : web.bindings()) {
                List<String> known = addresses.computeIfAbsent(binding, _ -> new ArrayList<>());
                web.bindPoints().stream()
                        .map(ControllerConfig.BindPoint::address)
                        .filter(address -> !known.contains(address))
                        .forEach(address -> known.add(address.equals(first) ? 0 : known.size(), address));
            }
        }
        return addresses;
    }

    private static Map<String, String> newAddresses(ControllerConfig.WebServer web) {
        Map<String, String> moves = new LinkedHashMap<>();
        web.bindPoints().forEach(point -> point.newAddress().ifPresent(next -> moves.put(point.address(), next)));
        return moves;
    }

    TlsServerProtocol protocol(ControllerConfig.WebServer web) {
        ControllerContext context = controller.running().context();
        var settings = file.settings();
        ApiContext api = new ApiContext(
                controller.system(),
                new ApiSettings(
                        settings.version().version(),
                        settings.version().revision(),
                        settings.version().buildDate(),
                        settings.nodeId(),
                        settings.edgeApi().hostAndPort(),
                        addresses(file),
                        capabilities(file),
                        UUID.randomUUID().toString(),
                        new HttpLimits(
                                HttpLimits.DEFAULT.bodyBytes(),
                                web.timeouts().read(),
                                web.timeouts().read().multipliedBy(2),
                                web.timeouts().idle(),
                                web.timeouts().write()),
                        newAddresses(web),
                        settings.publicName()),
                context.model(),
                context.cluster(),
                new SessionCallers(context.model(), context.sessions()),
                context.events(),
                context.clock());
        ClientContext client = new ClientContext(api, context.sessions(), context.fabric(), NetworkCa.of(settings));
        List<ApiRoutes> others = others(web);
        others.addAll(
                DiagnosisRoutes.routes(web.bindings(), controller.running().diagnosis(), client));
        others.addAll(HistoryRoutes.routes(
                web.bindings(), controller.running().history(), file.settings().history(), client));
        others.addAll(RetirementRoutes.routes(web.bindings(), api, settings));
        others.addAll(ReplacementRoutes.routes(web.bindings(), api, acmeKeys));
        others.addAll(WebhookRoutes.routes(web.bindings(), api, webhooks));
        others.addAll(downloads.routes(web.bindings()));
        if (servesPortal(web)) {
            others.add(AccountRoutes.routes(client));
            others.add(PortalRoutes.routes(
                    client,
                    controller.running().diagnosis()::availability,
                    controller.running().history()::forUser));
        }
        if (servesDashboard(web)) {
            others.add(DashboardRoutes.routes(
                    api,
                    context.fabric(),
                    controller.running().diagnosis(),
                    controller.running().use(),
                    controller.running().history(),
                    settings.network().initialLinkLatency()));
        }
        LOG.debug("web server {} serves {}", web.name(), web.bindings());
        var handler = ControllerApi.handler(
                client,
                controller.running().use(),
                settings.nodeId(),
                web.bindings(),
                web.oidc().map(options -> oidc(web, options, context, api)),
                member.map(ClusterMembership.class::cast),
                others);
        return TlsServerProtocol.https(web.identity(), web.tlsVersions(), peer -> {
            metrics.ifPresent(measured -> measured.connected(peer.tls()));
            return handler.apply(peer);
        });
    }

    /** An operator's own page keeps its path. */
    private static boolean servesDashboard(ControllerConfig.WebServer web) {
        return web.bindings().contains("edge-management")
                && web.pages().stream().noneMatch(page -> page.path().equals(DashboardRoutes.PATH));
    }

    /** The portal uses the dashboard's redirect URI. */
    private static boolean servesPortal(ControllerConfig.WebServer web) {
        return servesDashboard(web)
                && web.pages().stream().noneMatch(page -> page.path().equals(PortalRoutes.PATH));
    }

    /** The portal on the public name, or else on the first web server that has it. */
    static Optional<String> portalUrl(ControllerConfig file) {
        return ControllerConfig.ofPublicName(file.web())
                .filter(WebServers::servesPortal)
                .flatMap(_ -> file.settings().publicName().map(PublicName::url))
                .or(() -> file.web().stream()
                        .filter(WebServers::servesPortal)
                        .flatMap(web -> web.bindPoints().stream())
                        .map(point -> "https://" + point.address())
                        .findFirst())
                .map(origin -> origin + "/" + PortalRoutes.PATH + "/");
    }

    private List<ApiRoutes> others(ControllerConfig.WebServer web) {
        List<ApiRoutes> others = new ArrayList<>();
        metrics.filter(_ -> web.bindings().contains("metrics"))
                .ifPresent(measured -> others.add(MetricsRoutes.routes(
                        () -> measured.scrape(web.metrics().includeTimestamps()),
                        web.metrics().scrapeCert())));
        Executor disk = controller.blocking();
        others.addAll(SnapshotRoutes.routes(web.bindings(), snapshots::take, disk));
        web.pages()
                .forEach(page -> others.addAll(
                        PageRoutes.routes(page.path(), page.location(), page.indexFile(), page.sharedFolders(), disk)));
        return others;
    }

    private static OidcContext oidc(
            ControllerConfig.WebServer web,
            ControllerConfig.OidcOptions options,
            ControllerContext controller,
            ApiContext api) {
        List<String> addresses = Stream.concat(
                        web.bindPoints().stream().map(ControllerConfig.BindPoint::address),
                        controller
                                .settings()
                                .publicName()
                                .map(name -> name.address().toString())
                                .stream())
                .toList();
        return new OidcContext(
                controller.oidc(),
                new Issuers(addresses, web.identity(), options.allowedHostnames()),
                RedirectRules.of(options.redirectUris(), options.postLogoutUris()),
                api.settings().portalUrl(),
                controller.sessions().authenticatorRenewals().growingChains());
    }
}
