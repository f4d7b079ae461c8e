package io.zitipekko.command.edge.login;

import io.zitipekko.command.edge.login.LoginFlags.Site;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.sdk.ZitiException;
import io.zitipekko.sdk.ZitiIdentityFile;
import io.zitipekko.sdk.enroll.Enrollment;
import io.zitipekko.sdk.enroll.NetworkUrl;
import io.zitipekko.sdk.http.HttpsCalls;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.transport.address.ControllerUrl;
import io.zitipekko.transport.identity.ControllerCheck;
import io.zitipekko.transport.identity.Fingerprint;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.identity.trust.UntrustedPeerException;
import java.io.Console;
import java.io.IOException;
import java.net.URI;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the controller of a login, and the CAs to trust. A network's URL leads to both, as it does for {@code up}. Only
 * CAs that nothing vouches for need the user's confirmation. Blocks.
 *
 * @param address as the user typed it
 * @param given the CAs that the user has chosen, as PEM
 * @param confirmed whether to trust the controller's CAs without asking
 */
record ControllerLookup(String address, Optional<String> given, boolean confirmed) {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    Site find() {
        if (isPinned()) {
            return discovered(NetworkUrl.parse(address));
        }
        URI base = ControllerUrl.base(address);
        if (given.isPresent()) {
            return site(base, given.get());
        }
        List<X509Certificate> found = ManagementClient.fetchAuthorities(base.toString());
        Site site = site(base, Pem.write(found));
        if (isUnderAnotherCa(site)) {
            return discovered(NetworkUrl.parse(base.toString()));
        }
        if (confirmed || areSaved(site.url(), found)) {
            return site;
        }
        // The system's roots may include the network's CA. The address then stays, because it may be a tunnel's.
        return ofPublicName(base).map(network -> site(base, network.caPem())).orElseGet(() -> {
            confirm(site.url(), found);
            return site;
        });
    }

    /** Where to try again after a login with the given CAs has failed, because the address is a public name. */
    Optional<Site> after(RuntimeException failure) {
        return given.isPresent() && !isPinned() && hasUnknownIssuer(failure)
                ? ofPublicName(ControllerUrl.base(address))
                : Optional.empty();
    }

    private boolean isPinned() {
        return address.contains("#ca=");
    }

    private Site discovered(NetworkUrl url) {
        ZitiIdentityFile network = Enrollment.controller(url.networkToken());
        return site(
                ControllerUrl.base(network.controllers().getFirst().toString()),
                given.orElseGet(() -> Objects.requireNonNull(network.ca()).substring("pem:".length())));
    }

    /** Empty if the system's roots lead to no network. The caller's own way then tells what is wrong. */
    private Optional<Site> ofPublicName(URI base) {
        try {
            return Optional.of(discovered(NetworkUrl.parse(base.toString())));
        } catch (ZitiException notPublic) {
            return Optional.empty();
        }
    }

    /** It requires the controller's SPIFFE id if any saved login of its network does. */
    private static Site site(URI base, String pem) {
        return new Site(
                base.toString(), SavedLogin.knowsControllerIdsUnder(pem) ? ControllerCheck.recordedIn(pem) : pem);
    }

    /** False for any other failure, which the login then reports. */
    private static boolean isUnderAnotherCa(Site site) {
        try {
            HttpsCalls.ofAdministrator(site.tls(), TIMEOUT, 0).handshakeAndWait(URI.create(site.url()));
            return false;
        } catch (IOException e) {
            return hasUnknownIssuer(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailure("interrupted", e);
        }
    }

    private static boolean hasUnknownIssuer(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(10)
                .anyMatch(cause -> cause instanceof UntrustedPeerException untrusted && untrusted.hasUnknownIssuer());
    }

    private static boolean areSaved(String url, List<X509Certificate> found) {
        return SavedLogin.find()
                .filter(saved -> saved.url().equals(url) && !saved.caPem().isBlank())
                .filter(saved -> Pem.certificates(saved.caPem()).containsAll(found))
                .isPresent();
    }

    private static void confirm(String url, List<X509Certificate> found) {
        Invocation.err().println(url + " presents these CA certificates:");
        found.forEach(
                c -> Invocation.err().println("  " + c.getSubjectX500Principal() + "  SHA-1 " + Fingerprint.of(c)));
        Console console = Invocation.console();
        if (console == null) {
            throw new CommandFailure("cannot confirm the CA certificates without a terminal: add --ca FILE or --yes");
        }
        String answer = console.readLine("trust them? [y/N] ");
        if (answer == null || !answer.strip().toLowerCase(Locale.ROOT).matches("y|yes")) {
            throw new CommandFailure("login aborted: CA certificates not trusted");
        }
    }
}
