package io.zitipekko.actors.controller;

import static io.zitipekko.actors.model.Samples.THEN;
import static io.zitipekko.actors.model.Samples.delete;
import static io.zitipekko.actors.model.Samples.put;
import static io.zitipekko.actors.model.Samples.replace;
import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.controller.cluster.ControllerCluster;
import io.zitipekko.actors.controller.event.EventBus;
import io.zitipekko.actors.controller.history.HistoryQueryBuilder;
import io.zitipekko.actors.controller.history.HistoryRecord;
import io.zitipekko.actors.controller.history.Named;
import io.zitipekko.actors.controller.history.store.RecordedHistory;
import io.zitipekko.actors.controller.settings.HistorySettings;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.Proposal.Author;
import io.zitipekko.actors.model.SampleProviders;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.Authenticator;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Mfa;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Semantic;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.entity.ServicePolicy;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.ServicePolicyId;
import io.zitipekko.actors.model.policy.AutoVerification;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.Authenticators;
import io.zitipekko.actors.model.type.Enrollments;
import io.zitipekko.actors.model.type.ExternalJwtSigners;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Mfas;
import io.zitipekko.actors.model.type.ServicePolicies;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.access.Grants;
import io.zitipekko.actors.model.type.access.RequestPolicies;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.people.SsoProviders;
import io.zitipekko.actors.model.type.trust.OwnEnds;
import io.zitipekko.actors.model.type.trust.StrictModes;
import io.zitipekko.actors.model.writer.InMemoryModel;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
    private static final Service DB = Samples.service("db")
            .withMeta(Entity.Meta.created(THEN, Map.of(AutoVerification.TAG, AutoVerification.AUTO)));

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
        history = RecordedHistory.start(
                new HistorySettings(
                        Optional.of(true), folder, HistorySettings.DEFAULT_AGE, HistorySettings.DEFAULT_SIZE),
                events,
                model::view,
                clock);
    }

    @AfterEach
    void stop() {
        history.close().toCompletableFuture().join();
    }

    @Test
    void aChangeOfAPolicyNamesWhomItHasGainedAndLost() {
        commit(ROOT, put(DB), put(Samples.identity("c4r0l", "carol", new String[0])), put(dialing("p", "", "#staff")));
        commit(ROOT, replace(ServicePolicies.TYPE, dialing("p", "", "#staff"), dialing("p", "", "#eng", "@c4r0l")));

        assertThat(details(query()))
                .contains("updated service policy 'p': identityRoles; added: '#eng', '@carol'; removed: '#staff'");
    }

    @Test
    void aTagNeitherAddsAPolicyToAServicesHistoryNorHidesAChangeFromIt() {
        commit(ROOT, put(DB));
        commit(ROOT, put(dialing("db.dial", "db", "#staff")), put(dialing("other", "db", "#staff")));
        commit(ROOT, replace(ServicePolicies.TYPE, dialing("db.dial", "db", "#staff"), dialing("db.dial", "", "#all")));

        assertThat(details(query().service(new Named("db", ""))))
                .filteredOn(detail -> detail.contains("service policy"))
                .containsExactlyInAnyOrder(
                        "created service policy 'db.dial'",
                        "updated service policy 'db.dial': tags, identityRoles; added: '#all'; removed: '#staff'");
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

        assertThat(details(query().person(OF_ALICE))).contains("deleted person 'alice'; groups removed: eng");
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
                        "new certificate " + fingerprint("k1") + " of '" + laptop + "' from 192.0.2.7",
                        "created enrollment 'e1' of '" + laptop + "'");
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
                .containsExactly("new password of 'bob' from 192.0.2.7", "new password of 'bob'");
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
                        "deleted identity 'job'",
                        "created identity 'job' from 192.0.2.7; join rule 'deploy', subject 'repo:acme/shop'");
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
                        "updated identity 'bob': disabledAt", "deleted mfa 'm1' of 'bob'", "created mfa 'm1' of 'bob'");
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
    void aKeyThatCannotProveItselfLiftsVerificationUntilItIsGone() {
        commit(ROOT, put(DB), put(policy(PolicyType.DIAL, "#staff")));
        commit(CLIENT, put(Samples.certificate("k1", "bob")));
        commit(ROOT, put(Samples.identity("eve", "staff")), put(Samples.certificate("k2", "eve")));
        commit(ROOT, delete(Authenticators.TYPE, "k1"));
        commit(ROOT, delete(Identities.TYPE, "eve"));

        assertThat(liftings(query().service(new Named("db", ""))))
                .containsExactly(
                        "verification of clients is required again",
                        "verification of clients is also lifted by 'eve'",
                        "verification of clients is lifted by 'bob'");
        assertThat(liftings(query().device(new Named("eve", "")))).hasSize(1);
    }

    @Test
    void aPolicyOrAServiceLiftsVerificationToo() {
        commit(ROOT, put(Samples.service("db")), put(Samples.certificate("k1", "bob")));
        commit(ROOT, put(policy(PolicyType.BIND, "@bob")));
        assertThat(liftings(query())).as("the rule is off").isEmpty();

        commit(ROOT, replace(Services.TYPE, Samples.service("db"), DB));
        commit(ROOT, delete(ServicePolicies.TYPE, "p"));
        commit(ROOT, put(policy(PolicyType.DIAL, "@bob")));
        commit(ROOT, replace(Services.TYPE, DB, Samples.service("db")));

        assertThat(liftings(query().service(new Named("db", ""))))
                .containsExactly(
                        "verification of clients is lifted by 'bob'",
                        "verification of hosts is required again",
                        "verification of hosts is lifted by 'bob'");
    }

    @Test
    void aGrantOnAnAppLiftsVerificationUntilItExpires() {
        commit(
                ROOT,
                put(DB),
                put(SsoProviders.TYPE, SampleProviders.named("company").withAppGrants(true)),
                put(Samples.certificate("k1", "laptop")));
        commit(ROOT, Grants.create(Samples.grant("g1", ALICE.id(), "db")).toArray(Change[]::new));
        commit(Grants.EXPIRY, delete(Grants.TYPE, "g1"));

        assertThat(liftings(query().service(new Named("db", ""))))
                .satisfiesExactly(
                        last -> assertThat(last).isEqualTo("verification of clients is required again"),
                        first -> assertThat(first).startsWith("verification of clients is lifted by 'alice"));
    }

    @Test
    void aFurtherLifterHasOneRecordForAllItsServices() {
        Service web = Samples.service("web").withMeta(DB.meta());
        commit(ROOT, put(DB), put(web), put(Samples.certificate("k1", "bob")));
        commit(
                ROOT,
                put(Samples.servicePolicy("p", PolicyType.DIAL, Semantic.ANY_OF, List.of("#staff"), List.of("#all"))));
        commit(ROOT, put(Samples.identity("eve", "staff")), put(Samples.certificate("k2", "eve")));

        assertThat(liftings(query().device(new Named("bob", "")))).hasSize(2);
        assertThat(liftings(query().device(new Named("eve", ""))))
                .containsExactly("verification of clients of 'db', 'web' is also lifted by 'eve'");
    }

    @Test
    void aSignerLiftsVerificationForTheIdentitiesThatItsTokensMayName() {
        commit(ROOT, put(DB), put(policy(PolicyType.DIAL, "@bob")));
        commit(
                ROOT,
                put(
                        ExternalJwtSigners.TYPE,
                        Samples.signer("s", "s").withUseExternalId(false).withEnabled(true)));

        assertThat(liftings(query())).containsExactly("verification of clients is lifted by 'bob'");
    }

    @Test
    void anOwnEndLiftsNothingUntilItLosesItsMark() {
        Authenticator key = Samples.certificate("k1", "bob");
        commit(ROOT, put(DB), put(policy(PolicyType.DIAL, "#staff")));
        commit(CLIENT, put(key), OwnEnds.after(key, true, model.view()).get(0));
        assertThat(liftings(query())).isEmpty();

        commit(CLIENT, OwnEnds.after(key, false, model.view()).get(0));

        assertThat(liftings(query())).containsExactly("verification of clients is lifted by 'bob'");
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
        return history.query(query.build()).toCompletableFuture().join().records().stream()
                .map(HistoryRecord::detail)
                .toList();
    }
}
