package io.zitipekko.actors.controller;

import static io.zitipekko.actors.model.Samples.THEN;
import static io.zitipekko.actors.model.Samples.delete;
import static io.zitipekko.actors.model.Samples.put;
import static io.zitipekko.actors.model.Samples.replace;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.actors.controller.cluster.ControllerCluster;
import io.zitipekko.actors.controller.event.EventBus;
import io.zitipekko.actors.controller.history.Action;
import io.zitipekko.actors.controller.history.HistoryQueryBuilder;
import io.zitipekko.actors.controller.history.HistoryRecord;
import io.zitipekko.actors.controller.history.Named;
import io.zitipekko.actors.controller.history.store.RecordedHistory;
import io.zitipekko.actors.controller.history.store.UntimedHistory;
import io.zitipekko.actors.controller.settings.HistorySettings;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.Proposal.Author;
import io.zitipekko.actors.model.SampleProviders;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.Authenticator;
import io.zitipekko.actors.model.entity.Config;
import io.zitipekko.actors.model.entity.ConfigType;
import io.zitipekko.actors.model.entity.Enrollment;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Mfa;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.RequestPolicy;
import io.zitipekko.actors.model.entity.Revocation;
import io.zitipekko.actors.model.entity.Semantic;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.entity.ServicePolicy;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.id.ConfigId;
import io.zitipekko.actors.model.id.ConfigTypeId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.RevocationId;
import io.zitipekko.actors.model.id.ServicePolicyId;
import io.zitipekko.actors.model.type.ApiSessions;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.Authenticators;
import io.zitipekko.actors.model.type.ConfigTypes;
import io.zitipekko.actors.model.type.Configs;
import io.zitipekko.actors.model.type.Controllers;
import io.zitipekko.actors.model.type.Enrollments;
import io.zitipekko.actors.model.type.ExternalJwtSigners;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Mfas;
import io.zitipekko.actors.model.type.RequestPolicies;
import io.zitipekko.actors.model.type.Revocations;
import io.zitipekko.actors.model.type.ServicePolicies;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.StrictModes;
import io.zitipekko.actors.model.type.access.Grants;
import io.zitipekko.actors.model.type.people.DeviceInvitations;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.people.RevokedAccounts;
import io.zitipekko.actors.model.type.people.SsoProviders;
import io.zitipekko.actors.model.type.ssh.SshHosts;
import io.zitipekko.actors.model.type.ssh.SshKeys;
import io.zitipekko.actors.model.type.trust.OwnEnds;
import io.zitipekko.actors.model.type.trust.TrustedRouters;
import io.zitipekko.actors.model.writer.InMemoryModel;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Changes of the model, from their commit to their records. */
class ChangeHistoryTest {
    private static final Person ALICE = Samples.person("alice", "eng");
    private static final Named OF_ALICE = new Named("alice", "");
    private static final Author ROOT = by("identity", "root", "PATCH /edge/management/v1/x");
    private static final Author CLIENT = by("identity", "bob", "POST /edge/client/v1/enroll");
    private static final Service DB = Samples.service("db");

    private static final List<String> ENG = List.of("#group:eng");

    private final InMemoryModel model = InMemoryModel.create();
    private RecordedHistory history;

    private static Author by(String type, String id, String call) {
        return new Author(type, id, id, new Proposal.Source("rest", "edge", "", "192.0.2.7:4711", call));
    }

    @BeforeEach
    void aNetwork(@TempDir Path folder) {
        commit(ROOT, put(People.TYPE, ALICE), put(Samples.identity("root")), put(Samples.identity("bob", "staff")));
        commit(
                ROOT,
                Devices.create(ALICE, new IdentityId("laptop"), "", AuthPolicies.DEFAULT, null, THEN)
                        .toArray(Change[]::new));
        EventBus events = new EventBus();
        InstantSource clock = InstantSource.fixed(THEN);
        model.subscribe(new ModelAudit(events, clock, ControllerCluster.alone("ctrl1"), "v1"));
        history = UntimedHistory.start(
                new HistorySettings(true, folder, HistorySettings.DEFAULT_AGE, HistorySettings.DEFAULT_SIZE),
                events,
                model::view,
                clock);
    }

    @AfterEach
    void stop() {
        history.close().toCompletableFuture().join();
    }

    @Test
    void theRevocationOfADeviceIsNotHiddenByTheLogoutOfItsOwner() {
        Person owner = Samples.person("olga");
        IdentityId stolen = new IdentityId("stolen");
        commit(ROOT, put(SsoProviders.TYPE, SampleProviders.named("company")), put(People.TYPE, owner));
        commit(
                ROOT,
                Devices.create(owner, stolen, "", AuthPolicies.DEFAULT, THEN, THEN)
                        .toArray(Change[]::new));
        commit(ROOT, put(Mfas.TYPE, Samples.mfa("app", "stolen").withVerified(true)));
        Identity device = model.view().get(Identities.TYPE, stolen).orElseThrow();

        commit(ROOT, Devices.disable(device, THEN, null, model.view()).toArray(Change[]::new));

        assertThat(records(query()))
                .map(record -> record.action().summary())
                .anyMatch(summary -> summary.contains("disabledAt"))
                .noneMatch(summary -> summary.contains("updated person") || summary.contains("updated mfa"));
    }

    @Test
    void aChangeOfAPolicyNamesWhomItHasGainedAndLost() {
        commit(ROOT, put(DB), put(Samples.identity("c4r0l", "carol", new String[0])), put(dialing("p", "", "#staff")));
        commit(ROOT, replace(ServicePolicies.TYPE, dialing("p", "", "#staff"), dialing("p", "", "#eng", "@c4r0l")));

        assertThat(details(query()))
                .contains(
                        "updated service policy 'p': identityRoles; identityRoles added: '#eng', '@carol'; identityRoles removed: '#staff'");
    }

    @Test
    void sshKeysAndHostsAreRecordedWithTheirAuthorsAndFingerprints() {
        String fingerprint = "SHA256:ZYahgpomUFzq5QpdyLY+EPwUoWU3Lt4YrhpENxHL2HE";
        Author alice = by("person", "alice", "POST /portal/data/ssh-keys");
        Author host = by("identity", "bob", "POST /edge/client/v1/ssh/host");
        commit(alice, put(SshKeys.TYPE, Samples.sshKey("k1", "alice")));
        commit(alice, delete(SshKeys.TYPE, "k1"));
        commit(host, put(SshHosts.TYPE, Samples.sshHost("bob", "deploy")));
        commit(host, replace(SshHosts.TYPE, Samples.sshHost("bob", "deploy"), Samples.sshHost("bob", "root")));

        String key = " SSH key " + fingerprint + " ('phone') of 'alice'";
        String settings = " the SSH settings of 'bob', with the host key " + fingerprint;
        assertThat(records(query()))
                .map(record -> record.person().id() + record.device().id() + " "
                        + record.action().summary())
                .containsExactly(
                        "bob updated" + settings + "; users added: 'root'; users removed: 'deploy'",
                        "bob created" + settings + "; users: 'deploy'",
                        "alice removed" + key,
                        "alice added" + key);
        assertThat(addresses(query())).containsOnly("192.0.2.7");
    }

    @Test
    void aChangeOfTheUnixUserNamesBothUsers() {
        Config deploy = Samples.config("ssh", "ssh-login.v1", "{\"user\": \"deploy\"}");
        commit(ROOT, put(deploy));
        commit(ROOT, replace(Configs.TYPE, deploy, Samples.config("ssh", "ssh-login.v1", "{\"user\": \"root\"}")));

        assertThat(details(query()).get(0)).endsWith("data.user: 'deploy' -> 'root'");
    }

    @Test
    void aTagNeitherAddsAPolicyToAServicesHistoryNorHidesAChangeFromIt() {
        commit(ROOT, put(DB));
        commit(ROOT, put(dialing("db.dial", "db", "#staff")), put(Samples.service("wiki")));
        ServicePolicy copy = dialing("other", "db", "#staff");
        commit(
                ROOT,
                put(new ServicePolicy(
                        copy.id(),
                        copy.meta(),
                        "other",
                        copy.type(),
                        copy.semantic(),
                        ENG,
                        List.of("@wiki"),
                        List.of())));
        commit(ROOT, replace(ServicePolicies.TYPE, dialing("db.dial", "db", "#staff"), dialing("db.dial", "", "#all")));

        assertThat(details(query().service(new Named("db", ""))))
                .filteredOn(detail -> detail.contains("service policy"))
                .containsExactlyInAnyOrder(
                        "created service policy 'db.dial'; type: dial; semantic: any of; identityRoles: '#staff'; serviceRoles: '@db'",
                        "updated service policy 'db.dial': tags, identityRoles; identityRoles added: '#all'; identityRoles removed: '#staff'");
    }

    @Test
    void aPolicyThatCameAndWentIsInTheHistoryOfItsServicesAndPeople() {
        commit(ROOT, put(DB), put(Samples.service("wiki")), put(People.TYPE, Samples.person("ben", "sales")));
        commit(ROOT, put(Samples.servicePolicy("tmp", PolicyType.DIAL, Semantic.ANY_OF, ENG, List.of("#all"))));
        commit(ROOT, delete(ServicePolicies.TYPE, "tmp"));

        String values =
                " service policy 'tmp'; type: dial; semantic: any of; identityRoles: '#group:eng'; serviceRoles: '#all'";
        assertThat(details(query().service(new Named("db", "")))).contains("created" + values, "deleted" + values);
        assertThat(details(query().person(OF_ALICE))).containsExactly("deleted" + values, "created" + values);
        assertThat(details(query().person(new Named("ben", "")))).noneMatch(detail -> detail.contains("'tmp'"));
    }

    @Test
    void aPolicyThatGainsOneServiceOrPersonIsNotInTheHistoryOfTheOthers() {
        commit(ROOT, put(DB), put(Samples.service("wiki")), put(People.TYPE, Samples.person("b3n", "sales")));
        ServicePolicy first = Samples.servicePolicy("p", PolicyType.DIAL, Semantic.ANY_OF, ENG, List.of("@db"));
        ServicePolicy second =
                Samples.servicePolicy("p", PolicyType.DIAL, Semantic.ANY_OF, ENG, List.of("@db", "@wiki"));
        ServicePolicy third = Samples.servicePolicy(
                "p", PolicyType.DIAL, Semantic.ANY_OF, List.of("#group:eng", "#group:sales"), second.serviceRoles());
        commit(ROOT, put(first));
        commit(ROOT, replace(ServicePolicies.TYPE, first, second));
        commit(ROOT, replace(ServicePolicies.TYPE, second, third));

        assertThat(details(query().service(new Named("db", ""))))
                .anyMatch(detail -> detail.contains("added: '#group:sales'"))
                .noneMatch(detail -> detail.contains("added: '@wiki'"));
        assertThat(details(query().person(OF_ALICE)))
                .anyMatch(detail -> detail.contains("added: '@wiki'"))
                .noneMatch(detail -> detail.contains("added: '#group:sales'"));
    }

    @Test
    void aPolicyForVeryManyServicesIsStillFoundByEach() {
        commit(
                ROOT,
                IntStream.range(0, 300)
                        .mapToObj(i -> put(Samples.service("s" + i)))
                        .toArray(Change[]::new));
        commit(ROOT, put(Samples.servicePolicy("p", PolicyType.DIAL, Semantic.ANY_OF, ENG, List.of("#all"))));

        for (int i = 0; i < 300; i += 23) {
            assertThat(details(query().service(new Named("", "s" + i)))).hasSize(2);
        }
    }

    @Test
    void aNewAdministratorAndANewApproverAreNamedAsSuch() {
        RequestPolicy policy = Samples.requestPolicy("p1", "@db", "#group:eng", "@root");
        commit(ROOT, put(DB), put(RequestPolicies.TYPE, policy), put(Samples.administrator("printer")));
        commit(ROOT, put(Samples.identity("c4r0l", "carol", new String[0])));
        commit(ROOT, replace(RequestPolicies.TYPE, policy, policy.withApproverRoles(List.of("@c4r0l", "@root"))));

        assertThat(details(query().device(new Named("printer", ""))))
                .singleElement()
                .asString()
                .contains("admin: true");
        assertThat(details(query().service(new Named("db", "")).device(new Named("c4r0l", ""))))
                .containsExactly("updated request policy 'p1': approverRoles; approverRoles added: '@carol'");
    }

    @Test
    void aGroupOrARoleThatGivesAServiceIsInThatServicesHistory() {
        commit(ROOT, put(DB), put(dialing("p", "", "#group:ops", "#ops")));
        commit(ROOT, replace(People.TYPE, ALICE, ALICE.withLocalGroups(Set.of("ops"))));
        commit(ROOT, put(Samples.identity("eve", "ops")));

        assertThat(details(query().service(new Named("db", ""))))
                .contains("updated person 'alice': localGroups; groups added: ops; may now dial 'db'")
                .anyMatch(
                        detail -> detail.startsWith("created identity 'eve'") && detail.endsWith("may now dial 'db'"));
    }

    @Test
    void aRoleThatGivesVeryManyServicesCountsThemAndIsFoundByEach() {
        commit(
                ROOT,
                IntStream.range(0, 250)
                        .mapToObj(i -> put(Samples.service("s" + i)))
                        .toArray(Change[]::new));
        commit(
                ROOT,
                put(Samples.servicePolicy("p", PolicyType.DIAL, Semantic.ANY_OF, List.of("#ops"), List.of("#all"))));
        commit(ROOT, put(Samples.identity("eve", "ops")));

        assertThat(details(query().service(new Named("s249", ""))))
                .anyMatch(detail -> detail.endsWith("may now dial 250 services"));
    }

    @Test
    void aRevocationAndItsUndoTakeAndGiveServicesButAGroupGivesARevokedPersonNone() {
        commit(ROOT, put(DB), put(dialing("p", "", "#group:eng", "#group:ops")));
        Person revoked = ALICE.withRevokedAt(Samples.THEN);
        Person outside = revoked.withLoginGroups(Set.of());
        Person back = outside.withLocalGroups(Set.of("ops"));
        commit(ROOT, replace(People.TYPE, ALICE, revoked));
        commit(ROOT, replace(People.TYPE, revoked, outside));
        commit(ROOT, replace(People.TYPE, outside, back));
        commit(ROOT, replace(People.TYPE, back, back.withRevokedAt(null)));

        assertThat(details(query().service(new Named("db", ""))))
                .filteredOn(detail -> detail.startsWith("updated person"))
                .containsExactlyInAnyOrder(
                        "updated person 'alice': revokedAt; revoked; may no longer dial 'db'",
                        "updated person 'alice': revokedAt; active; may now dial 'db'");
    }

    @Test
    void aGroupOfRequestersOrApproversIsInTheServicesHistory() {
        commit(
                ROOT,
                put(DB),
                put(RequestPolicies.TYPE, Samples.requestPolicy("p1", "@db", "#group:ops", "#group:leads")));
        Person asking = ALICE.withLocalGroups(Set.of("ops"));
        commit(ROOT, replace(People.TYPE, ALICE, asking));
        commit(ROOT, replace(People.TYPE, asking, asking.withLocalGroups(Set.of("leads"))));

        assertThat(details(query().service(new Named("db", ""))))
                .anyMatch(detail -> detail.endsWith("groups added: ops; may now ask for 'db'"))
                .anyMatch(detail -> detail.endsWith("; may no longer ask for 'db'; may now approve 'db'"));
    }

    @Test
    void aRevocationThatPassesToAPersonFromScimDoesNotReadAsLifted() {
        Person revoked = ALICE.withRevokedAt(Samples.THEN);
        commit(ROOT, put(SsoProviders.TYPE, SampleProviders.named("company")), replace(People.TYPE, ALICE, revoked));
        commit(ROOT, delete(People.TYPE, "alice"));
        commit(by("scim", "company", "POST /scim/v2/Users"), delete(RevokedAccounts.TYPE, "alice"));

        assertThat(details(query()))
                .anyMatch(detail -> detail.startsWith("deleted revoked account")
                        && detail.endsWith("; their new person stays revoked"));
    }

    @Test
    void aNewTargetOfAServiceHasBothAddressesButNothingElseOfTheConfig() {
        String json =
                "{\"address\": \"%s\", \"port\": 5432, \"protocol\": \"tcp\", \"listenOptions\": {\"identity\": \"secret\"}}";
        Config before = Samples.config("c", "NH5p4FpGR", json.formatted("10.0.0.1"));
        commit(ROOT, put(before), put(Samples.service("db", "db", List.of(before.id()))));
        commit(ROOT, replace(Configs.TYPE, before, Samples.config("c", "NH5p4FpGR", json.formatted("10.6.6.6"))));

        assertThat(details(query().service(new Named("db", ""))))
                .contains("updated config 'c': data; data.address: '10.0.0.1' -> '10.6.6.6'")
                .noneMatch(detail -> detail.contains("secret"));
    }

    @Test
    void aLongListHidesNeitherAnotherValueNorTheWidestRole() {
        String[] many =
                IntStream.range(0, 200).mapToObj(i -> "#" + "a".repeat(200) + i).toArray(String[]::new);
        commit(ROOT, put(DB), put(dialing("p", "", many)));
        commit(ROOT, replace(ServicePolicies.TYPE, dialing("p", "", many), dialing("p", "", "#all")));

        assertThat(details(query()))
                .allMatch(detail -> detail.length() < 10_000)
                .anyMatch(detail -> detail.endsWith(" more; serviceRoles: '@db'"))
                .anyMatch(detail -> detail.contains("identityRoles added: '#all'"));
    }

    @Test
    void anInvitationIsTheAdministratorsAndNoNewDeviceOfThePerson() {
        Person erin = Samples.person("erin").withProviderId(null).withSubject(null);
        commit(ROOT, put(People.TYPE, erin));
        commit(
                ROOT,
                DeviceInvitations.create(model.view(), erin, Samples.enrollment("e1", "d1", "secret"), "", null, THEN)
                        .toArray(Change[]::new));

        assertThat(records(query().person(new Named("erin", ""))))
                .allMatch(record -> record.device().id().equals("root"))
                .extracting(HistoryRecord::detail)
                .contains("invited a device of 'erin'")
                .noneMatch(detail -> detail.startsWith("new device") || detail.contains("secret"));
    }

    @Test
    void anApiSessionThatAnAdministratorDeletesIsRecordedButNoLogout() {
        commit(
                CLIENT,
                put(Samples.certificate("a1", "bob")),
                put(Samples.apiSession("s1", "bob", "a1")),
                put(Samples.apiSession("s2", "bob", "a1")));
        commit(by("identity", "root", "DELETE /edge/management/v1/api-sessions/s1"), delete(ApiSessions.TYPE, "s1"));
        commit(
                by("identity", "root", "DELETE /edge/management/v1/current-api-session"),
                delete(ApiSessions.TYPE, "s2"));

        assertThat(details(query().device(new Named("root", "")))).containsExactly("deleted API session 's1' of 'bob'");
        assertThat(details(query().device(new Named("bob", "")))).contains("deleted API session 's1' of 'bob'");
    }

    @Test
    void aControllersAdditionIsRecordedUnderItsAdministrator() {
        commit(Author.CONTROLLER, put(Controllers.TYPE, Samples.controller("ctrl2")));
        commit(
                by("identity", "root", "POST /fabric/v1/cluster/add-member"),
                Controllers.addition(model.view(), "ctrl2", THEN.plusSeconds(1)).orElseThrow());

        assertThat(details(query().device(new Named("root", "")))).containsExactly("added controller 'ctrl2'");
    }

    @Test
    void aPostedRevocationIsRecordedButNoLogoutOfAnSdk() {
        Revocation ofBob = new Revocation(new RevocationId("bob"), Samples.META, Revocation.Type.IDENTITY, THEN, THEN);
        commit(by("identity", "root", "POST /edge/management/v1/revocations"), put(Revocations.TYPE, ofBob));
        commit(
                by("identity", "root", "DELETE /edge/management/v1/current-api-session"),
                put(Revocations.TYPE, Samples.revocation("r1")));

        assertThat(details(query()))
                .containsExactly(
                        "created revocation 'bob' of 'bob'; type: identity; issuedBefore: 2026-11-22T09:00:00Z")
                .isEqualTo(details(query().device(new Named("bob", ""))));
    }

    @Test
    void theRecordsOfOneCommitShareAnActionWhoseSummariesSayWhoGotWhat() {
        Entity.Meta exposed = Entity.Meta.created(THEN, Map.of(Services.EXPOSED_TAG, "db"));
        JsonNode target = Samples.json("{\"address\": \"localhost\", \"port\": 1, \"protocol\": \"tcp\"}");
        Config host = new Config(new ConfigId("c"), exposed, "db.host", new ConfigTypeId("NH5p4FpGR"), target);
        commit(ROOT, put(host), put(DB.withMeta(exposed)), put(dialing("db.dial", "db", "#person:alice")));
        commit(ROOT, put(Samples.identity("eve")));

        List<Action> actions = records(query().service(new Named("db", ""))).stream()
                .map(HistoryRecord::action)
                .toList();
        assertThat(actions)
                .extracting(Action::summary)
                .containsExactly("policy 'db.dial' lets '#person:alice' dial '@db'", "created service 'db'", "");
        assertThat(actions).extracting(Action::address).containsOnly("192.0.2.7");
        assertThat(actions)
                .extracting(Action::id)
                .containsOnly(actions.get(0).id())
                .doesNotContain("", records(query()).get(0).action().id());
    }

    @Test
    void aNewGroupOfAdministratorsIsNamedAndInTheHistoryOfItsMembers() {
        SsoProvider before = SampleProviders.named("company").withAdminGroup("admins");
        commit(ROOT, put(SsoProviders.TYPE, before));
        commit(
                ROOT,
                replace(SsoProviders.TYPE, before, before.withAdminGroup("eng").withClientSecret("s3cret")));
        commit(ROOT, replace(People.TYPE, ALICE, ALICE.withLoginGroups(Set.of())));

        assertThat(details(query().person(OF_ALICE)))
                .contains(
                        "updated sso provider 'company': clientSecret, adminGroup; adminGroup: 'admins' -> 'eng'",
                        "updated person 'alice': loginGroups; groups removed: eng; is no longer an administrator");
        assertThat(records(query()).toString()).doesNotContain("s3cret");
    }

    @Test
    void neitherTheCredentialsOfAUrlNorAConfigOfAnotherTypeAreRecorded() {
        ConfigType own = new ConfigType(new ConfigTypeId("t"), Samples.META, "app.v1", "service", null);
        commit(ROOT, put(ConfigTypes.TYPE, own), put(Samples.config("c", "t", "{\"address\": \"s3cret\"}")));
        commit(
                ROOT,
                put(
                        ExternalJwtSigners.TYPE,
                        Samples.signer("s", "s").withExternalAuthUrl("https://u:s3cret@idp.test/a?key=s3cret")));

        assertThat(records(query()).toString())
                .contains("'https://…idp.test/a?…'")
                .doesNotContain("s3cret");
    }

    @Test
    void theEndOfADeletedPersonsRevocationIsInTheirHistory() {
        commit(ROOT, put(SsoProviders.TYPE, SampleProviders.named("company")));
        commit(ROOT, replace(People.TYPE, ALICE, ALICE.withRevokedAt(THEN)));
        commit(ROOT, delete(People.TYPE, "alice"));
        commit(ROOT, delete(RevokedAccounts.TYPE, "alice"));

        assertThat(details(query().person(OF_ALICE)).get(0))
                .startsWith("deleted revoked account 'alice'; issuer: 'https://")
                .endsWith("; subject: 'sub-alice'");
    }

    private static ServicePolicy dialing(String name, String exposed, String... who) {
        return new ServicePolicy(
                new ServicePolicyId(name),
                Entity.Meta.created(THEN, Map.of(Services.EXPOSED_TAG, exposed)),
                name,
                PolicyType.DIAL,
                Semantic.ANY_OF,
                List.of(who),
                List.of("@db"),
                List.of());
    }

    @Test
    void aChangeOfAPersonIsOneRecordUnderItsAuthorAndItsSubject() {
        Person moved = ALICE.withLocalGroups(Set.of("sales", "ops"));
        commit(ROOT, replace(People.TYPE, ALICE, moved));
        commit(ROOT, replace(People.TYPE, moved, moved.withRevokedAt(THEN)));

        assertThat(details(query().person(OF_ALICE)))
                .containsOnlyOnce(
                        "updated person 'alice': localGroups; groups added: ops, sales",
                        "updated person 'alice': revokedAt; revoked")
                .isEqualTo(details(query().device(new Named("root", ""))))
                .isEqualTo(details(query()));
    }

    @Test
    void groupsThatALoginOrScimChangesAreRecorded() {
        Person moved = ALICE.withLoginGroups(Set.of("ops"));
        commit(new Author("person", "alice", "alice"), replace(People.TYPE, ALICE, moved));
        commit(by("scim", "okta", "PATCH /scim/v2/Users/1"), replace(People.TYPE, moved, moved.withScimId("1")));

        assertThat(details(query().person(OF_ALICE)))
                .contains(
                        "updated person 'alice': loginGroups; groups added: ops; groups removed: eng",
                        "updated person 'alice': scimId; groups removed: ops");
    }

    @Test
    void aGrantThatEndsWithTheRightToAskIsNotBlamedOnItsHolder() {
        commit(ROOT, put(DB), put(RequestPolicies.TYPE, Samples.requestPolicy("p1", "@db", "#group:eng", "@root")));
        commit(
                ROOT,
                Grants.create(Samples.grant("g1", ALICE.id(), "db").withRequestId("r1"))
                        .toArray(Change[]::new));

        commit(new Author("person", "alice", "alice"), replace(People.TYPE, ALICE, ALICE.withLoginGroups(Set.of())));

        assertThat(history.query(query().person(OF_ALICE).build())
                        .toCompletableFuture()
                        .join()
                        .records())
                .extracting(HistoryRecord::detail)
                .contains("ended, because its holder may no longer ask");
    }

    @Test
    void aListOfTwoHundredGroupsIsWhole() {
        Set<String> many = IntStream.range(100, 300).mapToObj(i -> "team-" + i).collect(Collectors.toSet());
        commit(ROOT, replace(People.TYPE, ALICE, ALICE.withLoginGroups(many)));

        assertThat(String.join("\n", details(query().person(OF_ALICE))))
                .contains(many)
                .contains("groups removed: eng");
    }

    @Test
    void aDeletedDeviceAndADeletedPersonKeepTheirSubject() {
        commit(ROOT, delete(People.TYPE, "alice"));

        assertThat(details(query().person(OF_ALICE)))
                .anyMatch(detail -> detail.startsWith("deleted person 'alice'; groups removed: eng; "));
        assertThat(details(query().person(OF_ALICE).device(new Named("laptop", ""))))
                .anyMatch(detail -> detail.startsWith("deleted identity 'alice"));
    }

    @Test
    void anEnrollmentNamesItsIdentityAndTheNewKeyIsRecordedWithItsOrigin() {
        commit(ROOT, put(Samples.enrollment("e1", "laptop", "secret")));
        commit(
                by("identity", "laptop", "POST /edge/client/v1/enroll"),
                delete(Enrollments.TYPE, "e1"),
                put(Samples.certificate("k1", "laptop")));

        String laptop = model.view()
                .get(Identities.TYPE, new IdentityId("laptop"))
                .orElseThrow()
                .name();
        assertThat(details(query().person(OF_ALICE)))
                .containsExactly(
                        "new certificate " + fingerprint("k1") + " of '" + laptop + "'",
                        "created enrollment 'e1' of '" + laptop + "'; method: 'ott'; expiresAt: 2026-11-22T09:01:00Z");
        assertThat(addresses(query().person(OF_ALICE))).startsWith("192.0.2.7");
    }

    @Test
    void anApostropheCannotEndANameAndPoseAsAField() {
        commit(ROOT, put(Samples.identity("a'; admin: true; note: 'b\\")));

        assertThat(details(query()))
                .containsExactly("created identity 'a\\'; admin: true; note: \\'b\\\\'; authPolicyId: 'Default'");
    }

    private List<String> addresses(HistoryQueryBuilder query) {
        return records(query).stream().map(record -> record.action().address()).toList();
    }

    @Test
    void routineIsLeftOutBeforeTheLimitButNoCertificateThatSomebodySetsForAnother() {
        commit(ROOT, put(Samples.certificate("k1", "bob")));
        commit(by("identity", "laptop", "POST /edge/client/v1/enroll"), put(Samples.certificate("k2", "laptop")));
        commit(Author.CONTROLLER, put(Samples.identity("ctrl1-admin")), put(Samples.certificate("k3", "ctrl1-admin")));

        assertThat(details(query())).hasSize(4);
        assertThat(details(query().withoutRoutine(true).limit(1)))
                .containsExactly("new certificate " + fingerprint("k1") + " of 'bob'");
    }

    @Test
    void aRenewedEnrollmentIsRoutineOnlyIfTheServersOwnAdministratorRenewsIt() {
        Enrollment first = Samples.enrollment("e1", "laptop", "one");
        Enrollment second = Samples.enrollment("e1", "laptop", "two");
        commit(Author.CONTROLLER, put(Samples.identity("ctrl1-admin")));
        commit(ROOT, put(first));
        commit(by("identity", "ctrl1-admin", "POST /edge/management/v1/x"), replace(Enrollments.TYPE, first, second));
        commit(ROOT, replace(Enrollments.TYPE, second, Samples.enrollment("e1", "laptop", "three")));

        assertThat(details(query()))
                .filteredOn(detail -> detail.startsWith("updated enrollment"))
                .hasSize(2);
        assertThat(details(query().withoutRoutine(true)))
                .filteredOn(detail -> detail.startsWith("updated enrollment"))
                .hasSize(1);
    }

    @Test
    void aNewPasswordIsRecordedButNoWrongAttempt() {
        Authenticator first = Samples.password("p1", "bob", "bob");
        Authenticator tried = with(first, new Authenticator.Password("bob", "c2FsdA==", "aGFzaA==", 1));
        commit(Author.CONTROLLER, put(first));
        commit(Author.CONTROLLER, replace(Authenticators.TYPE, first, tried));
        commit(
                CLIENT,
                replace(Authenticators.TYPE, tried, with(first, new Authenticator.Password("bob", "eA==", "eQ=="))));

        assertThat(details(query().device(new Named("bob", ""))))
                .containsExactly("new password of 'bob'", "new password of 'bob'; credential.username: 'bob'");
        assertThat(addresses(query().device(new Named("bob", "")))).startsWith("192.0.2.7");
    }

    @Test
    void aJobsSubjectOutlivesItsIdentity() {
        Identity job = Samples.identity("job")
                .withMeta(Entity.Meta.created(
                        THEN, Map.of("ziti-pekko-join-rule", "deploy", "ziti-pekko-job-subject", "repo:acme/shop")));
        commit(by("identity", "job", "POST /edge/client/v1/join"), put(job));
        commit(Author.CONTROLLER, delete(Identities.TYPE, "job"));

        assertThat(details(query().device(new Named("", "job"))))
                .containsExactly(
                        "deleted identity 'job'; authPolicyId: 'Default'",
                        "created identity 'job'; join rule 'deploy', subject 'repo:acme/shop'; authPolicyId: 'Default'");
        assertThat(addresses(query().device(new Named("", "job")))).containsExactly("", "192.0.2.7");
    }

    @Test
    void mfaAndALockoutAreRecordedButNoUseOfACode() {
        Mfa mfa = Samples.mfa("m1", "bob").withVerified(true);
        Mfa used = mfa.withLastStep(mfa.lastStep() + 1);
        Identity bob = model.view().get(Identities.TYPE, new IdentityId("bob")).orElseThrow();
        commit(CLIENT, put(Mfas.TYPE, mfa));
        commit(CLIENT, replace(Mfas.TYPE, mfa, used));
        commit(CLIENT, delete(Mfas.TYPE, "m1"));
        commit(Author.CONTROLLER, replace(Identities.TYPE, bob, bob.withDisabled(THEN, null)));

        assertThat(details(query().device(new Named("bob", ""))))
                .containsExactly(
                        "updated identity 'bob': disabledAt; disabledAt: none -> 2026-11-22T09:00:00Z",
                        "deleted mfa 'm1' of 'bob'",
                        "created mfa 'm1' of 'bob'");
    }

    @Test
    void strictModeIsRecordedWhoeverSwitchesIt() {
        commit(Author.CONTROLLER, StrictModes.on(THEN));
        commit(Author.CONTROLLER, StrictModes.off());

        assertThat(details(query())).containsExactly("turned strict mode off", "turned strict mode on");
    }

    @Test
    void whatAnSdkReportsAboutItselfIsNoChange() {
        Identity bob = model.view().get(Identities.TYPE, new IdentityId("bob")).orElseThrow();
        commit(CLIENT, replace(Identities.TYPE, bob, bob.withInfo(Map.of("os", "linux"), Map.of())));

        assertThat(details(query())).isEmpty();
    }

    @Test
    void trustInARouterEndsALifting() {
        commit(ROOT, Samples.untrustedRouter());
        commit(ROOT, put(DB), put(policy(PolicyType.DIAL, "#staff")), put(Samples.certificate("k1", "bob")));
        commit(
                ROOT,
                TrustedRouters.add(model.view(), Samples.router("edge", false), "", THEN)
                        .toArray(Change[]::new));

        assertThat(liftings(query()))
                .containsExactly(
                        "verification of clients is required again", "verification of clients is optional for 'bob'");
    }

    @Test
    void aKeyThatCannotProveItselfLiftsVerificationUntilItIsGone() {
        commit(ROOT, Samples.untrustedRouter());
        commit(ROOT, put(DB), put(policy(PolicyType.DIAL, "#staff")));
        commit(CLIENT, put(Samples.certificate("k1", "bob")));
        commit(ROOT, put(Samples.identity("eve", "staff")), put(Samples.certificate("k2", "eve")));
        commit(ROOT, delete(Authenticators.TYPE, "k1"));
        commit(ROOT, delete(Identities.TYPE, "eve"));

        assertThat(liftings(query().service(new Named("db", ""))))
                .containsExactly(
                        "verification of clients is required again",
                        "verification of clients is also optional for 'eve'",
                        "verification of clients is optional for 'bob'");
        assertThat(liftings(query().device(new Named("eve", "")))).hasSize(1);
    }

    @Test
    void aPolicyOrAServiceLiftsVerificationToo() {
        commit(ROOT, Samples.untrustedRouter());
        commit(ROOT, put(Samples.unverified(DB)), put(Samples.certificate("k1", "bob")));
        commit(ROOT, put(policy(PolicyType.BIND, "@bob")));
        assertThat(liftings(query())).as("the rule is off").isEmpty();

        commit(ROOT, replace(Services.TYPE, Samples.unverified(DB), DB));
        commit(ROOT, delete(ServicePolicies.TYPE, "p"));
        commit(ROOT, put(policy(PolicyType.DIAL, "@bob")));
        commit(ROOT, replace(Services.TYPE, DB, Samples.unverified(DB)));

        assertThat(liftings(query().service(new Named("db", ""))))
                .containsExactly(
                        "verification of clients is optional for 'bob'",
                        "verification of hosts is required again",
                        "verification of hosts is optional for 'bob'");
    }

    @Test
    void aGrantOnAnAppLiftsVerificationUntilItExpires() {
        commit(ROOT, Samples.untrustedRouter());
        commit(
                ROOT,
                put(DB),
                put(SsoProviders.TYPE, SampleProviders.named("company")),
                put(Samples.certificate("k1", "laptop")));
        commit(ROOT, Grants.create(Samples.grant("g1", ALICE.id(), "db")).toArray(Change[]::new));
        commit(Grants.EXPIRY, delete(Grants.TYPE, "g1"));

        assertThat(liftings(query().service(new Named("db", ""))))
                .satisfiesExactly(
                        last -> assertThat(last).isEqualTo("verification of clients is required again"),
                        first -> assertThat(first).startsWith("verification of clients is optional for 'alice"));
    }

    @Test
    void aFurtherLifterHasOneRecordForAllItsServices() {
        commit(ROOT, Samples.untrustedRouter());
        Service web = Samples.service("web").withMeta(DB.meta());
        commit(ROOT, put(DB), put(web), put(Samples.certificate("k1", "bob")));
        commit(
                ROOT,
                put(Samples.servicePolicy("p", PolicyType.DIAL, Semantic.ANY_OF, List.of("#staff"), List.of("#all"))));
        commit(ROOT, put(Samples.identity("eve", "staff")), put(Samples.certificate("k2", "eve")));

        assertThat(liftings(query().device(new Named("bob", "")))).hasSize(2);
        assertThat(liftings(query().device(new Named("eve", ""))))
                .containsExactly("verification of clients of 'db', 'web' is also optional for 'eve'");
    }

    @Test
    void aSignerLiftsVerificationForTheIdentitiesThatItsTokensMayName() {
        commit(ROOT, Samples.untrustedRouter());
        commit(ROOT, put(DB), put(policy(PolicyType.DIAL, "@bob")));
        commit(
                ROOT,
                put(
                        ExternalJwtSigners.TYPE,
                        Samples.signer("s", "s").withUseExternalId(false).withEnabled(true)));

        assertThat(liftings(query())).containsExactly("verification of clients is optional for 'bob'");
    }

    @Test
    void anOwnEndLiftsNothingUntilItLosesItsMark() {
        commit(ROOT, Samples.untrustedRouter());
        Authenticator key = Samples.certificate("k1", "bob");
        commit(ROOT, put(DB), put(policy(PolicyType.DIAL, "#staff")));
        commit(CLIENT, put(key), OwnEnds.after(key, true, model.view()).get(0));
        assertThat(liftings(query())).isEmpty();

        commit(CLIENT, OwnEnds.after(key, false, model.view()).get(0));

        assertThat(liftings(query())).containsExactly("verification of clients is optional for 'bob'");
    }

    private static ServicePolicy policy(PolicyType type, String who) {
        return Samples.servicePolicy("p", type, Semantic.ANY_OF, List.of(who), List.of("@db"));
    }

    private static Authenticator with(Authenticator old, Authenticator.Credential credential) {
        return new Authenticator(old.id(), old.meta(), old.identityId(), credential);
    }

    private static String fingerprint(String key) {
        return Samples.fingerprint("certificate " + key).hex().substring(0, 12);
    }

    private void commit(Author author, Change... changes) {
        model.propose(new Proposal(List.of(changes), author))
                .toCompletableFuture()
                .join();
    }

    private static HistoryQueryBuilder query() {
        return HistoryQueryBuilder.builder();
    }

    private List<String> liftings(HistoryQueryBuilder query) {
        return details(query).stream()
                .filter(detail -> detail.startsWith("verification"))
                .toList();
    }

    private List<String> details(HistoryQueryBuilder query) {
        return records(query).stream().map(HistoryRecord::detail).toList();
    }

    private List<HistoryRecord> records(HistoryQueryBuilder query) {
        return history.query(query.build()).toCompletableFuture().join().records();
    }
}
