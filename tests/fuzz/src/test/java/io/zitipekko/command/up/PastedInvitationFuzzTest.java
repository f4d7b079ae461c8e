package io.zitipekko.command.up;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.zitipekko.fuzz.Bounds;
import io.zitipekko.terminal.CommandFailure;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;

/** A pasted text gives a token that reads the same again, or a message that does not repeat the text. */
class PastedInvitationFuzzTest {
    static Stream<byte[]> texts() {
        String header = "{\"alg\":\"RS256\"}";
        String token = token(header, "{\"em\":\"ott\",\"sub\":\"a\",\"jti\":\"b\"}");
        return Stream.of(
                        "ziti-pekko up " + token + " --address '[::1]:1280'",
                        "> " + token.substring(0, 30) + "\\\r\n> " + token.substring(30) + "\n\nRegards",
                        token(header, "{\"em\":[],\"sub\":1,\"exp\":\"x\"}"),
                        token(header, "{}") + " --addres s'",
                        token(header, "null"),
                        token("null", "{}"),
                        token("{\"alg\":null}", "{}"),
                        token("{\"alg\":\"RS256\",\"crit\":[null],\"jwk\":{}}", "{}"),
                        "eyJ" + "a".repeat(20_000),
                        "\n ".repeat(10_000))
                .map(text -> text.getBytes(StandardCharsets.UTF_8));
    }

    private static String token(String header, String claims) {
        Base64.Encoder base64 = Base64.getUrlEncoder().withoutPadding();
        return base64.encodeToString(header.getBytes(StandardCharsets.UTF_8)) + "."
                + base64.encodeToString(claims.getBytes(StandardCharsets.UTF_8)) + ".c2ln";
    }

    @MethodSource("texts")
    @FuzzTest
    void aTextIsReadOrRefusedWithoutBeingRepeated(byte[] bytes) {
        String text = new String(bytes, StandardCharsets.UTF_8);
        // Under Jazzer, regular expressions allocate for each character.
        Bounds.hold(32 * bytes.length, () -> {
            PastedInvitation read;
            try {
                read = PastedInvitation.of(text);
            } catch (CommandFailure refused) {
                assertThat(refused)
                        .hasMessageEndingWith("that 'invite' printed")
                        .hasNoCause();
                return;
            }
            assertThat(PastedInvitation.of(read.jwt()).secret()).isEqualTo(read.secret());
        });
    }
}
