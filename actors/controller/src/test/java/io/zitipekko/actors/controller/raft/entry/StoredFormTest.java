package io.zitipekko.actors.controller.raft.entry;

import static io.zitipekko.actors.model.Samples.*;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.cbor.databind.CBORMapper;
import io.zitipekko.actors.controller.raft.CallId;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.SampleProviders;
import io.zitipekko.actors.model.SampleRules;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.AccessRequest;
import io.zitipekko.actors.model.entity.Account;
import io.zitipekko.actors.model.entity.AuthPolicy;
import io.zitipekko.actors.model.entity.Authenticator;
import io.zitipekko.actors.model.entity.Company;
import io.zitipekko.actors.model.entity.Device;
import io.zitipekko.actors.model.entity.DeviceState;
import io.zitipekko.actors.model.entity.DirectMode;
import io.zitipekko.actors.model.entity.EdgeRouter;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Group;
import io.zitipekko.actors.model.entity.HistoryLoss;
import io.zitipekko.actors.model.entity.HistoryPeriod;
import io.zitipekko.actors.model.entity.JobIdentity;
import io.zitipekko.actors.model.entity.JoinRule;
import io.zitipekko.actors.model.entity.KeyReplacement;
import io.zitipekko.actors.model.entity.Logout;
import io.zitipekko.actors.model.entity.NameRecord;
import io.zitipekko.actors.model.entity.Outage;
import io.zitipekko.actors.model.entity.OwnEnd;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.PostureCheck;
import io.zitipekko.actors.model.entity.RetiredKey;
import io.zitipekko.actors.model.entity.RetiredRouter;
import io.zitipekko.actors.model.entity.RevokedAccount;
import io.zitipekko.actors.model.entity.RouterExclusion;
import io.zitipekko.actors.model.entity.ScimToken;
import io.zitipekko.actors.model.entity.Semantic;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.entity.SshCommands;
import io.zitipekko.actors.model.entity.TrustedRouter;
import io.zitipekko.actors.model.entity.VouchingMode;
import io.zitipekko.actors.model.entity.WebKey;
import io.zitipekko.actors.model.entity.WebSecret;
import io.zitipekko.actors.model.entity.Webhook;
import io.zitipekko.actors.model.id.AccessRequestId;
import io.zitipekko.actors.model.id.AuthenticatorId;
import io.zitipekko.actors.model.id.CompanyId;
import io.zitipekko.actors.model.id.ControllerId;
import io.zitipekko.actors.model.id.DirectModeId;
import io.zitipekko.actors.model.id.ExternalJwtSignerId;
import io.zitipekko.actors.model.id.GroupId;
import io.zitipekko.actors.model.id.HistoryPeriodId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.JoinRuleId;
import io.zitipekko.actors.model.id.KeyReplacementId;
import io.zitipekko.actors.model.id.NameRecordId;
import io.zitipekko.actors.model.id.OutageId;
import io.zitipekko.actors.model.id.OwnEndId;
import io.zitipekko.actors.model.id.PersonId;
import io.zitipekko.actors.model.id.RetiredKeyId;
import io.zitipekko.actors.model.id.RouterExclusionId;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.id.SsoProviderId;
import io.zitipekko.actors.model.id.VouchingModeId;
import io.zitipekko.actors.model.id.WebhookId;
import io.zitipekko.actors.model.type.ApiSessionCertificates;
import io.zitipekko.actors.model.type.ApiSessions;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.Cas;
import io.zitipekko.actors.model.type.Companies;
import io.zitipekko.actors.model.type.Controllers;
import io.zitipekko.actors.model.type.DirectModes;
import io.zitipekko.actors.model.type.EdgeRouters;
import io.zitipekko.actors.model.type.EnrollmentKeys;
import io.zitipekko.actors.model.type.Enrollments;
import io.zitipekko.actors.model.type.ExternalJwtSigners;
import io.zitipekko.actors.model.type.Fleets;
import io.zitipekko.actors.model.type.HistoryLosses;
import io.zitipekko.actors.model.type.HistoryPeriods;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Logouts;
import io.zitipekko.actors.model.type.Mfas;
import io.zitipekko.actors.model.type.Outages;
import io.zitipekko.actors.model.type.PostureAnswers;
import io.zitipekko.actors.model.type.RemovedControllers;
import io.zitipekko.actors.model.type.RequestPolicies;
import io.zitipekko.actors.model.type.Revocations;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.StrictModes;
import io.zitipekko.actors.model.type.WebKeys;
import io.zitipekko.actors.model.type.Webhooks;
import io.zitipekko.actors.model.type.access.AccessRequests;
import io.zitipekko.actors.model.type.access.Grants;
import io.zitipekko.actors.model.type.access.JobIdentities;
import io.zitipekko.actors.model.type.access.JoinRules;
import io.zitipekko.actors.model.type.people.Accounts;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.actors.model.type.people.FormerNames;
import io.zitipekko.actors.model.type.people.Groups;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.people.RevokedAccounts;
import io.zitipekko.actors.model.type.people.ScimTokens;
import io.zitipekko.actors.model.type.people.SsoProviders;
import io.zitipekko.actors.model.type.registry.EntityTypes;
import io.zitipekko.actors.model.type.ssh.RunningCommands;
import io.zitipekko.actors.model.type.ssh.SshHosts;
import io.zitipekko.actors.model.type.ssh.SshKeys;
import io.zitipekko.actors.model.type.trust.OwnEnds;
import io.zitipekko.actors.model.type.trust.RetiredKeys;
import io.zitipekko.actors.model.type.trust.RetiredRouters;
import io.zitipekko.actors.model.type.trust.RouterExclusions;
import io.zitipekko.actors.model.type.trust.SpentTokens;
import io.zitipekko.actors.model.type.trust.TrustedRouters;
import io.zitipekko.actors.model.type.trust.VouchingModes;
import io.zitipekko.actors.model.type.web.KeyReplacements;
import io.zitipekko.actors.model.type.web.WebSecrets;
import io.zitipekko.actors.model.writer.BuiltIns;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class StoredFormTest {
    @TempDir
    Path folder;

    static Stream<Change> oneOfEachKind() {
        return Stream.concat(
                BuiltIns.proposal().changes().stream().limit(2),
                Stream.of(
                        put(config("c1", "t", "{\"port\":80,\"ratio\":1.5,\"list\":[1,null,\"x\"]}")),
                        put(hosting(identity("i1", "b", "a"), "s1", Map.of("t", "c1"))),
                        put(administrator("admin")),
                        put(service("s1", "web")),
                        put(fabricService("s2")),
                        put(router("r1", true, "east")),
                        put(transitRouter("r2")),
                        put(postureCheck(
                                "os",
                                new PostureCheck.OperatingSystems(List.of(
                                        new PostureCheck.OperatingSystem(
                                                PostureCheck.OsType.LINUX, List.of(">=5.4.0", "4.19.x")),
                                        new PostureCheck.OperatingSystem(PostureCheck.OsType.MAC_OS, List.of()))),
                                "a")),
                        put(postureCheck("domain", new PostureCheck.Domains(List.of("corp.example.org")))),
                        put(postureCheck("mac", new PostureCheck.MacAddresses(List.of("00:1B:44:11:3A:B7")))),
                        put(postureCheck("mfa", new PostureCheck.Mfa(PostureCheck.Mfa.NO_TIMEOUT, true, false, true))),
                        put(postureCheck("process", new PostureCheck.SingleProcess(program()))),
                        put(postureCheck(
                                "processes", new PostureCheck.ProcessMulti(Semantic.ANY_OF, List.of(program())))),
                        put(Cas.TYPE, ca("ca1", true)),
                        put(certificate("a1", "i1")),
                        put(password("a2", "i1", "joe")),
                        put(enrollment("e1", "i1", "t1")),
                        put(servicePolicy(
                                "p1", PolicyType.BIND, Semantic.ALL_OF, List.of("#a", "@i1"), List.of("#all"))),
                        put(edgeRouterPolicy("p2", Semantic.ANY_OF, List.of("#all"), List.of("@r1"))),
                        put(serviceEdgeRouterPolicy("p3", Semantic.ANY_OF, List.of("#all"), List.of("#all"))),
                        put(terminator("t1", "s1", "r1")),
                        put(apiSession("as1", "i1", "a1")),
                        put(apiSession("as2", "i1", "a1").withForManagement(true)),
                        put(ApiSessionCertificates.TYPE, apiSessionCertificate("asc1", "as1")),
                        put(PostureAnswers.TYPE, postureData("as1", "i1", device("5.0.0"))),
                        put(PostureAnswers.TYPE, postureData("as2", "i1", DeviceState.SILENT)),
                        put(session("se1", "as1", "i1", "s1")),
                        put(ExternalJwtSigners.TYPE, signer("j1", "provider")),
                        put(Mfas.TYPE, mfa("m1", "i1")),
                        put(Revocations.TYPE, revocation("i1")),
                        put(
                                RouterExclusions.TYPE,
                                new RouterExclusion(
                                        new RouterExclusionId("0".repeat(40)),
                                        Entity.Meta.created(Instant.EPOCH, Map.of()),
                                        new RouterId("r9"),
                                        "gone",
                                        false)),
                        put(Controllers.TYPE, controller("c1")),
                        put(RemovedControllers.TYPE, removedController("c2")),
                        StrictModes.on(Instant.EPOCH),
                        put(
                                Accounts.TYPE,
                                new Account(
                                        new PersonId("p1"),
                                        Samples.META,
                                        new Authenticator.Password("", "salt", "hash"),
                                        "SECRET",
                                        null,
                                        null)),
                        put(
                                VouchingModes.TYPE,
                                new VouchingMode(
                                        new VouchingModeId("vouching"), Entity.Meta.created(Instant.EPOCH, Map.of()))),
                        put(TrustedRouters.TYPE, new TrustedRouter(new RouterId("r1"), Samples.META, "ctrl1")),
                        put(
                                DirectModes.TYPE,
                                new DirectMode(
                                        new DirectModeId("direct"), Entity.Meta.created(Instant.EPOCH, Map.of()))),
                        put(
                                RevokedAccounts.TYPE,
                                new RevokedAccount(
                                        new PersonId("gone"),
                                        Samples.META,
                                        "gone",
                                        null,
                                        "https://idp.test",
                                        "s1",
                                        Instant.EPOCH)),
                        put(
                                FormerNames.TYPE,
                                new NameRecord(
                                        new NameRecordId("n1"), Samples.META, "group:eng", List.of("dev"), "guid")),
                        put(
                                JoinRules.TYPE,
                                SampleRules.rule("j1", JoinRule.Preset.GITHUB, "repository_id=74", "ref=a", "ref=b")),
                        put(
                                JobIdentities.TYPE,
                                new JobIdentity(
                                        new IdentityId("i1"), Samples.META, new JoinRuleId("j1"), Instant.EPOCH)),
                        SpentTokens.spend("a.b.c", new RouterId("r9"), Instant.EPOCH, Instant.EPOCH),
                        put(
                                RetiredKeys.TYPE,
                                new RetiredKey(new RetiredKeyId("ab".repeat(32)), Samples.META, "pem", "cn=old")),
                        put(
                                RetiredRouters.TYPE,
                                new RetiredRouter(new RouterId("r9"), Samples.META, "gone", Instant.EPOCH)),
                        put(
                                HistoryLosses.TYPE,
                                new HistoryLoss(new ControllerId("1-c9"), Samples.META, "c9", Instant.EPOCH)),
                        put(WebKeys.TYPE, new WebKey(new ServiceId("s1"), Samples.META, "a key")),
                        put(
                                WebSecrets.TYPE,
                                new WebSecret(new ServiceId("s1"), Samples.META, "wiki", Map.of("a", "b"))),
                        put(
                                KeyReplacements.TYPE,
                                new KeyReplacement(new KeyReplacementId("tls-keys"), Samples.META, "tls-keys", 2)),
                        put(SshHosts.TYPE, Samples.sshHost("i1", "deploy", "root")),
                        put(RunningCommands.TYPE, new SshCommands(new IdentityId("i1"), Samples.META, Set.of("i2"))),
                        put(
                                Logouts.TYPE,
                                new Logout(new IdentityId("i1"), Samples.META, Instant.EPOCH, Logout.Reason.ORDERED)),
                        put(SshKeys.TYPE, Samples.sshKey("k1", "alice")),
                        put(Companies.TYPE, new Company(new CompanyId("company"), Samples.META, "Example")),
                        put(HistoryPeriods.TYPE, new HistoryPeriod(new HistoryPeriodId("history"), Samples.META, 90)),
                        put(
                                Outages.TYPE,
                                new Outage(
                                        new OutageId("o1"),
                                        Samples.META,
                                        Outage.Kind.HOST,
                                        "i1",
                                        "db1",
                                        "is offline",
                                        List.of("db"),
                                        1,
                                        false)),
                        put(
                                Webhooks.TYPE,
                                new Webhook(
                                        new WebhookId("w1"),
                                        Samples.META,
                                        "audit",
                                        "json",
                                        List.of("grant"),
                                        "https://audit.test",
                                        "whsec_")),
                        put(Fleets.TYPE, fleet("f1")),
                        put(SsoProviders.TYPE, SampleProviders.named("company")),
                        put(ScimTokens.TYPE, new ScimToken(new SsoProviderId("company"), Samples.META, "sha256:x")),
                        put(People.TYPE, Samples.person("alice", "staff")),
                        put(Grants.TYPE, Samples.grant("g1", new PersonId("alice"), "s1")),
                        put(RequestPolicies.TYPE, Samples.requestPolicy("rp1", "@s1", "@i1", "#leads")),
                        put(
                                AccessRequests.TYPE,
                                new AccessRequest(
                                        new AccessRequestId("ar1"),
                                        Samples.META,
                                        new IdentityId("i1"),
                                        new PersonId("alice"),
                                        true,
                                        new ServiceId("s1"),
                                        7200,
                                        "incident 412",
                                        Instant.EPOCH,
                                        AccessRequest.Status.DENIED,
                                        new AccessRequest.Decision(new PersonId("bob"), "bob", null, "", "not now"))),
                        put(
                                Groups.TYPE,
                                new Group(new GroupId("g1"), Samples.META, "company", "Staff", "staff", "00g1")),
                        put(
                                Devices.TYPE,
                                new Device(
                                        new IdentityId("i1"),
                                        Samples.META,
                                        new PersonId("alice"),
                                        Samples.THEN,
                                        Samples.THEN)),
                        put(
                                OwnEnds.TYPE,
                                new OwnEnd(new OwnEndId("a1"), Samples.META, new AuthenticatorId("a1"), null)),
                        put(EnrollmentKeys.TYPE, enrollmentKey("k1"))));
    }

    private static PostureCheck.Program program() {
        return new PostureCheck.Program(
                PostureCheck.OsType.WINDOWS_SERVER, "C:\\agent.exe", List.of("AB:CD"), List.of("01 23"));
    }

    @ParameterizedTest
    @MethodSource("oneOfEachKind")
    void readsBackEveryKind(Change change) throws IOException {
        Change.Put<?> put = (Change.Put<?>) change;

        Entity read = ModelCodec.decodeEntity(put.type(), ModelCodec.encodeEntity(put.entity()));

        assertThat(read).isEqualTo(put.entity());
    }

    /** The stored form leaves out what is empty, and an entry that cannot be read stops every controller. */
    @ParameterizedTest
    @MethodSource("oneOfEachKind")
    void readsBackEveryKindWithoutItsLists(Change change) throws IOException {
        Change.Put<?> put = (Change.Put<?>) change;
        ObjectMapper cbor = new CBORMapper();
        ObjectNode stored = (ObjectNode) cbor.readTree(ModelCodec.encodeEntity(put.entity()));
        Stream.of(put.entity().getClass().getRecordComponents())
                .filter(field -> Collection.class.isAssignableFrom(field.getType()) || field.getType() == Map.class)
                .forEach(field -> stored.remove(field.getName()));

        assertThat(ModelCodec.decodeEntity(put.type(), cbor.writeValueAsBytes(stored))
                        .id())
                .isEqualTo(put.entity().id());
    }

    @Test
    void coversEveryKind() {
        assertThat(oneOfEachKind().map(Change::type).distinct().toList())
                .containsExactlyInAnyOrderElementsOf(EntityTypes.all());
    }

    @Test
    void keepsTheNamesOfKinds() {
        assertThat(EntityTypes.all())
                .as("stored names never change")
                .extracting(EntityType::name)
                .containsExactlyInAnyOrder(
                        "auth-policies",
                        "sso-providers",
                        "scim-tokens",
                        "config-types",
                        "configs",
                        "identities",
                        "services",
                        "edge-routers",
                        "posture-checks",
                        "cas",
                        "authenticators",
                        "enrollments",
                        "service-policies",
                        "edge-router-policies",
                        "service-edge-router-policies",
                        "terminators",
                        "api-sessions",
                        "api-session-certificates",
                        "posture-data",
                        "sessions",
                        "external-jwt-signers",
                        "mfas",
                        "revocations",
                        "router-exclusions",
                        "controllers",
                        "removed-controllers",
                        "history-losses",
                        "web-keys",
                        "web-secrets",
                        "key-replacements",
                        "strict-modes",
                        "direct-modes",
                        "accounts",
                        "vouching-modes",
                        "trusted-routers",
                        "companies",
                        "history-periods",
                        "outages",
                        "webhooks",
                        "ssh-hosts",
                        "ssh-commands",
                        "logouts",
                        "ssh-keys",
                        "spent-tokens",
                        "former-names",
                        "revoked-accounts",
                        "join-rules",
                        "job-identities",
                        "retired-keys",
                        "retired-routers",
                        "fleets",
                        "own-ends",
                        "people",
                        "groups",
                        "devices",
                        "grants",
                        "request-policies",
                        "access-requests",
                        "enrollment-keys");
    }

    @Test
    void anAuthenticationPolicyOfAnEarlierReleaseAdmitsAnySigner() throws IOException {
        Map<String, Object> fields = new java.util.LinkedHashMap<>();
        fields.put("id", "default");
        fields.put("name", "Default");
        fields.put("certAllowed", true);
        fields.put("updbMinPasswordLength", 5);

        AuthPolicy read = ModelCodec.decodeEntity(AuthPolicies.TYPE, new CBORMapper().writeValueAsBytes(fields));

        assertThat(read.extJwt().admits(new ExternalJwtSignerId("any"))).isTrue();
        assertThat(read.secondary()).isEqualTo(AuthPolicy.SecondFactors.NONE);
        assertThat(read.updbComplexity()).isEqualTo(AuthPolicy.PasswordComplexity.ANY);
    }

    @Test
    void ignoresFieldsOfANewerVersionAndDefaultsThoseOfAnOlder() throws IOException {
        ObjectMapper cbor = new CBORMapper();
        Map<String, Object> fields = new java.util.LinkedHashMap<>();
        fields.put("id", "s1");
        fields.put("meta", Map.of("createdAt", "2026-11-22T09:00:00Z", "updatedAt", "2026-11-22T09:00:00Z"));
        fields.put("name", "web");
        fields.put("fromTheFuture", Map.of("a", List.of(1, 2)));

        Service read = ModelCodec.decodeEntity(Services.TYPE, cbor.writeValueAsBytes(fields));

        assertThat(read.name()).isEqualTo("web");
        assertThat(read.terminatorStrategy()).isEqualTo("smartrouting");
        assertThat(read.roleAttributes()).isEmpty();
        assertThat(read.configs()).isEmpty();
        assertThat(read.meta().tags()).isEmpty();
    }

    /** Otherwise a controller that runs an older release for a while would drop them everywhere. */
    @Test
    void keepsFieldsOfANewerVersionInSnapshotsAndInChangesOfOthers() throws IOException {
        ObjectMapper cbor = new CBORMapper();
        Map<String, Object> service = new java.util.LinkedHashMap<>();
        service.put("id", "s1");
        service.put("name", "web");
        service.put("later", true);
        Map<String, Object> change = new java.util.LinkedHashMap<>();
        change.put("put", "services");
        change.put("entity", service);
        byte[] proposal = cbor.writeValueAsBytes(Map.of("changes", List.of(change)));

        DecidedChanges decided = new DecidedChanges(
                new CallId(1, 1),
                Proposal.Author.CONTROLLER,
                ModelCodec.decodeProposal(proposal).changes());
        Replica replica = new Replica((_, _) -> {}, () -> {});
        replica.apply(LogEntry.decode(LogEntry.encode(0, "line", List.of(decided.encoded()))), 0);
        Path file = folder.resolve("snapshot");
        SnapshotFile.write(replica.image(), file);
        replica.restore(SnapshotFile.read(file));

        Service read = replica.state().all(Services.TYPE).iterator().next();
        assertThat(cbor.readTree(ModelCodec.encodeEntity(read))).isEqualTo(cbor.valueToTree(service));
    }

    /** Otherwise a leader of the release that knows the field would refuse each change of the entity as a conflict. */
    @Test
    void aProposalExpectsAnEntityWithItsUnknownFields() throws IOException {
        ObjectMapper cbor = new CBORMapper();
        Service stored = ModelCodec.decodeEntity(
                Services.TYPE, cbor.writeValueAsBytes(Map.of("id", "s1", "name", "web", "dropped", true)));
        Change renaming = new Change.Put<>(Services.TYPE, stored.withName("www"), stored);

        JsonNode sent = cbor.readTree(
                        ModelCodec.encodeProposal(new Proposal(List.of(renaming), Proposal.Author.CONTROLLER)))
                .at("/changes/0");

        assertThat(sent.path("expected").has("dropped")).isTrue();
        assertThat(sent.path("entity").has("dropped")).isFalse();
    }

    @Test
    void keepsOnlyTheFormsOfEntitiesThatHaveNewerFields() throws IOException {
        byte[] proposal = new CBORMapper()
                .writeValueAsBytes(Map.of(
                        "author",
                        Map.of("type", "controller", "id", "c", "name", "c", "later", true),
                        "changes",
                        List.of(
                                putOfService(Map.of("id", "s1", "name", "plain")),
                                putOfService(Map.of("id", "s2", "name", "newer", "later", true)),
                                putOfService(Map.of("id", "s3", "name", "plain too")))));

        assertThat(ModelCodec.decodeProposal(proposal).changes())
                .extracting(change -> NewerFields.formOf(((Change.Put<?>) change).entity()) != null)
                .containsExactly(false, true, false);
    }

    @Test
    void unknownFieldsOfARefusedEntityDoNotCountForTheNextOne() throws IOException {
        ObjectMapper cbor = new CBORMapper();
        Map<String, Object> meta =
                Map.of("createdAt", "2026-11-22T09:00:00Z", "updatedAt", "2026-11-22T09:00:00Z", "later", true);
        byte[] whole = cbor.writeValueAsBytes(Map.of("meta", meta));
        byte[] cut = java.util.Arrays.copyOf(whole, whole.length - 1);
        assertThatThrownBy(() -> ModelCodec.decodeEntity(Services.TYPE, cut)).isInstanceOf(IOException.class);

        Service next =
                ModelCodec.decodeEntity(Services.TYPE, cbor.writeValueAsBytes(Map.of("id", "s1", "name", "web")));

        assertThat(NewerFields.formOf(next)).isNull();
    }

    private static Map<String, Object> putOfService(Map<String, Object> service) {
        Map<String, Object> change = new java.util.LinkedHashMap<>();
        change.put("put", "services");
        change.put("entity", service);
        return change;
    }

    @ParameterizedTest
    @MethodSource("oneOfEachKind")
    void knowsEachFieldThatItWrites(Change change) throws IOException {
        Change.Put<?> put = (Change.Put<?>) change;

        Entity read = ModelCodec.decodeEntity(put.type(), ModelCodec.encodeEntity(put.entity()));

        assertThat(NewerFields.formOf(read))
                .as("takes memory for fields of a newer version")
                .isNull();
    }

    @Test
    void theEdgeKnowsAServiceOfAnEarlierRelease() throws IOException {
        Map<String, Object> service = Map.of("id", "s1", "name", "web", "maxIdleTimeMillis", 0);

        Service read = ModelCodec.decodeEntity(Services.TYPE, new CBORMapper().writeValueAsBytes(service));

        assertThat(read.fabricOnly()).isFalse();
    }

    @Test
    void aRouterOfAnEarlierReleaseHasAnEdge() throws IOException {
        Map<String, Object> router = Map.of("id", "r1", "name", "east", "verified", true);

        EdgeRouter read = ModelCodec.decodeEntity(EdgeRouters.TYPE, new CBORMapper().writeValueAsBytes(router));

        assertThat(read.transit()).isFalse();
    }

    @Test
    void olderSessionsAndEnrollmentsDependOnNoAuthority() throws IOException {
        ObjectMapper cbor = new CBORMapper();
        Map<String, Object> session = new java.util.LinkedHashMap<>();
        session.put("id", "s1");
        session.put("meta", Map.of("createdAt", "2026-11-22T09:00:00Z", "updatedAt", "2026-11-22T09:00:00Z"));
        session.put("token", "t");
        session.put("identityId", "i1");
        session.put("authenticatorId", "a1");
        Map<String, Object> enrollment = new java.util.LinkedHashMap<>(session);
        enrollment.put("id", "e1");
        enrollment.put("method", "ott");

        assertThat(ModelCodec.decodeEntity(ApiSessions.TYPE, cbor.writeValueAsBytes(session))
                        .caId())
                .isNull();
        assertThat(ModelCodec.decodeEntity(Enrollments.TYPE, cbor.writeValueAsBytes(enrollment))
                        .caId())
                .isNull();
    }

    @Test
    void readsEntriesBack() throws IOException {
        DecidedChanges first = new DecidedChanges(
                new CallId(-7, 1),
                new Proposal.Author("identity", "admin", "Admin"),
                oneOfEachKind().toList());
        DecidedChanges second =
                new DecidedChanges(new CallId(-7, 2), Proposal.Author.CONTROLLER, List.of(delete(Services.TYPE, "s1")));

        LogEntry read = LogEntry.decode(LogEntry.encode(41, "", List.of(first.encoded(), second.encoded())));

        assertThat(read).isEqualTo(new LogEntry(41, "", List.of(first, second)));
    }

    @Test
    void readsBackProposalsWithTheirExpectations() throws IOException {
        Proposal proposal =
                proposal(replace(Services.TYPE, service("s1", "a"), service("s1", "b")), delete(Identities.TYPE, "i1"));

        assertThat(ModelCodec.decodeProposal(ModelCodec.encodeProposal(proposal)))
                .isEqualTo(proposal);
    }

    @Test
    void refusesKindsThatItDoesNotKnow() throws IOException {
        byte[] set = new CBORMapper()
                .writeValueAsBytes(Map.of("changes", List.of(Map.of("delete", "things-to-come", "id", "x"))));

        assertThatThrownBy(() -> LogEntry.decode(LogEntry.encode(1, "", List.of(set))))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("things-to-come");
    }

    @Test
    void answersGarbageWithAnException() {
        Random random = new Random(7);
        byte[] good = LogEntry.encode(
                41,
                "line",
                List.of(new DecidedChanges(
                                new CallId(1, 2),
                                Proposal.Author.CONTROLLER,
                                oneOfEachKind().toList())
                        .encoded()));
        for (int i = 0; i < 2000; i++) {
            byte[] bad = good.clone();
            for (int flips = 0; flips < 3; flips++) {
                bad[random.nextInt(bad.length)] ^= (byte) (1 << random.nextInt(8));
            }
            try {
                LogEntry.decode(bad);
            } catch (IOException expected) {
                // The message depends on the position, but it is always an IOException.
            }
        }
    }

    private static Replica filledReplica() {
        Replica replica = new Replica((_, _) -> {}, () -> {});
        replica.apply(
                new LogEntry(
                        0,
                        "line",
                        List.of(
                                new DecidedChanges(
                                        new CallId(1, 1),
                                        Proposal.Author.CONTROLLER,
                                        BuiltIns.proposal().changes()),
                                new DecidedChanges(
                                        new CallId(1, 2),
                                        Proposal.Author.CONTROLLER,
                                        oneOfEachKind().skip(2).toList()))),
                0);
        return replica;
    }

    @Test
    void readsSnapshotsBack() throws IOException {
        Replica replica = filledReplica();
        Path file = folder.resolve("snapshot");

        SnapshotFile.write(replica.image(), file);
        Replica.Image read = SnapshotFile.read(file);

        assertThat(read.state().index()).isEqualTo(2);
        assertThat(read.state().timelineId()).isEqualTo("line");
        assertThat(read.calls()).isEqualTo(replica.image().calls());
        for (EntityType<?> type : EntityTypes.all()) {
            assertThat(new ArrayList<Object>(read.state().all(type)))
                    .isEqualTo(new ArrayList<Object>(replica.state().all(type)));
        }
    }

    @Test
    void aSnapshotNamesNoKindWithoutEntitiesSoThatAnOlderReleaseCanReadIt() throws IOException {
        Replica replica = new Replica((_, _) -> {}, () -> {});
        replica.apply(
                new LogEntry(
                        0,
                        "line",
                        List.of(new DecidedChanges(
                                new CallId(1, 1),
                                Proposal.Author.CONTROLLER,
                                BuiltIns.proposal().changes()))),
                0);
        Path file = folder.resolve("snapshot");

        SnapshotFile.write(replica.image(), file);

        assertThat(Files.readString(file, StandardCharsets.ISO_8859_1))
                .contains("config-types")
                .doesNotContain("controllers");
        assertThat(SnapshotFile.read(file).state().count(Controllers.TYPE)).isZero();
    }

    @Test
    void refusesAnEntityWithoutId() throws IOException {
        ObjectMapper cbor = new CBORMapper();
        Map<String, Object> service = Map.of("name", "web");
        byte[] proposal = cbor.writeValueAsBytes(Map.of("changes", List.of(putOfService(service))));

        assertThatThrownBy(() -> ModelCodec.decodeEntity(Services.TYPE, cbor.writeValueAsBytes(service)))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("an entity with an id");
        assertThatThrownBy(() -> ModelCodec.decodeEntity(Services.TYPE, cbor.writeValueAsBytes(null)))
                .isInstanceOf(IOException.class);
        assertThatThrownBy(() -> ModelCodec.decodeProposal(proposal)).isInstanceOf(IOException.class);
    }

    @Test
    void refusesASnapshotWithTwoEntitiesOfOneId() throws IOException {
        Path file = folder.resolve("snapshot");
        Replica replica = new Replica((_, _) -> {}, () -> {});
        List<Change> services = List.of(put(service("twin-1")), put(service("twin-2")));
        replica.apply(
                new LogEntry(
                        0, "line", List.of(new DecidedChanges(new CallId(1, 1), Proposal.Author.CONTROLLER, services))),
                0);
        SnapshotFile.write(replica.image(), file);
        byte[] bytes = Files.readString(file, StandardCharsets.ISO_8859_1)
                .replace("twin-2", "twin-1")
                .getBytes(StandardCharsets.ISO_8859_1);
        CRC32C checksum = new CRC32C();
        checksum.update(bytes, 0, bytes.length - Long.BYTES);
        ByteBuffer.wrap(bytes).putLong(bytes.length - Long.BYTES, checksum.getValue());
        Files.write(file, bytes);

        assertThatThrownBy(() -> SnapshotFile.read(file))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("is corrupt")
                .hasMessageContaining("twin-1");
    }

    @Test
    void refusesASnapshotWithOneWrongByteOrTooFewOfThem() throws IOException {
        Path file = folder.resolve("snapshot");
        SnapshotFile.write(filledReplica().image(), file);
        byte[] good = Files.readAllBytes(file);
        for (int at = 0; at < good.length; at += 97) {
            byte[] bad = good.clone();
            bad[at] ^= 0x20;
            Files.write(file, bad);
            assertThatThrownBy(() -> SnapshotFile.read(file)).as("byte " + at).isInstanceOf(IOException.class);
            Files.write(file, java.util.Arrays.copyOf(good, at));
            assertThatThrownBy(() -> SnapshotFile.read(file)).as("length " + at).isInstanceOf(IOException.class);
        }
    }

    @Test
    void ignoresAnEntryWithAWrongIndex() {
        Replica replica = filledReplica();
        List<DecidedChanges> sets = List.of(
                new DecidedChanges(new CallId(9, 9), Proposal.Author.CONTROLLER, List.of(delete(Services.TYPE, "s1"))));

        assertThat(replica.apply(new LogEntry(1, "", sets), 0)).isEqualTo(Replica.CONFLICT);
        assertThat(replica.apply(new LogEntry(3, "", sets), 0)).isEqualTo(Replica.CONFLICT);
        assertThat(replica.apply(new LogEntry(0, "another line", sets), 0)).isEqualTo(Replica.CONFLICT);
        assertThat(replica.state().count(Services.TYPE)).isEqualTo(2);
        assertThat(replica.applied(new CallId(9, 9))).isEmpty();
        assertThat(replica.apply(new LogEntry(2, "", sets), 0)).isEqualTo(3);
        assertThat(replica.applied(new CallId(9, 9))).hasValue(3);
    }
}
