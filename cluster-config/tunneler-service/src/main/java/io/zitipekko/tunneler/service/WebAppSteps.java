package io.zitipekko.tunneler.service;

import io.zitipekko.actors.tunneler.allow.AllowList;
import io.zitipekko.actors.tunneler.allow.WebUser;
import io.zitipekko.actors.tunneler.dial.DialTable;
import io.zitipekko.actors.tunneler.dial.DialedService;
import io.zitipekko.sdk.TunnelerView;
import io.zitipekko.sdk.ZitiException;
import io.zitipekko.terminal.Foreground;
import io.zitipekko.terminal.Launcher;
import io.zitipekko.terminal.NetworkText;
import io.zitipekko.transport.address.HostPort;
import io.zitipekko.tunneler.diagnosis.Steps;
import java.util.Locale;
import java.util.Optional;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/**
 * The steps of {@code explain} for a web app's URL. Such an app has two entries in the tunneler's table: its service, and a <i>gateway
 * entry</i>, which is named after the URL and leads its host name to the gateway. Blocks.
 */
record WebAppSteps(Tunneler tunneler, LoginProblems problems, ServiceSteps services) {
    private static final int HTTPS_PORT = 443;
    /** An empty address means the service's first one. */
    private static final String FIRST_ADDRESS = "";

    /** The web app that this name means. Empty if it is no app's URL, or if an ordinary service has exactly this name. */
    Optional<DialedService> find(String name) {
        Optional<DialedService> named = table().named(name);
        return table().services().stream()
                .filter(app -> app.service()
                        .webUrl()
                        .filter(url -> named.isPresent() ? isEntryOf(app, named.get()) : isSameSite(url, name))
                        .isPresent())
                .findFirst();
    }

    private static boolean isEntryOf(DialedService app, DialedService entry) {
        return entry.identity().key().equals(app.identity().key())
                && entry.service()
                        .behindGateway()
                        .equals(Optional.of(app.service().name()));
    }

    /** People type a URL with or without its scheme, its default port and its path, and in either case. */
    static boolean isSameSite(String url, String typed) {
        return authority(url).equals(authority(typed));
    }

    /** The host and port of a URL or an address, without the default port of HTTPS. */
    static String authority(String url) {
        return url.toLowerCase(Locale.ROOT)
                .replaceFirst("(?s)^(?:https?://)?([^/?#]*).*", "$1")
                .replaceFirst(":" + HTTPS_PORT + "$", "");
    }

    Steps explain(DialedService app) {
        String url = app.service().webUrl().orElseThrow();
        Optional<DialedService> entry = gatewayEntry(app, url);
        HostPort gateway = HostPort.parse(authority(url), HTTPS_PORT);
        if (entry.isEmpty()) {
            return Steps.none(app.identity().catalog(), url)
                    .failed(
                            "address",
                            "this machine's limits leave out " + gateway.host() + ", so only browsers can open it",
                            "If you want that, restart the tunneler with --allow-name "
                                    + Launcher.quoted(gateway.host()) + "." + MachineSteps.WIDENS);
        }
        Steps steps = services.machine().check(entry.get(), FIRST_ADDRESS);
        if (entry.get().intercept().isEmpty()) {
            // No address leads to the gateway, and the steps say why.
            return steps;
        }
        Optional<String> refusal = gatewayRefusal(app, gateway);
        if (refusal.isPresent()) {
            return steps.failed("gateway", NetworkText.of(refusal.get()), "An administrator's 'status' may tell more.");
        }
        String onlyFor = tunneler.engine()
                .allowed()
                .onlyWebUser()
                .map(user -> ". That holds only for the programs of " + WebUser.withRoot(user) + ": see "
                        + AllowList.WEB_USER)
                .orElse("");
        steps.ok("gateway", "it takes this device's connections, and dials '" + app.name() + "'" + onlyFor);
        return steps.followedBy(services.trial(app, FIRST_ADDRESS).explainBehindGateway());
    }

    /** Empty if this machine's limits leave the app's host name out. */
    private Optional<DialedService> gatewayEntry(DialedService app, String url) {
        Optional<String> network = table().owners().toName(app.identity().key());
        return table().named(network.map(name -> url + "@" + name).orElse(url));
    }

    /** Opens a connection to the gateway, and closes it at once. */
    private Optional<String> gatewayRefusal(DialedService app, HostPort gateway) {
        return Foreground.await(TunnelerView.of(problems.requireConnected(app.identity()))
                .toGateway(app.service().name(), gateway)
                .thenAccept(open -> Source.<ByteString>empty().via(open).runWith(Sink.ignore(), tunneler.system()))
                .handle((_, failure) -> Optional.ofNullable(failure).map(ZitiException::reasonOf)));
    }

    private DialTable table() {
        return tunneler.table();
    }
}
