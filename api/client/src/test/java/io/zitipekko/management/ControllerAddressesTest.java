package io.zitipekko.management;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketException;
import java.util.List;
import org.junit.jupiter.api.Test;

class ControllerAddressesTest {
    @Test
    void anotherControllerGetsAChangeThatReachedNone() {
        ConnectException refused = new ConnectException("Connection refused");
        refused.addSuppressed(new SocketException("Network is unreachable"));

        assertThat(ControllerAddresses.mayRepeat("POST", new IOException("refused", refused)))
                .isTrue();
    }

    @Test
    void anotherControllerGetsAChangeWhenTheMachineOfTheFirstIsOff() {
        for (String message : List.of("Network is unreachable", "Host is down")) {
            IOException failure = new IOException("no connection", new SocketException(message));

            assertThat(ControllerAddresses.mayRepeat("POST", failure))
                    .as(message)
                    .isTrue();
        }
    }

    /** The words must stay: controllers of other releases use them, too. */
    @Test
    void anotherControllerGetsAChangeThatWasNotTried() {
        assertThat(ControllerAddresses.mayRepeat("POST", 503, "no leader; nothing was changed"))
                .isTrue();
        assertThat(ControllerAddresses.mayRepeat("POST", 503, "the next leader may still apply this change"))
                .isFalse();
    }

    /** The HTTP library tries to connect again, and reports the new failure. */
    @Test
    void noOtherControllerGetsAChangeWhoseAnswerWasLost() {
        ConnectException refused = new ConnectException("Connection refused");
        refused.addSuppressed(new IOException("unexpected end of stream"));
        IOException failure = new IOException("refused", refused);

        assertThat(ControllerAddresses.mayRepeat("POST", failure)).isFalse();
        assertThat(ControllerAddresses.mayRepeat("GET", failure)).isTrue();
    }
}
