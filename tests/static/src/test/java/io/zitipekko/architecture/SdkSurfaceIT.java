package io.zitipekko.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import io.zitipekko.sdk.Internal;
import io.zitipekko.sdk.ZitiContext;
import io.zitipekko.sdk.auth.ApiException;
import io.zitipekko.sdk.enroll.Enrollment;
import io.zitipekko.sdk.login.LoginException;
import io.zitipekko.sdk.socket.ZitiSocketFactory;
import io.zitipekko.sdk.socket.ZitiSockets;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import okhttp3.OkHttpClient;

/**
 * The SDK works beside the libraries of an application. Its public types for applications are those that an application
 * gets to from the {@link #BEGINNINGS} by the signatures of public methods, and the exceptions. All others have the mark
 * {@link Internal}.
 */
@AnalyzeClasses(packages = "io.zitipekko.sdk", importOptions = ProductOnly.class)
final class SdkSurfaceIT {
    private static final List<Class<?>> BEGINNINGS = List.of(
            ZitiContext.class,
            ZitiSockets.class,
            ZitiSocketFactory.class,
            Enrollment.class,
            ApiException.class,
            LoginException.class);

    @ArchTest
    static final ArchRule whatApplicationsDoNotNeedIsMarked = classes()
            .that()
            .arePublic()
            .and()
            .areTopLevelClasses()
            .and()
            .areNotAnnotations()
            .should(new ArchCondition<>("be within an application's reach, or have the mark @Internal, and not both") {
                private final Set<JavaClass> reached = new HashSet<>();

                @Override
                public void init(Collection<JavaClass> all) {
                    Deque<JavaClass> open = new ArrayDeque<>();
                    all.stream()
                            .filter(type -> BEGINNINGS.stream().anyMatch(type::isEquivalentTo))
                            .forEach(open::add);
                    while (!open.isEmpty()) {
                        JavaClass type = open.remove();
                        if (reached.add(type)) {
                            named(type)
                                    .map(SdkSurfaceIT::topLevel)
                                    .filter(all::contains)
                                    .forEach(open::add);
                        }
                    }
                }

                @Override
                public void check(JavaClass type, ConditionEvents events) {
                    boolean marked = type.isAnnotatedWith(Internal.class);
                    if (marked == reached.contains(type)) {
                        events.add(SimpleConditionEvent.violated(
                                type,
                                type.getName()
                                        + (marked
                                                ? " is @Internal, but a method for applications names it"
                                                : " is public, but no application needs it: mark it @Internal")));
                    }
                }
            });

    /** They load only with a version of Protobuf that is as new. An application may bring an older one, with gRPC. */
    @ArchTest
    static final ArchRule generatedClassesAreNotUsed = noClasses()
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("com.google.protobuf..", "io.zitipekko.transport..proto..");

    /** An application may bring OkHttp 4, which lacks this method. */
    @ArchTest
    static final ArchRule okHttp4IsEnough =
            noClasses().should().callMethod(OkHttpClient.Builder.class, "fastFallback", boolean.class);

    /** The types in the signatures of a type's public methods, and of those nested in it. */
    private static Stream<JavaClass> named(JavaClass type) {
        Stream<JavaClass> nested = type.getPackage().getClasses().stream()
                .filter(other -> !other.equals(type) && topLevel(other).equals(type))
                .filter(other -> other.getModifiers().contains(JavaModifier.PUBLIC));
        return Stream.concat(Stream.of(type), nested)
                .flatMap(each -> Stream.concat(
                        each.getAllRawSuperclasses().stream(),
                        each.getMethods().stream()
                                .filter(method -> method.getModifiers().contains(JavaModifier.PUBLIC))
                                .flatMap(SdkSurfaceIT::involved)));
    }

    private static Stream<JavaClass> involved(JavaCodeUnit method) {
        return Stream.concat(
                method.getReturnType().getAllInvolvedRawTypes().stream(),
                method.getParameterTypes().stream().flatMap(parameter -> parameter.getAllInvolvedRawTypes().stream()));
    }

    private static JavaClass topLevel(JavaClass type) {
        return type.getEnclosingClass().map(SdkSurfaceIT::topLevel).orElse(type);
    }
}
