package io.zitipekko.actors.tunneler.dns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AddressPoolTest {
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");

    private AddressPool pool(String range, Path file, String... names) {
        AddressPool pool =
                new AddressPool(PoolRange.parse(range), Optional.empty(), Optional.ofNullable(file), () -> now);
        pool.want(WantedNames.of(List.of(names), List.of("ctrl.corp")));
        return pool;
    }

    private static String[] numbered(int count) {
        return IntStream.range(0, count).mapToObj(i -> "s" + i + ".ziti").toArray(String[]::new);
    }

    @Test
    void aNameHasTheSameAddressWithoutAFileAndAmongOtherNames() {
        List<InetAddress> alone = pool(PoolRange.DEFAULT, null, "s7.ziti").addresses("s7.ziti");

        assertThat(pool(PoolRange.DEFAULT, null, numbered(2_000)).addresses("s7.ziti"))
                .isEqualTo(alone)
                .hasSize(1);
    }

    @Test
    void spellingsOfANameShareItsAddress() {
        AddressPool pool =
                pool(PoolRange.DEFAULT, null, " Bücher.Example. ", "_x.my_db", "REDIS", "10.0.0.1", "10.0.0.0/8");

        assertThat(pool.name(pool.addresses("XN--BCHER-KVA.example").get(0))).hasValue("xn--bcher-kva.example");
        assertThat(pool.addresses("redis.")).hasSize(1);
        assertThat(pool.size()).isEqualTo(3);
    }

    @Test
    void aWildcardCoversAnyDepthAndItsDomainButNoExemptName() {
        AddressPool pool = pool(PoolRange.DEFAULT, null, "*.corp");

        assertThat(List.of("a.b.corp", "corp", "xcorp", "ctrl.corp"))
                .filteredOn(name -> !pool.addresses(name).isEmpty())
                .containsExactly("a.b.corp", "corp");
    }

    @Test
    void aFullPoolUsesEachAddressOnceAndRefusesTheRest() {
        AddressPool pool = pool("10.9.0.0/23", null, numbered(510));

        assertThat(pool.refused()).isEqualTo(4);
        assertThat(List.of(numbered(510)).stream().flatMap(name -> pool.addresses(name).stream()))
                .hasSize(506)
                .doesNotHaveDuplicates()
                .allMatch(address -> pool.name(address).isPresent() && pool.contains(address))
                .noneMatch(address -> address.getHostAddress().matches(".*\\.(0|255|0\\.1|0\\.2)"));
    }

    @Test
    void anAddressGoesToAnotherNameOnlyAfterAnHourWithoutUse() {
        AddressPool pool = pool("10.9.0.0/29", null, numbered(4));
        InetAddress cached = pool.addresses("s3.ziti").get(0);

        pool.want(WantedNames.of(List.of("s0.ziti", "s1.ziti", "s2.ziti", "new.ziti"), List.of()));

        assertThat(pool.name(cached)).isEmpty();
        assertThat(pool.addresses("new.ziti")).isEmpty();
        now = now.plus(AddressPool.HOLD).plusSeconds(1);
        assertThat(pool.addresses("new.ziti")).containsExactly(cached);
    }

    @Test
    void madeUpNamesLockOutNeitherPlainNamesNorOtherWildcards() {
        AddressPool pool = pool(PoolRange.DEFAULT, null, "*.a", "*.b");

        IntStream.range(0, 10_000).forEach(i -> pool.addresses(i + ".a"));
        pool.want(WantedNames.of(List.of("*.a", "*.b", "plain.a"), List.of()));

        assertThat(pool.refused()).isEqualTo(10_000 - AddressPool.MAX_PER_WILDCARD);
        assertThat(pool.addresses("plain.a")).hasSize(1);
        assertThat(pool.addresses("x.b")).hasSize(1);
    }

    @Test
    void afterARestartACachedAddressLeadsToItsNameUnderAWildcard(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("names");
        InetAddress cached;
        try (AddressPool first = pool(PoolRange.DEFAULT, file, "*.corp")) {
            cached = first.addresses("db.corp").get(0);
        }
        Files.writeString(file, "\0\0junk\n8.8.8.8 x.corp\n100.64.0.9 y.corp\r\n" + Files.readString(file) + "100.6");

        AddressPool second = pool(PoolRange.DEFAULT, file, "*.corp");

        assertThat(second.name(cached)).hasValue("db.corp");
        assertThat(second.addresses("y.corp")).containsExactly(InetAddress.getByName("100.64.0.9"));
        assertThat(second.size()).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "100.64.0.1", "100.64.0.1/30", "0.0.0.0/0", "example.com/10", "fd00::/126"})
    void anInvalidRangeIsRefused(String text) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> PoolRange.parse(text))
                .withMessageContaining("'" + text + "'");
    }
}
