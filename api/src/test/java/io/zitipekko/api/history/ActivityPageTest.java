package io.zitipekko.api.history;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.actors.controller.history.Action;
import io.zitipekko.actors.controller.history.HistoryRecord;
import io.zitipekko.actors.controller.history.HistoryRecord.Kind;
import io.zitipekko.actors.controller.history.HistoryRecord.Result;
import io.zitipekko.actors.controller.history.HistoryRecordBuilder;
import io.zitipekko.actors.controller.history.Named;
import io.zitipekko.actors.controller.history.query.ClusterHistory.Answer;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.id.PersonId;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.writer.InMemoryModel;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ActivityPageTest {
    private static final Named ALICE = new Named("a", "alice");
    private static final Named BOB = new Named("b", "bob");
    private static final Named LAPTOP = new Named("l", "bob-laptop-790e6e26");
    private static final Named DB = new Named("s", "db");
    private static final Named DB1 = new Named("h", "db1");

    private final InMemoryModel model = InMemoryModel.create();
    /** Newest first. */
    private final List<HistoryRecord> records = new ArrayList<>();

    private Instant now = Instant.parse("2026-12-24T10:00:00Z");

    private void add(HistoryRecordBuilder record) {
        now = now.plusMillis(1);
        records.add(0, record.position(HistoryRecord.positionOf(now)).build());
    }

    private HistoryRecordBuilder change(String detail) {
        return HistoryRecord.of(now, Kind.CHANGE, Result.OK)
                .person(ALICE)
                .device(new Named("x", "alice-admin-0d316121"))
                .detail(detail);
    }

    private static Action action(String id, String summary) {
        return new Action(id, "", summary, List.of(), List.of(), List.of());
    }

    private JsonNode page(int limit, OptionalLong next) {
        return ActivityPage.of(new Answer(records, next, List.of(), List.of()), limit, model.view());
    }

    private List<String> sentences() {
        return page(50, OptionalLong.empty())
                .path("rows")
                .valueStream()
                .map(row -> row.path("sentence")
                        .valueStream()
                        .map(part -> part.path("text").asText())
                        .collect(Collectors.joining()))
                .toList();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
            CONNECTION | OK | `` | bob on laptop connected to db for 12 min
            CONNECTION | OK | Unix user root on db1.ziti | bob on laptop logged in to db1 as root for 12 min
            CONNECTION | REFUSED | no policies provide access (reported by router r1) | bob on laptop was refused db: no rule allows it
            CONNECTION | REFUSED | hosting: posture checks failed | bob on laptop was refused as a host of db: the device fails a posture check
            CONNECTION | FAILED | Unix user root, no terminators | bob on laptop could not reach db: no machine hosts it
            CONNECTION | FAILED | conn refused: cannot connect to localhost:81 | bob on laptop could not reach db: cannot connect to localhost:81
            CONNECTION | FAILED | conn refused: error creating route for [c1] on [r1] (cannot c… | bob on laptop could not reach db: nothing listens at its target
            CONNECTION | FAILED | exceeded maximum [2] retries creating circuit [c1] (error cr… | bob on laptop could not reach db: its host or a router refused the connection
            CONNECTION | FAILED | web request from [::1]: the app sent no response | bob on laptop could not open db: the app sent no response
            LOGIN | OK | certificate 3f9a0c1d77e2 from 192.0.2.7 | bob on laptop logged in with a certificate
            CONNECTION | FAILED | the gateway cannot reach this app: service 'db' has no terminators | bob on laptop could not reach db: no machine hosts it
            LOGIN | REFUSED | password from 192.0.2.7: wrong password for identity c0mybcmju | bob on laptop could not log in with a password: wrong password
            LOGIN | REFUSED | password from 192.0.2.7: identity c0mybcmju is disabled | bob on laptop could not log in with a password: the account is disabled
            LOGIN | REFUSED | certificate 3f9a0c1d77e2 from 192.0.2.7: identity 'Bob's old laptop' is disabled | bob on laptop could not log in with a certificate: the account is disabled
            LOGIN | REFUSED | certificate 3f9a0c1d77e2 from 192.0.2.7: the auth policy of identity 'the Smiths' laptop' does not allow certificate login | bob on laptop could not log in with a certificate: the auth policy does not allow certificate login
            CONNECTION | FAILED | rejected by application: service 'other' has no terminators | bob on laptop could not reach db: service 'other' has no terminators
            CONNECTION | FAILED | rejected by application: no proof of identity given | bob on laptop could not reach db: no proof of identity given
            CONNECTION | FAILED | no online terminators: service 'db' has no online terminators | bob on laptop could not reach db: its host is offline
            LOGIN | REFUSED | enrollment from 192.0.2.7: ENROLLMENT_EXPIRED | bob on laptop could not join: its token has expired
            LOGIN | REFUSED | enrollment from 192.0.2.7: ENROLLMENT_NO_VALID_CAS | bob on laptop could not join: its certificate is not accepted
            LOGIN | REFUSED | enrollment from 192.0.2.7: COULD_NOT_PROCESS_CSR | bob on laptop could not join: its request is not valid
            LOGIN | REFUSED | SSO from 192.0.2.7: the login has expired | bob on laptop could not log in by SSO: the login has expired
            LOGIN | REFUSED | SSO from 192.0.2.7: 'bob' is revoked: ask an administrator | bob on laptop could not log in by SSO: the account is revoked
            LOGIN | REFUSED | certificate 3f9a0c1d77e2 from 192.0.2.7: person 'bob' is revoked | bob on laptop could not log in with a certificate: the account is revoked
            LOGIN | OK | browser session 3f9a0c1d used from 192.0.2.7 | bob opened db in a browser
            LOGIN | OK | logout of the portal from 192.0.2.7 | bob logged out of the portal
            REQUEST | OK | requested (request 62z73hww, for 1h30m): incident {} | bob asked for db for 1 h 30 min: “incident {}”
            REQUEST | REFUSED | denied by alice (request 62z73hww, for 2h): no | alice denied the request of bob for db: “no”
            REQUEST | OK | expired (request 62z73hww, for 2h) | the request of bob for db expired
            GRANT | OK | granted by alice, until 2026-12-24T12:00:00Z | alice granted bob access to db until 2026-12-24T12:00:00Z
            GRANT | OK | ended by alice | alice ended the access of bob to db
            GRANT | OK | expired | the access of bob to db expired
            CHANGE | OK | verification of clients is lifted by 'kiosk' | db accepts unverified clients because of kiosk
            CHANGE | OK | new device from 192.0.2.7 | bob got the new device laptop
            """)
    void aRecordOfADeviceNamesItsOwnerAndHost(Kind kind, Result result, String detail, String sentence) {
        add(HistoryRecord.of(now, kind, result)
                .person(BOB)
                .device(LAPTOP)
                .service(DB)
                .host(DB1)
                .duration(Duration.ofSeconds(725))
                .detail(detail));

        assertThat(sentences()).containsExactly(sentence);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
            updated config 'db.host': data; data.port: 80 -> 81 | changed the target port of db from 80 to 81
            updated config 'db.intercept': data; data.portRanges added: (low 81, high 81) | added 81 to the ports of db
            updated config 'db.web': data; data.groups: none -> false | turned off forwarding of groups for db
            updated config 'db.ssh': data; data.user: 'root' -> 'deploy' | changed the Unix user of db from root to deploy
            created config 'db.verified'; configTypeId: 'verified.v1' | required verified connections to db
            updated service 'db': tags; ziti-pekko-direct: 'false' -> none | turned on direct paths for db
            updated request policy 'db.requests': maxDurationSeconds; maxDurationSeconds: 3600 -> 7200 | changed the longest grant of db from 1 h to 2 h
            updated sso provider 'company': clientSecret | changed the client secret of the SSO provider company
            created sso provider 'company'; adminGroup: 'admins' | added the SSO provider company, with group admins as administrators
            updated person 'bob': localGroups; groups added: eng, ops; may now dial 'db' | added bob to group eng and group ops; bob may now reach db
            updated person 'bob': revokedAt; revoked | revoked bob
            updated person 'bob': revokedAt; active | undid the revocation of bob
            updated person 'bob': active; deactivated | deactivated bob
            added SSH key SHA256:abc ('yubikey') of 'bob' from 192.0.2.7 | added the SSH key yubikey of bob
            deleted API session 'k2x9' of 'bob' | ended a login of bob
            deleted mfa 'k2x9' of 'bob' | removed the MFA of bob
            created scim token 'k2x9' | added a SCIM token of bob
            created posture check 'linux' | added the posture check linux
            updated config 'db.intercept': data; data.addresses added: 'b.ziti'; data.addresses removed: 'a.ziti' | replaced a.ziti by b.ziti in the addresses of db
            turned strict mode on | turned strict mode on
            updated service policy 'db.dial': identityRoles; added: '#group:eng'; removed: '@kiosk' | let group eng reach db and stopped letting kiosk reach db
            updated config 'db.host': data | changed the settings of db
            """)
    void aChangeNamesItsAuthorAndNoId(String detail, String predicate) {
        add(change(detail).service(DB).otherPerson(BOB));

        assertThat(sentences()).containsExactly("alice " + predicate);
    }

    private void addPolicy(String name, String values, String summary) {
        add(change("created " + name + "; " + values).service(DB).action(action("1", summary)));
    }

    @Test
    void anExposeIsOneSentenceThatHidesNoWiderPolicy() {
        add(change("created config 'db.host'; data.port: 80").service(DB).action(action("1", "")));
        add(change("created service 'db'").service(DB).action(action("1", "created service 'db'")));
        addPolicy(
                "service policy 'db.bind'",
                "type: bind; identityRoles: '@db1'; serviceRoles: '@db'",
                "policy 'db.bind' lets '@db1' host '@db'");
        addPolicy(
                "service policy 'db.dial'",
                "type: dial; identityRoles: '#all'; serviceRoles: '#all'",
                "policy 'db.dial' lets '#all' dial '#all'");
        addPolicy(
                "request policy 'db.requests'",
                "serviceRoles: '@db'",
                "policy 'db.requests' lets '#group:support' ask for '@db'; policy 'db.requests' lets '#person:carol' approve '@db'");

        assertThat(sentences())
                .containsExactly(
                        "alice exposed db on db1, let everybody reach all services, let group support ask for db and let carol approve requests for db");
    }

    @Test
    void theRecordsOfACommitOfRelease040AreOneActionToo() {
        add(change("created config 'db.host'"));
        add(change("created service 'db'").service(DB));
        add(change("created service policy 'db.dial'"));
        now = now.plusSeconds(1);
        add(change("created identity 'db1'").otherDevice(DB1));
        add(change("created enrollment 'e1' of 'db1'").otherDevice(DB1));

        assertThat(sentences()).containsExactly("alice invited db1", "alice exposed db");
    }

    @Test
    void aRoutersSetupNamesNeitherItsSystemPolicyNorAToken() {
        Named router = new Named("r", "router1");
        add(change("created edge router 'router1'").otherDevice(router).action(action("1", "created edge router")));
        add(change("created edge router policy 'edge-router-r-system'").action(action("1", "created a policy")));
        add(change("updated enrollment 'e1' of 'router1': token, expiresAt, jwt")
                .otherDevice(router)
                .action(action("2", "")));

        assertThat(sentences())
                .containsExactly("alice renewed the invitation of router1", "alice added the router router1");
    }

    @Test
    void aDeviceThatComesOrGoesIsItsOwners() {
        for (String detail : List.of(
                "invited a device of 'bob'",
                "created identity 'l'; roleAttributes: 'group:eng', 'kiosks', 'person:bob'",
                "deleted identity 'l'")) {
            add(change(detail).otherPerson(BOB).otherDevice(LAPTOP).action(action(detail, detail)));
        }

        assertThat(sentences())
                .containsExactly(
                        "alice removed the device laptop of bob",
                        "alice added the device laptop of bob with role kiosks",
                        "alice invited the device laptop of bob");
    }

    @Test
    void theRecordsOfOneDeviceNameNoStoredField() {
        Map.of(
                        "updated device 'l' of 'l': suspendedAt; suspendedAt: none -> 2026-12-24T12:00:00Z", "1",
                        "updated identity 'l': disabledAt; disabledAt: none -> 2026-12-24T12:00:00Z", "1",
                        "updated identity 'l': roleAttributes; roleAttributes added: 'group:eng', 'group:ops'", "3",
                        "updated identity 'l': roleAttributes; roleAttributes removed: 'group:eng', 'kiosks'", "4")
                .forEach((detail, id) ->
                        add(change(detail).otherPerson(BOB).otherDevice(LAPTOP).action(action(id, ""))));

        assertThat(sentences())
                .containsExactlyInAnyOrder(
                        "alice revoked bob on laptop",
                        "alice added bob to group eng and group ops",
                        "alice removed group:eng and kiosks from the roles of bob on laptop");
    }

    @Test
    void anApprovalIsUnderItsApprover() {
        for (Kind kind : List.of(Kind.REQUEST, Kind.GRANT)) {
            add(HistoryRecord.of(now, kind, Result.OK)
                    .person(BOB)
                    .otherPerson(ALICE)
                    .service(DB)
                    .action(action("1", "said"))
                    .detail(
                            kind == Kind.GRANT
                                    ? "granted by alice, until 2026-12-24T12:00:00Z"
                                    : "approved by alice (request r, for 2h)"));
        }

        assertThat(sentences()).containsExactly("alice approved the request of bob for db for 2 h");
    }

    @Test
    void aNameLinksOnlyToWhoHadItThenByTheirPresentName() {
        for (List<String> person : List.of(List.of("a", "alicia"), List.of("another", "bob"))) {
            Change put = new Change.Put<>(
                    People.TYPE,
                    People.create(model.view(), new PersonId(person.get(0)), person.get(1), now.plusSeconds(60)),
                    null);
            model.propose(new Proposal(List.of(put), Proposal.Author.CONTROLLER))
                    .toCompletableFuture()
                    .join();
        }
        add(change("updated person 'bob': revokedAt; revoked").otherPerson(BOB));
        add(change("updated service policy 'db.dial': identityRoles; added: '#person:bob'")
                .service(DB));

        assertThat(page(1, OptionalLong.empty()).at("/rows/0/sentence").findValuesAsText("name"))
                .containsOnly("alicia", "");
    }

    @Test
    void aPageEndsWithAWholeActionAndLeavesOneThatMayGoOn() {
        for (String id : List.of("1", "2", "3", "2", "4")) {
            add(change("turned strict mode on").action(action(id, "said")));
        }
        String afterThird = Long.toString(records.get(3).position());

        assertThat(page(2, OptionalLong.empty()).path("rows")).hasSize(3);
        assertThat(page(2, OptionalLong.empty()).path("next").asText()).isEqualTo(afterThird);
        assertThat(page(9, OptionalLong.of(1)).path("next").asText()).isEqualTo(afterThird);
        assertThat(page(9, OptionalLong.empty()).path("next").isNull()).isTrue();
    }
}
