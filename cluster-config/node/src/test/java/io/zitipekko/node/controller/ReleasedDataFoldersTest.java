package io.zitipekko.node.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.cbor.databind.CBORMapper;
import io.zitipekko.actors.controller.cleanup.GrantClock;
import io.zitipekko.actors.controller.event.EventBus;
import io.zitipekko.actors.controller.fabric.circuit.CircuitTable;
import io.zitipekko.actors.controller.fabric.link.LinkSettings;
import io.zitipekko.actors.controller.fabric.peer.CircuitRecords;
import io.zitipekko.actors.controller.fabric.peer.KnownCircuits;
import io.zitipekko.actors.controller.fabric.peer.KnownHosts;
import io.zitipekko.actors.controller.fabric.peer.TerminatorUpdate;
import io.zitipekko.actors.controller.fabric.terminator.DialCosts;
import io.zitipekko.actors.controller.fabric.terminator.QuiescedRouters;
import io.zitipekko.actors.controller.fabric.terminator.SoftTerminators;
import io.zitipekko.actors.controller.history.HistoryQueryBuilder;
import io.zitipekko.actors.controller.history.HistoryRecord;
import io.zitipekko.actors.controller.history.HistoryRecord.Kind;
import io.zitipekko.actors.controller.history.HistoryRecord.Result;
import io.zitipekko.actors.controller.history.store.RecordedHistory;
import io.zitipekko.actors.controller.history.store.UntimedHistory;
import io.zitipekko.actors.controller.login.password.PasswordHashing;
import io.zitipekko.actors.controller.raft.RaftSettings;
import io.zitipekko.actors.controller.raft.ReplicatedModel;
import io.zitipekko.actors.controller.raft.entry.ModelCodec;
import io.zitipekko.actors.controller.settings.HistorySettings;
import io.zitipekko.actors.controller.work.BoundedWork;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.entity.ApiSession;
import io.zitipekko.actors.model.entity.AuthPolicy;
import io.zitipekko.actors.model.entity.Authenticator;
import io.zitipekko.actors.model.entity.Config;
import io.zitipekko.actors.model.entity.ConfigType;
import io.zitipekko.actors.model.entity.Controller;
import io.zitipekko.actors.model.entity.EdgeRouter;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.ExternalJwtSigner;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Precedence;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.entity.Session;
import io.zitipekko.actors.model.entity.Terminator;
import io.zitipekko.actors.model.type.ApiSessionCertificates;
import io.zitipekko.actors.model.type.ApiSessions;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.Authenticators;
import io.zitipekko.actors.model.type.Cas;
import io.zitipekko.actors.model.type.ConfigTypes;
import io.zitipekko.actors.model.type.Configs;
import io.zitipekko.actors.model.type.Controllers;
import io.zitipekko.actors.model.type.EdgeRouters;
import io.zitipekko.actors.model.type.Enrollments;
import io.zitipekko.actors.model.type.ExternalJwtSigners;
import io.zitipekko.actors.model.type.Fleets;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Logouts;
import io.zitipekko.actors.model.type.Mfas;
import io.zitipekko.actors.model.type.Outages;
import io.zitipekko.actors.model.type.PostureChecks;
import io.zitipekko.actors.model.type.RemovedControllers;
import io.zitipekko.actors.model.type.Revocations;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.Sessions;
import io.zitipekko.actors.model.type.Terminators;
import io.zitipekko.actors.model.type.WebKeys;
import io.zitipekko.actors.model.type.access.Grants;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.actors.model.type.people.Groups;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.people.ScimTokens;
import io.zitipekko.actors.model.type.people.Selection;
import io.zitipekko.actors.model.type.people.SsoProviders;
import io.zitipekko.actors.model.type.registry.EntityTypes;
import io.zitipekko.actors.model.type.web.WebApps;
import io.zitipekko.transport.channel.message.Release;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.assertj.core.groups.Tuple;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Opens the data directory that each release wrote with {@code packaging/release/data-fixture.sh}. Its certificates and
 * sessions have expired, so nothing here uses today's time.
 */
@Timeout(120)
class ReleasedDataFoldersTest {
    private static final Path FIXTURES = Path.of("src/test/resources/data-folders");

    /** The entity types that each release has added. */
    private static final String ADDED = """
            0.1.0 api-session-certificates api-sessions auth-policies authenticators cas config-types
            0.1.0 configs controllers edge-router-policies edge-routers enrollments external-jwt-signers
            0.1.0 fleets identities mfas posture-checks posture-data removed-controllers
            0.1.0 revocations service-edge-router-policies service-policies services sessions terminators
            0.2.0 enrollment-keys
            0.3.0 access-requests devices grants groups job-identities join-rules
            0.3.0 own-ends people request-policies retired-keys retired-routers router-exclusions
            0.3.0 scim-tokens spent-tokens sso-providers strict-modes
            0.4.0 former-names history-losses web-keys
            0.5.0 companies direct-modes key-replacements revoked-accounts ssh-hosts ssh-keys
            0.5.0 web-secrets webhooks
            0.6.0 history-periods logouts outages ssh-commands
            0.7.0 accounts trusted-routers vouching-modes
            """;

    /**
     * The types that the script does not store. A strict network refuses the legacy logins whose sessions the fixtures
     * hold. Only 0.7.0 has written the switch for trusted routers.
     */
    private static final Set<String> EXCUSED = Set.of("strict-modes", "vouching-modes");

    /** The fields of a provider that no longer have any effect. */
    private static final List<String> REMOVED_SWITCHES =
            List.of("appGrants", "totpPerDevice", "oldLoginsAllowed", "keepLocalGroups");

    private static final Set<String> WITHOUT_HISTORY = Set.of("0.1.0", "0.2.0");

    @TempDir
    Path data;

    private static boolean knows(String release, EntityType<?> type) {
        return ADDED.lines()
                .map(line -> List.of(line.split(" ", -1)))
                .anyMatch(words -> words.contains(type.name())
                        && !Release.of(release)
                                .orElseThrow()
                                .isBefore(Release.of(words.getFirst()).orElseThrow()));
    }

    static List<String> releases() throws IOException {
        try (Stream<Path> files = Files.list(FIXTURES)) {
            return files.map(file -> file.getFileName().toString().replace(".zip", ""))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("releases")
    void aControllerGoesOnWithTheFolderOfARelease(String release) throws IOException {
        open(FIXTURES.resolve(release + ".zip"), model -> {
            ModelView view = model.view();
            Controller writer = only(view, Controllers.TYPE);
            assertThat(writer.version()).startsWith("ziti-pekko-" + release);
            for (EntityType<?> type : EntityTypes.all()) {
                if (knows(release, type) && !EXCUSED.contains(type.name())) {
                    assertEachFieldIsKnown(view, type);
                }
            }
            assertServices(view, release);
            assertIdentities(view, release);
            assertLogins(view);
            assertPolicies(view);
            assertRouters(view);
            assertHostsAndCircuits(model);
            if (!WITHOUT_HISTORY.contains(release)) {
                assertHistory(view);
            }

            if (knows(release, WebKeys.TYPE)) {
                assertThat(WebApps.of(view, service(view, "wiki"))).isPresent();
                assertThat(only(view, WebKeys.TYPE).id())
                        .isEqualTo(service(view, "wiki").id());
            }

            Service web = service(view, "web");
            Change renaming =
                    new Change.Put<>(Services.TYPE, web.with().name("www").build(), web);
            model.propose(new Proposal(List.of(renaming), Proposal.Author.CONTROLLER))
                    .toCompletableFuture()
                    .join();
            assertThat(service(model.view(), "www").id()).isEqualTo(web.id());
            assertThat(model.view().get(AuthPolicies.TYPE, AuthPolicies.DEFAULT).orElseThrow())
                    .as("the former defaults are migrated before the first change")
                    .extracting(AuthPolicy::certAllowExpired, AuthPolicy::updbMinPasswordLength)
                    .containsExactly(false, 15);
        });
    }

    /** {@code packaging/release/people-fixture.sh} wrote this folder. A new person would not get some of these names. */
    @Test
    void thePeopleOfRelease030KeepTheirNamesAndTheirAccess() throws IOException {
        Map<String, String> subjects = Map.of(
                "alice@example.com", "c1",
                "bob@example.com", "c2",
                "erin@example.com-2", "c3",
                "frank@example.com", "c4",
                "pat@example.org", "p1",
                "\u0430nna", "p3");

        open(Path.of("src/test/resources/people-0.3.0.zip"), model -> {
            ModelView view = model.view();
            for (EntityType<?> type :
                    List.of(SsoProviders.TYPE, ScimTokens.TYPE, People.TYPE, Devices.TYPE, Groups.TYPE, Grants.TYPE)) {
                assertEachFieldIsKnown(view, type);
            }
            assertThat(view.all(People.TYPE))
                    .extracting(Person::name)
                    .containsExactlyInAnyOrderElementsOf(
                            Stream.concat(subjects.keySet().stream(), Stream.of("carol", "erin@example.com"))
                                    .toList());
            subjects.forEach((name, subject) ->
                    assertThat(person(view, name).subject()).as(name).isEqualTo(subject));
            assertThat(person(view, "carol").providerId()).isNull();
            assertThat(person(view, "robert@example.com").name()).isEqualTo("bob@example.com");
            // It is the name of the partner's Erin, and the address of the company's.
            assertThatThrownBy(() -> person(view, "erin@example.com"))
                    .hasMessageContainingAll("person:partner:erin@example.com", "person:erin@example.com-2");
            assertThat(person(view, "partner:erin@example.com").subject()).isEqualTo("p2");

            assertThat(List.of("group:eng", "group:platform"))
                    .allSatisfy(text -> assertThat(members(view, text)).containsExactly("alice@example.com"));
            assertThat(List.of("group:guid-leads", "group:leads"))
                    .allSatisfy(text -> assertThat(members(view, text)).containsExactly("bob@example.com"));
            assertThat(dialers(view, "db")).containsOnly("alice@example.com", "pat@example.org");
            assertThat(dialers(view, "payroll")).containsOnly("bob@example.com", "carol");
            assertThat(dialers(view, "wiki"))
                    .as("two of them have grants")
                    .containsOnly("erin@example.com-2", "bob@example.com", "pat@example.org");

            List<Change> revocations = view.all(People.TYPE).stream()
                    .<Change>map(person -> new Change.Put<>(
                            People.TYPE, person.withRevokedAt(person.meta().updatedAt()), person))
                    .toList();
            model.propose(new Proposal(revocations, Proposal.Author.CONTROLLER))
                    .toCompletableFuture()
                    .join();
            assertThat(model.view().all(People.TYPE))
                    .as("today's rules accept each old name")
                    .allMatch(Person::blocked);
        });
    }

    private static Person person(ModelView view, String text) {
        return People.byIdOrName(view, text).orElseThrow(() -> new AssertionError("'" + text + "' finds nobody"));
    }

    private static Stream<String> members(ModelView view, String group) {
        return Selection.of(view, group).orElseThrow().people(view).stream().map(Person::name);
    }

    private static Stream<String> dialers(ModelView view, String service) {
        return view.policies().identities(service(view, service).id(), PolicyType.DIAL).stream()
                .map(device -> Devices.owner(view, device).orElseThrow().name());
    }

    private interface Check {
        void of(ReplicatedModel model) throws IOException;
    }

    private void open(Path fixture, Check check) throws IOException {
        unpack(fixture);
        ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "ziti");
        RaftSettings settings =
                RaftSettings.alone(data, "ctrl1", UUID.randomUUID()).withTrustDomain("fixture");
        try (ReplicatedModel model =
                ReplicatedModel.start(system, settings).toCompletableFuture().join()) {
            check.of(model);
        } finally {
            system.terminate();
        }
    }

    /** Otherwise the release's fixture would open without a look at the new type. */
    @Test
    void eachTypeIsListedWithTheReleaseThatAddsIt() {
        assertThat(EntityTypes.all()).allMatch(type -> knows(Release.CURRENT.toString(), type));
    }

    /** The next release's fixture does not exist yet, and afterwards it is too late to add to it. */
    @Test
    void theScriptStoresEachTypeThatIsNewerThanRelease020() throws IOException {
        Set<String> stored = Files.readAllLines(Path.of("../../packaging/release/data-fixture.sh")).stream()
                .filter(line -> line.startsWith("# Stores: "))
                .flatMap(line -> Stream.of(line.split(" ", -1)))
                .collect(Collectors.toSet());

        assertThat(EntityTypes.all())
                .filteredOn(type -> !knows("0.2.0", type) && !EXCUSED.contains(type.name()))
                .extracting(type -> type.name())
                .as("types that packaging/release/data-fixture.sh must create, and name in a line '# Stores:'")
                .isSubsetOf(stored);
    }

    /** An entity is encoded with all its stored fields, and a copy of it with the known ones only. */
    private static <E extends Entity> void assertEachFieldIsKnown(ModelView view, EntityType<E> type)
            throws IOException {
        assertThat(view.all(type)).as("%s", type).isNotEmpty();
        for (E entity : view.all(type)) {
            CBORMapper cbor = new CBORMapper();
            assertThat(cbor.readTree(ModelCodec.encodeEntity(copy(entity))))
                    .as("%s", type)
                    .isEqualTo(((ObjectNode) cbor.readTree(ModelCodec.encodeEntity(entity)))
                            .without(type == SsoProviders.TYPE ? REMOVED_SWITCHES : List.of()));
        }
    }

    private static Entity copy(Entity entity) {
        RecordComponent[] parts = entity.getClass().getRecordComponents();
        try {
            Object[] values = new Object[parts.length];
            for (int i = 0; i < parts.length; i++) {
                values[i] = parts[i].getAccessor().invoke(entity);
            }
            return entity.getClass()
                    .getConstructor(
                            Stream.of(parts).map(RecordComponent::getType).toArray(Class<?>[]::new))
                    .newInstance(values);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("an entity is a public record", e);
        }
    }

    private static void assertServices(ModelView view, String release) {
        List<Tuple> expected =
                new ArrayList<>(List.of(tuple("web", true), tuple("database", false), tuple("after-snapshot", true)));
        if (knows(release, Outages.TYPE)) {
            // The stored outage needs a service whose host is absent.
            expected.add(tuple("unhosted", true));
        }
        assertThat(view.all(Services.TYPE))
                .as("the log after the snapshot renames one and deletes one")
                .filteredOn(service -> WebApps.of(view, service).isEmpty())
                .extracting(Service::name, Service::encryptionRequired)
                .containsExactlyInAnyOrderElementsOf(expected);
        Service web = service(view, "web");
        assertThat(web.terminatorStrategy()).isEqualTo("weighted");
        assertThat(web.maxIdleTimeMillis()).isEqualTo(3_600_000);
        assertThat(web.meta().tags()).isEqualTo(Map.of("owner", "Zoë"));
        Config config = view.find(Configs.TYPE, Configs.BY_NAME, "web-port").orElseThrow();
        assertThat(web.configs()).containsExactly(config.id());
        assertThat(config.data()).hasToString("{\"port\":8080}");
        assertThat(view.get(ConfigTypes.TYPE, config.configTypeId()).map(ConfigType::name))
                .contains("web.v1");
    }

    private static void assertIdentities(ModelView view, String release) {
        Identity alice = identity(view, "alice");
        assertThat(alice.externalId()).isEqualTo("alice@example.net");
        assertThat(alice.appData()).isEqualTo(Map.of("floor", "3"));
        assertThat(alice.admin()).isFalse();
        assertThat(identity(view, "Default Admin").admin()).isTrue();
        assertThat(identity(view, "bob").disabledAt()).isNotNull();
        List<String> invited = knows(release, Logouts.TYPE) ? List.of("bob", "logged-out") : List.of("bob");
        assertThat(view.all(Enrollments.TYPE))
                .extracting(enrollment -> enrollment.identityId())
                .containsExactlyInAnyOrderElementsOf(
                        invited.stream().map(name -> identity(view, name).id()).toList());
        assertThat(identity(view, "server").serviceHostingPrecedences())
                .isEqualTo(Map.of(service(view, "web").id().value(), Precedence.REQUIRED));
    }

    private static void assertLogins(ModelView view) {
        Identity alice = identity(view, "alice");
        Optional<Authenticator.Password> password = view.all(Authenticators.TYPE).stream()
                .filter(authenticator -> authenticator.identityId().equals(alice.id()))
                .map(authenticator -> (Authenticator.Password) authenticator.credential())
                .findFirst();
        assertThat(new PasswordHashing(new BoundedWork(Runnable::run, 1, "hashing"))
                        .matches(password, "alice-password"))
                .isCompletedWithValue(true);
        AuthPolicy staff = view.get(AuthPolicies.TYPE, alice.authPolicyId()).orElseThrow();
        assertThat(staff)
                .extracting(
                        AuthPolicy::updbMinPasswordLength, AuthPolicy::updbMaxAttempts, AuthPolicy::updbLockoutMinutes)
                .containsExactly(12, 5, 15);
        ExternalJwtSigner signer = view.find(ExternalJwtSigners.TYPE, ExternalJwtSigners.BY_NAME, "provider")
                .orElseThrow();
        assertThat(staff.extJwt().allowedSigners()).containsExactly(signer.id());
        assertThat(signer.issuer()).isEqualTo("https://idp.example.net");
        assertThat(only(view, Cas.TYPE).identityRoles()).containsExactly("guests");
        assertThat(only(view, Mfas.TYPE).identityId()).isEqualTo(alice.id());
        // A legacy login by certificate stores that certificate too, so other identities may have one.
        List<ApiSession> certified = view.all(ApiSessionCertificates.TYPE).stream()
                .map(certificate ->
                        view.get(ApiSessions.TYPE, certificate.apiSessionId()).orElseThrow())
                .filter(each -> each.identityId().equals(alice.id()))
                .toList();
        assertThat(certified).hasSize(1);
        ApiSession session = certified.get(0);
        assertThat(view.all(Sessions.TYPE))
                .extracting(Session::apiSessionId, Session::serviceId)
                .contains(tuple(session.id(), service(view, "web").id()));
        assertThat(view.all(Revocations.TYPE))
                .extracting(revocation -> revocation.id().value())
                .contains("3f0c2a52-6f0e-4a5b-9d1e-0c6f5b7a8e91");
    }

    private static void assertPolicies(ModelView view) {
        Service web = service(view, "web");
        Identity alice = identity(view, "alice");
        Identity server = identity(view, "server");
        assertThat(view.policies().identities(web.id(), PolicyType.DIAL)).containsOnly(alice.id(), server.id());
        assertThat(view.policies().identities(web.id(), PolicyType.BIND)).containsOnly(server.id());
        assertThat(view.policies()
                        .allowsUnchecked(alice.id(), service(view, "database").id(), PolicyType.DIAL))
                .as("its policy has a posture check")
                .isFalse();
        assertThat(view.policies().routers(alice.id(), web.id()))
                .containsOnly(only(view, EdgeRouters.TYPE).id());
        assertThat(view.all(PostureChecks.TYPE))
                .extracting(check -> check.subtype().typeId())
                .containsExactlyInAnyOrder("DOMAIN", "OS", "MAC", "MFA", "PROCESS", "PROCESS_MULTI");
    }

    private static void assertRouters(ModelView view) {
        EdgeRouter router = only(view, EdgeRouters.TYPE);
        assertThat(router)
                .extracting(EdgeRouter::name, EdgeRouter::cost, EdgeRouter::active, EdgeRouter::tunnelerEnabled)
                .containsExactly("r1", 10, true, true);
        assertThat(only(view, Terminators.TYPE))
                .extracting(Terminator::routerId, Terminator::address, Terminator::cost)
                .containsExactly(router.id(), "tcp:127.0.0.1:5432", 3);
        assertThat(only(view, Fleets.TYPE).limit()).isEqualTo(5);
        assertThat(only(view, RemovedControllers.TYPE).id().value()).isEqualTo("ctrl2");
    }

    private void assertHostsAndCircuits(ReplicatedModel model) {
        InstantSource then = InstantSource.fixed(
                service(model.view(), "after-snapshot").meta().updatedAt());
        KnownHosts hosts = new KnownHosts(
                new SoftTerminators(model, new EventBus(), then, new DialCosts(then)),
                new QuiescedRouters(then),
                new LinkSettings(then),
                model);
        CircuitRecords circuits = new CircuitRecords();

        FabricFiles.open(
                        data,
                        hosts,
                        new KnownCircuits(new CircuitTable(), circuits, "ctrl1"),
                        new GrantClock(then, System::nanoTime),
                        true,
                        then.instant())
                .close();

        String web = service(model.view(), "web").id().value();
        assertThat(hosts.all())
                .extracting(TerminatorUpdate::service, TerminatorUpdate::host)
                .containsExactly(
                        tuple(web, identity(model.view(), "server").id().value()));
        assertThat(circuits.all()).extracting(circuit -> circuit.service()).containsExactly(web);
    }

    private void assertHistory(ModelView view) {
        RecordedHistory history = UntimedHistory.start(
                new HistorySettings(
                        true,
                        data.resolve(HistorySettings.FOLDER),
                        HistorySettings.DEFAULT_AGE,
                        HistorySettings.DEFAULT_SIZE),
                new EventBus(),
                () -> view,
                InstantSource.fixed(service(view, "after-snapshot").meta().updatedAt()));
        List<HistoryRecord> records = history.query(
                        HistoryQueryBuilder.builder().build())
                .toCompletableFuture()
                .join()
                .records();
        history.close().toCompletableFuture().join();

        assertThat(records)
                .extracting(
                        HistoryRecord::kind,
                        HistoryRecord::result,
                        record -> record.person().name(),
                        record -> record.service().name())
                .contains(
                        tuple(Kind.LOGIN, Result.OK, "carol", ""),
                        tuple(Kind.REQUEST, Result.REFUSED, "carol", "database"),
                        tuple(Kind.GRANT, Result.OK, "carol", "database"),
                        tuple(Kind.CHANGE, Result.OK, "", "after-snapshot"));
        assertThat(records).filteredOn(record -> record.duration() != null).anySatisfy(ended -> {
            assertThat(ended.kind()).isEqualTo(Kind.CONNECTION);
            assertThat(ended.device().name()).isEqualTo("server");
            assertThat(ended.allowedBy()).extracting(HistoryRecord.Permit::name).containsExactly("dial");
            assertThat(ended.connectionId()).hasSize(36);
        });
    }

    private static Service service(ModelView view, String name) {
        return view.find(Services.TYPE, Services.BY_NAME, name).orElseThrow();
    }

    private static Identity identity(ModelView view, String name) {
        return view.find(Identities.TYPE, Identities.BY_NAME, name).orElseThrow();
    }

    private static <E extends Entity> E only(ModelView view, EntityType<E> type) {
        assertThat(view.all(type)).as("%s", type).hasSize(1);
        return view.all(type).iterator().next();
    }

    private void unpack(Path zip) throws IOException {
        try (FileSystem packed = FileSystems.newFileSystem(zip);
                Stream<Path> entries = Files.walk(packed.getPath("/"))) {
            for (Path entry : entries.skip(1).toList()) {
                Files.copy(entry, data.resolve(entry.toString().substring(1)));
            }
        }
    }
}
