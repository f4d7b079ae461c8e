package io.zitipekko.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaConstructor;
import com.tngtech.archunit.core.domain.ReferencedClassObject;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.zitipekko.actors.router.circuit.TcpEnd;
import io.zitipekko.sdk.edge.EdgeConnection;
import io.zitipekko.sdk.edge.EdgeConnectionFlow;
import io.zitipekko.transport.secret.SecretStream;
import io.zitipekko.transport.secret.SecretStreamFlow;
import io.zitipekko.transport.secret.SessionKeys;
import java.util.List;
import java.util.Map;
import javax.crypto.Cipher;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;

/** What this product was ordered with. "What it is made of" in design/architecture.md has the list. */
final class MissionRules {
    private static final String SECRET = "io.zitipekko.transport.secret";
    private static final String CONTROLLER = "io.zitipekko.actors.controller.";

    /** The messages that make up each actor's job. */
    private static final Map<String, List<String>> JOBS = Map.of(
            "IdentityActor", List.of("Compared", "CheckTotp", "CloseSessions", "EndLockout", "Presence"),
            "ApiSessionActor", List.of("Used", "Refreshed", "Review"),
            "LinkActor", List.of("Reported", "Faulted", "Measured"),
            "CircuitActor", List.of("Routed", "LinkLost", "Remove"));

    /** A PKCS #11 token signs by the JCA's cipher for RSA. */
    @ArchTest
    static final ArchRule noOtherLibraryHasACipherHere = noClasses()
            .that()
            .resideOutsideOfPackage("io.zitipekko.transport.pkcs11")
            .should()
            .dependOnClassesThat(JavaClass.Predicates.equivalentTo(Cipher.class)
                    .or(JavaClass.Predicates.resideInAnyPackage(
                            "org.bouncycastle.crypto.engines..", "org.bouncycastle.crypto.modes..")));

    @ArchTest
    static final ArchRule theCipherReachesNativeCodeOnlyThroughLibsodium = noClasses()
            .that()
            .resideInAPackage(SECRET)
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "io.zitipekko.transport.tls..", "org.conscrypt..", "com.amazon..", "java.lang.reflect..")
            .orShould()
            .dependOnClassesThat()
            .haveNameMatching("com\\.sun\\.jna\\.(Native|NativeLibrary|Function)");

    @ArchTest
    static final ArchRule libsodiumComesFromLazysodium = classes()
            .that()
            .haveSimpleName("SodiumLibrary")
            .or()
            .haveSimpleName("Libsodium")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("com.goterl.lazysodium..");

    @ArchTest
    static final ArchRule onlyTheStageEncryptsAConnection = noClasses()
            .that()
            .haveNameNotMatching(SECRET + "\\.SecretStream(Flow)?(\\$.*)?")
            .should()
            .dependOnClassesThat()
            .areAssignableTo(SecretStream.Encryptor.class)
            .orShould()
            .dependOnClassesThat()
            .areAssignableTo(SecretStream.Decryptor.class);

    /** {@code OpenConnection} writes what the stage gives it for a connection without data, and {@code Steps} only the handshake. */
    @ArchTest
    static final ArchRule theSdkWritesPayloadsInOnePlace = noClasses()
            .that()
            .haveNameNotMatching(".*\\.(EdgeConnectionFlow|OpenConnection|EdgeConnection\\$Steps)(\\$.*)?")
            .and()
            .areNotAssignableTo(EdgeConnection.class)
            .should()
            .accessTargetWhere(DescribedPredicate.describe(
                    "writes to a connection",
                    access -> access.getName().equals("write")
                            && access.getTargetOwner().isAssignableTo(EdgeConnection.class)));

    @ArchTest
    static void eachEndWithKeysJoinsTheStage(JavaClasses classes) {
        assertThat(classes.get(EdgeConnectionFlow.class).getConstructorCallsToSelf())
                .isNotEmpty()
                .allMatch(call -> usesTheStage(call.getOrigin()));
        assertThat(classes.get(TcpEnd.class).getMethods())
                .filteredOn(method -> method.getRawParameterTypes().contains(classes.get(SessionKeys.class)))
                .isNotEmpty()
                .allMatch(MissionRules::usesTheStage);
    }

    private static boolean usesTheStage(JavaCodeUnit code) {
        return code.getAccessesFromSelf().stream()
                .anyMatch(access -> access.getTargetOwner().isEquivalentTo(SecretStreamFlow.class));
    }

    /** The others make tags and TOTP codes. */
    @ArchTest
    static final ArchRule oneClassDerivesKeys = noClasses()
            .that()
            .haveNameNotMatching(
                    ".*\\.(KeyDerivation|ResumeKey|Secrets|WebhookSecret|WrongPasswords|TotpCode|AuthorizationRequests)")
            .should()
            .dependOnClassesThat()
            .haveNameMatching("javax\\.crypto\\.Mac|org\\.bouncycastle\\.crypto\\..*(HKDF|HMac).*");

    @ArchTest
    static void theFourActorsAreStartedAndGetTheirMessages(JavaClasses classes) {
        JOBS.forEach((name, messages) -> {
            JavaClass actor = classes.stream()
                    .filter(each -> each.getName().startsWith(CONTROLLER)
                            && each.getSimpleName().equals(name))
                    .findFirst()
                    .orElseThrow();
            assertThat(actor.isAssignableTo(AbstractBehavior.class))
                    .as("whether %s is an actor", name)
                    .isTrue();
            assertThat(actor.getAccessesToSelf())
                    .as("who starts %s", name)
                    .anyMatch(access -> access.getName().equals("create")
                            && !access.getOriginOwner().equals(actor));
            assertThat(actor.getMethod("createReceive").getReferencedClassObjects().stream()
                            .map(ReferencedClassObject::getValue)
                            .filter(message -> message.getAccessesToSelf().stream()
                                    .anyMatch(access -> access.getName().equals(JavaConstructor.CONSTRUCTOR_NAME)
                                            && !access.getOriginOwner().equals(message)))
                            .map(JavaClass::getSimpleName))
                    .as("the messages that %s handles, and somebody sends", name)
                    .containsAll(messages);
        });
    }
}
