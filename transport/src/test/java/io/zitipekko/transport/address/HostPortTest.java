package io.zitipekko.transport.address;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HostPortTest {
    @ParameterizedTest
    @CsvSource({
        "127.0.0.1:1290, 127.0.0.1, 1290",
        "dc1:3023, dc1, 3023",
        "db.de:3023, db.de, 3023",
        "my_db:0, my_db, 0",
        "[::1]:65535, ::1, 65535",
        "[fe80::1%eth0]:80, fe80::1%eth0, 80"
    })
    void readsWhatItPrints(String text, String host, int port) {
        assertThat(HostPort.parse(text)).isEqualTo(new HostPort(host, port)).hasToString(text);
        assertThat(HostPort.parse(text, 7)).isEqualTo(new HostPort(host, port));
    }

    @ParameterizedTest
    @CsvSource({"db, db", "10.0.0.1, 10.0.0.1", "[::1], ::1", "::1, ::1", "2001:db8::1:443, 2001:db8::1:443"})
    void aHostAloneNeedsADefaultPort(String text, String host) {
        assertThat(HostPort.parse(text, 7)).isEqualTo(new HostPort(host, 7));
        assertThat(HostPort.tryParse(text)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                ":80",
                "db:",
                "db:x",
                "db:-1",
                "db:65536",
                "db:99999999999",
                "db:80:80",
                "[::1",
                "[::1]80",
                "[]:80",
                "a b:80",
                "db:80\n",
                "user@db:80",
                "db/path:80"
            })
    void refusesAnythingElseAndNamesIt(String text) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> HostPort.parse(text, 7))
                .withMessageContaining("'" + text + "'");
    }
}
