package io.zitipekko.command.tunnel;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.tunneler.allow.AllowList;
import io.zitipekko.terminal.Invocation;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StoredLimitsTest {
    @TempDir
    Path home;

    @Test
    void anOwnerWhoMeansToAddATargetLearnsWhichOnesTheListHasLost() {
        assertThat(allowTargets("127.0.0.1:22", "nas.lan")).isEmpty();
        assertThat(allowTargets("127.0.0.1:22", "nas.lan", "db.lan")).isEmpty();

        assertThat(allowTargets("db.lan", "wiki.lan"))
                .contains("--allow-target replaces the former list, which also had 127.0.0.1:22, nas.lan.");
    }

    @Test
    void anyAndNoneReplaceTheListWithoutAWarning() {
        for (String targets : List.of("nas.lan", "any", "nas.lan", "none", "nas.lan")) {
            assertThat(allowTargets(targets)).isEmpty();
        }
    }

    private String allowTargets(String... targets) {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream stream = new PrintStream(printed, true, UTF_8);
        AllowList given = AllowList.OPEN.with(AllowList.Kind.TARGET, List.of(targets));
        new Invocation(InputStream.nullInputStream(), stream, stream, home)
                .during(() -> new StoredLimits(home).update(given, false));
        return printed.toString(UTF_8);
    }
}
