package io.zitipekko.architecture;

import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noConstructors;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.junit.jupiter.api.Assertions.assertAll;

import com.sun.jna.LastErrorException;
import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaConstructorCall;
import com.tngtech.archunit.core.domain.JavaPackage;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.junit.ArchTests;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import io.zitipekko.transport.identity.trust.LeafVerifier;
import io.zitipekko.transport.identity.trust.PeerIdentity;
import io.zitipekko.transport.system.SystemError;
import io.zitipekko.transport.system.SystemText;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.text.ConnectionFailure;
import io.zitipekko.transport.text.Explanation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpClient;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;

/** The arrows of design/architecture.md and rules that a compiler cannot check. */
@AnalyzeClasses(packages = "io.zitipekko", importOptions = ProductOnly.class)
final class ArchitectureIT {
    private static final Set<String> CAUSES = Set.of(
            "entity.Identity.disabled",
            "entity.Identity.disabledAt",
            "entity.Person.blocked",
            "entity.Person.revokedAt",
            "entity.Device.loggedOutAt",
            "entity.Revocation.ends",
            "entity.Logout.at",
            "type.ApiSessions.admitted",
            "type.people.LoginPeriods.end",
            "type.people.Apps.forbiddenBy",
            "type.people.SsoProviders.mayJoin",
            "type.people.Leavers.includes",
            "policy.verdict.TokenOrigin.isRevoked");

    private static final List<String> KEEP_OR_SHOW_CAUSES = List.of(
            // These set or end a revocation, a lockout or a login period.
            "IdentityActions",
            "IdentityResource",
            "PeopleActions",
            "UserDirectory",
            "CarryRules",
            "PasswordAccount",
            "PasswordReset",
            "SessionSweeper",
            "SsoLogins",
            "BrowserSessions",
            "OwnDevices",
            // These tell routers, or find what must be judged again.
            "DataModelEvents",
            "ShortenedLogins",
            "ApiSessionPublisher",
            "LostAccess",
            // These judge one token of a login: that of a service session, or a refresh token that was replaced.
            "NamedSession",
            "PresentedTokens",
            "ReplacedToken",
            // This marks the revocations that came before a login.
            "EarlierRevocations",
            // These show a field, or compare two states of the model.
            "IdentityJson",
            "PersonResource",
            "EntityStates",
            "Changes",
            "Headline",
            "Effects",
            "ModelAudit",
            "LoginSteps",
            "SsoRoutes",
            "PeopleTables",
            "Settings",
            "SideEffects",
            "ChangeNotes",
            "ChangeList",
            "FileTests",
            "Warnings");

    @ArchTest
    static final ArchTests theMission = ArchTests.in(MissionRules.class);

    @ArchTest
    static final ArchRule transportUsesNeitherHttpNorTypedActors = noClasses()
            .that()
            .resideInAPackage("io.zitipekko.transport..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("org.apache.pekko.http..", "org.apache.pekko.actor.typed..");

    /** design/architecture.md lists them, with what happens if a library changes. */
    @ArchTest
    static final ArchRule onlySixPlacesUseOtherLibrariesInternals = noClasses()
            .that()
            .haveNameNotMatching(
                    ".*\\.(ConscryptHooks|Descriptors|HandshakeLimit|ClusterView|Redeployment)(\\$.*)?|io\\.zitipekko\\.gateway\\.http2\\..*")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("org.apache.pekko..impl..", "sun..")
            .orShould()
            .callMethodWhere(target(nameMatching("setAccessible|trySetAccessible|privateLookupIn|readView")));

    @ArchTest
    static final ArchRule actorsUseNoHttp = noClasses()
            .that()
            .resideInAPackage("io.zitipekko.actors..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("org.apache.pekko.http..");

    /** Maven refuses most other arrows between modules as cycles, but not these. */
    @ArchTest
    static final ArchRule actorsAndApiDoNotKnowTheSdk = noClasses()
            .that()
            .resideInAnyPackage("io.zitipekko.actors..", "io.zitipekko.api..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("io.zitipekko.sdk..");

    @ArchTest
    static final ArchRule theSdkKnowsNeitherActorsNorApi = noClasses()
            .that()
            .resideInAPackage("io.zitipekko.sdk..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.zitipekko.actors..", "io.zitipekko.api..");

    /** The JDK's HTTP client tries only one address of a name, and its timeout covers only the headers. */
    @ArchTest
    static final ArchRule httpsCallsAreMadeByOneClient = noClasses()
            .should()
            .callMethod(HttpClient.class, "newHttpClient")
            .orShould()
            .callMethod(HttpClient.class, "newBuilder");

    @ArchTest
    static final ArchRule theControllerDoesNotKnowTheRouter = noClasses()
            .that()
            .resideInAPackage("io.zitipekko.actors.controller..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("io.zitipekko.actors.router..");

    @ArchTest
    static final ArchRule theRouterDoesNotKnowTheController = noClasses()
            .that()
            .resideInAPackage("io.zitipekko.actors.router..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("io.zitipekko.actors.controller..");

    /**
     * Only {@code Verdicts} decides whether access has ended. Beside it, the model's own rules keep these fields. To enforce or predict
     * access, ask for a verdict instead of adding a name to the list.
     */
    @ArchTest
    static final ArchRule oneFunctionDecidesWhenAccessEnds = noClasses()
            .that()
            .resideOutsideOfPackages(
                    "io.zitipekko.actors.model.policy.verdict",
                    "io.zitipekko.actors.model.type..",
                    "io.zitipekko.actors.model.entity")
            .and()
            .haveNameNotMatching(".*\\.(" + String.join("|", KEEP_OR_SHOW_CAUSES) + ")(\\$.*)?")
            .should()
            .accessTargetWhere(DescribedPredicate.describe(
                    "reads a cause of the end of access",
                    access ->
                            CAUSES.contains(access.getTargetOwner().getName().replace("io.zitipekko.actors.model.", "")
                                    + "." + access.getName())));

    /** At every depth. A package and its own subpackages count as one part: it may hold their shared types and wire them. */
    @ArchTest
    static void siblingPackagesHaveNoCycle(JavaClasses classes) {
        assertAll(withSiblingsBelow(classes.getPackage("io.zitipekko"))
                .map(parent -> () -> slices().matching(parent.getName() + ".(*)..")
                        .should()
                        .beFreeOfCycles()
                        .check(classes)));
    }

    /** Here the parent package counts, too: it holds the base types, and {@code registry} does the wiring. */
    @ArchTest
    static final ArchRule entityTypePackagesHaveNoCycle = slices().assignedFrom(
                    new EachPackageOf("io.zitipekko.actors.model.type"))
            .should()
            .beFreeOfCycles();

    private record EachPackageOf(String root) implements SliceAssignment {
        @Override
        public SliceIdentifier getIdentifierOf(JavaClass type) {
            String name = type.getPackageName();
            return (name + ".").startsWith(root + ".") ? SliceIdentifier.of(name) : SliceIdentifier.ignore();
        }

        @Override
        public String getDescription() {
            return root + " and each of its subpackages";
        }
    }

    private static Stream<JavaPackage> withSiblingsBelow(JavaPackage root) {
        return Stream.concat(Stream.of(root), root.getSubpackagesInTree().stream())
                .filter(parent -> parent.getSubpackages().size() > 1);
    }

    @ArchTest
    static final ArchRule modelAndPolicyKnowNoPekko = noClasses()
            .that()
            .resideInAPackage("io.zitipekko.actors.model..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("org.apache.pekko..");

    @ArchTest
    static final ArchRule anActorTouchesNoTlsEngineNoDatabaseAndNoFile = noClasses()
            .that()
            .areAssignableTo(AbstractBehavior.class)
            .should()
            .dependOnClassesThat()
            .areAssignableTo(SSLEngine.class)
            .orShould()
            .dependOnClassesThat()
            .resideInAPackage("java.sql..")
            .orShould()
            .dependOnClassesThat()
            .haveFullyQualifiedName("java.nio.file.Files")
            .orShould()
            .dependOnClassesThat()
            .haveFullyQualifiedName("java.io.FileInputStream")
            .orShould()
            .dependOnClassesThat()
            .haveFullyQualifiedName("java.io.FileOutputStream");

    @ArchTest
    static final ArchRule actorsAreTyped = noClasses()
            // Pekko's TCP works only with classic actors, because the sender is part of a message's meaning.
            .that()
            .resideOutsideOfPackage("io.zitipekko.transport.dial")
            .should()
            .beAssignableTo(org.apache.pekko.actor.AbstractActor.class)
            .because("actors are Pekko typed (house rule)");

    @ArchTest
    static final ArchRule aPeerIdentityIsBuiltByTheLeafVerifierOnly =
            noConstructors().that().areDeclaredIn(PeerIdentity.class).should().bePublic();

    @ArchTest
    static final ArchRule nobodyButTheLeafVerifierBuildsAPeerIdentity = classes()
            .that()
            .doNotHaveFullyQualifiedName(LeafVerifier.class.getName())
            .should(notBuild(PeerIdentity.class));

    /**
     * TS-2025-003: the time to compare secrets depended on the number of correct characters. Only the classes named
     * here may compare bytes in another way, because their bytes are not secret. All others use
     * {@link java.security.MessageDigest#isEqual}.
     */
    @ArchTest
    static final ArchRule bytesAreComparedInConstantTime = noClasses()
            .that()
            .doNotHaveSimpleName("SnapshotFile")
            .and()
            .doNotHaveSimpleName("Terminator")
            .and()
            .doNotHaveSimpleName("CertificateNames")
            .and()
            .doNotHaveSimpleName("CertificatePath")
            .should()
            .callMethod(Arrays.class, "equals", byte[].class, byte[].class);

    /** These exceptions may hold the system's error in its language. {@code Cause.text} gives it in English. */
    @ArchTest
    static final ArchRule theSystemsTextsAreReadInOnePlace = noClasses()
            .that()
            .doNotBelongToAnyOf(
                    SystemError.class, SystemText.class, Cause.class, Explanation.class, ConnectionFailure.class)
            .should()
            .accessTargetWhere(DescribedPredicate.describe(
                    "the message of an exception that may come from the system",
                    access -> Set.of("getMessage", "getLocalizedMessage").contains(access.getName())
                            && !access.getOrigin().getName().equals("getMessage")
                            && mayComeFromTheSystem(access.getTargetOwner())));

    private static boolean mayComeFromTheSystem(JavaClass type) {
        return Stream.of(
                                IOException.class,
                                UncheckedIOException.class,
                                LastErrorException.class,
                                UnsatisfiedLinkError.class)
                        .anyMatch(type::isAssignableFrom)
                || type.getName().startsWith("java") && type.isAssignableTo(IOException.class);
    }

    /** On two cores, the common pool has one thread. A task that waits there, ours or an application's, would hold up all others. */
    @ArchTest
    static final ArchRule nothingRunsInTheCommonPool = noClasses()
            .should()
            .callMethod(ForkJoinPool.class, "commonPool")
            .orShould()
            .callMethodWhere(DescribedPredicate.describe(
                    "a future runs a task without an Executor, such as Background.THREADS",
                    call -> call.getTargetOwner().isAssignableTo(CompletionStage.class)
                            && call.getName().matches(".*Async|delayedExecutor")
                            && call.getTarget().getRawParameterTypes().stream()
                                    .noneMatch(type -> type.isEquivalentTo(Executor.class))));

    /** Each class here has timers that no actor system ends. All others use {@code Timers.of}, or those of their actor or stage. */
    private static final List<String> TIMERS_WITHOUT_SYSTEM = List.of(
            // These provide the timers.
            "Background",
            "Redeployment",
            "TicklessScheduler",
            // These need more precision than the scheduler's ticks.
            "CircuitTimer",
            "ModelWriterActor",
            // Commands use these without an actor system.
            "KeptConnection",
            "RepeatableCall",
            "FirstAnswer",
            "SecondOpinion",
            "Progress",
            "JoinedJob",
            "CommandAccess",
            "SshHandshake",
            "LoginPrompt",
            // These begin before their node's actor system, and end when they are closed or the start is over.
            "ReloadingIdentity",
            "AgentSocket",
            "ProcessSocket",
            "AdministratorRequest",
            "OtherControllers",
            "ControllerRun",
            // Its one thread also orders the writes, and ends when the history is closed.
            "RecordedHistory",
            // These pause for a moment within one request or write, and know no actor system.
            "Deadline",
            "Writes",
            "SharedResult",
            "AddressFile");

    @ArchTest
    static final ArchRule timersEndWithTheirNode = noClasses()
            .that()
            .haveNameNotMatching(".*\\.(" + String.join("|", TIMERS_WITHOUT_SYSTEM) + ")(\\$.*)?")
            .should()
            .accessTargetWhere(
                    DescribedPredicate.describe(
                            "a timer that is not on an actor system's scheduler",
                            access -> (access.getTargetOwner().getName() + "." + access.getName())
                                    .matches(
                                            ".*(Background.after|Timers.withoutSystem|CompletableFuture.delayedExecutor"
                                                    + "|Executors.new.*Scheduled.*|(ScheduledThreadPoolExecutor|java.util.Timer).<init>)")));

    /** The log and the training runs belong to the process. */
    @ArchTest
    static final ArchRule commandsUseTheStreamsOfTheirInvocation = noClasses()
            .that()
            .resideInAPackage("io.zitipekko.command..")
            .and()
            .haveNameNotMatching(
                    ".*\\.command\\.(Invocation.*|CommandTraining|QuickTraining|logging\\..*|training\\..*)")
            .should()
            .accessField(System.class, "out")
            .orShould()
            .accessField(System.class, "err")
            .orShould()
            .accessField(System.class, "in");

    @ArchTest
    static final ArchRule packagesSayWhatIsInside = noClasses()
            .should()
            .resideInAnyPackage(
                    "..util..",
                    "..utils..",
                    "..common..",
                    "..helper..",
                    "..helpers..",
                    "..manager..",
                    "..impl..",
                    "..misc..");

    private static ArchCondition<JavaClass> notBuild(Class<?> type) {
        return new ArchCondition<>("not build a " + type.getSimpleName()) {
            @Override
            public void check(JavaClass item, ConditionEvents events) {
                for (JavaConstructorCall call : item.getConstructorCallsFromSelf()) {
                    if (call.getTargetOwner().isEquivalentTo(type)) {
                        events.add(SimpleConditionEvent.violated(item, call.getDescription()));
                    }
                }
            }
        };
    }
}
