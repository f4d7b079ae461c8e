package io.zitipekko.actors.model.posture;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.zitipekko.actors.model.entity.DeviceState;
import io.zitipekko.fuzz.Bounds;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;

/** A router's device reports: an {@link IllegalArgumentException} or a value that comes back as it was. */
class DeviceReportFuzzTest {
    static Stream<byte[]> seeds() {
        DeviceState state = DeviceState.SILENT
                .withPassedMfaAt(Instant.EPOCH)
                .withProcesses(Map.of("/bin/agent", new DeviceState.RunningProcess(true, "ab", List.of("cd"))));
        return Stream.of(DeviceReport.write(List.of(new DeviceReport(true, state))), "null", "[null,{}]", "")
                .map(text -> text.getBytes(StandardCharsets.UTF_8));
    }

    @MethodSource("seeds")
    @FuzzTest
    void reportsComeBack(byte[] bytes) {
        Bounds.hold(bytes.length, () -> {
            List<DeviceReport> reports;
            try {
                reports = DeviceReport.read(new String(bytes, StandardCharsets.UTF_8));
            } catch (IllegalArgumentException refused) {
                return;
            }
            assertThat(DeviceReport.read(DeviceReport.write(reports))).isEqualTo(reports);
        });
    }
}
