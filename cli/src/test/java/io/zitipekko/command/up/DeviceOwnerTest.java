package io.zitipekko.command.up;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeviceOwnerTest {
    @ParameterizedTest
    @CsvSource({
        "alice, , 1000, alice",
        "alice, bob, 1001, alice",
        "root, alice, 1001, alice",
        "ziti-pekko-tunnel, alice, , alice",
        "root, , 1000, 1000",
        "root, , 4294967295, root",
        "ziti-pekko-tunnel, , , root"
    })
    void theOwnerIsThePersonBehindTheCommandAndNeverEverybody(
            String own, @Nullable String sudo, @Nullable String loginUid, String owner) {
        assertThat(DeviceOwner.of(own, Optional.ofNullable(sudo), Optional.ofNullable(loginUid)))
                .isEqualTo(owner);
    }
}
