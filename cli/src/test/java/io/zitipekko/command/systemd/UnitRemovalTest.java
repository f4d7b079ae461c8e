package io.zitipekko.command.systemd;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import org.junit.jupiter.api.Test;

class UnitRemovalTest {
    @Test
    void aRefusalNamesTheOptionThatWasGiven() {
        assumeFalse(Unit.isSystemdRunning() && ServiceUser.isRoot(), "here it is possible");

        assertThatThrownBy(() -> Unit.requireRemovable("server")).hasMessageStartingWith("--no-service ");
    }
}
