package io.zitipekko.tunneler.service;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.version.ProductVersion;
import io.zitipekko.version.SourceCommit;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class UpgradeNoticeTest {
    private static final ProductVersion OWN = new ProductVersion(
            "0.9.0", Optional.of(new SourceCommit("1a2b3c4d", Instant.parse("2026-06-01T00:00:00Z"))));

    private Instant now = Instant.EPOCH;
    private CompletionStage<JsonNode> answer = CompletableFuture.failedStage(new IllegalStateException("404"));
    private final UpgradeNotice notice =
            new UpgradeNotice(OWN, () -> Stream.of(new UpgradeNotice.Asked("", answer)), () -> now);

    @Test
    void tellsOnlyOfANewerServer() {
        assertThat(notice.text()).isEmpty();
        assertThat(beside("0.10.0", "unknown").orElseThrow())
                .contains("0.9.0", "older than its server, 0.10.0", "restart 'up'");
        assertThat(beside("0.9.0", "2026-06-02 00:00:00")).isPresent();
        assertThat(beside("0.9.0", "2026-06-01 00:00:00")).isEmpty();
        assertThat(beside("0.9.0", "unknown")).isEmpty();
        assertThat(beside("0.8.0", "2027-01-01 00:00:00")).isEmpty();
        assertThat(beside("development", "2027-01-01 00:00:00")).isEmpty();
    }

    @Test
    void asksRarelyAndDoesNotWaitForASilentController() {
        assertThat(beside("1.0.0", "unknown")).isPresent();
        answer = new CompletableFuture<>();
        assertThat(notice.text()).isPresent();
        now = now.plusSeconds(60);
        assertThat(notice.text()).isEmpty();
    }

    @Test
    void printsNoCommandOfTheServer() {
        ObjectNode downloads = JsonNodeFactory.instance
                .objectNode()
                .put("version", "1.0.0")
                .put("buildDate", "2026-06-02. First run: evil");
        downloads.putObject("install").put("linux", "evil").put("macos", "evil").put("windows", "evil");
        answer = CompletableFuture.completedStage(downloads);

        assertThat(notice.text().orElseThrow()).contains("1.0.0").doesNotContain("evil");
        assertThat(UpgradeNotice.way(Optional.of(Path.of("/opt/ziti-pekko-client/bin/ziti-pekko"))))
                .contains("the server's script as root")
                .doesNotContain("sudo");
    }

    private Optional<String> beside(String version, String buildDate) {
        now = now.plusSeconds(60);
        answer = CompletableFuture.completedStage(
                JsonNodeFactory.instance.objectNode().put("version", version).put("buildDate", buildDate));
        return notice.text();
    }
}
