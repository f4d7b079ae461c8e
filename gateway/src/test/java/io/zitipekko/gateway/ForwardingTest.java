package io.zitipekko.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.WebKey;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.type.people.TrustedNames;
import io.zitipekko.actors.model.type.web.WebApp;
import io.zitipekko.actors.model.type.web.WebOptions;
import io.zitipekko.actors.model.writer.InMemoryModel;
import io.zitipekko.transport.address.HostPort;
import io.zitipekko.transport.http.BadMessageException;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.pki.KeyPairs;
import java.net.InetAddress;
import java.text.ParseException;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ForwardingTest {
    private static final WebApp WIKI = new WebApp(
            Samples.service("wiki"), "wiki", false, new HostPort("10.0.0.5", 8080), "", List.of(), WebOptions.NONE);

    private final Forwarding forwarding = new Forwarding(WIKI, BrowserRequestTest.ORIGIN, Map.of());

    private String forwarded(String headers) throws BadMessageException {
        return forwarding
                .request(BrowserRequestTest.get(headers), InetAddress.getLoopbackAddress(), "jwt")
                .utf8String()
                .replace("\r\n", "|");
    }

    @Test
    void theAppGetsTheBrowsersHeadersAndOurs() throws BadMessageException {
        assertThat(forwarded("Origin: https://wiki.example.com|X_Own: a|Content-Length: 02"))
                .isEqualTo("GET / HTTP/1.1|Host: wiki.example.com|Origin: https://wiki.example.com|X_Own: a"
                        + "|X-Forwarded-For: 127.0.0.1|X-Forwarded-Host: wiki.example.com|X-Forwarded-Port: 443"
                        + "|X-Forwarded-Proto: https|Ziti-Assertion: jwt|Content-Length: 2||");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Forwarded",
                "X-Forwarded-For",
                "X_Forwarded_User",
                "X.Forwarded.Host",
                "x-real_ip",
                "ZITI-ASSERTION",
                "Ziti_Assertion",
                "Proxy",
                "Transfer_Encoding",
                "Content_Length"
            })
    void noSpellingOfAReservedHeaderPasses(String name) throws BadMessageException {
        assertThat(forwarded(name + ": forged")).doesNotContain("forged");
    }

    @Test
    void theAppGetsItsOwnCookiesAndNoneOfOurs() throws BadMessageException {
        assertThat(forwarded("Cookie: __Host-ziti-app=t; a=\"1\"; __host-ZITI-nonce=n; b"))
                .contains("|Cookie: a=\"1\"; b|");
        assertThat(forwarded("Cookie: __Host-ziti-app=t")).doesNotContain("Cookie");
    }

    @ParameterizedTest
    @CsvSource({
        "a=1; Domain=example.com; Path=/, a=1; Path=/",
        "a=1;dOmAiN = .example.com;domain=x, a=1",
        "domain=1; Path=/domain=x, domain=1; Path=/domain=x",
        "__Host-ziti-app=x; Secure,",
        "=__Host-ziti-app=x,"
    })
    void anAppSetsCookiesOnlyForItself(String cookie, String passed) {
        assertThat(forwarding.toBrowser("set-cookie", cookie)).isEqualTo(passed);
    }

    @ParameterizedTest
    @CsvSource({
        "http://10.0.0.5:8080/a?b#c, https://wiki.example.com/a?b#c",
        "http://WIKI.example.com/a, https://wiki.example.com/a",
        "http://wiki.example.com:443/a, https://wiki.example.com/a",
        "http://wiki.example.com:8080/a/, https://wiki.example.com/a/",
        "http://localhost:9000/callback, http://localhost:9000/callback",
        "http://10.0.0.5:8081/a, http://10.0.0.5:8081/a",
        "https://wiki.example.com:9443/a, https://wiki.example.com/a",
        "https://login.example.com/?to=http://10.0.0.5:8080, https://login.example.com/?to=http://10.0.0.5:8080",
        "http://wiki.example.com:80/a, https://wiki.example.com/a",
        "https://wiki.example.com:80/a, https://wiki.example.com/a",
        "//10.0.0.5:8080/a, https://wiki.example.com/a",
        "http://localhost:8080/a, http://localhost:8080/a",
        "/a, /a"
    })
    void aRedirectToTheAppItselfLeadsToItsPublicName(String location, String passed) {
        assertThat(forwarding.toBrowser("location", location)).isEqualTo(passed);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "refresh | 0; url=@/home?a=b",
                "refresh | 5;URL='@'",
                "refresh | 0, @/",
                "link | <@/a>; rel=next, <https://cdn.example/b?to=http://10.0.0.5:8080>, <@>",
                "hx-redirect | @/a",
                "access-control-allow-origin | @",
                "content-security-policy | form-action 'self' @; report-uri @/csp",
                "reporting-endpoints | main=\"@/reports\""
            })
    void eachHeaderThatSendsTheBrowserToTheAppItselfLeadsToItsPublicName(String name, String value) {
        assertThat(forwarding.toBrowser(name, value.replace("@", "http://10.0.0.5:8080")))
                .isEqualTo(value.replace("@", "https://wiki.example.com"));
    }

    @Test
    void aRefreshToAnotherSiteKeepsItsQuery() {
        String refresh = "0; url=https://login.example.com/?to=http://10.0.0.5:8080";

        assertThat(forwarding.toBrowser("refresh", refresh)).isEqualTo(refresh);
    }

    @Test
    void theAppLearnsAnUnusualPublicPort() throws BadMessageException {
        assertThat(new Forwarding(WIKI, "https://wiki.example.com:8443", Map.of())
                        .request(BrowserRequestTest.get("A: b"), InetAddress.getLoopbackAddress(), "jwt")
                        .utf8String())
                .contains("\r\nX-Forwarded-Port: 8443\r\n");
    }

    @Test
    void anAppWithItsOwnHostSeesOnlyThatNameAndBrowsersOnlyThePublicOne() throws BadMessageException {
        WebOptions options = new WebOptions("wiki.lan", "", true, List.of(), List.of());
        Forwarding own = new Forwarding(
                new WebApp(WIKI.service(), "wiki", false, WIKI.target(), "", List.of(), options),
                BrowserRequestTest.ORIGIN,
                Map.of());
        BrowserRequest request = BrowserRequestTest.get(
                "Origin: https://wiki.example.com|Destination: https://wiki.example.com/b|Referer: https://wiki.example.com.evil/");

        assertThat(own.request(request, InetAddress.getLoopbackAddress(), "jwt")
                        .utf8String()
                        .lines())
                .contains(
                        "Host: wiki.lan",
                        "Origin: http://wiki.lan",
                        "Destination: http://wiki.lan/b",
                        "Referer: https://wiki.example.com.evil/",
                        "X-Forwarded-Host: wiki.example.com");
        assertThat(own.toBrowser("location", "http://wiki.lan:8080/a")).isEqualTo("https://wiki.example.com/a");
        assertThat(own.toBrowser("location", "http://wiki.lan:9000/a")).isEqualTo("http://wiki.lan:9000/a");
        assertThat(own.toBrowser("location", "https://wiki.lan:443/a")).isEqualTo("https://wiki.example.com/a");
    }

    @Test
    void aFixedHeaderReplacesEachSpellingThatTheBrowserSends() throws BadMessageException {
        WebOptions options = new WebOptions("", "", true, List.of(), List.of("X-Api-Key"));
        Forwarding fixed = new Forwarding(
                new WebApp(WIKI.service(), "wiki", false, WIKI.target(), "", List.of(), options),
                BrowserRequestTest.ORIGIN,
                Map.of("x-api-key", "ours"));

        assertThat(fixed.request(
                                BrowserRequestTest.get("X-Api-Key: theirs|x_api_key: theirs|A: b"),
                                InetAddress.getLoopbackAddress(),
                                "jwt")
                        .utf8String()
                        .lines())
                .filteredOn(line -> line.matches("(?i)(x.api.key|a):.*"))
                .containsExactly("A: b", "X-Api-Key: ours");
    }

    @Test
    void loopbackHasSeveralNames() {
        WebApp local = new WebApp(
                Samples.service("wiki"),
                "wiki",
                false,
                new HostPort("127.0.0.1", 8080),
                "",
                List.of(),
                WebOptions.NONE);

        assertThat(new Forwarding(local, "https://wiki.example.com:8443", Map.of())
                        .toBrowser("location", "http://localhost:8080/a"))
                .isEqualTo("https://wiki.example.com:8443/a");
    }

    @Test
    void anAppNeitherClearsOthersCookiesNorOffersAnotherPort() {
        assertThat(forwarding.toBrowser("clear-site-data", "\"cache\",\"cookies\""))
                .isEqualTo("\"cache\"");
        assertThat(forwarding.toBrowser("clear-site-data", "\"*\"")).isEqualTo("\"cache\", \"storage\"");
        assertThat(forwarding.toBrowser("clear-site-data", "\"cookies\"")).isNull();
        assertThat(forwarding.toBrowser("alt-svc", "h3=\":443\"")).isNull();
        assertThat(forwarding.toBrowser("server", "app")).isEqualTo("app");
    }

    @Test
    void groupsAreAllThereOrAllLeftOut() throws ParseException {
        Assertions signer = new Assertions(
                new WebKey(
                        new ServiceId("wiki"),
                        Samples.META,
                        Pem.write(KeyPairs.p256().getPrivate())),
                "https://example.com",
                BrowserRequestTest.ORIGIN,
                true);
        Person many = Samples.person(
                "alice",
                IntStream.range(0, 400).mapToObj(i -> "group-number-" + i).toArray(String[]::new));

        String token = signer.sign(
                TrustedNames.of(InMemoryModel.create().view(), many.withDisplayName("A\r\nB: c")), Samples.THEN);

        assertThat(token).matches("[\\w.-]+");
        JWTClaimsSet claims = SignedJWT.parse(token).getJWTClaimsSet();
        assertThat(claims.getClaims()).containsEntry("groups_omitted", true).doesNotContainKey("groups");
        assertThat(claims.getExpirationTime().toInstant())
                .isBetween(Samples.THEN.plus(Assertions.REUSED).plusSeconds(120), Samples.THEN.plusSeconds(300));
    }
}
