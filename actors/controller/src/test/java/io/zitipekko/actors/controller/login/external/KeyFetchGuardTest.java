package io.zitipekko.actors.controller.login.external;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.controller.outbound.AddressGuard;
import io.zitipekko.actors.controller.settings.KeyFetchSettings;
import io.zitipekko.transport.address.AddressRange;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Asks the rules about addresses. Connects to none. */
final class KeyFetchGuardTest {
    private static final KeyFetchSettings USUAL = KeyFetchSettings.DEFAULT;
    private static final KeyFetchSettings LOOPBACK = LoopbackKeys.LOOPBACK.settings();

    private static KeyFetchSettings allowing(String... ranges) {
        return USUAL.withAllowedIps(Stream.of(ranges).map(AddressRange::parse).toList());
    }

    private static String refusalOf(KeyFetchSettings settings, String address) {
        try {
            settings.guard().check(AddressRange.parse(address).address());
            return "";
        } catch (AddressGuard.RefusedAddressException e) {
            return String.valueOf(e.getMessage());
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "127.0.0.1",
                "10.1.2.3",
                "172.16.0.1",
                "192.168.1.1",
                "100.64.0.1",
                "::1",
                "fd12::1",
                "64:ff9b::a01:203"
            })
    void privateAddressesAreAllowedUnlessTheFileBlocksThem(String address) {
        assertThat(refusalOf(USUAL, address)).isEmpty();

        KeyFetchSettings blocking = USUAL.withBlockPrivateAddresses(true);
        assertThat(refusalOf(blocking, address)).contains("it is private");
        assertThat(refusalOf(
                        blocking.withAllowedIps(List.of(AddressRange.parse("0.0.0.0/0"), AddressRange.parse("::/0"))),
                        address))
                .isEmpty();
    }

    @ParameterizedTest
    @DisplayName("GHSA-whjr-3j94-gw3c: the keys of a signer were fetched from where clouds keep secrets")
    @ValueSource(
            strings = {
                "169.254.169.254",
                "169.254.170.2",
                "::ffff:169.254.169.254",
                "::169.254.169.254",
                "64:ff9b::a9fe:a9fe",
                "2002:a9fe:a9fe::1",
                "fe80::1"
            })
    void linkLocalAddressesAreRefusedUnlessTheFileNamesThem(String address) {
        assertThat(refusalOf(USUAL, address)).contains("link-local", "allowedIPs");
        assertThat(refusalOf(allowing("0.0.0.0/0", "::/0", "169.0.0.0/8", "fe00::/8"), address))
                .as("a wide range does not name them")
                .contains("link-local");
        assertThat(refusalOf(allowing("169.254.0.0/16", "fe80::1"), address)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "0.0.0.0",
                "100.100.100.200",
                "192.0.0.192",
                "224.0.0.1",
                "255.255.255.255",
                "::",
                "fd00:ec2::254",
                "fd20:ce::254",
                "ff02::1"
            })
    void noSettingAllowsOtherMetadataAddressesAndThoseOfNoSingleHost(String address) {
        assertThat(refusalOf(USUAL, address)).contains("is refused");
        assertThat(refusalOf(allowing(address), address)).contains("is refused");
    }

    @Test
    void deniedAddressesAndNamesAreRefusedAndOthersWhereSomeAreNamed() {
        AddressGuard guard = LOOPBACK.with()
                .deniedIps(List.of(AddressRange.parse("127.0.0.9")))
                .deniedHostnames(List.of("bad.example.com"))
                .allowedHostnames(List.of("*.example.com", "127.0.0.8", "127.0.0.9"))
                .build()
                .guard();

        assertThat(refusal(guard, "https://idp.example.com/keys")).isEmpty();
        assertThat(refusal(guard, "https://IDP.Example.com./keys")).isEmpty();
        assertThat(refusal(guard, "http://127.0.0.8/")).isEmpty();
        assertThat(refusal(guard, "http://127.0.0.9/")).contains("deniedIPs");
        assertThat(refusal(guard, "https://bad.example.com/")).contains("deniedHostnames");
        assertThat(refusal(guard, "https://example.com/")).contains("allowedHostnames");
        assertThat(refusal(guard, "ftp://idp.example.com/")).contains("not a valid URL");
    }

    private static String refusal(AddressGuard guard, String address) {
        try {
            guard.checked(address);
            return "";
        } catch (AddressGuard.RefusedAddressException e) {
            return String.valueOf(e.getMessage());
        }
    }
}
