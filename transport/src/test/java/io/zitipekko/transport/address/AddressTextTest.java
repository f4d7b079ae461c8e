package io.zitipekko.transport.address;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetSocketAddress;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AddressTextTest {
    @ParameterizedTest
    @CsvSource({
        "127.0.0.1, 127.0.0.1:80",
        "::1, [::1]:80",
        "::, [::]:80",
        "2001:db8::1, [2001:db8::1]:80",
        "2001:db8:0:0:1:0:0:0, [2001:db8:0:0:1::]:80",
        "2001:db8:0:0:1:0:0:2, [2001:db8::1:0:0:2]:80",
        "2001:db8:0:1:10:0:100:2, [2001:db8:0:1:10:0:100:2]:80",
    })
    void anAddressHasItsUsualForm(String address, String text) {
        assertThat(AddressText.of(new InetSocketAddress(address, 80))).isEqualTo(text);
    }
}
