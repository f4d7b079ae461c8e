package io.zitipekko.actors.model.type.people;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.writer.InMemoryModel;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeviceNamesTest {
    private final InMemoryModel model = InMemoryModel.create();
    private final Person bob = person("bob", "bob@example.com");

    private void commit(Change... changes) {
        model.propose(Samples.proposal(changes)).toCompletableFuture().join();
    }

    private Person person(String id, String name) {
        Person person = Samples.person(id).withName(name);
        commit(Samples.put(People.TYPE, person));
        return person;
    }

    private Identity device(Person owner, String id, String host) {
        commit(Devices.create(owner, new IdentityId(id), host, AuthPolicies.DEFAULT, null, Samples.THEN)
                .toArray(Change[]::new));
        return model.view().get(Identities.TYPE, new IdentityId(id)).orElseThrow();
    }

    private String shown(Identity identity) {
        return DeviceNames.of(model.view(), identity.id());
    }

    private static String suffix(Identity device) {
        return device.name().substring(device.name().length() - 8);
    }

    @Test
    void aDeviceIsItsOwnerAndItsHost() {
        Identity laptop = device(bob, "d1", "Bobs-Laptop.local");
        Identity nameless = device(bob, "d2", "");
        Identity renamed = device(bob, "d3", "desk");
        commit(Samples.replace(Identities.TYPE, renamed, renamed.withName("kiosk")));

        assertThat(shown(laptop)).isEqualTo("bob@example.com on bobs-laptop");
        assertThat(shown(nameless)).isEqualTo("bob@example.com on invited device " + suffix(nameless));
        assertThat(shown(renamed)).isEqualTo("bob@example.com on kiosk");
    }

    @Test
    void aDeviceThatJoinedWithoutANameShowsTheHostNameOfItsLastLogin() {
        Identity laptop = device(bob, "d1", "laptop");
        Identity app = device(bob, "d2", "");
        Identity poser = device(bob, "d3", "");
        commit(
                Samples.replace(Identities.TYPE, app, app.withEnvInfo(Map.of("hostname", "Bobs-Mac.local"))),
                Samples.replace(Identities.TYPE, poser, poser.withEnvInfo(Map.of("hostname", "<laptop>\n"))));

        assertThat(shown(app)).isEqualTo("bob@example.com on bobs-mac");
        assertThat(shown(poser)).isEqualTo("bob@example.com on laptop " + suffix(poser));
        assertThat(shown(laptop)).isEqualTo("bob@example.com on laptop " + suffix(laptop));
    }

    @ParameterizedTest
    @CsvSource({
        "Windows_NT, 10.0.26100, Windows",
        "MINGW32_NT-10.0, 10.0.26100, Windows",
        "Linux, 6.1.0-18-amd64, Linux",
        "Mac OS X, 15.2, macOS 15.2",
        "iOS, 18.1, iOS 18.1",
        "Android, '', Android",
        "'', 5, ''"
    })
    void aSystemHasItsUsualName(String os, String release, String shown) {
        Identity device = Samples.identity("d1").withEnvInfo(Map.of("os", os, "osRelease", release));

        assertThat(ReportedHost.of(device)).isEqualTo(new ReportedHost("", shown));
    }

    @Test
    void aReportedNameIsOneShortLine() {
        Identity device = Samples.identity("d1").withEnvInfo(Map.of("hostname", "a\nb" + "c".repeat(99), "os", 7));

        assertThat(ReportedHost.of(device)).isEqualTo(new ReportedHost("a?b" + "c".repeat(60), ""));
    }

    @Test
    void onlyDevicesOfOneOwnerOnOneHostShowTheirSuffix() {
        Identity old = device(bob, "d1", "laptop");
        Identity again = device(bob, "d2", "laptop");
        Identity other = device(person("ann", "ann"), "d3", "laptop");

        assertThat(shown(old)).isEqualTo("bob@example.com on laptop " + suffix(old));
        assertThat(shown(again)).isEqualTo("bob@example.com on laptop " + suffix(again));
        assertThat(shown(other)).isEqualTo("ann on laptop");
    }

    @Test
    void anIdentityThatOnlyLooksLikeADeviceKeepsItsName() {
        Identity plain = Samples.identity("i1").withName("bob@example.com-laptop-0a1b2c3d");
        commit(Samples.put(plain));

        assertThat(shown(plain)).isEqualTo(plain.name());
    }
}
