package io.zitipekko.command.credentials;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.command.Passwords;
import io.zitipekko.command.TokenFile;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.sdk.ZitiIdentityFile;
import io.zitipekko.sdk.auth.Credentials;
import io.zitipekko.sdk.http.HttpsCalls;
import io.zitipekko.sdk.login.LoginKind;
import io.zitipekko.sdk.login.LoginOptions;
import io.zitipekko.sdk.login.OneTimeCodeRequest;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.Launcher;
import io.zitipekko.terminal.NetworkText;
import io.zitipekko.transport.address.ControllerUrl;
import io.zitipekko.transport.identity.LoginNonce;
import io.zitipekko.transport.identity.LoginNonce.Purpose;
import io.zitipekko.transport.identity.TrustAnchors;
import io.zitipekko.transport.retry.Backoff;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.thread.Background;
import io.zitipekko.transport.tls.SslContexts;
import io.zitipekko.transport.tls.SystemRoots;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.PublicKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The log-in options that several commands share. With a password or a certificate, the token of an identity provider is the second factor. Without
 * them, it is the first one.
 */
public final class CredentialOptions {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int MAX_ANSWER_SIZE = 4 << 20;

    @Option(
            names = {"-u", "--username"},
            description = "Username.")
    public String user = "";

    @Option(
            names = {"-p", "--password"},
            description = "Password (default: prompt, or read from standard input).")
    public @Nullable String password;

    @Option(
            names = {"-e", "--ext-jwt"},
            paramLabel = "FILE",
            description = "File with an external JWT from an identity provider.")
    Path tokenFile = Path.of("");

    @Option(names = "--browser", description = "Log in to an identity provider in a browser.")
    boolean browser;

    @Option(names = "--device", description = "Log in to an identity provider with a device code, on another device.")
    boolean device;

    @Option(
            names = "--signer",
            paramLabel = "NAME",
            description = "External JWT signer to use, if the network has several.")
    String signer = "";

    @Option(names = "--no-oidc", description = "Use a legacy API session, even if the controller supports OIDC.")
    boolean stored;

    /** Whether the identity file belongs to another process, which renews its certificate. */
    public boolean borrowed;

    /** Taken here, because a login may run on another thread than its command. */
    private final AccountChoice ofAdministrator = AccountChoice.ofAdministrator();

    /** Call this once the network has accepted the {@link #credentials}. */
    public void accepted() {
        if (browser) {
            ofAdministrator.settle();
        }
    }

    public Optional<Path> tokenFile() {
        return Optional.of(tokenFile).filter(file -> !file.toString().isEmpty());
    }

    /** Whether the options say how to get a token of an identity provider. */
    public boolean hasToken() {
        return !tokenFile.toString().isEmpty() || browser || device;
    }

    /**
     * The first factor according to the options. Empty when the user logs in by certificate, or gave neither user name nor token.
     *
     * @param url address of the controller
     * @param tls trusts the controller
     */
    public Optional<Credentials> credentials(boolean hasCertificate, String url, SSLContext tls) {
        if (!user.isEmpty()) {
            return Optional.of(new Credentials.Password(user, Passwords.given("-p", password, "password for " + user)));
        }
        return hasCertificate || !hasToken()
                ? Optional.empty()
                : Optional.of(new Credentials.ExternalToken(() -> CompletableFuture.supplyAsync(
                        () -> token(signer, url, tls, Purpose.ADMINISTER, Optional.empty()), Background.THREADS)));
    }

    /** Gets a token that enrolls this key: from the file, by browser, or by another device. */
    public String joinToken(String url, SSLContext tls, PublicKey key) {
        return token(signer, url, tls, Purpose.JOIN, Optional.of(key));
    }

    /** Options for the log-in. It asks the user for a second factor if the controller requires one. */
    public LoginOptions login(String url, SSLContext tls) {
        return LoginOptions.DEFAULTS
                .withKind(stored ? LoginKind.LEGACY : LoginKind.AUTOMATIC)
                .withCodes(request -> CompletableFuture.supplyAsync(() -> code(request), Background.THREADS))
                .withTokens(wanted -> CompletableFuture.supplyAsync(
                        () -> token(signer.isEmpty() ? wanted.id() : signer, url, tls, Purpose.TRIAL, Optional.empty()),
                        Background.THREADS));
    }

    private static String code(OneTimeCodeRequest request) {
        if (request.attempt() > 1) {
            Invocation.err().println("invalid TOTP code");
        } else {
            request.newAuthenticator().ifPresent(app -> Invocation.err().println(new AuthenticatorSetup(app).text()));
        }
        return Passwords.askCode("TOTP code");
    }

    private String token(String wanted, String url, SSLContext tls, Purpose purpose, Optional<PublicKey> key) {
        if (!tokenFile.toString().isEmpty()) {
            return TokenFile.read(tokenFile);
        }
        JsonNode signers = new ManagementClient(url, List.of(), tls).signers();
        if (!browser && !device && Invocation.console() == null) {
            throw new CommandFailure("the controller also requires a JWT from the external signer '"
                    + chosen(signers, wanted).path("name").asText()
                    + "', and there is no terminal: add -e FILE, --browser or --device");
        }
        // Without a terminal, the input may hold a TOTP code.
        BrowserLogin byBrowser = Invocation.console() == null ? new BrowserLogin() : BrowserLogin.alsoElsewhere();
        BooleanSupplier choose =
                purpose == Purpose.ADMINISTER ? ofAdministrator::demand : () -> purpose == Purpose.JOIN;
        return token(chosen(signers, wanted), url, tls, byBrowser, purpose, key, choose);
    }

    /**
     * Gets the token of a person from an SSO provider. They choose their account, because a new device keeps it for good.
     * May read standard input.
     *
     * @param signers the providers to choose from, as the client API shows their signers
     * @param tls will carry the token
     */
    public String ssoToken(JsonNode signers, String url, SSLContext tls, Purpose purpose, PublicKey key) {
        return ssoToken(signers, url, tls, purpose, key, () -> true);
    }

    /** @param choose whether the person chooses an account; asked once, as the browser opens */
    String ssoToken(
            JsonNode signers, String url, SSLContext tls, Purpose purpose, PublicKey key, BooleanSupplier choose) {
        return tokenFile()
                .map(TokenFile::read)
                .orElseGet(() -> token(
                        chosen(signers, signer),
                        url,
                        tls,
                        BrowserLogin.alsoElsewhere(),
                        purpose,
                        Optional.of(key),
                        choose));
    }

    private String token(
            JsonNode from,
            String url,
            SSLContext tls,
            BrowserLogin byBrowser,
            Purpose purpose,
            Optional<PublicKey> key,
            BooleanSupplier choose) {
        boolean sso = from.has("sso");
        if (sso && purpose == Purpose.ADMINISTER) {
            checkBindable(url, SslContexts.anchorsOf(tls));
        }
        if (device && !from.path("sso").path("deviceCodes").asBoolean(true)) {
            throw new CommandFailure(
                    "provider '" + NetworkText.of(from.path("name").asText()) + "' does not allow device codes:"
                            + " log in by browser, or ask an administrator for 'sso update --device-codes'");
        }
        ExternalProvider provider = relayed(from, url, tls);
        if (sso) {
            provider = provider.boundTo(
                    LoginNonce.of(purpose, SslContexts.anchorsOf(tls).certificates(), key));
        }
        if (device) {
            return DeviceLogin.token(provider);
        }
        return sso
                ? byBrowser.ssoToken(provider, from.path("sso"), choose.getAsBoolean())
                : byBrowser.token(provider, Map.of());
    }

    /** A router has a certificate of the same CAs, for any host name. It must not get an administrator's token. */
    void checkBindable(String url, TrustAnchors trusted) {
        if (device) {
            throw new CommandFailure(
                    "a login by device code is not bound to a network, so it makes nobody an administrator:"
                            + " use --browser");
        }
        if (trusted.isEmpty()) {
            throw new CommandFailure(
                    "an administrator's login is bound to the network's CAs, and none is known: add --ca FILE");
        }
        try {
            HttpsCalls.ofAdministrator(SslContexts.anonymousClientOfControllers(trusted), TIMEOUT, 0)
                    .handshakeAndWait(URI.create(url));
        } catch (IOException e) {
            throw new CommandFailure(
                    "an administrator's login needs a controller with a SPIFFE id: " + Explanation.of(e), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailure("interrupted", e);
        }
    }

    /** The controller redeems the code, because it has the client secret, and believes only the UserInfo that it has asked itself. */
    static ExternalProvider relayed(JsonNode signer, String url, SSLContext tls) {
        // Without a public name, the built-in provider has the controller's address, and so its certificate.
        boolean ofController = signer.path("externalAuthUrl").asText().equals(ControllerUrl.base(url) + "/accounts");
        ExternalProvider provider = ofController
                ? ExternalProvider.of(signer, new ProviderCalls(new HttpsCalls(tls, TIMEOUT, MAX_ANSWER_SIZE)))
                : provider(signer);
        boolean secret = signer.path("sso").path("hasClientSecret").asBoolean();
        if (!secret && !signer.path("sso").path("asksUserInfo").asBoolean()) {
            return provider;
        }
        Redemption relay = Redemption.at(
                        URI.create(ZitiIdentityFile.clientApi(ControllerUrl.base(url)) + "/sso/providers/"
                                + URLEncoder.encode(signer.path("id").asText(), StandardCharsets.UTF_8) + "/token"),
                        new ProviderCalls(new HttpsCalls(tls, TIMEOUT, MAX_ANSWER_SIZE)))
                .retried(
                        Backoff.Policy.doubling(Duration.ofSeconds(1), Duration.ofSeconds(4))
                                .with(Backoff.Jitter.SPREAD),
                        TIMEOUT);
        return provider.with(secret ? relay : relay.whileUnavailable(provider.redemption()));
    }

    /** The network's CAs do not sign the provider's certificate. The controller verifies it in the same way. */
    static ExternalProvider provider(JsonNode signer) {
        return ExternalProvider.of(
                signer,
                new ProviderCalls(new HttpsCalls(SystemRoots.tls(SystemRoots.trust()), TIMEOUT, MAX_ANSWER_SIZE)));
    }

    static JsonNode chosen(JsonNode signers, String wanted) {
        List<String> names = new ArrayList<>();
        for (JsonNode each : signers) {
            String name = each.path("name").asText();
            if (name.equals(wanted)
                    || each.path("id").asText().equals(wanted)
                    || wanted.isEmpty() && signers.size() == 1) {
                return each;
            }
            names.add(name);
        }
        throw new CommandFailure(
                names.isEmpty()
                        ? "the network has no enabled external JWT signer: an administrator can add one with 'edge"
                                + " create ext-jwt-signer', or enable one with 'edge update ext-jwt-signer NAME --enabled'"
                        : (wanted.isEmpty()
                                        ? "the network has several SSO providers or external JWT signers"
                                        : "unknown signer '" + wanted + "'")
                                + ": add --signer with one of "
                                + names.stream().map(Launcher::quoted).collect(Collectors.joining(", ")));
    }
}
