package io.zitipekko.command.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class ClusterCommandsTest {
    @Test
    void listsTheChecksumBesideTheChange() throws Exception {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();

        MemberTable.of(new ObjectMapper()
                        .readTree("[{'id':'ctrl1','index':7,'checksum':'5eed'},{'id':'ctrl2'}]".replace('\'', '"')))
                .print(new PrintStream(printed, true, StandardCharsets.UTF_8));

        assertThat(printed.toString(StandardCharsets.UTF_8).lines())
                .satisfiesExactly(
                        head -> assertThat(head).containsPattern("CHANGE +CHECKSUM +NOTE"),
                        first -> assertThat(first).endsWith("7       5eed"),
                        second -> assertThat(second).endsWith("-       -"));
    }

    @Test
    void knowsOpenZitisOptionForAControllerWithoutVote() {
        OpsCommand.Add add = CommandLine.populateCommand(new OpsCommand.Add(), "--non-voting", "tls:ctrl2:1280");

        assertThat(add.hasVote()).isFalse();
    }
}
