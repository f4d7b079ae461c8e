package io.zitipekko.terminal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@Isolated("starts processes")
class ShellTest {
    @ParameterizedTest
    @ValueSource(strings = {"", "a b", "o'brien", "#staff", "$HOME", "C:\\x", "a;b", "*"})
    void shGetsTheWordBack(String word) throws IOException {
        Process sh = new ProcessBuilder("sh", "-c", "printf '[%s]' " + Shell.POSIX.quoted(word)).start();

        assertThat(new String(sh.getInputStream().readAllBytes(), UTF_8)).isEqualTo("[" + word + "]");
    }

    @ParameterizedTest
    @EnumSource(Shell.class)
    void aWordCannotBeginALineOrMoveTheCursor(Shell shell) {
        assertThat(shell.quoted("a\nb\r\u001b[2J\u202e")).isEqualTo("'a?b??[2J?'");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
                    C:\\Users\\al\\ca.pem | C:\\Users\\al\\ca.pem
                    al@example.com        | al@example.com
                    --no-host             | --no-host
                    C:\\Program Files     | 'C:\\Program Files'
                    o'brien               | 'o''brien'
                    o\u2019brien          | 'o\u2019\u2019brien'
                    @router               | '@router'
                    a,b                   | 'a,b'
                    $env:x                | '$env:x'
                    -Da.b                 | '-Da.b'
                    """)
    void powerShellHasItsOwnQuoting(String word, String quoted) {
        assertThat(Shell.POWERSHELL.quoted(word)).isEqualTo(quoted);
    }
}
