package io.zitipekko.sdk.device;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.sdk.device.MachineState.ProcessState;
import io.zitipekko.sdk.posture.PostureQuery;
import io.zitipekko.transport.edge.proto.PostureResponse;
import io.zitipekko.transport.edge.proto.PostureResponses;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PostureAnswersTest {
    private static final String HASH = "0123456789abcdef".repeat(8);

    private static PostureAnswers answers(MachineState machine, String... types) {
        return new PostureAnswers(
                machine,
                Stream.of(types)
                        .map(type -> new PostureQuery(type, type, List.of(), -1))
                        .toList());
    }

    @Test
    void routersGetTheBytesOfTheGeneratedClasses() {
        MachineState machine = new MachineState(
                "Linux",
                "6.1.0",
                "bücher.example",
                List.of("0242ac110002", "0242ac110003"),
                List.of(new ProcessState("/usr/bin/agent", true, HASH), new ProcessState("/no/such", false, "")));
        String token = "t".repeat(20_000);

        PostureResponses expected = PostureResponses.newBuilder()
                .addResponses(PostureResponse.newBuilder()
                        .setOs(PostureResponse.OperatingSystem.newBuilder()
                                .setType("Linux")
                                .setVersion("6.1.0")))
                .addResponses(PostureResponse.newBuilder()
                        .setDomain(PostureResponse.Domain.newBuilder().setName("bücher.example")))
                .addResponses(PostureResponse.newBuilder()
                        .setMacs(PostureResponse.MacAddresses.newBuilder()
                                .addAddresses("0242ac110002")
                                .addAddresses("0242ac110003")))
                .addResponses(PostureResponse.newBuilder()
                        .setProcessList(PostureResponse.ProcessList.newBuilder()
                                .addProcesses(PostureResponse.Process.newBuilder()
                                        .setPath("/usr/bin/agent")
                                        .setIsRunning(true)
                                        .setHash(HASH)
                                        .addSignerFingerprints(""))
                                .addProcesses(PostureResponse.Process.newBuilder()
                                        .setPath("/no/such")
                                        .addSignerFingerprints(""))))
                .addResponses(PostureResponse.newBuilder()
                        .setTotpToken(PostureResponse.TotpToken.newBuilder().setToken(token)))
                .build();

        assertThat(answers(machine, "MAC", "DOMAIN", "PROCESS")
                        .with(Optional.of(token))
                        .message()
                        .body()
                        .toArray())
                .isEqualTo(expected.toByteArray());
    }

    @Test
    void anEmptyAnswerIsAnAnswer() {
        PostureResponses expected = PostureResponses.newBuilder()
                .addResponses(PostureResponse.newBuilder().setDomain(PostureResponse.Domain.getDefaultInstance()))
                .addResponses(PostureResponse.newBuilder().setMacs(PostureResponse.MacAddresses.getDefaultInstance()))
                .build();

        assertThat(answers(new MachineState("", "", "", List.of(), List.of()), "DOMAIN", "MAC")
                        .message()
                        .body()
                        .toArray())
                .isEqualTo(expected.toByteArray());
    }
}
