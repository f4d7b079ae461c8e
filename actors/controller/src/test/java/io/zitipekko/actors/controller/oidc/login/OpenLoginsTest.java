package io.zitipekko.actors.controller.oidc.login;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.token.oidc.OidcClaims;
import io.zitipekko.actors.token.oidc.OidcClaimsBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class OpenLoginsTest {
    private final AtomicReference<Instant> now = new AtomicReference<>(Instant.parse("2030-01-01T00:00:00Z"));
    private final OpenLogins logins = new OpenLogins(now::get);

    private OpenLogin login(String key, String identity) {
        return new OpenLogin(
                new AuthorizationRequest(key, now.get(), "openziti", "r", "", "", "", List.of(), List.of()),
                OidcClaimsBuilder.builder()
                        .type(OidcClaims.Type.ACCESS)
                        .tokenId("")
                        .issuer("")
                        .identityId(new IdentityId(identity))
                        .apiSessionId(new ApiSessionId("s"))
                        .clientId("openziti")
                        .authTime(now.get())
                        .issuedAt(now.get())
                        .expiresAt(now.get())
                        .build(),
                false,
                Set.of(),
                null,
                null,
                "secret");
    }

    @Test
    void oneIdentityFillsItsOwnPlacesOnly() {
        logins.put(login("kept", "alice"));
        for (int i = 0; i < 3 * OpenLogins.MAX_OF_IDENTITY; i++) {
            logins.put(login("k" + i, "mallory"));
        }

        assertThat(logins.size()).isEqualTo(OpenLogins.MAX_OF_IDENTITY + 1);
        assertThat(logins.get("kept")).isPresent();
        assertThat(logins.get("k0")).isEmpty();
    }

    @Test
    void theOldestMakesRoomWhenAllPlacesAreTaken() {
        for (int i = 0; i <= OpenLogins.MAX_COUNT; i++) {
            logins.put(login("k" + i, "identity" + i));
        }

        assertThat(logins.size()).isEqualTo(OpenLogins.MAX_COUNT);
        assertThat(logins.get("k0")).isEmpty();
        assertThat(logins.get("k" + OpenLogins.MAX_COUNT)).isPresent();
    }

    @Test
    void devicesThatStartLoginsAgainAndAgainDoNotEndThoseOfOthers() {
        logins.put(login("waiting", "alice"));
        logins.put(login("first", "mallory"));
        logins.put(login("second", "mallory"));
        for (int i = 4; i <= OpenLogins.MAX_COUNT; i++) {
            logins.put(login("k" + i, "identity" + i));
        }

        logins.put(login("another", "bob"));

        assertThat(logins.size()).isEqualTo(OpenLogins.MAX_COUNT);
        assertThat(logins.get("waiting")).isPresent();
        assertThat(logins.get("first")).isEmpty();
        assertThat(logins.get("second")).isPresent();
    }

    @Test
    void whatWasNeverFinishedIsForgotten() {
        logins.put(login("old", "alice"));
        now.updateAndGet(time -> time.plus(Duration.ofDays(1)));

        assertThat(logins.get("old")).isEmpty();
        logins.put(login("new", "bob"));
        assertThat(logins.size()).isEqualTo(1);
    }

    @Test
    void aCodeIsTakenOnce() {
        String key = "k".repeat(AuthorizationRequest.KEY_LENGTH);
        OpenLogin login = login(key, "alice");
        logins.put(login);

        assertThat(logins.byCode(key + "wrong")).isEmpty();
        assertThat(logins.byCode(key)).isEmpty();
        assertThat(logins.byCode(key + "secret")).contains(login);
        assertThat(logins.take(login)).isTrue();
        assertThat(logins.take(login)).isFalse();
        assertThat(logins.byCode(key + "secret")).isEmpty();
    }
}
