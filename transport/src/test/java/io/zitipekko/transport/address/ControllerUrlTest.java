package io.zitipekko.transport.address;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ControllerUrlTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "ctrl.example.net:1280",
                "https://ctrl.example.net:1280",
                "HTTPS://Ctrl.Example.NET:1280/",
                "http://ctrl.example.net:1280",
                "tls:ctrl.example.net:1280",
                "tls://ctrl.example.net:1280",
                " https://ctrl.example.net:1280/edge/management/v1/ \n",
                "https://ctrl.example.net:1280/edge/client/v1",
                "https://ctrl.example.net:1280/zac/login?x=1",
                "\u201chttps://ctrl.example.net:1280\u201d",
                "<https://ctrl.example.net:1280/version>"
            })
    void readsEachFormOfAControllersAddress(String copied) {
        assertThat(ControllerUrl.base(copied)).hasToString("https://ctrl.example.net:1280");
    }

    @Test
    void thePrefixOfAProxyAndAddressesOfIpVersion6AreKept() {
        assertThat(ControllerUrl.base("proxy.example/ziti/edge/management/v1"))
                .hasToString("https://proxy.example/ziti");
        assertThat(ControllerUrl.base("proxy.example/ziti")).hasToString("https://proxy.example/ziti");
        assertThat(ControllerUrl.base("[::1]:1280")).hasToString("https://[::1]:1280");
    }

    @Test
    void namesAnInvalidAddress() {
        assertThatThrownBy(() -> ControllerUrl.base("my controller")).hasMessageContaining("'my controller'");
        assertThatThrownBy(() -> ControllerUrl.base("")).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> ControllerUrl.base("my+host:1280")).hasMessageContaining("hyphens");
        assertThatThrownBy(() -> ControllerUrl.exact("http://c")).hasMessageContaining("https://");
    }

    @Test
    void aHostNameMayHaveUnderscores() {
        assertThat(ControllerUrl.base("Ziti_Controller:1280/edge/client/v1"))
                .hasToString("https://ziti_controller:1280");
        for (String wrong : new String[] {"me@a_b:1280", "a_b:65536", "a_b:x", "a_b..c", "1.2.3.4.5"}) {
            assertThatThrownBy(() -> ControllerUrl.base(wrong)).as(wrong).isInstanceOf(IllegalArgumentException.class);
        }
    }
}
