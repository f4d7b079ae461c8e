package io.zitipekko.transport.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zitipekko.transport.control.OwnerLimit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReasonTest {
    @Test
    void aValueStaysTextWhateverItHolds() {
        Reason reason = Reason.Code.UNKNOWN_IDENTITY.with("{similar} $1 \\", "?");

        assertThat(reason.values()).isEqualTo(Map.of("name", "{similar} $1 \\", "similar", "?"));
        assertThat(reason.withoutAdvice()).isEqualTo("no identity is named '{similar} $1 \\'");
        assertThat(reason.text()).startsWith(reason.withoutAdvice()).endsWith("in a network file?");
    }

    @Test
    void aMissingValueIsAFaultOfTheProgram() {
        assertThatThrownBy(Reason.Code.ACCOUNT_REVOKED::with).hasMessageContaining("expected: [name]");
    }

    @Test
    void eachCodeThatThePagesWordExists() throws IOException {
        String script = Files.readString(Path.of("../web/shared/reasons.js"));

        assertThat(Pattern.compile("(?m)^  ([A-Z_]+):")
                        .matcher(script)
                        .results()
                        .map(found -> found.group(1)))
                .isNotEmpty()
                .isSubsetOf(Stream.of(Reason.Code.values()).map(Enum::name).toList());
    }

    @Test
    void aQuotedNameIsNotTakenForAPhrase() {
        assertThat(RefusalCode.of("service 'posture checks failed' has no terminators"))
                .contains(RefusalCode.NO_TERMINATORS);
        assertThat(RefusalCode.of("service 'Bob's db has no terminators' is unknown"))
                .isEmpty();
        assertThat(RefusalCode.of("service 'db' has no terminators for instanceId 'a'"))
                .contains(RefusalCode.NO_TERMINATORS);
    }

    @Test
    void aQuotedNameNeitherChangesARefusalNorChoosesItsAdvice() {
        assertThat(RefusalCode.isNoHost("no policies provide access to 'db has no terminators'"))
                .isFalse();
        assertThat(OwnerLimit.in("'a is outside the machine's limits: it needs --allow-ssh root'"
                        + " is outside the machine's limits: it needs --allow-target db:5432"))
                .contains(OwnerLimit.TARGET);
    }

    /** Peers of earlier releases and of OpenZiti send and expect these. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
NO_DATA_MODEL         | this router cannot check access: no controller has sent it the data model yet
NO_CONTROLLER         | no controller available, cannot create circuit
NO_POLICY             | no policies provide access
POSTURE_FAILED        | posture checks failed: ["p1"]
NO_TERMINATORS        | service 'db' has no terminators
NO_ONLINE_TERMINATORS | service 'db' has no online terminators
HOST_TIMED_OUT        | timed out waiting for the host
HOST_TIMED_OUT        | timeout waiting for message reply
NOT_SENT              | the client did not send dst_port
VERIFICATION_REQUIRED | a verified connection is required, but no proof came
NO_SUCH_IDENTITY      | the host's certificate belongs to no identity that may bind it
RESUME_UNKNOWN        | cannot resume: the host no longer has this connection
HOST_LOST_ACCESS      | the connection's host has lost access
CLOSED_AT_ONCE        | the server closed the connection at once, without a response
NEVER_RESPONDED       | it may be meant to, because it has never responded
NO_SUCH_HOST          | dial tcp: lookup db: server misbehaving
""")
    void thePhrasesOnTheWireKeepTheirCodes(RefusalCode code, String sent) {
        assertThat(RefusalCode.of(sent)).contains(code);
    }
}
