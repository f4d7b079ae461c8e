package io.zitipekko.gateway;

import io.zitipekko.actors.controller.session.browser.BrowserCookie;
import io.zitipekko.actors.controller.session.browser.BrowserSession;
import io.zitipekko.actors.controller.session.browser.BrowserSessions;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.policy.WebAccess;
import io.zitipekko.actors.model.type.web.WebApp;
import io.zitipekko.actors.model.type.web.WebDomain;
import io.zitipekko.actors.model.type.web.WebOptions;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Decides about the requests for one name. Only a request with a session, whose person may open the app, gets past it. No
 * path is exempt. It does no I/O.
 *
 * @param name of the app, which need not exist
 * @param portal the URL of the public name
 * @param device present for a connection that a tunneler carries. It counts for programs only, because any page can make a browser send requests
 */
record Entrance(
        String name,
        WebDomain domain,
        String portal,
        Sites sites,
        BrowserSessions sessions,
        Optional<DevicePass> device) {
    private static final String OWN = "/.ziti/";
    private static final Duration NONCE_LIFETIME = Duration.ofHours(1);
    private static final Pattern NONCE = Pattern.compile("[\\w-]{32}");
    private static final Pattern PATH = Pattern.compile("/[^\\x00-\\x20\\x7f]*+");
    /** The portal takes 16 KiB for a whole URL. */
    private static final int MAX_PATH_LENGTH = 14_000;

    /**
     * A service worker may answer every navigation from its cache, so that no login begins or arrives. But browsers look for
     * a new version past it. This one catches nothing, and keeps the app's data and push subscription until the app's returns.
     */
    private static final Answer IDLE_WORKER =
            new Answer("200 OK", List.of("Service-Worker-Allowed: /"), "text/javascript", """
            addEventListener('install', () => skipWaiting());
            addEventListener('activate', (event) => event.waitUntil(clients.matchAll({ type: 'window' }).then((tabs) => {
              for (const tab of tabs) if (tab.visibilityState === 'visible') tab.navigate(tab.url.split('#')[0]).catch(() => {});
            })));
            """);

    private static final SecureRandom RANDOM = new SecureRandom();

    sealed interface Decision {}

    /** @param foreign whether it is refused because a page of another origin has sent it */
    record Answered(Answer answer, boolean foreign) implements Decision {
        Answered(Answer answer) {
            this(answer, false);
        }
    }

    /** @param pass present for a program, which has no cookie */
    record Admitted(IdentityId device, String cookie, Optional<DevicePass> pass, Site site) implements Decision {}

    Entrance(String name, WebDomain domain, String portal, Sites sites, BrowserSessions sessions) {
        this(name, domain, portal, sites, sessions, Optional.empty());
    }

    String origin() {
        return domain.origin(name);
    }

    /** @param from the browser's address */
    Decision decide(BrowserRequest request, ModelView view, String from) {
        Optional<Site> site = sites.named(name);
        if (request.line().target().startsWith(OWN)) {
            return new Answered(own(request, site));
        }
        boolean program = request.isOfProgram(origin());
        if (program && device.filter(pass -> pass.isFor(name)).isPresent()) {
            return orFirstPage(request, ofDevice(device.orElseThrow(), site, view, from));
        }
        boolean elsewhere = request.isFromElsewhere(origin());
        boolean invited = elsewhere
                && site.filter(known -> known.app().origins().contains(request.sender()))
                        .isPresent();
        if (request.isPreflight()) {
            return new Answered(invited ? preflight(request) : foreign(request));
        }
        WebOptions options = site.map(known -> known.app().options()).orElse(WebOptions.NONE);
        if (elsewhere && !invited && !request.isNavigation() && !request.isFormTo(options.formPaths())) {
            return new Answered(foreign(request), true);
        }
        Optional<String> cookie = request.cookie(BrowserCookie.APP);
        BrowserSession session = cookie.flatMap(this::session).orElse(null);
        if (session != null) {
            site.ifPresent(known -> sessions.used(session, known.app(), from));
        }
        if (session != null
                && site.isPresent()
                && WebAccess.admits(view, site.get().app(), session.device())) {
            return orFirstPage(
                    request, new Admitted(session.device(), cookie.orElseThrow(), Optional.empty(), site.get()));
        }
        if (request.isForServiceWorker()) {
            return new Answered(IDLE_WORKER);
        }
        // With a redirect, Office would open the login page in place of the link.
        if (request.isOfficeProbe()) {
            return new Answered(new Answer("200 OK", List.of(), "text/html", ""));
        }
        if (request.isNavigation()) {
            return new Answered(toPortal(request));
        }
        // After a 401, git deletes its stored password.
        if (program && !request.wantsPage()) {
            return toProgram("programs reach " + origin() + " only on a device that runs 'ziti-pekko up " + portal
                    + "'. If it runs, its login or its access may have ended: 'ziti-pekko explain " + origin()
                    + "' tells what is missing. Or it belongs to another account: see 'up --allow-web-user'");
        }
        // A script cannot follow a redirect to a login, and would report it as a fault of CORS.
        if (session == null) {
            return new Answered(
                    Answer.refusal("401 Unauthorized", "you are not logged in: open " + origin(), request.wantsPage()));
        }
        site.ifPresent(known -> sessions.refused(session.device(), known.app(), from));
        return new Answered(Answer.refusal(
                "403 Forbidden",
                "this web app is not open to you now: " + origin() + " says more",
                request.wantsPage()));
    }

    /** Only who may open the app learns its path. */
    private Decision orFirstPage(BrowserRequest request, Decision decision) {
        String path = decision instanceof Admitted admitted
                ? admitted.site().app().options().path()
                : "";
        return !path.isEmpty()
                        && request.line().method().equals("GET")
                        && request.line().target().equals("/")
                ? new Answered(Answer.redirect(origin() + path))
                : decision;
    }

    private Decision ofDevice(DevicePass pass, Optional<Site> site, ModelView view, String from) {
        if (pass.current().isEmpty()) {
            return toProgram("this device's login has ended: 'ziti-pekko status' says more");
        }
        if (site.isPresent() && mayDial(view, pass.device(), site.get().app())) {
            return new Admitted(pass.device(), "", Optional.of(pass), site.get());
        }
        site.ifPresent(known -> sessions.refused(pass.device(), known.app(), from));
        return toProgram("this web app is not open to this device: 'ziti-pekko list services' shows its services");
    }

    /** The router judges the device's posture. */
    private static boolean mayDial(ModelView view, IdentityId device, WebApp app) {
        return view.policies().allows(device, app.service().id(), PolicyType.DIAL);
    }

    private static Answered toProgram(String reason) {
        return new Answered(Answer.refusal("403 Forbidden", reason, false));
    }

    /** Whether the same request would get in now, and reach the same service. */
    boolean stillAdmits(Admitted admitted, ModelView view) {
        Optional<DevicePass> pass = admitted.pass();
        return (pass.isPresent() ? pass.get().current() : session(admitted.cookie())).isPresent()
                && sites.named(name)
                        .map(Site::app)
                        .filter(app -> app.service()
                                        .id()
                                        .equals(admitted.site().app().service().id())
                                && (pass.isPresent()
                                        ? mayDial(view, admitted.device(), app)
                                        : WebAccess.admits(view, app, admitted.device())))
                        .isPresent();
    }

    /** The device of a request that was not admitted. Empty for a stranger. */
    Optional<IdentityId> caller(BrowserRequest request) {
        return request.isOfProgram(origin())
                ? device.map(DevicePass::device)
                : request.cookie(BrowserCookie.APP).flatMap(this::session).map(BrowserSession::device);
    }

    private Optional<BrowserSession> session(String cookie) {
        return sessions.ofApp(domain.host(name), cookie);
    }

    private Answer foreign(BrowserRequest request) {
        boolean hidden = request.sender().isEmpty() || request.sender().equals("null");
        return Answer.refusal(
                "403 Forbidden",
                hidden
                        ? "a page of another origin, whose Referrer-Policy hides its name, may not send requests to this web app:"
                                + " an administrator can allow its forms with 'expose --web-form-path'"
                        : "a page of " + request.sender()
                                + " may not send requests to " + origin()
                                + ". If that is a web app, an administrator can allow them with"
                                + " 'expose --web-origin'. No option opens the login or the portal at " + portal
                                + " to other origins",
                request.wantsPage());
    }

    /** A preflight has no cookie, so it cannot go to the app. The app's own response still says whether the page may read it. */
    private static Answer preflight(BrowserRequest request) {
        return new Answer(
                "200 OK",
                List.of(
                        "Access-Control-Allow-Origin: " + request.sender(),
                        "Access-Control-Allow-Credentials: true",
                        "Access-Control-Allow-Methods: " + request.head().value("access-control-request-method"),
                        "Access-Control-Allow-Headers: " + request.head().value("access-control-request-headers"),
                        "Access-Control-Max-Age: 60"),
                "text/plain",
                "");
    }

    private Answer toPortal(BrowserRequest request) {
        String nonce = request.cookie(BrowserCookie.NONCE)
                .filter(NONCE.asMatchPredicate())
                .orElseGet(Entrance::newNonce);
        String path = URLEncoder.encode(request.line().target(), StandardCharsets.ISO_8859_1);
        return Answer.redirect(portal + "/portal/apps/open?app=" + name + "&nonce=" + BrowserSessions.hash(nonce)
                        + "&path=" + (path.length() > MAX_PATH_LENGTH ? "%2F" : path))
                .with("Set-Cookie: " + BrowserCookie.NONCE.set(nonce, NONCE_LIFETIME, false));
    }

    private static String newNonce() {
        byte[] random = new byte[24];
        RANDOM.nextBytes(random);
        return Base64.getUrlEncoder().encodeToString(random);
    }

    private Answer own(BrowserRequest request, Optional<Site> site) {
        Answer unknown = Answer.refusal("404 Not Found", "the gateway has no such page", request.wantsPage());
        return switch (request.path().substring(OWN.length())) {
            case "login" ->
                login(
                        request,
                        site.filter(known -> !known.app().origins().isEmpty()
                                        || !known.app().options().formPaths().isEmpty())
                                .isPresent());
            case "logout" -> Answer.redirect(portal + "/portal/#/logout");
            case "jwks.json" ->
                site.flatMap(Site::assertions)
                        .map(own -> new Answer("200 OK", List.of(), "application/json", own.jwks()))
                        .orElse(unknown);
            default -> unknown;
        };
    }

    private Answer login(BrowserRequest request, boolean crossSite) {
        Optional<String> nonce = request.cookie(BrowserCookie.NONCE);
        if (nonce.isEmpty()) {
            return Answer.refusal(
                    "403 Forbidden",
                    "this login did not begin in this browser, or the browser refuses this web app's cookies",
                    request.wantsPage());
        }
        // After the origin, even a path that begins with two slashes stays here.
        Answer back = Answer.redirect(origin()
                + Optional.of(request.parameter("path"))
                        .filter(PATH.asMatchPredicate())
                        .orElse("/"));
        // Another tab may have replaced the nonce. The login then begins again, with that one.
        return sessions.redeem(request.parameter("ticket"), domain.host(name), nonce.get())
                .map(cookie ->
                        back.with("Set-Cookie: " + BrowserCookie.APP.set(cookie, BrowserSession.LIFETIME, crossSite)))
                .orElse(back);
    }
}
