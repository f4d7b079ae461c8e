package io.zitipekko.management;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.sdk.json.JsonText;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketException;
import java.util.List;
import org.junit.jupiter.api.Test;

class RepeatPolicyTest {
    @Test
    void anotherControllerGetsAChangeThatReachedNone() {
        ConnectException refused = new ConnectException("Connection refused");
        refused.addSuppressed(new SocketException("Network is unreachable"));

        assertThat(RepeatPolicy.mayRepeat("POST", new IOException("refused", refused)))
                .isTrue();
    }

    @Test
    void anotherControllerGetsAChangeWhenTheMachineOfTheFirstIsOff() {
        for (String message : List.of("Network is unreachable", "Host is down")) {
            IOException failure = new IOException("no connection", new SocketException(message));

            assertThat(RepeatPolicy.mayRepeat("POST", failure)).as(message).isTrue();
        }
    }

    @Test
    void anotherControllerGetsAChangeThatWasNotTried() {
        JsonNode untried = JsonText.orMissing("{\"error\":{\"reason\":{\"code\":\"NOTHING_CHANGED\"}}}");

        assertThat(RepeatPolicy.mayRepeat("POST", 503, untried)).isTrue();
    }

    @Test
    void aNameInTheMessageCannotMakeAChangeHappenTwice() {
        JsonNode uncertain =
                JsonText.orMissing("{\"error\":{\"message\":\"'nothing was changed' may still be created\"}}");

        assertThat(RepeatPolicy.mayRepeat("POST", 503, uncertain)).isFalse();
    }

    /** The HTTP library tries to connect again, and reports the new failure. */
    @Test
    void noOtherControllerGetsAChangeWhoseAnswerWasLost() {
        ConnectException refused = new ConnectException("Connection refused");
        refused.addSuppressed(new IOException("unexpected end of stream"));
        IOException failure = new IOException("refused", refused);

        assertThat(RepeatPolicy.mayRepeat("POST", failure)).isFalse();
        assertThat(RepeatPolicy.mayRepeat("GET", failure)).isTrue();
    }
}
