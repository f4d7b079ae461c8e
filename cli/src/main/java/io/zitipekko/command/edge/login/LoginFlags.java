package io.zitipekko.command.edge.login;

import io.zitipekko.command.credentials.CredentialOptions;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.management.ManagementException;
import io.zitipekko.sdk.ZitiException;
import io.zitipekko.sdk.ZitiIdentityFile;
import io.zitipekko.sdk.auth.Credentials;
import io.zitipekko.sdk.auth.SessionToken;
import io.zitipekko.sdk.login.LoggedIn;
import io.zitipekko.sdk.login.Login;
import io.zitipekko.sdk.login.LoginOptions;
import io.zitipekko.sdk.login.SecondTokens;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.TerminalText;
import io.zitipekko.transport.address.ControllerUrl;
import io.zitipekko.transport.identity.ControllerCheck;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.text.SavedText;
import java.io.Console;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import javax.net.ssl.SSLContext;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of a login, for {@code login} and for commands that may log in just for themselves. */
public final class LoginFlags {
    static final String USUAL = "localhost:1280";
    private static final int MAX_PEM = 16 << 20;

    @Mixin
    CredentialOptions proof = new CredentialOptions();

    @Option(
            names = {"-f", "--file"},
            paramLabel = "FILE",
            description = "Log in with the certificate in this identity file.")
    Path identity = Path.of("");

    @Option(
            names = {"-c", "--client-cert"},
            paramLabel = "FILE",
            description = "Log in with this client certificate (PEM).")
    Path certificate = Path.of("");

    @Option(
            names = {"-k", "--client-key"},
            paramLabel = "FILE|URL",
            description = "Private key of the client certificate (PEM), or its pkcs11:// URL.")
    String key = "";

    @Option(
            names = {"-t", "--token"},
            description = "Use this existing session token instead of logging in.")
    String token = "";

    @Option(
            names = "--ca",
            paramLabel = "FILE",
            description =
                    "PEM file of CAs to trust (default: fetch them from the controller, and ask for confirmation unless the network's URL vouches for them).")
    Path ca = Path.of("");

    @Option(
            names = {"-y", "--yes"},
            description = "Trust the controller's CA bundle without asking.")
    boolean yes;

    /** A controller, and the CAs that its certificate must come from. */
    public record Site(String url, String caPem) {
        public SSLContext tls() {
            return KeyFiles.NONE.tls(caPem, ControllerCheck.of(caPem));
        }
    }

    /** @param about who is logged in and for how long, as the end of a sentence */
    public record Session(SavedLogin login, String about) {}

    /** Whether the user gave any credentials. */
    public boolean hasCredentials() {
        return !token.isEmpty() || !keys().isEmpty() || proof.hasToken() || !proof.user.isEmpty();
    }

    /** Whether the session is an existing one, which is not this command's to end. */
    public boolean hasSessionToken() {
        return !token.isEmpty();
    }

    private KeyFiles keys() {
        if (certificate.toString().isEmpty() != key.isEmpty()) {
            throw new CommandFailure("-c FILE and -k FILE must be used together");
        }
        return KeyFiles.of(identity, certificate, key);
    }

    /** Logs in, and saves nothing. A blank host means the usual one. */
    public Session logIn(String host) {
        Optional<ZitiIdentityFile> file = identityFile();
        List<URI> known =
                host.isBlank() ? file.map(ZitiIdentityFile::controllers).orElse(List.of()) : List.of();
        for (URI controller : known.subList(0, Math.max(0, known.size() - 1))) {
            try {
                return logIn(controller.toString(), file);
            } catch (CommandFailure | ManagementException e) {
                if (!isUnreachable(e)) {
                    throw e;
                }
                Invocation.err().println(TerminalText.line("warning: " + Cause.text(e)));
            }
        }
        return logIn(known.isEmpty() ? address(host, file) : known.getLast().toString(), file);
    }

    private Session logIn(String address, Optional<ZitiIdentityFile> file) {
        URI base = ControllerUrl.base(address);
        KeyFiles keys = keys();
        if (!hasCredentials()) {
            proof.user = userName();
        }
        try {
            ControllerLookup lookup = lookup(address, file);
            Site site = lookup.find();
            try {
                return logInAt(site, keys);
            } catch (ManagementException | CommandFailure e) {
                return logInAt(lookup.after(e).orElseThrow(() -> e), keys);
            }
        } catch (ManagementException | CommandFailure e) {
            throw base.getPort() < 0 && isUnreachable(e)
                    ? new CommandFailure(
                            Cause.text(e) + " No port was given, so 443 was tried; controllers usually listen on 1280",
                            e)
                    : e;
        }
    }

    private Session logInAt(Site site, KeyFiles keys) {
        String url = site.url();
        String trusted = site.caPem();
        if (!token.isEmpty()) {
            // Not checked here. If it is invalid, the next request fails.
            String given = new SessionToken(token.strip()).value();
            return new Session(new SavedLogin(url, given, trusted, null, null, null, keys), "");
        }
        Credentials credentials = proof.credentials(
                        !keys.isEmpty(), url, keys.tls(trusted, ControllerCheck.of(trusted)))
                .orElseGet(() -> new Credentials.Certificate(keys.load(trusted)));
        Session session = logIn(site, credentials);
        proof.accepted();
        return session;
    }

    /** The controller at {@code host}; if that is blank, the one of the identity file or of the saved login. */
    public Site site(String host) {
        Optional<ZitiIdentityFile> file = identityFile();
        String address = address(host, file);
        String url = ControllerUrl.base(address).toString();
        return SavedLogin.find()
                .filter(saved -> saved.url().equals(url) && ca.toString().isEmpty())
                .map(saved -> new Site(url, saved.caPem()))
                .orElseGet(() -> lookup(address, file).find());
    }

    private static boolean isUnreachable(Throwable failure) {
        for (Throwable cause = failure.getCause(); cause != null; cause = cause.getCause()) {
            if (cause instanceof IOException) {
                return true;
            }
        }
        return false;
    }

    private Optional<ZitiIdentityFile> identityFile() {
        if (identity.toString().isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(ZitiIdentityFile.read(identity));
        } catch (IOException e) {
            throw new CommandFailure("-f " + identity + " cannot be read: " + Explanation.of(e), e);
        }
    }

    private static String address(String host, Optional<ZitiIdentityFile> file) {
        return host.isBlank()
                ? file.map(known -> known.controllers().getFirst().toString())
                        .or(() -> SavedLogin.find().map(SavedLogin::url))
                        .orElse(USUAL)
                : host;
    }

    /** Logs in with this first factor, and saves nothing. */
    public Session logIn(Site site, Credentials credentials) {
        String url = site.url();
        String trusted = site.caPem();
        KeyFiles keys = keys();
        ControllerCheck check = ControllerCheck.of(trusted);
        SSLContext tls = keys.tls(trusted, check);
        // The session of a login by password or token is valid without a certificate.
        KeyFiles shown = credentials instanceof Credentials.Certificate ? keys : KeyFiles.NONE;
        LoginOptions options = proof.login(url, tls);
        SecondTokens seconds = new SecondTokens(options.tokens(), Clock.systemUTC());
        try {
            LoggedIn login = new Login(credentials, List.of(), options, seconds)
                    .at(ManagementClient.site(url, shown.tls(trusted, check)))
                    .toCompletableFuture()
                    .join();
            Optional<String> second = seconds.current().toCompletableFuture().join();
            return new Session(
                    SavedLogin.of(url, login, check.keptIn(trusted), second, shown),
                    " as " + login.identityName() + lasting(login));
        } catch (CompletionException e) {
            Throwable cause = ZitiException.unwrapped(e);
            if (cause.getCause() instanceof CommandFailure own) {
                // Our own dialog with the user or the provider failed, not the login at the controller.
                throw own;
            }
            throw new CommandFailure(
                    cause instanceof IOException
                            ? "cannot reach the controller at " + url + ": " + Explanation.of(cause)
                            : Explanation.of(cause),
                    cause);
        }
    }

    private static String lasting(LoggedIn login) {
        Duration life = login.lifetime();
        return login.renewal().isPresent() ? "" : " (expires after " + life.toMinutes() + " minutes of inactivity)";
    }

    private static String userName() {
        Console console = Invocation.console();
        String typed = console == null ? null : console.readLine("username: ");
        if (typed == null || typed.isBlank()) {
            throw new CommandFailure(
                    "no username given: add -u USER, or log in with -f IDENTITY.json, -e TOKEN.jwt or --browser");
        }
        return typed.strip();
    }

    private ControllerLookup lookup(String address, Optional<ZitiIdentityFile> file) {
        return new ControllerLookup(address, givenAuthorities(file), yes);
    }

    private Optional<String> givenAuthorities(Optional<ZitiIdentityFile> file) {
        if (!ca.toString().isEmpty()) {
            try {
                return Optional.of(SavedText.readAscii(ca, MAX_PEM));
            } catch (IOException e) {
                throw new CommandFailure("--ca " + ca + " cannot be read: " + Explanation.of(e), e);
            }
        }
        return file.map(ZitiIdentityFile::ca)
                .filter(text -> text.startsWith("pem:"))
                .map(text -> text.substring("pem:".length()));
    }
}
