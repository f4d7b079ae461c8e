package io.zitipekko.command.edge.login;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.nimbusds.jwt.JWTParser;
import io.soabase.recordbuilder.core.RecordBuilder;
import io.zitipekko.bodies.Retirement;
import io.zitipekko.bodies.json.Bodies;
import io.zitipekko.command.systemd.ServerUnit;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.management.ManagementException;
import io.zitipekko.pki.PkiFolder;
import io.zitipekko.sdk.ZitiException;
import io.zitipekko.sdk.auth.Credentials;
import io.zitipekko.sdk.auth.SessionToken;
import io.zitipekko.sdk.http.Failover;
import io.zitipekko.sdk.login.ControllerSite;
import io.zitipekko.sdk.login.LoggedIn;
import io.zitipekko.sdk.login.Login;
import io.zitipekko.sdk.login.LoginOptions;
import io.zitipekko.sdk.login.SecondTokens;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.transport.identity.ControllerCheck;
import io.zitipekko.transport.identity.InvalidIdentityException;
import io.zitipekko.transport.identity.Retirements;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.text.ProgramName;
import io.zitipekko.transport.text.SavedText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.text.ParseException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A login in one of the {@link LoginFiles}, which only its owner can read. Files of older releases have only the first three fields.
 *
 * @param url address of the controller, e.g. {@code https://localhost:1280}
 * @param token token of the session; a secret. Empty if each command logs in with the certificate
 * @param caPem authorities that sign the controller's certificate
 * @param provider the OpenID provider that issued the token; null for a legacy API session
 * @param refreshToken gets the next token from that provider; a secret
 * @param secondToken token of an identity provider, if the authentication policy requires one in each request; a secret
 * @param keyFiles files of the client certificate, if the session is valid only with one
 * @param others addresses of the network's other controllers, which also know the session; null in files of older releases
 * @param file where it is saved
 * @param readOnly whether commands refuse to change anything
 */
@RecordBuilder
public record SavedLogin(
        String url,
        String token,
        String caPem,
        @Nullable URI provider,
        @Nullable String refreshToken,
        @Nullable String secondToken,
        @Nullable KeyFiles keyFiles,
        @Nullable List<String> others,
        Path file,
        boolean readOnly) {
    /** The identity and key files that the saved logins use. */
    public static List<Path> keyPaths() {
        List<Path> paths = new ArrayList<>();
        for (String name : Files.isReadable(Invocation.logins()) ? LoginFiles.names() : List.<String>of()) {
            try {
                Stream.ofNullable(load(name).keyFiles())
                        .flatMap(files -> Stream.of(files.identity(), files.key()))
                        .filter(file -> !file.isEmpty())
                        .forEach(file -> paths.add(Path.of(file)));
            } catch (CommandFailure e) {
                LOG.warn("{}", e.getMessage());
            }
        }
        return paths;
    }

    private static final Logger LOG = LoggerFactory.getLogger(SavedLogin.class);
    private static final Duration LEARN_EVERY = Duration.ofSeconds(5);
    private static final int MAX_FILE_SIZE = 16 << 20;
    /** Shortest remaining time of a token at the start of a command, so that it does not expire before the command ends. */
    private static final Duration MIN_REMAINING = Duration.ofSeconds(60);

    public SavedLogin(
            String url,
            String token,
            String caPem,
            @Nullable URI provider,
            @Nullable String refreshToken,
            @Nullable String secondToken,
            @Nullable KeyFiles keyFiles) {
        this(
                url,
                token,
                caPem,
                provider,
                refreshToken,
                secondToken,
                keyFiles,
                null,
                LoginFiles.of(LoginFiles.selected()),
                false);
    }

    static SavedLogin of(String url, LoggedIn login, String caPem, Optional<String> secondToken, KeyFiles keyFiles) {
        return new SavedLogin(
                url,
                login.token().value(),
                caPem,
                login.renewal().map(LoggedIn.Renewal::provider).orElse(null),
                login.renewal().map(LoggedIn.Renewal::token).orElse(null),
                secondToken.orElse(null),
                keyFiles);
    }

    /** A login that never expires, because each command opens its own session with this identity file. */
    public static SavedLogin lasting(String url, Path identity, String caPem) {
        return new SavedLogin(url, "", caPem, null, null, null, KeyFiles.of(identity, Path.of(""), ""));
    }

    /**
     * Saves this {@link #lasting} login.
     *
     * @param always whether it also replaces a login that the user has chosen
     * @return whether commands use it now
     */
    public boolean offer(boolean always) {
        if (!always && Files.exists(file)) {
            SavedLogin saved = read(file);
            if (saved.equals(this)) {
                return true;
            }
            boolean outdated = saved.token.isEmpty()
                    && saved.keyFiles != null
                    && (saved.keyFiles.equals(keyFiles) || Files.notExists(Path.of(saved.keyFiles.identity())));
            if (!outdated) {
                return false;
            }
        }
        save();
        return true;
    }

    /** The address of the login that saving this one would replace, if that is for another network. */
    Optional<String> otherNetworkInItsFile() {
        return ifReadable(file, saved -> !saved.sharesCaWith(caPem)).map(SavedLogin::url);
    }

    /** Logging in is how the user replaces a broken file, so that counts as none, like a missing one. */
    private static Optional<SavedLogin> ifReadable(Path file, Predicate<SavedLogin> wanted) {
        try {
            return Optional.of(file).filter(Files::exists).map(SavedLogin::read).filter(wanted);
        } catch (CommandFailure | InvalidIdentityException e) {
            LOG.debug("skipped the login in {}: {}", file, Cause.text(e));
            return Optional.empty();
        }
    }

    private boolean sharesCaWith(String otherPem) {
        return !Collections.disjoint(Pem.certificates(caPem), Pem.certificates(otherPem));
    }

    private SavedLogin withNewSession(KeyFiles keys) {
        if (Files.notExists(Path.of(keys.identity()))) {
            throw new CommandFailure("the saved login for " + url + " needs " + keys.identity()
                    + ", which no longer exists: start 'server' again, or run '" + ProgramName.typed()
                    + " edge login HOST:PORT -u USER'");
        }
        LoginOptions options = LoginOptions.DEFAULTS;
        Login login = new Login(
                new Credentials.Certificate(keys.load(caPem)),
                List.of(),
                options,
                new SecondTokens(options.tokens(), Clock.systemUTC()));
        try {
            return of(url, login.at(site(tls())).toCompletableFuture().join(), caPem, Optional.empty(), keys)
                    .in(file);
        } catch (CompletionException e) {
            Throwable cause = ZitiException.unwrapped(e);
            throw new CommandFailure(
                    cause instanceof IOException
                            ? "cannot reach the controller at " + url + ": "
                                    + Explanation.of(cause).replaceFirst("[^?]$", "$0.") + " Is the server running?"
                            : "cannot log in with " + keys.identity() + ": " + Explanation.of(cause),
                    e);
        }
    }

    /** The login that the running command uses, if it exists. */
    static Optional<SavedLogin> find() {
        String name = LoginFiles.selected();
        return Files.exists(LoginFiles.of(name)) ? Optional.of(load(name)) : Optional.empty();
    }

    /** Whether the user has logged in, or has named a login. Otherwise some commands use the identity of {@code up}. */
    public static boolean isChosen() {
        return SessionOptions.current().identity().isPresent()
                || Files.exists(LoginFiles.of(LoginFiles.selected()))
                || ServiceLogin.file().isPresent();
    }

    /** Whether root's commands use another login than that of {@code server --service}. */
    public static boolean hidesService() {
        return find().filter(saved -> saved.keyFiles == null
                        || !ServiceLogin.file().equals(Optional.of(Path.of(saved.keyFiles.identity()))))
                .isPresent();
    }

    /** The login that the running command uses. */
    public static SavedLogin load() {
        return load(LoginFiles.selected());
    }

    static SavedLogin load(String name) {
        Path file = LoginFiles.of(name);
        if (!Files.exists(file)) {
            Optional<Path> ofService = ServiceLogin.file().filter(_ -> name.equals(LoginFiles.DEFAULT));
            if (ofService.isPresent()) {
                return ServiceLogin.of(ofService.get());
            }
            throw new CommandFailure("not logged in as an administrator: run this "
                    + (ServerUnit.home().isPresent() ? "with sudo" : "on the server") + ", or run '"
                    + ProgramName.typed() + " edge login HOST:PORT -u USER"
                    + (name.equals(LoginFiles.DEFAULT) ? "" : " -i " + name) + "' first");
        }
        return read(file);
    }

    private static SavedLogin read(Path file) {
        try {
            return LoginJson.read(file, SavedText.read(file, MAX_FILE_SIZE));
        } catch (IOException e) {
            throw new CommandFailure("the saved login in " + file + " cannot be read: log in again", e);
        }
    }

    /** Ends the session at the controller. */
    public void endSession() {
        if (token.isEmpty()) {
            return;
        }
        SSLContext tls = tls();
        client(tls).endSession();
        if (provider != null && refreshToken != null) {
            // The client may have gone on at another controller.
            SavedLogin there = isLast() ? read(file) : this;
            Login.ended(there.site(tls), there.renewal()).toCompletableFuture().join();
        }
    }

    /** Ends the session and deletes the file. Also deletes it when the controller cannot be reached. */
    void end() {
        try {
            endSession();
        } finally {
            try {
                Files.deleteIfExists(file);
            } catch (IOException e) {
                Invocation.err().println(file + " cannot be deleted: " + Explanation.of(e));
            }
        }
    }

    /** A client for the requests of one command. First renews an access token that expires soon. */
    public ManagementClient client() {
        SavedLogin current = current();
        ManagementClient client = current.client(current.tls());
        if (!token.isEmpty()) {
            SessionOptions.afterwards(() -> current.learnOthers(client));
        }
        return client;
    }

    /** Saves the controllers that the network has now. Of a script's many commands, one every few seconds asks. */
    private void learnOthers(ManagementClient client) {
        try {
            Instant now = Instant.now();
            if (!isLast()
                    || Duration.between(Files.getLastModifiedTime(file).toInstant(), now)
                                    .abs()
                                    .compareTo(LEARN_EVERY)
                            < 0) {
                return;
            }
            Files.setLastModifiedTime(file, FileTime.from(now));
            learnRetirements(client);
            List<String> present = client.controllers();
            SavedLogin saved = read(file);
            if (!saved.controllers().containsAll(present)) {
                saved.with(present.stream()
                                .filter(other -> !other.equals(saved.url))
                                .toList())
                        .save();
            }
        } catch (IOException | ManagementException | CommandFailure e) {
            LOG.debug("cannot update the list of controllers: {}", Cause.text(e));
        }
    }

    /** This log-in, with a new access token if this one expires soon. */
    SavedLogin current() {
        if (token.isEmpty() && keyFiles != null) {
            return withNewSession(keyFiles);
        }
        if (!needsRenewal()) {
            return this;
        }
        // Another command may have renewed this log-in. The controller then soon refuses the old refresh token.
        SavedLogin saved = Files.exists(file) ? read(file) : this;
        SavedLogin newest = saved.controllers().contains(url) && saved.session().equals(session()) ? saved : this;
        return newest.needsRenewal() ? newest.renewed(newest.tls()) : newest;
    }

    /** Id of the API session, which renewed tokens keep; empty for a legacy API session. */
    private Optional<String> session() {
        try {
            return Optional.ofNullable(JWTParser.parse(token).getJWTClaimsSet().getStringClaim("z_asid"));
        } catch (ParseException notJwt) {
            return Optional.empty();
        }
    }

    /** Whether the token has expired or expires soon, and {@link #client} can get another one. */
    public boolean needsRenewal() {
        return provider != null
                && refreshToken != null
                && SessionToken.end(token)
                        .filter(end -> end.isBefore(Instant.now().plus(MIN_REMAINING)))
                        .isPresent();
    }

    private SSLContext tls() {
        return (keyFiles == null ? KeyFiles.NONE : keyFiles)
                .tls(caPem, ControllerCheck.of(caPem, this::recordControllerIds));
    }

    /** Lets later commands require the SPIFFE id that a controller has just shown. */
    private void recordControllerIds() {
        try {
            if (isLast()) {
                SavedLogin saved = read(file);
                if (saved.caPem.equals(caPem)) {
                    saved.withControllerIds().save();
                }
            }
        } catch (CommandFailure | UncheckedIOException e) {
            LOG.debug("cannot record that the controllers have SPIFFE ids: {}", Explanation.of(e));
        }
    }

    private SavedLoginBuilder copy() {
        return SavedLoginBuilder.builder(this);
    }

    private SavedLogin withControllerIds() {
        return copy().caPem(ControllerCheck.recordedIn(caPem)).build();
    }

    /** Whether a saved login that trusts one of these CAs requires the SPIFFE id of controllers. */
    static boolean knowsControllerIdsUnder(String caPem) {
        return LoginFiles.names().stream()
                .flatMap(name -> ifReadable(
                        LoginFiles.of(name),
                        saved -> ControllerCheck.isRecordedIn(saved.caPem) && saved.sharesCaWith(caPem))
                        .stream())
                .findAny()
                .isPresent();
    }

    /**
     * A token for other programs. The session of a login by certificate works only with that certificate, so this opens another one. It is a legacy
     * session of the management API, which no router learns of.
     */
    SessionToken tokenForOthers() {
        if (keyFiles == null || keyFiles.isEmpty()) {
            SavedLogin current = current();
            // A script should fail here, with the reason, if the session has ended.
            current.client(current.tls()).get("current-api-session");
            return new SessionToken(current.token);
        }
        JsonNode session = client(tls(), secondHeader().toList())
                .withoutEffect()
                .create("authenticate?method=cert", JsonNodeFactory.instance.objectNode());
        if (!session.path("authQueries").isEmpty()) {
            throw new CommandFailure(
                    "this login's token works only with its certificate, and a new one would need a second"
                            + " factor: use '" + ProgramName.typed() + " api', or an identity without MFA");
        }
        return new SessionToken(session.path("token").asText());
    }

    /** The headers of each request with this token. */
    List<Map.Entry<String, String>> headers(SessionToken session) {
        return Stream.concat(Stream.of(session.header()), secondHeader()).toList();
    }

    private Stream<Map.Entry<String, String>> secondHeader() {
        return Stream.ofNullable(secondToken).map(SessionToken::bearer);
    }

    private ManagementClient client(SSLContext tls) {
        return client(tls, headers(new SessionToken(token)));
    }

    private ManagementClient client(SSLContext tls, List<Map.Entry<String, String>> credentials) {
        return new ManagementClient(
                controllers(),
                credentials,
                tls,
                this::goOnAt,
                SessionOptions.current().requests().withReadOnly(readOnly));
    }

    /** The controllers that know this session. Commands use the first one that answers. */
    private List<String> controllers() {
        return Stream.concat(Stream.of(url), Stream.ofNullable(others).flatMap(List::stream))
                .distinct()
                .toList();
    }

    /** This log-in with the addresses of the network's other controllers, if the user may read them. */
    SavedLogin withOthers() {
        try {
            ManagementClient client = client(tls());
            learnRetirements(client);
            List<String> known = client.controllers();
            return with(known.stream().filter(other -> !other.equals(url)).toList());
        } catch (ManagementException e) {
            LOG.debug("cannot list the other controllers: {}", e.getMessage());
            return this;
        }
    }

    private SavedLogin with(@Nullable List<String> others) {
        return copy().others(others).build();
    }

    private SavedLogin in(Path other) {
        return copy().file(other).build();
    }

    SavedLogin asReadOnly() {
        return copy().readOnly(true).build();
    }

    /** This log-in with another controller as the preferred one. */
    private SavedLogin at(String other) {
        URI there = provider == null || other.equals(url)
                ? provider
                : URI.create(other + provider.getPath().replaceFirst("^.*/", "/"));
        return copy().url(other)
                .provider(there)
                .others(controllers().stream()
                        .filter(each -> !each.equals(other))
                        .toList())
                .build();
    }

    /** Later commands begin at this controller, too. Otherwise each of them would wait for the one that does not answer. */
    private void goOnAt(String other) {
        boolean last = isLast();
        if (last && read(file).url().equals(other)) {
            // Another client of the same command was first.
            return;
        }
        Invocation.err().println(url + " is unavailable or stale: failing over to " + other);
        if (last) {
            at(other).save();
        }
    }

    /** Tries the next controller only if one cannot be reached, because another answer is final. */
    private SavedLogin renewed(SSLContext tls) {
        SavedLogin now = new Failover<>(controllers())
                .atAny(
                        controller -> at(controller).renewedThere(tls),
                        failure -> failure.getCause() instanceof CompletionException call
                                && ZitiException.unwrapped(call) instanceof IOException);
        if (isLast()) {
            now.save();
        }
        return now;
    }

    private SavedLogin renewedThere(SSLContext tls) {
        try {
            LoggedIn next =
                    Login.renewed(site(tls), renewal()).toCompletableFuture().join();
            return copy().token(next.token().value())
                    .provider(next.renewal().map(LoggedIn.Renewal::provider).orElse(null))
                    .refreshToken(next.renewal().map(LoggedIn.Renewal::token).orElse(null))
                    .build();
        } catch (CompletionException e) {
            Throwable cause = ZitiException.unwrapped(e);
            if (cause instanceof IOException) {
                throw new CommandFailure("cannot reach the controller at " + url + ": " + Explanation.of(cause), e);
            }
            throw new CommandFailure(
                    "the session has expired or was revoked: run '" + ProgramName.typed() + " edge login' again ("
                            + Explanation.of(cause) + ")",
                    e);
        }
    }

    /** Whether the user has not logged in or out since this log-in was read. */
    private boolean isLast() {
        if (!Files.exists(file)) {
            return false;
        }
        SavedLogin saved = read(file);
        return refreshToken == null ? saved.token().equals(token) : refreshToken.equals(saved.refreshToken());
    }

    private ControllerSite site(SSLContext tls) {
        return ManagementClient.site(url, tls);
    }

    private LoggedIn.Renewal renewal() {
        return new LoggedIn.Renewal(
                ManagementClient.api(url),
                Objects.requireNonNull(provider, "provider"),
                Objects.requireNonNull(refreshToken, "refreshToken"));
    }

    void save() {
        PkiFolder.write(file, LoginJson.of(this), "rw-------");
    }

    /** Saves the network's retired keys, so that later commands refuse a server that has one. */
    public void learnRetirements(ManagementClient client) {
        try {
            String list = Bodies.read(client.getIfPresent("retirements"), Retirement.Signed.class)
                    .list();
            if (!list.isEmpty()) {
                LoginFiles.retirements(file).learn(Retirements.parse(list));
            }
        } catch (ManagementException | IllegalArgumentException e) {
            LOG.debug("cannot update the retired keys: {}", Cause.text(e));
        }
    }

    @Override
    public String toString() {
        return "SavedLogin[" + url + ", token ***]";
    }
}
