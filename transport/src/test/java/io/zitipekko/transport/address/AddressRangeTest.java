package io.zitipekko.transport.address;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AddressRangeTest {
    @ParameterizedTest
    @CsvSource({
        "10.0.0.0/8, 10.0.0.0/8", "10.255.3.1/9, 10.128.0.0/9", "' 10.0.0.1 ', 10.0.0.1", "10.0.0.1/32, 10.0.0.1",
        "1.2.3.4/0, 0.0.0.0/0", "2001:DB8:0:0::1/32, 2001:db8::/32", "::1/0, ::/0", "::ffff:10.0.0.1, 10.0.0.1",
        "64:ff9b::1.2.3.4, 64:ff9b::102:304", "1:2:3:4:5:6:7::, 1:2:3:4:5:6:7:0"
    })
    void readsEachSpellingAndClearsTheHostBits(String text, String canonical) {
        assertThat(AddressRange.parse(text)).hasToString(canonical).isEqualTo(AddressRange.parse(canonical));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "", "localhost", "999.1.1.1", "010.0.0.1", "10.1", "1", "10.0.0.1.", "10.0.0.0/", "10.0.0.0/33",
                        "10.0.0.0/-1", "10.0.0.0/+8",
                "10.0.0.0/8/8", "10.0.0.0 /8", "::/129", "[::1]", "fe80::1%1", "1::2::3", "1:2:3", "127.0.0.1:1290",
                        "db.de:3023", "dc1:3023", ".:"
            })
    void refusesWhatIsNoRangeAndNamesIt(String text) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> AddressRange.parse(text))
                .withMessageContaining("'" + text + "'");
    }

    @ParameterizedTest
    @CsvSource({
        "10.128.0.0/9, 10.255.255.255, true",
        "10.128.0.0/9, 10.127.255.255, false",
        "10.0.0.0/8, 10.1.0.0/16, true",
        "10.0.0.0/16, 10.0.0.0/8, false",
        "0.0.0.0/0, ::1, false",
        "::/0, 10.0.0.1, false",
        "fe80::/10, febf::1, true"
    })
    void containsOnlyWhatIsWhollyInsideAndOfItsFamily(String range, String other, boolean contained) {
        assertThat(AddressRange.parse(range).contains(AddressRange.parse(other)))
                .isEqualTo(contained);
    }

    @Test
    void theOutermostRangesComeInOrder() {
        Stream<String> all = Stream.of("200.0.0.1", "10.1.0.0/16", "a00::/16", "10.0.0.0/8", "10.0.0.0/9", "200.0.0.1");

        assertThat(AddressRange.outermost(all.map(AddressRange::parse).toList()))
                .map(AddressRange::toString)
                .containsExactly("10.0.0.0/8", "200.0.0.1", "a00::/16");
    }
}
