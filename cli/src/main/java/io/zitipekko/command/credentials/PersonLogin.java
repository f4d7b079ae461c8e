package io.zitipekko.command.credentials;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.zitipekko.sdk.auth.SessionToken;
import io.zitipekko.sdk.http.HttpAnswer;
import io.zitipekko.sdk.json.JsonText;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.NetworkText;
import io.zitipekko.transport.address.HostPort;
import io.zitipekko.transport.identity.LoginNonce;
import io.zitipekko.transport.identity.LoginRefusal;
import io.zitipekko.transport.refusal.PlainText;
import io.zitipekko.transport.system.MachineName;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.tls.SslContexts;
import io.zitipekko.tunneler.protocol.Response;
import io.zitipekko.tunneler.service.NetworksFile;
import io.zitipekko.tunneler.service.SsoLogins;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The SSO login of a person's device, as a controller tells it. The device's certificate proves who asks, also after the
 * login has expired.
 *
 * @param file the identity file
 * @param controller the client API that has answered
 * @param signer the person's provider
 * @param obstacle why the device cannot log in, unless that is only the end of this login
 * @param clocksDiffer whether this machine's clock is far from the controller's. A new login then seems to end as early as this one
 */
public record PersonLogin(
        Path file,
        URI controller,
        DeviceCalls calls,
        String person,
        Instant expiresAt,
        Duration period,
        JsonNode signer,
        Optional<LoginRefusal> obstacle,
        boolean clocksDiffer)
        implements SsoLogins.Login {
    /** Where the client API tells it. */
    public static final String PATH = "/sso/login";

    private static final Duration USUAL_SKEW = Duration.ofMinutes(5);
    private static final Duration MAX_NOTICE = Duration.ofDays(1);

    /**
     * Asks the identity's controllers. Blocks. Empty if it needs no such login, or the network has deleted it.
     *
     * @throws IOException if the file is unusable, or no controller answers
     */
    public static Optional<PersonLogin> of(Path file) throws IOException {
        return state(file).login();
    }

    static LoginState state(Path file) throws IOException {
        DeviceCalls calls = DeviceCalls.of(file).orElse(null);
        return calls == null ? LoginState.UNKNOWN : calls.atAny(controller -> ask(file, calls, controller));
    }

    private static LoginState ask(Path file, DeviceCalls calls, URI controller) throws IOException {
        HttpAnswer answer = calls.send("GET", controller, PATH);
        JsonNode json = JsonText.orMissing(answer.body());
        if (answer.status() == 401 || answer.status() == 404) {
            return new LoginState(Optional.empty(), refusal(json.at("/error/cause")));
        }
        try {
            return new LoginState(
                    Optional.of(read(file, controller, calls, answer)), refusal(json.at("/data/refusal")));
        } catch (DateTimeException e) {
            throw new IOException(Explanation.of(e), e);
        }
    }

    /** Whether the answer names no refusal, and tells of this same login, or of none. */
    static boolean isUnchanged(Optional<PersonLogin> known, HttpAnswer answer) throws IOException {
        JsonNode json = JsonText.orMissing(answer.body());
        if (known.isEmpty()) {
            return (answer.status() == 401 || answer.status() == 404)
                    && refusal(json.at("/error/cause")).isEmpty();
        }
        PersonLogin login = known.get();
        return answer.status() == 200
                && refusal(json.at("/data/refusal")).isEmpty()
                && read(login.file, login.controller, login.calls, answer).equals(login);
    }

    private static Optional<LoginRefusal> refusal(JsonNode told) {
        return LoginRefusal.of(told.path("code").asText(), told.path("message").asText());
    }

    private static PersonLogin read(Path file, URI controller, DeviceCalls calls, HttpAnswer answer)
            throws IOException {
        JsonNode json = JsonText.orMissing(answer.body());
        if (answer.status() != 200) {
            throw new IOException("the controller refused the login: "
                    + NetworkText.of(PlainText.of(json.at("/error/message").asText("HTTP " + answer.status()))));
        }
        JsonNode login = json.path("data");
        return new PersonLogin(
                file,
                controller,
                calls,
                login.path("person").asText(),
                Instant.parse(login.path("expiresAt").asText()),
                Duration.ofSeconds(login.path("periodSeconds").asLong()),
                login.path("signer"),
                refusal(login.path("refusal")).filter(told -> told.reason() != LoginRefusal.Reason.LOGIN_EXPIRED),
                clocksDiffer(answer, Instant.now()));
    }

    static boolean clocksDiffer(HttpAnswer answer, Instant now) {
        try {
            return answer.header("Date")
                    .map(date -> Duration.between(
                            ZonedDateTime.parse(date, DateTimeFormatter.RFC_1123_DATE_TIME)
                                    .toInstant(),
                            now))
                    .filter(skew -> skew.abs().compareTo(USUAL_SKEW) > 0)
                    .isPresent();
        } catch (DateTimeException unreadable) {
            return false;
        }
    }

    /** The servers of the provider that a new login needs. */
    public List<HostPort> providerServers() {
        return Stream.of("openIdConfigurationUrl", "externalAuthUrl")
                .flatMap(field -> server(signer.path(field).asText()).stream())
                .distinct()
                .toList();
    }

    private static Optional<HostPort> server(String text) {
        try {
            URI url = new URI(text);
            int usualPort = "http".equalsIgnoreCase(url.getScheme()) ? 80 : 443;
            return Optional.ofNullable(url.getHost())
                    .flatMap(host -> HostPort.tryParse(
                            host.toLowerCase(Locale.ROOT) + ":" + (url.getPort() < 0 ? usualPort : url.getPort())));
        } catch (URISyntaxException _) {
            return Optional.empty();
        }
    }

    /** Logs in at the provider, and starts a new period. */
    public PersonLogin renewed(CredentialOptions how) throws IOException {
        NetworksFile.toName(file).ifPresent(network -> Invocation.err().println("logging in to network " + network));
        AccountChoice choice = AccountChoice.ofDevice(file);
        String token = how.ssoToken(
                JsonNodeFactory.instance.arrayNode().add(signer),
                controller.toString(),
                calls.tls(),
                LoginNonce.Purpose.RENEW,
                calls.key(),
                choice::demand);
        return renewedWith(token);
    }

    @Override
    public Response.LoginTicket ticket() {
        return LoginTickets.write(
                controller,
                signer,
                SslContexts.anchorsOf(calls.tls()),
                calls.key(),
                AccountChoice.ofDevice(file).demand());
    }

    @Override
    public PersonLogin renewedWith(String token) throws IOException {
        String path = PATH + "?host=" + URLEncoder.encode(MachineName.read(), StandardCharsets.UTF_8);
        PersonLogin renewed = read(
                file, controller, calls, calls.send("POST", controller, path, List.of(SessionToken.bearer(token))));
        AccountChoice.ofDevice(file).settle();
        // A running tunneler then asks again, and retries a login that has failed.
        Files.setLastModifiedTime(file, FileTime.from(Instant.now()));
        return renewed;
    }

    /** How long before the end the user is told. */
    public Duration notice() {
        return Collections.min(List.of(MAX_NOTICE, period.dividedBy(4)));
    }

    @Override
    public boolean isDue(Instant now) {
        return obstacle.isEmpty() && !now.isBefore(expiresAt.minus(notice()));
    }

    @Override
    public String describe(Instant now, String command) {
        if (obstacle.isPresent()) {
            return LoginState.advise(obstacle.get(), command, file);
        }
        return period(now, command)
                + (clocksDiffer
                        ? " But this machine's clock differs from the server's: correct the one that is wrong."
                        : "");
    }

    private String period(Instant now, String command) {
        String at = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm z", Locale.ROOT)
                .format(expiresAt.atZone(ZoneId.systemDefault()));
        String of = "login of " + NetworkText.of(person) + NetworksFile.in(file);
        if (!now.isBefore(expiresAt)) {
            return "The " + of + " expired at " + at + ": run '" + command + "' to log in again.";
        }
        return isDue(now)
                ? "The " + of + " expires soon, at " + at + ": run '" + command + "' now to stay connected."
                : "The " + of + " lasts until " + at + ". '" + command + "' renews it.";
    }
}
