package io.zitipekko.api.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.zitipekko.actors.controller.event.access.AuthenticationEvent;
import io.zitipekko.actors.controller.event.access.SdkEvent;
import io.zitipekko.actors.controller.status.TerminatorStatus;
import io.zitipekko.actors.model.SampleProviders;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.EdgeRouterBuilder;
import io.zitipekko.actors.model.entity.EdgeRouterPolicy;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.PostureCheck;
import io.zitipekko.actors.model.entity.Precedence;
import io.zitipekko.actors.model.entity.Semantic;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.entity.ServicePolicy;
import io.zitipekko.actors.model.entity.Terminator;
import io.zitipekko.actors.model.id.EdgeRouterPolicyId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.PersonId;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.id.ServicePolicyId;
import io.zitipekko.actors.model.id.TerminatorId;
import io.zitipekko.actors.model.type.EdgeRouterPolicies;
import io.zitipekko.actors.model.type.EdgeRouters;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.PostureChecks;
import io.zitipekko.actors.model.type.ServicePolicies;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.people.SsoProviders;
import io.zitipekko.api.dashboard.AccessTables.AccessRow;
import io.zitipekko.api.dashboard.AccessTables.GrantRow;
import io.zitipekko.api.dashboard.PeopleTables.Contact;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ServicesAndPeopleTest {
    private static final Search ALL = new Search("", 0, 25);
    private static final Instant NOW = Instant.EPOCH.plusSeconds(60);

    private final ExampleNetwork network = new ExampleNetwork();

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            intercept.v1 | {'protocols':['tcp'],'addresses':['db.ziti'],'portRanges':[{'low':5432,'high':5432}]} | db.ziti:5432 |
            intercept.v1 | {'protocols':['udp'],'addresses':['a.b','fd00::1'],'portRanges':[{'low':1,'high':2},{'low':53,'high':53}]} | udp:a.b:1-2,53 udp:[fd00::1]:1-2,53 |
            intercept.v1 | {'protocols':['udp','tcp'],'addresses':['10.0.0.0/24'],'portRanges':[{'low':1,'high':65535}]} | 10.0.0.0/24 |
            ziti-tunneler-client.v1 | {'hostname':'old.ziti','port':22} | old.ziti:22 |
            host.v1 | {'protocol':'tcp','address':'127.0.0.1','port':5432} | | 127.0.0.1:5432
            host.v1 | {'protocol':'tcp','forwardAddress':true,'allowedAddresses':['*.lan'],'forwardPort':true,'allowedPortRanges':[{'low':80,'high':81}]} | | *.lan:80-81
            host.v2 | {'terminators':[{'protocol':'tcp','address':'a','port':1},{'protocol':'udp','address':'b','port':2}]} | | a:1 udp:b:2
            ziti-tunneler-server.v1 | {'hostname':'nas','port':445} | | nas:445
            """)
    void addressesAreWrittenAsForExpose(String type, String config, String dialed, String targets) {
        network.service("db", "any", network.config("config", type, config));
        Snapshot snapshot = network.snapshot();

        assertThat(snapshot.addresses(snapshot.service("db")))
                .isEqualTo(new ServiceAddresses(words(dialed), words(targets)));
        assertThat(new Tables(
                                snapshot,
                                network.fabric,
                                new Search(dialed == null ? ":" : words(dialed).get(0), 0, 1),
                                NOW)
                        .services()
                        .total())
                .isOne();
    }

    private static List<String> words(String text) {
        return text == null ? List.of() : List.of(text.split(" "));
    }

    @Test
    void aSuccessFromBeforeTheLastChangeOfAConfigDoesNotCount() {
        network.service("db", "any", network.config("host", "host.v1", "{'protocol':'tcp','address':'a','port':1}"));
        Service db = network.snapshot().service("db");

        network.workedAt = Optional.of(NOW);
        assertThat(network.snapshot().status(db).workedAt()).isEqualTo(NOW);
        network.workedAt = Optional.of(ExampleNetwork.META.updatedAt().minusSeconds(1));
        assertThat(network.snapshot().status(db).workedAt()).isNull();
    }

    @Test
    void aHostThatIsSilentAtAllItsTerminatorsIsOfflineAlthoughARouterHasItsConnection() {
        network.service("db", "any");
        network.identity("db1");
        IdentityId host = new IdentityId("db1-id");
        network.fabric.online = Set.of(host);
        for (String router : List.of("r1", "r2")) {
            network.router(router);
            Terminator terminator = new Terminator(
                    new TerminatorId(router),
                    ExampleNetwork.META,
                    new ServiceId("db"),
                    new RouterId(router),
                    "edge",
                    router,
                    "",
                    new byte[0],
                    0,
                    Precedence.DEFAULT,
                    Map.of(),
                    host);
            network.fabric.soft.put(router, new TerminatorStatus(terminator, 0, true));
        }
        Identity identity = network.model.view().get(Identities.TYPE, host).orElseThrow();

        network.fabric.silent = Set.of(new TerminatorId("r1"));
        assertThat(network.snapshot().isOnline(identity)).isTrue();
        network.fabric.silent = Set.of(new TerminatorId("r1"), new TerminatorId("r2"));
        assertThat(network.snapshot().isOnline(identity)).isFalse();
    }

    @Test
    void anSshServiceShowsWhatPeopleType() {
        network.service(
                "db-root", "any", network.config("one", "ssh-login.v1", "{'user':'root','names':['db1.ziti']}"));
        network.service("web", "any", network.config("many", "ssh-login.v1", "{'user':'deploy','perMachine':true}"));
        Snapshot snapshot = network.snapshot();

        assertThat(snapshot.addresses(snapshot.service("db-root")))
                .isEqualTo(new ServiceAddresses(
                        List.of("ssh root@db1.ziti", "ssh root@db-root.ziti"), List.of("sshd, as root")));
        assertThat(snapshot.addresses(snapshot.service("web")).dialed()).containsExactly("ssh deploy@HOST.web.ziti");
    }

    @Test
    void aPersonIsOneRowWithOnlyTheRolesThatSelectThem() {
        network.service("db", "any");
        network.person("alice", "staff", "laptop", "phone");
        network.person("bob", "sales", "laptop", "phone");
        network.person("carol", "sales", "laptop");
        network.identity("ci", "jobs");
        network.identity("backup", "jobs", "night");
        network.dial("a", Semantic.ANY_OF, "db", "#group:staff", "#person:alice-id", "#other", "@bob-phone-id");
        network.dial("b", Semantic.ALL_OF, "db", "#jobs", "#night", "@ci-id");
        Snapshot snapshot = network.snapshot();
        AccessTables access = new AccessTables(snapshot, NOW);

        assertThat(access.to(snapshot.service("db"), PolicyType.DIAL, ALL).rows())
                .extracting(AccessRow::who, AccessRow::allowed, AccessRow::devices, ServicesAndPeopleTest::why)
                .containsExactly(
                        tuple(new Owner.Ref("person", "alice", "person:alice"), 2, 2, "a [group:staff, person:alice]"),
                        tuple(Owner.Ref.ofIdentity("backup"), 1, 1, "b [#jobs and #night]"),
                        tuple(new Owner.Ref("person", "bob", "person:bob"), 1, 2, "a [@bob on bob-phone]"),
                        tuple(Owner.Ref.ofIdentity("ci"), 1, 1, "b [@ci]"));
        assertThat(access.of(snapshot.person("bob"), PolicyType.DIAL, ALL).rows())
                .extracting(AccessRow::service, AccessRow::routed)
                .containsExactly(tuple("db", false));
        assertThat(access.of(snapshot.person("carol"), PolicyType.DIAL, ALL).rows())
                .isEmpty();
        assertThat(access.to(snapshot.service("db"), PolicyType.BIND, ALL).rows())
                .isEmpty();
    }

    @Test
    void aPersonWithoutADeviceMayReachWhatTheirFirstOneWill() {
        network.service("db", "any");
        network.service("wiki", "any");
        network.person("ben", "finance");
        network.person("cat", "sales");
        network.person("dan", "sales");
        network.dial("a", Semantic.ANY_OF, "db", "#group:finance");
        network.dial("b", Semantic.ALL_OF, "db", "#group:sales", "#managed");
        network.grant("cat", "db", NOW.plusSeconds(1));
        Snapshot snapshot = network.snapshot();
        AccessTables access = new AccessTables(snapshot, NOW);

        assertThat(access.to(snapshot.service("db"), PolicyType.DIAL, ALL).rows())
                .extracting(row -> row.who().name(), ServicesAndPeopleTest::why)
                .containsExactly(tuple("ben", "a [group:finance]"), tuple("cat", "grant-cat-db [person:cat]"));
        assertThat(access.of(snapshot.person("ben"), PolicyType.DIAL, ALL).rows())
                .extracting(AccessRow::service)
                .containsExactly("db");
    }

    @Test
    void noListHasSomebodyWhomEachDialWouldRefuse() {
        network.service("db", "any");
        network.identity("ci");
        network.add(EdgeRouters.TYPE, Samples.router("r1", true));
        network.add(SsoProviders.TYPE, SampleProviders.named("company").withJoinGroups(List.of("staff")));
        network.add(People.TYPE, Samples.person("left").withScimId("left"));
        network.add(
                PostureChecks.TYPE, Samples.postureCheck("check", new PostureCheck.Domains(List.of("example.com"))));
        network.add(
                ServicePolicies.TYPE,
                Samples.guarded(
                        Samples.servicePolicy("a", PolicyType.DIAL, Semantic.ANY_OF, List.of("#all"), List.of("@db")),
                        "@check"));
        Snapshot snapshot = network.snapshot();

        assertThat(new AccessTables(snapshot, NOW)
                        .to(snapshot.service("db"), PolicyType.DIAL, ALL)
                        .rows())
                .extracting(row -> row.who().name())
                .containsExactly("ci");
        assertThat(new AccessExport(snapshot, NOW).after("").rows())
                .extracting(AccessExport.Row::who)
                .containsExactly("ci");
    }

    @Test
    void aGrantIsListedForItsPersonAndTheirDevicesUntilItsEnd() {
        network.service("db", "any");
        network.person("alice", "staff", "laptop");
        network.person("bob", "staff", "laptop");
        network.grant("alice", "db", NOW.plusSeconds(1));
        Snapshot snapshot = network.snapshot();
        AccessTables access = new AccessTables(snapshot, NOW);
        GrantRow grant = new GrantRow(
                snapshot.grants.getFirst().id().value(),
                new Owner.Ref("person", "alice", "person:alice"),
                "alice",
                "db",
                NOW.plusSeconds(1),
                "incident 412",
                "admin");

        assertThat(access.grants(Optional.of(snapshot.person("alice")), ALL).rows())
                .containsExactly(grant);
        assertThat(access.grants(Optional.of(Owner.of(snapshot.identity("alice-laptop"))), ALL)
                        .rows())
                .containsExactly(grant);
        assertThat(access.grants(Optional.of(snapshot.person("bob")), ALL).rows())
                .isEmpty();
        assertThat(access.allowed(snapshot.service("db"))).containsExactly("@alice (grant)");
        assertThat(new AccessTables(snapshot, NOW.plusSeconds(1)).allowed(snapshot.service("db")))
                .isEmpty();
        assertThat(new AccessTables(snapshot, NOW.plusSeconds(1))
                        .grants(Optional.empty(), ALL)
                        .rows())
                .isEmpty();
    }

    @Test
    void machinesAreNoDevicesRoutersOrAdministratorsOfTheServer() {
        network.identity("db1");
        network.person("alice", "staff", "laptop");
        network.add(
                EdgeRouters.TYPE,
                EdgeRouterBuilder.builder()
                        .id(new RouterId("router1"))
                        .meta(ExampleNetwork.META)
                        .name("router1")
                        .tunnelerEnabled(true)
                        .build());
        for (String name : List.of("ctrl1-admin", "ci", "first")) {
            network.add(
                    Identities.TYPE,
                    Identities.unconfigured(
                                    new IdentityId(name),
                                    ExampleNetwork.META,
                                    name,
                                    Identities.TYPE_DEFAULT,
                                    Set.of(),
                                    null)
                            .withAdmin(true)
                            .withDefaultAdmin(name.equals("first")));
        }

        assertThat(network.snapshot().identities).extracting(Identity::name).contains("router1");
        assertThat(network.snapshot().machines).extracting(Identity::name).containsExactly("ci", "db1");
        assertThat(network.snapshot().devices)
                .singleElement()
                .extracting(Identity::name)
                .asString()
                .contains("laptop");
    }

    @Test
    void theSearchFindsEachKindWithWholeNamesFirst() {
        network.service("old-db", "any");
        network.service(
                "sql", "any", network.config("c", "ziti-tunneler-client.v1", "{'hostname':'db.ziti','port':1}"));
        network.identity("db1");
        network.person("db", "dba", "laptop");
        network.person("bob", "sales");

        assertThat(Finder.find(network.snapshot(), new Search("DB", 0, 9)).rows())
                .extracting(hit -> (hit.kind() + " " + hit.name() + " " + hit.note()).strip())
                .containsExactly(
                        "person db",
                        "machine db1",
                        "group dba",
                        "device db-laptop db on db-laptop",
                        "service old-db",
                        "service sql db.ziti:1");
        assertThat(Finder.find(network.snapshot(), new Search("laptop", 0, 9)).rows())
                .extracting(hit -> hit.kind() + " " + hit.note())
                .containsExactly("device db on db-laptop");
    }

    @Test
    void aServiceListsTheMachinesThatShouldHostItAndAGroupItsPolicies() {
        network.service("shell", "any", network.config("one", "ssh-login.v1", "{'user':'root'}"));
        network.identity("db1");
        network.person("alice", "staff");
        network.dial("a", Semantic.ANY_OF, "shell", "#group:staff");
        network.grant("alice", "shell", NOW.plusSeconds(1));
        network.add(
                ServicePolicies.TYPE,
                new ServicePolicy(
                        new ServicePolicyId("b"),
                        ExampleNetwork.META,
                        "b",
                        PolicyType.BIND,
                        Semantic.ANY_OF,
                        List.of("@db1-id"),
                        List.of("#any"),
                        List.of()));
        Snapshot snapshot = network.snapshot();
        PolicyTables policies = new PolicyTables(snapshot, new AccessTables(snapshot, NOW));

        assertThat(new Tables(snapshot, network.fabric, ALL, NOW)
                        .hosts(snapshot.service("shell"))
                        .rows())
                .singleElement()
                .satisfies(host -> assertThat(host.state() + " " + host.problem())
                        .startsWith("offline 'db1' does not allow the Unix user root"));
        assertThat(policies.ofServices(Optional.empty(), ALL).rows())
                .extracting(row ->
                        row.who().first() + " " + row.may() + " " + row.what().first())
                .containsExactly("[group:staff] reach [shell]", "[@db1] host [shell]");
        assertThat(policies.ofServices(Optional.of("staff"), ALL).rows())
                .extracting(PolicyTables.PolicyRow::name)
                .containsExactly("a");
    }

    @Test
    void onlyARoutersOwnPolicyGoesWithoutItsName() {
        network.add(
                EdgeRouters.TYPE,
                EdgeRouterBuilder.builder()
                        .id(new RouterId("a"))
                        .meta(ExampleNetwork.META)
                        .name("a")
                        .tunnelerEnabled(true)
                        .build());
        network.add(
                EdgeRouterPolicies.TYPE,
                new EdgeRouterPolicy(
                        new EdgeRouterPolicyId("b"),
                        ExampleNetwork.META,
                        "edge-router-b-system",
                        Semantic.ANY_OF,
                        List.of("#all"),
                        List.of("#all")));
        Snapshot snapshot = network.snapshot();

        assertThat(new PolicyTables(snapshot, new AccessTables(snapshot, NOW))
                        .ofRouters(ALL)
                        .rows())
                .extracting(PolicyTables.PolicyRow::name)
                .containsExactly("", "edge-router-b-system");
    }

    private static String why(AccessRow row) {
        assertThat(row.reasons()).hasSize(1);
        return row.reasons().get(0).policy() + " "
                + row.reasons().get(0).roles().first();
    }

    @Test
    void theLastContactOfAPersonIsTheLatestOfTheirDevicesSinceTheStart() {
        network.person("alice", "staff", "laptop", "phone");
        network.person("bob", "sales", "laptop");
        Contacts contacts = new Contacts(network.model, Instant.EPOCH);
        contacts.on(new SdkEvent(NOW.minusSeconds(9), "sdk-offline", new IdentityId("alice-laptop-id")));
        contacts.on(new SdkEvent(NOW, "sdk-offline", new IdentityId("alice-phone-id"), NOW.minusSeconds(5)));
        PeopleTables tables = new PeopleTables(network.snapshot(), contacts, NOW);

        assertThat(tables.people(Optional.empty(), ALL).rows())
                .extracting(PeopleTables.PersonRow::contact)
                .containsExactly(
                        new Contact(false, NOW.minusSeconds(5), Instant.EPOCH),
                        new Contact(false, null, Instant.EPOCH));
        assertThat(tables.people(Optional.empty(), new Search("SALES", 0, 5)).rows())
                .extracting(PeopleTables.PersonRow::name)
                .containsExactly("bob");

        PersonId bob =
                new PersonId(tables.people(Optional.empty(), ALL).rows().get(1).id());
        contacts.on(new AuthenticationEvent(
                NOW, true, AuthenticationEvent.Method.EXTERNAL_TOKEN, null, null, null, "", "", false, bob, null, ""));
        assertThat(tables.people(Optional.empty(), ALL).rows().get(1).contact().at())
                .as("a login to the portal")
                .isEqualTo(NOW);
    }
}
