package io.zitipekko.api.portal;

import io.zitipekko.actors.controller.login.TimeOrderedIds;
import io.zitipekko.actors.controller.login.external.PortalSessions;
import io.zitipekko.actors.controller.login.external.SsoRefusal;
import io.zitipekko.actors.controller.session.browser.BrowserCookie;
import io.zitipekko.actors.controller.session.browser.BrowserSession;
import io.zitipekko.actors.controller.session.browser.BrowserSessions;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.AccessRequest;
import io.zitipekko.actors.model.entity.Device;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.policy.WebAccess;
import io.zitipekko.actors.model.policy.verdict.Verdicts;
import io.zitipekko.actors.model.type.access.AccessRequests;
import io.zitipekko.actors.model.type.access.RequestRights;
import io.zitipekko.actors.model.type.people.BrowserDevices;
import io.zitipekko.actors.model.type.people.ProviderPolicies;
import io.zitipekko.actors.model.type.web.WebApp;
import io.zitipekko.actors.model.type.web.WebApps;
import io.zitipekko.actors.model.type.web.WebDomain;
import io.zitipekko.api.client.ClientContext;
import io.zitipekko.api.http.RequestContext;
import io.zitipekko.api.http.answer.ApiError;
import io.zitipekko.api.http.answer.ApiErrors;
import io.zitipekko.api.http.answer.ApiResponse;
import io.zitipekko.api.management.entity.Writes;
import io.zitipekko.api.oidc.login.LoginBrowser;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A browser's way into web apps. Only the routes here read the portal's cookie. All it can do is to get a ticket for an
 * app, and to log out.
 */
final class OwnApps {
    private static final Pattern HASH = Pattern.compile("[\\w-]{43}");

    /**
     * @param askable the service's id if the person may ask for it; otherwise empty
     * @param request the id of their pending request; empty if there is none
     * @param checked whether only posture checks keep the browser out
     */
    public record App(String service, String url, boolean allowed, String askable, String request, boolean checked) {}

    private final ClientContext context;
    private final BrowserSessions browsers;
    private final Optional<WebDomain> domain;
    private final Writes writes;
    private final TimeOrderedIds ids;

    OwnApps(ClientContext context) {
        this.context = context;
        this.browsers = context.sessions().browsers();
        this.domain = context.api().settings().webDomain();
        this.writes = new Writes(context.api().model());
        this.ids = new TimeOrderedIds(context.api().clock());
    }

    private Optional<BrowserSession> session(RequestContext request) {
        return BrowserCookie.PORTAL.in(request.headers("cookie")).flatMap(browsers::ofPortal);
    }

    /** Sends the browser back to the app with a ticket, or else to the page that logs in or asks. It takes no URL, only a name and a path. */
    ApiResponse open(RequestContext request) {
        String name = request.parameter("app").filter(WebApps::isName).orElseThrow(() -> ApiErrors.required("app"));
        String path = URLEncoder.encode(request.parameter("path").orElse("/"), StandardCharsets.UTF_8);
        Optional<String> nonce = request.parameter("nonce").filter(HASH.asMatchPredicate());
        if (!request.header("sec-fetch-mode").orElse("navigate").equals("navigate")) {
            throw ApiErrors.unauthorized();
        }
        ModelView view = context.api().model().view();
        BrowserSession session = session(request).orElse(null);
        WebApp app = session == null || domain.isEmpty()
                ? null
                : new WebApps(view, domain).named(name).orElse(null);
        if (session != null && app != null && nonce.isPresent()) {
            browsers.used(session, app, request.peer().remoteAddress());
            if (WebAccess.admits(view, app, session.device())) {
                String ticket = browsers.ticket(session, domain.orElseThrow().host(name), nonce.get());
                return redirect(domain.orElseThrow().origin(name) + "/.ziti/login?ticket=" + ticket + "&path=" + path);
            }
            browsers.refused(session.device(), app, request.peer().remoteAddress());
        }
        // In the query, because the browser then keeps the fragment of a deep link.
        return redirect("/" + PortalRoutes.PATH + "/?app=" + name + "&path=" + path);
    }

    private static ApiResponse redirect(String location) {
        return new ApiResponse(
                302,
                "",
                new byte[0],
                Map.of("Location", location, "Cache-Control", "no-store", "Referrer-Policy", "no-referrer"));
    }

    /** Gives the browser its session, and the person their browser device. Returns the {@code Set-Cookie}. */
    CompletionStage<String> logIn(Visit visit) {
        LoginBrowser.checkOwnSite(visit.request());
        OwnDevices.checkProvisioned(visit);
        ProviderPolicies.unmetInBrowser(visit.view(), visit.session().provider())
                .ifPresent(unmet -> {
                    context.sessions()
                            .loginReports()
                            .portal(
                                    visit.person().id(),
                                    visit.request().peer().remoteAddress(),
                                    new SsoRefusal("no web app, because the provider's auth policy demands " + unmet));
                    throw Visit.refusal(
                            "Your provider's auth policy demands " + unmet
                                    + ", which a browser cannot show to a web app. Reach the service from a device, or ask an administrator.");
                });
        if (visit.lacksCode()) {
            context.sessions()
                    .loginReports()
                    .portal(
                            visit.person().id(),
                            visit.request().peer().remoteAddress(),
                            new SsoRefusal("no web app without a TOTP code"));
        }
        visit.requireCode();
        WebApp app = named(visit).orElse(null);
        Instant login = visit.session().loginAt();
        IdentityId fresh = new IdentityId(ids.next());
        Optional<BrowserSession> before = session(visit.request());
        return writes.derived(visit.author(), view -> {
                    BrowserDevices.of(view, visit.person().id())
                            .filter(device -> Verdicts.ofNextLogin(view, device.id(), visit.now())
                                    .isDisabled())
                            .ifPresent(_ -> {
                                throw ApiErrors.canNotBeUpdated(
                                        "your browsers' access is revoked: ask an administrator");
                            });
                    return BrowserDevices.login(
                            view, visit.person(), visit.session().provider(), fresh, login, visit.now());
                })
                .thenCompose(_ -> {
                    ModelView view = context.api().model().view();
                    IdentityId device = BrowserDevices.of(view, visit.person().id())
                            .orElseThrow(ApiErrors::unauthorized)
                            .id();
                    // With a session, 'open' has recorded it.
                    if (before.isEmpty() && app != null && !WebAccess.admits(view, app, device)) {
                        browsers.refused(device, app, visit.request().peer().remoteAddress());
                    }
                    return browsers.begin(
                            device,
                            login,
                            visit.session().totp(),
                            before,
                            visit.request().source());
                })
                .thenApply(cookie -> BrowserCookie.PORTAL.set(cookie, BrowserSession.LIFETIME, false));
    }

    /** Ends the browser's sessions in web apps and in the portal. Returns the {@code Set-Cookie}. */
    CompletionStage<String> logOut(RequestContext request) {
        LoginBrowser.checkOwnSite(request);
        PortalSessions portal = context.sessions().portal();
        Optional<PortalSessions.Session> inPortal =
                request.bearers().stream().findFirst().flatMap(portal::find);
        Optional<BrowserSession> inApps = session(request);
        if (inApps.isEmpty()) {
            inPortal.ifPresent(left ->
                    browsers.leftPortal(left.person().id(), request.peer().remoteAddress()));
        }
        return CompletableFuture.allOf(Stream.concat(
                                inApps.stream().map(session -> browsers.end(session, request.source())),
                                inPortal.stream().map(portal::end))
                        .map(CompletionStage::toCompletableFuture)
                        .toArray(CompletableFuture<?>[]::new))
                .thenApply(_ -> BrowserCookie.PORTAL.set("", Duration.ZERO, false));
    }

    private Optional<WebApp> named(Visit visit) {
        return new WebApps(visit.view(), Optional.of(domain.orElseThrow(OwnApps::unknown)))
                .named(visit.request().variable("name"));
    }

    /** The answer is the same for an app that does not exist as for one that the person can neither use nor ask for. */
    App one(Visit visit) {
        ModelView view = visit.view();
        WebApp app = named(visit).orElseThrow(OwnApps::unknown);
        ServiceId service = app.service().id();
        Optional<IdentityId> device =
                BrowserDevices.of(view, visit.person().id()).map(Device::id);
        boolean allowed = device.filter(id -> WebAccess.admits(view, app, id)).isPresent();
        boolean selected = device.filter(id -> view.policies().allows(id, service, PolicyType.DIAL))
                .isPresent();
        boolean askable =
                RequestRights.longest(view, visit.decider(), app.service()).isPresent();
        if (!selected && !askable) {
            throw unknown();
        }
        String request = AccessRequests.madeBy(view, visit.decider()).stream()
                .filter(made ->
                        made.serviceId().equals(service) && made.status(visit.now()) == AccessRequest.Status.PENDING)
                .map(made -> made.id().value())
                .findAny()
                .orElse("");
        return new App(
                app.service().name(),
                domain.orElseThrow().origin(app.name()),
                allowed,
                askable ? service.value() : "",
                request,
                selected && !allowed);
    }

    private static ApiError unknown() {
        return ApiErrors.notFound("there is no such web app, or it is not open to you: ask an administrator");
    }
}
