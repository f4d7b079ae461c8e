package io.zitipekko.command.network;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import io.zitipekko.config.ConfigException;
import io.zitipekko.fuzz.Bounds;
import io.zitipekko.terminal.CommandFailure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;

/** A network file is read, or refused with a message that names it. */
class NetworkFileFuzzTest {
    private static final Path FILE = Jimfs.newFileSystem(Configuration.unix()).getPath("/network.yml");

    static Stream<byte[]> files() {
        return Stream.of(
                        "expose:\n  db: {on: db1, to: 5432, allow: '#staff'}\ntests:\n  - alice may dial db\n  #guests may not dial db\n",
                        "\ufeffidentities:\r\n  no: &a {roleAttributes: [010]}\r\n  b:\r\n    <<: *a\r\n",
                        "{\n\t\"configs\": {\"c\": {\"data\": {\"n\": 1e99}}}}",
                        "expose:\n  \ud83d\ude00:\n    allow: #staff\n    on: [@db1]\n",
                        "a: &a [*a]",
                        "? [x]\n: y",
                        "a: 1\n---\nb: !!binary x",
                        "[".repeat(200),
                        "")
                .map(text -> text.getBytes(StandardCharsets.UTF_8));
    }

    @MethodSource("files")
    @FuzzTest
    void aFileIsReadOrRefusedByName(byte[] bytes) throws IOException {
        Files.write(FILE, bytes);
        // The same allowance for the YAML library as config files have.
        Bounds.hold((256 << 10) + bytes.length, () -> {
            NetworkYaml.Document document;
            try {
                document = NetworkYaml.read(FILE);
            } catch (CommandFailure | ConfigException refused) {
                assertThat(refused).hasMessageContaining("network.yml");
                return;
            }
            assertThat(document.lines(List.of("/expose/db")).applyAsInt("/expose/db"))
                    .isBetween(0, bytes.length + 1);
        });
    }
}
