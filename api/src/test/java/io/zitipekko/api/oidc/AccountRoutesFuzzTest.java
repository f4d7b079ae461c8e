package io.zitipekko.api.oidc;

import static io.zitipekko.api.oidc.SsoNetwork.refusal;
import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.api.http.Json;
import io.zitipekko.api.oidc.LoginClient.Answer;
import io.zitipekko.transport.seeded.SeededRuns;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A stranger's request to the built-in provider gets a page or a refusal, and never an unhandled error. */
final class AccountRoutesFuzzTest {
    private static final List<String> ROUTES = List.of("authorize", "setup", "password", "totp", "logout", "done");
    private static final List<String> NAMES =
            List.of(("id token username password code new repeated secret firstCode response_type response_mode"
                            + " client_id redirect_uri scope state nonce code_challenge code_challenge_method prompt max_age login_hint request"
                            + " request_uri ui_locales claims_locales claims display acr_values id_token_hint resource authorization_details"
                            + " include_granted_scopes dpop_jkt trust_chain purpose")
                    .split(" ", -1));
    private static final List<String> VALUES = List.of(
            "",
            " ",
            "-",
            "--",
            "-1",
            "0",
            "9".repeat(30),
            "null",
            "{}",
            "[]",
            "[null]",
            "{\"id_token\":{\"a\":7}}",
            "a.b.c",
            "..",
            "e30.e30.",
            "%",
            "%zz",
            "\0",
            "\n",
            "ü",
            "🙂",
            "none login",
            "x".repeat(3000),
            "http://[",
            "//",
            "ziti1.",
            "A".repeat(32),
            "alice");

    static LongStream seeds() {
        return SeededRuns.seeds(1);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void noRequestFails(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        try (SsoNetwork network = new SsoNetwork()) {
            network.add(Json.object().put("name", "team").put("preset", "built-in"));
            AccountHolder alice = new AccountHolder(network, "alice").setUp();
            String link = alice.link(Json.object().put("name", "bob"));
            for (int round = 0; round < 600; round++) {
                // Each name meets each value in a request that is otherwise right, after enough rounds.
                String request = alice.query(oneOf(NAMES, random), oneOf(VALUES, random));
                String noise = oneOf(NAMES, random) + "=" + encoded(oneOf(VALUES, random));
                String route = round % 2 == 0 ? "authorize" : oneOf(ROUTES, random);
                String form = noise + "&id=" + encoded(route.equals("setup") ? link : request)
                        + (random.nextInt(9) == 0 ? "&%z" : "");
                Answer answer = random.nextInt(3) == 0
                        ? alice.browser.get("/accounts/" + route + "?" + noise + "&token=" + link + "&" + request)
                        : network.nobody.call(
                                "POST",
                                "/accounts/" + route,
                                form,
                                "content-type",
                                "application/x-www-form-urlencoded",
                                "cookie",
                                "__Host-ziti-account=" + encoded(oneOf(VALUES, random)));
                // The limit on guesses must not hide the code behind it.
                network.world.ahead = network.world.ahead.plusSeconds(2);

                assertThat(answer.status())
                        .as("%s with %s and %s", route, form, request)
                        .isLessThan(500);
            }
        }
    }

    @Test
    void aLocaleThatTheLibraryCannotParseIsRefused() {
        try (SsoNetwork network = new SsoNetwork()) {
            network.add(Json.object().put("name", "team").put("preset", "built-in"));

            assertThat(refusal(new AccountHolder(network, "alice").logIn("", "", "", "ui_locales", "-")))
                    .startsWith("400")
                    .contains("malformed");
        }
    }

    private static String oneOf(List<String> all, SplittableRandom random) {
        return all.get(random.nextInt(all.size()));
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
