package io.zitipekko.transport.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.CharRange;
import net.jqwik.api.constraints.StringLength;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SavedTextTest {
    @Property(seed = "7", tries = 200)
    void readsAllUnicodeEncodings(@ForAll @StringLength(max = 50) @CharRange(from = ' ', to = '\u2fff') String typed)
            throws IOException {
        // Files begin with an ASCII character, such as a key, a brace or a dash.
        String text = "v" + typed;

        assertThat(SavedText.decode(text.getBytes(StandardCharsets.UTF_8))).isEqualTo(text);
        for (Charset charset :
                new Charset[] {StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE}) {
            assertThat(SavedText.decode(("\uFEFF" + text).getBytes(charset)))
                    .as("%s with a byte-order mark", charset)
                    .isEqualTo(text);
        }
    }

    @Test
    void refusesUtf16WithoutAMark() {
        assertThatThrownBy(() -> SavedText.decode("v: 3".getBytes(StandardCharsets.UTF_16LE)))
                .hasMessage("it is UTF-16 without a byte order mark: save the file as UTF-8");
    }

    @Test
    void aFileMayHaveTheReplacementCharacterItself() throws IOException {
        assertThat(SavedText.decode("name: M\uFFFDller".getBytes(StandardCharsets.UTF_8)))
                .endsWith("M\uFFFDller");
    }

    @Test
    void refusesAFileInACodePageAndNamesTheLine() {
        assertThatThrownBy(() ->
                        SavedText.decode("v: 3\r\nname: M\u00fcller\r\n".getBytes(Charset.forName("windows-1252"))))
                .isInstanceOf(IOException.class)
                .hasMessage("line 2 is not UTF-8 text: save the file as UTF-8");
    }

    @Test
    void acceptsACodePageWhereOnlyAsciiMatters(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("ca.pem");
        Files.write(file, "M\u00fcller\n-----BEGIN".getBytes(Charset.forName("windows-1252")));

        assertThat(SavedText.readAscii(file, 100)).endsWith("\n-----BEGIN");
        Files.writeString(file, "\uFEFFeyJ.x.y");
        assertThat(SavedText.readAscii(file, 100)).isEqualTo("eyJ.x.y");
        assertThatThrownBy(() -> SavedText.readAscii(file, 5)).hasMessageContaining("larger than 5 bytes");
    }

    @Property(seed = "7", tries = 200)
    void readsATokenDespiteCharactersThatMailAndChatAdd(
            @ForAll @CharRange(from = 'a', to = 'z') @StringLength(min = 6, max = 40) String part) {
        String token = part + "." + part + "." + part + "-_";
        String wrapped = "\uFEFF \u201c" + token.substring(0, 5) + "\r\n  " + token.substring(5) + "\u201d\u00a0\r\n";

        assertThat(PastedToken.clean(wrapped)).isEqualTo(token);
    }
}
