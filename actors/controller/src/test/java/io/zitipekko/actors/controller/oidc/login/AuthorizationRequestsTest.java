package io.zitipekko.actors.controller.oidc.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zitipekko.actors.controller.oidc.OidcException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AuthorizationRequestsTest {
    private static final String CLIENT = "192.0.2.1";
    private static final String REDIRECT = "http://localhost:8080/auth/callback";

    private final AtomicReference<Instant> now = new AtomicReference<>(Instant.parse("2030-01-01T00:00:00Z"));
    private final AuthorizationRequests requests = new AuthorizationRequests(now::get);

    private AuthorizationRequest begin(String state) {
        return requests.begin(
                "openziti", REDIRECT, state, "nonce", "challenge", List.of("openid"), List.of("all", "host.v1"));
    }

    @Test
    void anIdCarriesItsWholeRequest() {
        AuthorizationRequest begun = begin("stäte \u0000 &=");
        String id = requests.idOf(begun, CLIENT);

        assertThat(id).matches("[A-Za-z0-9_-]{60,219}");
        assertThat(requests.find(id)).contains(begun);
    }

    /** OpenZiti's C SDK 1.8.4 to 1.14.3 cuts each path after 255 characters. */
    @Test
    void theIdOfTheCSdkFitsIntoItsPathsAndNeedsNoMemory() {
        AuthorizationRequest begun = requests.begin(
                "openziti",
                "http://localhost:20314/auth/callback",
                "dF3kQ9_x-7".repeat(4),
                "",
                "E9Melhoa2OwvFrEMTJguCHaoeK1t8URWbuGJSstw-cM",
                List.of("openid", "offline_access"),
                List.of());
        String id = requests.idOf(begun, CLIENT);

        assertThat("/oidc/login/username?authRequestID=" + id).hasSizeLessThan(255);
        assertThat(requests.find(id)).contains(begun);
        fillWithLongRequests("192.0.2.1");
        assertThat(requests.find(id)).contains(begun);
    }

    @Test
    void theIdOfALongRequestIsShort() {
        for (int length : new int[] {0, 1, 3, 4, 5, 6, 7, 45, 100, 127, 128, 129, 1000, 4000}) {
            for (String letter : List.of("a", "_", ".")) {
                AuthorizationRequest begun = begin(letter.repeat(length));
                String id = requests.idOf(begun, CLIENT);

                assertThat(id).hasSizeLessThanOrEqualTo(AuthorizationRequests.MAX_ID_LENGTH);
                assertThat(requests.find(id)).contains(begun);
            }
        }
    }

    @Test
    void anAddressWithManyLongLoginsEndsOnlyItsOwn() {
        AuthorizationRequest begun = begin(".".repeat(1000));
        String id = requests.idOf(begun, CLIENT);
        String first = requests.idOf(begin(".".repeat(1000)), "192.0.2.2");

        fillWithLongRequests("192.0.2.2");

        assertThat(requests.find(id)).contains(begun);
        assertThat(requests.find(first)).isEmpty();
    }

    private void fillWithLongRequests(String address) {
        for (int i = 0; i < AuthorizationRequests.MAX_LONG_REQUESTS; i++) {
            requests.idOf(begin(".".repeat(300)), address);
        }
    }

    @Test
    void anIdOfAnotherProcessOrWithAnotherLetterIsUnknown() {
        String id = requests.idOf(begin("s"), CLIENT);

        assertThat(new AuthorizationRequests(now::get).find(id)).isEmpty();
        for (int i = 0; i < id.length(); i++) {
            char other = id.charAt(i) == 'x' ? 'y' : 'x';
            String changed = id.substring(0, i) + other + id.substring(i + 1);
            // The last letter has bits that say nothing.
            assertThat(requests.find(changed))
                    .as(changed)
                    .satisfiesAnyOf(
                            found -> assertThat(found).isEmpty(),
                            _ -> assertThat(changed.substring(0, id.length() - 1))
                                    .isEqualTo(id.substring(0, id.length() - 1)));
        }
    }

    /** A long request takes memory before anybody has given a factor. */
    @ParameterizedTest
    @CsvSource({"1, 1440", "1000, 10"})
    void aLoginTakesADayAtMostAndALongRequestTenMinutes(int length, int minutes) {
        String id = requests.idOf(begin(".".repeat(length)), CLIENT);

        now.updateAndGet(time -> time.plus(Duration.ofMinutes(minutes - 1)));
        assertThat(requests.find(id)).isPresent();
        now.updateAndGet(time -> time.plus(Duration.ofMinutes(1)));
        assertThat(requests.find(id)).isEmpty();
    }

    @Test
    void whatWouldMakeAnIdTooLongIsRefused() {
        AuthorizationRequest endless = begin("s".repeat(70_000));

        assertThatThrownBy(() -> requests.idOf(endless, CLIENT)).isInstanceOf(OidcException.class);
        assertThatThrownBy(() -> requests.idOf(begin("\u20ac".repeat(2000)), CLIENT))
                .isInstanceOf(OidcException.class);
    }
}
