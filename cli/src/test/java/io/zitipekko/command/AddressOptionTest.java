package io.zitipekko.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zitipekko.terminal.CommandFailure;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AddressOptionTest {
    @ParameterizedTest
    @CsvSource({
        "127.0.0.1:1290, 127.0.0.1:1290",
        "dc1:3023, dc1:3023",
        "db.de:3023, db.de:3023",
        "192.0.2.1, 192.0.2.1:3022",
        "' Net.Example.COM. ', net.example.com:3022",
        "net.example.com.:443, net.example.com:443",
        "2001:db8::1, [2001:db8::1]:3022",
        "[2001:db8::1], [2001:db8::1]:3022",
        "[2001:db8::1]:443, [2001:db8::1]:443"
    })
    void readsAHostWithOrWithoutAPort(String text, String address) {
        assertThat(AddressOption.read(text, AddressOption.ROUTER_PORT).hostAndPort())
                .isEqualTo(address);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "0.0.0.0",
                "0.0.0.0:1280",
                "::",
                "999.1.1.1",
                "1280",
                "db:0",
                "db:65536",
                "a..b",
                "-db",
                "https://db",
                "[127.0.0.1:1290]",
                "[127.0.0.1:1290]:1280",
                "1:2:3"
            })
    void refusesWhatNoOtherMachineCanReach(String text) {
        assertThatThrownBy(() -> AddressOption.read(text, AddressOption.ROUTER_PORT))
                .isInstanceOf(CommandFailure.class)
                .hasMessageContaining("--address '" + text + "'");
    }
}
