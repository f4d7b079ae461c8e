package io.zitipekko.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.zitipekko.bodies.GrantBody;
import io.zitipekko.bodies.json.Bodies;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LiftingConsentTest {
    /** An absent answer stands for a script, which has no terminal. */
    @ParameterizedTest
    @CsvSource({
        "true, false, y, true",
        "true, false, '', false",
        "true, false, no, false",
        "true, true, no, true",
        "true, false, , true",
        "false, false, no, true"
    })
    void aLiftingIsShownAndOnlyATerminalCanDeclineIt(boolean lifts, boolean yes, String answer, boolean goesOn) {
        JsonNode preview = JsonNodeFactory.instance
                .objectNode()
                .put("liftsVerification", lifts)
                .put("warning", "It disables.");
        LiftingConsent consent = new LiftingConsent();
        consent.yes = yes;
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream stream = new PrintStream(printed, true, StandardCharsets.UTF_8);

        boolean wentOn = new Invocation(InputStream.nullInputStream(), stream, stream, Path.of("")).during(() -> {
            try {
                consent.obtain(
                        Bodies.read(preview, GrantBody.Preview.class),
                        Optional.ofNullable(answer).map(typed -> () -> typed));
                return true;
            } catch (CommandFailure declined) {
                return false;
            }
        });

        assertThat(wentOn).isEqualTo(goesOn);
        assertThat(printed.toString(StandardCharsets.UTF_8).strip()).isEqualTo(lifts ? "It disables." : "");
    }
}
