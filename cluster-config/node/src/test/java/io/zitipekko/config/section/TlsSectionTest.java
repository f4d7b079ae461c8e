package io.zitipekko.config.section;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zitipekko.config.ConfigException;
import io.zitipekko.transport.tls.engine.NativeTls;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated
class TlsSectionTest {
    @AfterEach
    void reset() {
        System.clearProperty(NativeTls.PROPERTY);
    }

    private static void apply(Object value) {
        TlsSection.apply(new Section(Map.of("tls", Map.of("postQuantum", value))));
    }

    @Test
    void requiresTheHybridGroupOnlyWhenAsked() {
        apply("preferred");
        assertThat(NativeTls.isRequired()).isFalse();

        apply("Required");
        assertThat(NativeTls.isRequired()).isTrue();
    }

    @Test
    void refusesOtherValues() {
        assertThatThrownBy(() -> apply(true))
                .isInstanceOf(ConfigException.class)
                .hasMessageContainingAll("tls.postQuantum", "preferred or required");
    }
}
