package io.zitipekko.actors.model.destination;

import static io.zitipekko.actors.model.Samples.put;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.Config;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Precedence;
import io.zitipekko.actors.model.entity.Semantic;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.entity.Terminator;
import io.zitipekko.actors.model.id.ConfigId;
import io.zitipekko.actors.model.id.ConfigTypeId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.id.TerminatorId;
import io.zitipekko.actors.model.type.Configs;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Terminators;
import io.zitipekko.actors.model.writer.InMemoryModel;
import io.zitipekko.bodies.destination.ExceptedTargets;
import io.zitipekko.bodies.destination.Target;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OverlapsTest {
    private final InMemoryModel model = InMemoryModel.create();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        10.0.0.0/24       |                         | 10.0.0.5:80        | a | 10.0.0.5:80
        10.0.0.0/24       |                         | 10.0.0.5:80        | b | 10.0.0.5:80
        10.0.0.0/24       |                         | 10.0.1.5:80        | a |
        10.0.0.0/24:22    |                         | 10.0.0.5:20-30     | a | 10.0.0.5:22
        10.0.0.0/24:22    |                         | udp:10.0.0.5:22    | a |
        10.0.0.0/16       |                         | 10.0.3.0/24        | b | 10.0.3.0/24
        10.0.0.0/24       |                         | 10.0.0.0/24        | b |
        10.0.0.0/24       | 10.0.0.5                | 10.0.0.5:80        | a |
        10.0.0.0/24       | 10.0.0.5:80             | 10.0.0.5:80-81     | a | 10.0.0.5:80-81
        10.0.0.0/24       | 10.0.0.4/31:80 10.0.0.5:81 | 10.0.0.5:80-81  | a |
        1-65535           |                         | localhost:5432     | a | localhost:5432
        1-65535           |                         | 5432               | b |
        127.0.0.0/8       |                         | 5432               | a | 127.0.0.1:5432
        fd00::/8          |                         | [fd00::5]:80       | b | [fd00::5]:80
        *.corp:443        |                         | Wiki.Corp:443      | b | Wiki.Corp:443
        *.corp:443        |                         | wiki.notcorp:443   | a |
        10.0.0.0/24       |                         | nas.lan:80         | a | perhaps nas.lan:80
        10.0.0.0/24       |                         | nas.lan:80         | b |
        *.corp:443        |                         | 10.0.0.5:443       | a | perhaps 10.0.0.5:443
        *.corp:443        |                         | 10.0.0.5:443       | b |
        10.0.0.5:80       |                         | 10.0.0.5:80        | a | 10.0.0.5:80
        10.0.0.5:80       |                         | 10.0.0.5:80        | b | 10.0.0.5:80
        10.0.0.5:80       |                         | 10.0.0.5:81        | a |
        10.0.0.5:80       |                         | udp:10.0.0.5:80    | a |
        5432              |                         | localhost:5432     | a | localhost:5432
        5432              |                         | 5432               | b |
        NAS.lan.:445      |                         | nas.lan:445        | b | nas.lan:445
        nas.lan:445       |                         | 10.0.0.5:445       | a |
        """)
    void findsWhatAWiderServiceReaches(
            String wider, @Nullable String except, String narrower, String host, @Nullable String reached) {
        commit(put(Samples.identity("a")), put(Samples.identity("b")));
        expose("wider", wider, "a", except == null ? List.of() : List.of(except.split(" ")));
        Service service = expose("narrower", narrower, host, List.of());

        assertThat(new Overlaps(model.view()).of(service))
                .map(overlap -> (overlap.certain() ? "" : "perhaps ") + overlap.shared())
                .isEqualTo(Stream.ofNullable(reached).toList());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        10.0.0.5:80  | 10.0.0.5:80  | b | NONE
        10.0.0.0/24  | 10.0.0.0/24  | a | NONE
        10.0.0.0/24  | 10.0.0.0/24  | b | SITE
        nas.lan:80   | 10.0.0.5:80  | a | ADDRESS
        10.0.0.5:80  | nas.lan:80   | a | ADDRESS
        wiki.lan:80  | nas.lan:80   | a | ADDRESS
        db1.lan:80   | 80           | a | ADDRESS
        [::1]:80     | 80           | a | ADDRESS
        0.0.0.0/0    | nas.lan:80   | b | ADDRESS
        *.corp:80    | nas.lan:80   | b | ADDRESS
        wiki.lan:81  | nas.lan:80   | a |
        wiki.lan:80  | nas.lan:80   | b |
        [::1]:80     | 80           | b |
        0.0.0.0/0    | 80           | b |
        0.0.0.0/0    | 80           | a | ADDRESS
        10.0.0.6:80  | 10.0.0.5:80  | a |
        10.0.0.5:80  | 10.0.0.0/24  | a |
        """)
    void saysWhatItCannotKnowOfAWay(String other, String target, String host, Overlap.@Nullable Doubt doubt) {
        commit(put(Samples.identity("a")), put(Samples.identity("b")));
        expose("other", other, "a", List.of());
        Service service = expose("service", target, host, List.of());

        assertThat(new Overlaps(model.view()).wayTo(service, _ -> true).map(Overlap::doubt))
                .isEqualTo(Optional.ofNullable(doubt));
    }

    @Test
    void findsTheOneOpenWayAmongManyServicesWithTheSameTarget() {
        commit(put(Samples.identity("a")));
        List<Service> all = IntStream.range(0, 60)
                .mapToObj(i -> expose("s" + i, "80", "a", List.of()))
                .toList();
        Overlaps overlaps = new Overlaps(model.view());

        assertThat(overlaps.of(all.get(0))).hasSizeLessThanOrEqualTo(8);
        assertThat(all.subList(1, 60))
                .allSatisfy(open -> assertThat(
                                overlaps.wayTo(all.get(0), open::equals).map(Overlap::wider))
                        .contains(open));
    }

    @Test
    void aHostsOwnConfigIsAWay() {
        commit(put(Samples.identity("a")));
        Service db = expose("db", "5432", "a", List.of());
        expose("wiki", "80", "a", List.of());
        Identity host = model.view().get(Identities.TYPE, new IdentityId("a")).orElseThrow();

        commit(new Change.Put<>(
                Identities.TYPE, host.withServiceConfigs(Map.of("wiki", Map.of("NH5p4FpGR", "db-host"))), host));

        assertThat(new Overlaps(model.view()).of(db))
                .map(Overlap::reach)
                .containsExactly("also reaches 127.0.0.1:5432, the target of 'db'");
    }

    @Test
    void aTerminatorThatARouterDialsIsAWay() {
        commit(put(Samples.identity("a")), put(Samples.service("static")), put(Samples.router("r1", false)));
        Service db = expose("db", "10.0.0.5:5432", "a", List.of());

        commit(put(
                Terminators.TYPE,
                new Terminator(
                        new TerminatorId("t1"),
                        Samples.META,
                        new ServiceId("static"),
                        new RouterId("r1"),
                        "transport",
                        "tcp:10.0.0.5:5432",
                        "",
                        new byte[0],
                        0,
                        Precedence.DEFAULT,
                        Map.of(),
                        null)));

        assertThat(new Overlaps(model.view()).of(db))
                .map(overlap -> overlap.wider().name())
                .containsExactly("static");
    }

    /** OpenZiti's hosts know no exceptions, so nothing that one of them might read as the target may pass. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        "dst_ip":"10.0.0.6","dst_port":"80"                                 | false
        "dst_ip":"10.0.0.5","dst_port":"81"                                 | false
        "dst_ip":"10.0.0.5","dst_port":"80"                                 | true
        "dst_ip":"10.0.0.5","dst_port":80                                   | true
        "dst_ip":"10.0.0.5","dst_port":"080"                                | true
        "dst_ip":"10.0.0.5","dst_port":" 80"                                | true
        "dst_ip":"::ffff:a00:5","dst_port":"80"                             | true
        "dst_ip":"10.0.0.005","dst_port":"80"                               | true
        "dst_ip":"0.0.0.0","dst_port":"22"                                  | true
        "dst_ip":"10.0.0.6","dst_hostname":"10.0.0.5","dst_port":"80"       | true
        "dst_ip":"10.0.0.5","dst_hostname":"decoy","dst_port":"80"          | true
        "dst_ip":"10.0.0.6","dst_ip":"10.0.0.5","dst_port":"80"             | true
        "dst_ip":"10.0.0.5","dst_port":"80","connType":"resolver"           | true
        """)
    void refusesEachSpellingOfWhatIsCutOut(String fields, boolean refused) {
        commit(put(Samples.identity("a")));
        Service all = expose("all", "0.0.0.0/0", "a", List.of("10.0.0.5:80", "127.0.0.0/8"));
        byte[] appData = ("{\"dst_protocol\":\"tcp\"," + fields + "}").getBytes(StandardCharsets.UTF_8);

        assertThat(ServiceTargets.refusal(model.view(), all, () -> appData).isPresent())
                .isEqualTo(refused);
    }

    private Service expose(String name, String target, String host, List<String> except) {
        Service service =
                Samples.service(name, name, List.of(new ConfigId(name + "-host"), new ConfigId(name + "-except")));
        commit(
                config(name + "-host", "NH5p4FpGR", Target.parse(target).hostConfig()),
                config(name + "-except", ExceptedTargets.CONFIG_TYPE, ExceptedTargets.config(except)),
                put(service),
                put(Samples.servicePolicy(
                        name, PolicyType.BIND, Semantic.ANY_OF, List.of("@" + host), List.of("@" + name))));
        return service;
    }

    private static Change config(String name, String type, ObjectNode data) {
        return put(Configs.TYPE, new Config(new ConfigId(name), Samples.META, name, new ConfigTypeId(type), data));
    }

    private void commit(Change... changes) {
        model.propose(Samples.proposal(changes)).toCompletableFuture().join();
    }
}
