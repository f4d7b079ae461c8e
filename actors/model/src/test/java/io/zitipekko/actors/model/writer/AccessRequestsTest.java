package io.zitipekko.actors.model.writer;

import static io.zitipekko.actors.model.Samples.THEN;
import static io.zitipekko.actors.model.Samples.delete;
import static io.zitipekko.actors.model.Samples.put;
import static io.zitipekko.actors.model.Samples.replace;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.AccessRequest;
import io.zitipekko.actors.model.entity.AccessRequest.Status;
import io.zitipekko.actors.model.entity.Grant;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.RequestPolicy;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.id.AccessRequestId;
import io.zitipekko.actors.model.id.GrantId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.RequestPolicyId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.RequestPolicies;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.access.AccessRequests;
import io.zitipekko.actors.model.type.access.Decider;
import io.zitipekko.actors.model.type.access.Grants;
import io.zitipekko.actors.model.type.access.RequestRights;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.actors.model.type.people.People;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AccessRequestsTest {
    private static final Person ALICE = Samples.person("alice", "staff", "leads");
    private static final Person BOB = Samples.person("bob", "leads");
    private static final RequestPolicy POLICY = Samples.requestPolicy("p1", "#prod", "#group:staff", "#group:leads");
    private static final AccessRequestId R1 = new AccessRequestId("r1");
    private static final Duration HOUR = Duration.ofHours(1);

    private final InMemoryModel model = InMemoryModel.create();
    private Instant now = THEN;

    @BeforeEach
    void alicesRequest() {
        commit(
                put(People.TYPE, ALICE),
                put(People.TYPE, BOB),
                put(Samples.identity("eve")),
                put(Samples.administrator("root")),
                put(Samples.service("db", "prod")),
                put(Samples.service("web")),
                put(RequestPolicies.TYPE, POLICY));
        commit(Devices.create(ALICE, new IdentityId("laptop"), "laptop", AuthPolicies.DEFAULT, null, THEN));
        commit(Devices.create(ALICE, new IdentityId("phone"), "phone", AuthPolicies.DEFAULT, null, THEN));
        commit(Devices.create(BOB, new IdentityId("bobs"), "", AuthPolicies.DEFAULT, null, THEN));
        commit(ask("r1", "laptop", "db", HOUR));
    }

    @Test
    void anApprovalGivesThePersonAGrantThatStartsThen() {
        now = THEN.plusSeconds(600);
        assertThat(decidable(as("bobs"))).containsExactly("r1");
        assertThat(decidable(Decider.of(BOB))).containsExactly("r1");

        commit(approval("r1", Decider.of(BOB)));

        Grant grant = model.view().get(Grants.TYPE, new GrantId("r1")).orElseThrow();
        assertThat(grant.expiresAt()).isEqualTo(now.plus(HOUR));
        assertThat(grant.grantedBy()).isEqualTo("bob");
        assertThat(model.view().policies().services(new IdentityId("phone"))).containsExactly(new ServiceId("db"));
        assertThat(decidable(as("bobs"))).isEmpty();
        assertThatThrownBy(() -> approval("r1", as("root"))).hasMessageContaining("already approved by bob");
    }

    @Test
    void aRequestWithoutADurationIsForAnHourOrForAllThatItsPolicyAllows() {
        RequestPolicy brief = new RequestPolicy(
                new RequestPolicyId("p2"), Samples.META, "p2", List.of("@web"), List.of("#all"), List.of("@eve"), 600);
        commit(put(RequestPolicies.TYPE, brief), delete(AccessRequests.TYPE, "r1"));

        assertThat(Stream.of("db", "web")
                        .map(service -> AccessRequests.ask(
                                        model.view(), R1, as("laptop"), service, null, "incident", now)
                                .entity()
                                .durationSeconds()))
                .containsExactly(3600L, 600L);
    }

    @Test
    void itsRequesterWithdrawsAPendingRequestByEndingIt() {
        assertThatThrownBy(() -> AccessRequests.end(model.view(), R1, as("bobs"), now))
                .hasMessageContaining("is not your own");

        commit(AccessRequests.end(model.view(), R1, as("phone"), now));

        assertThat(request().status()).isEqualTo(Status.WITHDRAWN);
    }

    @Test
    void itsRequesterGivesBackTheGrantOfAnApprovedRequestByEndingIt() {
        commit(approval("r1", as("bobs")));

        commit(AccessRequests.end(model.view(), R1, as("laptop"), now));

        assertThat(model.view().all(Grants.TYPE)).isEmpty();
        assertThat(AccessRequests.end(model.view(), R1, as("laptop"), now)).isEmpty();
    }

    @Test
    void nobodyApprovesTheirOwnRequestFromAnyDevice() {
        commit(replace(Identities.TYPE, identity("phone"), identity("phone").withAdmin(true)));

        for (Decider alice : List.of(as("laptop"), as("phone"), Decider.of(ALICE))) {
            assertThat(decidable(alice)).isEmpty();
            assertThatThrownBy(() -> approval("r1", alice)).hasMessageContaining("is your own");
        }
        commit(AccessRequests.deny(model.view(), R1, as("phone"), "", now));
        assertThat(request().status()).isEqualTo(Status.WITHDRAWN);
    }

    @Test
    void aDeviceAsksForNobodyButItsOwner() {
        commit(put(RequestPolicies.TYPE, Samples.requestPolicy("p2", "@web", "#all", "@eve")));
        AccessRequest forBob = new AccessRequest(
                new AccessRequestId("r2"),
                request().meta(),
                new IdentityId("laptop"),
                BOB.id(),
                true,
                new ServiceId("web"),
                60,
                "incident",
                request().expiresAt(),
                Status.PENDING,
                null);

        assertThatThrownBy(() -> commit(put(AccessRequests.TYPE, forBob)))
                .hasMessageContaining("no request policy allows");
    }

    @Test
    void aDeviceMayAskForAsLongAsItsPoliciesAllow() {
        Service db = Samples.service("db", "prod");

        assertThat(RequestRights.longest(model.view(), identity("laptop"), db))
                .contains(Duration.ofSeconds(POLICY.maxDurationSeconds()));
        assertThat(RequestRights.longest(model.view(), identity("eve"), db)).isEmpty();
    }

    @Test
    void anIdentityWithoutAPersonCannotApproveItselfEither() {
        commit(put(RequestPolicies.TYPE, Samples.requestPolicy("p2", "@web", "#all", "#all")));
        commit(ask("r2", "eve", "web", HOUR));

        assertThatThrownBy(() -> approval("r2", as("eve"))).hasMessageContaining("is your own");
    }

    @Test
    void theRightOfOneDeviceDoesNotSpreadToItsPerson() {
        commit(put(RequestPolicies.TYPE, Samples.requestPolicy("p2", "@web", "@laptop", "@eve")));
        commit(ask("r2", "laptop", "web", HOUR));

        commit(approval("r2", as("eve")));

        assertThat(model.view().policies().services(new IdentityId("laptop"))).containsExactly(new ServiceId("web"));
        assertThat(model.view().policies().services(new IdentityId("phone"))).isEmpty();
    }

    @Test
    void aPersonAsksWithoutADevice() {
        commit(put(RequestPolicies.TYPE, Samples.requestPolicy("p2", "@web", "#group:staff", "@eve")));
        commit(askInThePortal(ALICE, "web"));

        assertThat(AccessRequests.identityName(
                        model.view(),
                        model.view()
                                .get(AccessRequests.TYPE, new AccessRequestId("r2"))
                                .orElseThrow()))
                .isEmpty();
        commit(approval("r2", as("eve")));
        assertThat(model.view().policies().services(new IdentityId("phone"))).containsExactly(new ServiceId("web"));
    }

    @Test
    void withoutADeviceOnlyThePersonsOwnRightsCountAndTheirRequestGoesWithThem() {
        Person carol = Samples.person("carol", "staff");
        commit(
                put(People.TYPE, carol),
                put(RequestPolicies.TYPE, Samples.requestPolicy("p2", "@web", "@laptop", "@eve")));

        assertThat(RequestRights.askable(model.view(), as("laptop")))
                .extracting(Service::name)
                .containsExactlyInAnyOrder("db", "web");
        assertThat(RequestRights.askable(model.view(), Decider.of(ALICE)))
                .extracting(Service::name)
                .containsExactly("db");
        assertThat(RequestRights.askable(model.view(), Decider.of(BOB))).isEmpty();
        assertThat(RequestRights.approvable(model.view(), Decider.of(BOB)))
                .extracting(Service::name)
                .contains("db");
        assertThatThrownBy(() -> askInThePortal(ALICE, "web")).hasMessageContaining("'alice' may not ask");

        commit(askInThePortal(carol, "db"));
        commit(new Change.Delete(People.TYPE, carol.id()));
        assertThat(decidable(as("root"))).containsExactly("r1");
    }

    private Change askInThePortal(Person person, String service) {
        return AccessRequests.ask(
                model.view(), new AccessRequestId("r2"), Decider.of(person), service, HOUR, "incident", now);
    }

    @Test
    void strangersLearnNothingOfServicesOrRequests() {
        for (String service : List.of("db", "missing")) {
            assertThatThrownBy(() -> ask("r2", "eve", service, HOUR))
                    .hasMessageContaining("may not ask for a service named '" + service + "'");
        }
        for (String id : List.of("r1", "missing")) {
            assertThatThrownBy(() -> approval(id, as("eve")))
                    .hasMessage("there is no request '" + id + "' that you may decide");
        }
        assertThatThrownBy(() -> AccessRequests.deny(model.view(), R1, as("eve"), "", now))
                .hasMessageContaining("no request");
    }

    @Test
    void aRouterNeitherAsksNorApproves() {
        commit(
                put(Samples.router("router", true)),
                replace(
                        RequestPolicies.TYPE,
                        POLICY,
                        POLICY.withRequesterRoles(List.of("#all")).withApproverRoles(List.of("#all"))));

        assertThat(decidable(as("eve"))).containsExactly("r1");
        assertThat(decidable(as("router"))).isEmpty();
        assertThatThrownBy(() -> ask("r2", "router", "db", HOUR)).hasMessageContaining("may not ask");
    }

    @Test
    void anApproverOfShortRequestsCannotApproveALongOne() {
        commit(put(
                RequestPolicies.TYPE,
                Samples.requestPolicy("p2", "@db", "#all", "@eve").withMaxDurationSeconds(60)));

        assertThat(decidable(as("eve"))).isEmpty();
    }

    @Test
    void theWriterChecksAllRightsAgainAtTheApproval() {
        List<Change> byBob = approval("r1", as("bobs"));
        List<Change> byRoot = approval("r1", as("root"));

        for (Change loss : List.of(
                replace(People.TYPE, BOB, BOB.withLoginGroups(Set.of())),
                replace(People.TYPE, BOB, BOB.withActive(false)),
                delete(Identities.TYPE, "bobs"))) {
            refusedAfter(loss, byBob, "no request 'r1' that you may decide");
        }
        for (Change loss : List.of(
                replace(People.TYPE, ALICE, ALICE.withLoginGroups(Set.of())),
                replace(Identities.TYPE, identity("laptop"), identity("laptop").withDisabled(THEN, null)),
                replace(RequestPolicies.TYPE, POLICY, POLICY.withMaxDurationSeconds(60)),
                delete(RequestPolicies.TYPE, "p1"))) {
            refusedAfter(loss, byBob, "no request 'r1' that you may decide");
            refusedAfter(loss, byRoot, "may no longer ask");
        }
        commit(AccessRequests.deny(model.view(), R1, as("root"), "not now", now));
        assertThatThrownBy(() -> commit(byBob)).hasMessageContaining("concurrently");
        assertThat(model.view().all(Grants.TYPE)).isEmpty();
    }

    @Test
    void aRequestExpiresAfterADayAndIsDeletedAfterAnother() {
        now = THEN.plus(AccessRequests.PENDING_FOR).minusSeconds(1);
        assertThat(AccessRequests.due(model.view(), now)).isEmpty();

        now = now.plusSeconds(1);
        assertThat(decidable(as("bobs"))).isEmpty();
        assertThatThrownBy(() -> approval("r1", as("bobs"))).hasMessageContaining("has expired");
        commit(AccessRequests.due(model.view(), now).toList());
        assertThat(request().status()).isEqualTo(Status.EXPIRED);
        assertThat(AccessRequests.due(model.view(), now)).isEmpty();

        commit(AccessRequests.due(model.view(), now.plus(AccessRequests.KEPT_FOR))
                .toList());
        assertThat(model.view().all(AccessRequests.TYPE)).isEmpty();
    }

    @Test
    void refusesWhatExceedsAPersonsLimits() {
        assertThatThrownBy(() -> commit(ask("r2", "phone", "db", HOUR.multipliedBy(9))))
                .hasMessageContaining("duration '9h': expected 1s to 8h");
        assertThatThrownBy(() -> commit(ask("r2", "phone", "db", Duration.ZERO)))
                .hasMessageContaining("expected 1s to 8h");
        assertThatThrownBy(() -> commit(ask("r2", "phone", "db", HOUR))).hasMessageContaining("r1 for this service");

        for (int n = 1; n <= AccessRequests.MAX_PENDING_PER_REQUESTER; n++) {
            commit(put(Samples.service("s" + n, "prod")));
        }
        for (int n = 1; n < AccessRequests.MAX_PENDING_PER_REQUESTER; n++) {
            commit(ask("p" + n, "phone", "s" + n, HOUR));
        }
        assertThatThrownBy(() -> commit(ask("r2", "laptop", "s10", HOUR))).hasMessageContaining("10 pending");

        commit(AccessRequests.deny(model.view(), R1, as("laptop"), "", now));
        for (int n = AccessRequests.MAX_PENDING_PER_REQUESTER; n < AccessRequests.MAX_PER_REQUESTER; n++) {
            commit(ask("w" + n, "laptop", "db", HOUR));
            commit(AccessRequests.deny(model.view(), new AccessRequestId("w" + n), as("laptop"), "", now));
        }
        assertThatThrownBy(() -> commit(ask("r2", "phone", "db", HOUR))).hasMessageContaining("50 requests lately");
    }

    @Test
    void theNetworkHasALimitToo() {
        commit(put(RequestPolicies.TYPE, Samples.requestPolicy("p2", "@web", "#all", "#all")));
        commit(IntStream.range(1, AccessRequests.MAX)
                .mapToObj(n -> put(Samples.identity("i" + n)))
                .toList());
        commit(IntStream.range(1, AccessRequests.MAX)
                .mapToObj(n -> ask("n" + n, "i" + n, "web", HOUR))
                .toList());

        assertThatThrownBy(() -> commit(ask("r2", "eve", "web", HOUR))).hasMessageContaining("has 10000 requests");
    }

    @Test
    void aDeletedPersonLeavesNoRequestAndNoRole() {
        commit(put(RequestPolicies.TYPE, Samples.requestPolicy("p2", "@web", "@laptop", "#person:alice")));

        commit(delete(People.TYPE, "alice"));

        assertThat(model.view().all(AccessRequests.TYPE)).isEmpty();
        RequestPolicy left = model.view()
                .find(RequestPolicies.TYPE, RequestPolicies.BY_NAME, "p2")
                .orElseThrow();
        assertThat(left.requesterRoles()).isEmpty();
        assertThat(left.approverRoles()).isEmpty();
    }

    @Test
    void aRequestIsVisibleOnlyToItsPersonAndItsApprovers() {
        for (Decider allowed : List.of(as("phone"), Decider.of(ALICE), as("bobs"), as("root"))) {
            assertThat(AccessRequests.visible(model.view(), R1, allowed, now)).isEqualTo(request());
        }
        assertThatThrownBy(() -> AccessRequests.visible(model.view(), R1, as("eve"), now))
                .hasMessageContaining("no request");
        assertThat(AccessRequests.madeBy(model.view(), as("phone"))).containsExactly(request());
        assertThat(AccessRequests.madeBy(model.view(), as("bobs"))).isEmpty();
    }

    @Test
    void anIdentityWithThePersonsIdDoesNotSeeTheirRequests() {
        commit(put(Samples.identity("alice")));

        assertThat(AccessRequests.madeBy(model.view(), as("alice"))).isEmpty();
    }

    @Test
    void aPersonInABrowserApprovesOnlyForTheirOwnGroups() {
        Person carol = Samples.person("carol", "staff");
        commit(put(People.TYPE, carol));

        assertThat(RequestRights.hasApprover(model.view(), Decider.of(carol))).isFalse();
        assertThatThrownBy(() -> approval("r1", Decider.of(carol))).hasMessageContaining("no request");
    }

    @Test
    void anAdministratorDecidesAllRequestsOldestFirstUnlessDisabled() {
        commit(put(Samples.service("older", "prod")));
        now = THEN.minusSeconds(1);
        commit(ask("r2", "laptop", "older", HOUR));

        assertThat(decidable(as("root"))).containsExactly("r2", "r1");
        assertThat(decidable(Decider.of(model.view(), identity("root").withDisabled(now, null))))
                .isEmpty();
    }

    @Test
    void aDenialRecordsWhoDecidedAndGivesNothing() {
        String comment = "x".repeat(Grants.MAX_REASON_LENGTH);
        assertThatThrownBy(() -> AccessRequests.deny(model.view(), R1, as("bobs"), comment + "x", now))
                .hasMessageContaining("up to 500 characters");

        commit(AccessRequests.deny(model.view(), R1, as("bobs"), comment, now));

        assertThat(request().status()).isEqualTo(Status.DENIED);
        assertThat(request().decision())
                .isEqualTo(new AccessRequest.Decision(
                        BOB.id(),
                        "bob",
                        new IdentityId("bobs"),
                        identity("bobs").name(),
                        comment));
        assertThat(model.view().all(Grants.TYPE)).isEmpty();
    }

    @Test
    void theWriterRefusesARequestThatWasAlteredOrIsAlreadyDecided() {
        AccessRequest.Decision byEve = new AccessRequest.Decision(null, "", new IdentityId("eve"), "eve", "");
        Map.of(
                        "cannot be changed", request().withDurationSeconds(1),
                        "expected a decision", request().withStatus(Status.APPROVED),
                        "no request 'r1'",
                                request().withStatus(Status.WITHDRAWN).withDecision(byEve))
                .forEach((reason, after) -> assertThatThrownBy(
                                () -> commit(replace(AccessRequests.TYPE, request(), after)))
                        .hasMessageContaining(reason));

        AccessRequest next = request().withId(new AccessRequestId("r2"));
        Map.of(
                        "a new request is pending", next.withStatus(Status.APPROVED),
                        "the reason is empty", next.withReason(""),
                        "no request policy allows", next.withServiceId(new ServiceId("web")))
                .forEach((reason, made) -> assertThatThrownBy(() -> commit(put(AccessRequests.TYPE, made)))
                        .hasMessageContaining(reason));
    }

    @Test
    void aDisabledIdentityLearnsNoLimit() {
        commit(replace(Identities.TYPE, identity("phone"), identity("phone").withDisabled(THEN, null)));

        assertThatThrownBy(() -> commit(ask("r2", "phone", "db", HOUR)))
                .hasMessageContaining("no request policy allows");
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 8 * 3600})
    void aRequestMayLastFromASecondToThePolicysLimit(long seconds) {
        commit(put(Samples.service("id", "name", List.of(), "prod")));
        commit(ask("r2", "laptop", "id", Duration.ofSeconds(seconds)));

        AccessRequest made =
                model.view().get(AccessRequests.TYPE, new AccessRequestId("r2")).orElseThrow();
        assertThat(decidable(as("bobs"))).contains("r2");
        assertThat(AccessRequests.serviceName(model.view(), made)).isEqualTo("name");
        assertThat(AccessRequests.personName(model.view(), made)).isEqualTo("alice");
        assertThat(AccessRequests.identityName(model.view(), made))
                .isEqualTo(identity("laptop").name());
    }

    @Test
    void aPolicyWithAMistakeIsRefused() {
        commit(put(Samples.fabricService("fabric")));
        long longest = Grants.MAX_DURATION.toSeconds();
        Map.of(
                        "name", POLICY.withName(""),
                        "role 'prod'", POLICY.withServiceRoles(List.of("prod")),
                        "fabric", POLICY.withServiceRoles(List.of("@fabric")),
                        "role 'staff'", POLICY.withRequesterRoles(List.of("staff")),
                        "role 'leads'", POLICY.withApproverRoles(List.of("leads")),
                        "'0s'", POLICY.withMaxDurationSeconds(0),
                        "90 days", POLICY.withMaxDurationSeconds(longest + 1))
                .forEach((reason, policy) -> assertThatThrownBy(
                                () -> commit(replace(RequestPolicies.TYPE, POLICY, policy)))
                        .hasMessageContaining(reason));

        commit(put(
                RequestPolicies.TYPE,
                Samples.requestPolicy("p2", "@db", "#all", "#all").withMaxDurationSeconds(1)));
        commit(replace(RequestPolicies.TYPE, POLICY, POLICY.withMaxDurationSeconds(longest)));
    }

    @Test
    void aDeletedServiceOrApproverLeavesNoRoleForASuccessor() {
        commit(put(RequestPolicies.TYPE, Samples.requestPolicy("p2", "@web", "#all", "@eve")));

        commit(delete(Services.TYPE, "web"), delete(Identities.TYPE, "eve"), delete(Services.TYPE, "db"));

        RequestPolicy left = model.view()
                .find(RequestPolicies.TYPE, RequestPolicies.BY_NAME, "p2")
                .orElseThrow();
        assertThat(left.serviceRoles()).isEmpty();
        assertThat(left.approverRoles()).isEmpty();
        assertThat(model.view().all(AccessRequests.TYPE)).isEmpty();
    }

    private void refusedAfter(Change loss, List<Change> approval, String text) {
        assertThatThrownBy(() -> commit(loss, approval.get(0), approval.get(1))).hasMessageContaining(text);
    }

    private Change ask(String id, String identity, String service, Duration duration) {
        return AccessRequests.ask(
                model.view(),
                new AccessRequestId(id),
                Decider.of(model.view(), identity(identity)),
                service,
                duration,
                "incident 412",
                now);
    }

    private List<Change> approval(String id, Decider decider) {
        return AccessRequests.approve(model.view(), new AccessRequestId(id), decider, "", now);
    }

    private List<String> decidable(Decider decider) {
        return AccessRequests.decidable(model.view(), decider, now).stream()
                .map(request -> request.id().value())
                .toList();
    }

    private AccessRequest request() {
        return model.view().get(AccessRequests.TYPE, R1).orElseThrow();
    }

    private Decider as(String identity) {
        return Decider.of(model.view(), identity(identity));
    }

    private Identity identity(String id) {
        return model.view().get(Identities.TYPE, new IdentityId(id)).orElseThrow();
    }

    private void commit(List<Change> changes) {
        commit(changes.toArray(Change[]::new));
    }

    private void commit(Change... changes) {
        model.propose(Samples.proposal(changes)).toCompletableFuture().join();
    }
}
