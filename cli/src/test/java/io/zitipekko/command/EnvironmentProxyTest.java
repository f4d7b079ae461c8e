package io.zitipekko.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.Authenticator;
import java.net.InetSocketAddress;
import java.net.PasswordAuthentication;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.URI;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Isolated("the JVM has one proxy")
class EnvironmentProxyTest {
    private final ProxySelector former = ProxySelector.getDefault();

    @AfterEach
    void restore() {
        ProxySelector.setDefault(former);
        Authenticator.setDefault(null);
    }

    private static Proxy way(String server) {
        return ProxySelector.getDefault().select(URI.create(server)).get(0);
    }

    /** For example the collector of traces, and plain sockets. */
    @Test
    void onlyTlsGoesThroughIt() {
        EnvironmentProxy.install(Map.of("HTTPS_PROXY", "http://proxy.example:3128"));

        assertThat(way("http://collector.example:4318")).isEqualTo(Proxy.NO_PROXY);
        assertThat(way("socket://ctrl.example:6262")).isEqualTo(Proxy.NO_PROXY);
    }

    @ParameterizedTest
    @ValueSource(strings = {"http://proxy.example:3128", "http://proxy.example:3128/", "proxy.example:3128"})
    void serversAreReachedThroughTheProxyOfTheEnvironment(String variable) {
        EnvironmentProxy.install(Map.of("https_proxy", variable));

        assertThat(way("https://ctrl.example.net:1280").address())
                .isEqualTo(InetSocketAddress.createUnresolved("proxy.example", 3128));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "https://localhost:1280",
                "https://127.0.0.1:1280",
                "https://[::1]:1280",
                "https://example.net:1280",
                "https://ctrl.example.net:1280",
                "https://ctrl.corp.example:1280",
                "https://10.1.2.3:1280",
                "https://one.example:1280",
                "https://192.0.2.1:1280",
                "https://usual.example",
                "https://[fd00::1]:1280",
                "https://[fe80::1]:1280",
                "https://my_ctrl:1280"
            })
    void thisMachineAndTheHostsOfNoProxyAreReachedDirectly(String server) {
        EnvironmentProxy.install(Map.of(
                "HTTPS_PROXY",
                "http://proxy.example:3128",
                "NO_PROXY",
                "example.net, .corp.example,10.0.0.0/8,one.example:1280,"
                        + "192.0.2.1:1280,usual.example:443,fd00::/8,[fe80::1],my_ctrl"));

        assertThat(way(server)).isEqualTo(Proxy.NO_PROXY);
        assertThat(way("https://corp.example:1280")).isNotEqualTo(Proxy.NO_PROXY);
        assertThat(way("https://one.example:443")).isNotEqualTo(Proxy.NO_PROXY);
        assertThat(way("https://notexample.net:1280")).isNotEqualTo(Proxy.NO_PROXY);
    }

    /** Containers often have such names. */
    @Test
    void aProxyAndAServerMayHaveNamesWithUnderscores() {
        EnvironmentProxy.install(Map.of("HTTPS_PROXY", "http://alice:secret@my_proxy:3128"));

        assertThat(way("https://my_ctrl:1280").address())
                .isEqualTo(InetSocketAddress.createUnresolved("my_proxy", 3128));
        assertThat(ask(Authenticator.RequestorType.PROXY).getUserName()).isEqualTo("alice");
    }

    @Test
    void onlyTheProxyGetsTheCredentialsOfTheVariable() {
        EnvironmentProxy.install(Map.of("HTTPS_PROXY", "http://alice:p%40ss+word@proxy.example:3128"));

        PasswordAuthentication user = ask(Authenticator.RequestorType.PROXY);
        assertThat(user.getUserName()).isEqualTo("alice");
        assertThat(new String(user.getPassword())).isEqualTo("p@ss+word");
        assertThat(ask(Authenticator.RequestorType.SERVER)).isNull();
    }

    private static PasswordAuthentication ask(Authenticator.RequestorType type) {
        return Authenticator.requestPasswordAuthentication(
                "proxy.example", null, 3128, "http", "", "basic", null, type);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "socks5://proxy.example:1080",
                "http://:3128",
                "http://proxy.example:port",
                "http://proxy.example:70000"
            })
    void aVariableThatNamesNoHttpProxyHasNoEffect(String variable) {
        EnvironmentProxy.install(Map.of("HTTPS_PROXY", variable));

        assertThat(ProxySelector.getDefault()).isSameAs(former);
    }
}
