package io.zitipekko.sdk.socket;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("sets a system property")
final class SharedLoginTest {
    @AfterEach
    void clear() {
        System.clearProperty("ziti.resume-timeout");
    }

    @Test
    void aSystemPropertyChangesTheResumeTimeout() {
        assertThat(SharedLogin.options().resumeTimeout()).hasSeconds(10);

        System.setProperty("ziti.resume-timeout", "2m");

        assertThat(SharedLogin.options().resumeTimeout()).hasMinutes(2);
    }
}
