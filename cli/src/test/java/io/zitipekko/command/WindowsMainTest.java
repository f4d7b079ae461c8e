package io.zitipekko.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** {@code tests/system/windows.sh} tries the calls to Windows. */
class WindowsMainTest {
    private static final String MAIN = WindowsMain.class.getName();

    @Test
    void argumentsKeepTheLettersThatTheCodePageLacks() {
        assertThat(WindowsMain.arguments(
                        new String[] {"invite", "Lukasz ??"}, List.of("java.exe", MAIN, "invite", "Łukasz 東京")))
                .containsExactly("invite", "Łukasz 東京");
    }

    @Test
    void wildcardsStayExpandedWhereverThePackageLies() {
        assertThat(WindowsMain.arguments(
                        new String[] {"enroll", "a.jwt"}, List.of("C:\\Jürgen\\java.exe", MAIN, "enroll", "*.jwt")))
                .containsExactly("enroll", "a.jwt");
    }
}
