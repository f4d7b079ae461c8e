package io.zitipekko.transport.library;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Names the libraries of an application that are too old for the SDK. Maven prefers an application's versions to ours. */
public final class Libraries {
    /**
     * @param jar how the names of its jars begin
     * @param marker a class that each version has
     * @param oldest the oldest version that the tests use
     */
    public record Library(String name, String jar, String marker, String oldest) {}

    public static final Library CONSCRYPT = new Library("Conscrypt", "conscrypt", "org.conscrypt.Conscrypt", "2.10.0");
    public static final List<Library> ALL = List.of(
            new Library("Bouncy Castle", "bcprov", "org.bouncycastle.asn1.ASN1Object", "1.70"),
            CONSCRYPT,
            new Library("Jackson", "jackson", "com.fasterxml.jackson.databind.JsonNode", "2.13.5"),
            new Library("JNA", "jna", "com.sun.jna.Native", "5.13.0"),
            new Library("Kotlin", "kotlin", "kotlin.Unit", "1.9.25"),
            new Library("Nimbus JOSE", "nimbus", "com.nimbusds.jose.JWSObject", "9.24.4"),
            new Library("OkHttp", "okhttp", "okhttp3.OkHttpClient", "4.12.0"),
            new Library("Okio", "okio", "okio.Buffer", "3.16.0"),
            new Library("OpenTelemetry", "opentelemetry", "io.opentelemetry.api.OpenTelemetry", "1.25.0"),
            new Library("Pekko", "pekko", "org.apache.pekko.actor.ActorSystem", "1.1.5"),
            new Library("SLF4J", "slf4j", "org.slf4j.Logger", "1.7.36"));

    private static final Pattern JAR = Pattern.compile("([^/]*-(\\d{1,6}(?:\\.\\d{1,6})+)[^/]*\\.jar)!");
    private static final int MAX_CAUSES = 20;

    private Libraries() {}

    /** Whether a class or method is missing. */
    public static boolean isConflict(Throwable failure) {
        return linkage(failure).isPresent();
    }

    /** Empty unless the failure {@linkplain #isConflict is a conflict}. */
    public static Optional<String> explain(Throwable failure) {
        return linkage(failure)
                .map(error -> tooOld().orElse("the application's libraries do not fit together (" + error
                        + "): compare 'mvn dependency:tree' with the versions in the SDK's guide"));
    }

    /** OkHttp reports an error as a suppressed exception. */
    private static Optional<Throwable> linkage(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(MAX_CAUSES)
                .flatMap(cause -> Stream.concat(Stream.of(cause), Stream.of(cause.getSuppressed())))
                .filter(LinkageError.class::isInstance)
                .findFirst();
    }

    /** All that are too old. */
    public static Optional<String> tooOld() {
        return ALL.stream().flatMap(library -> tooOld(library).stream()).reduce((first, next) -> first + "; " + next);
    }

    /** A jar's name has its version, also within a fat jar of Spring Boot. A shaded jar tells nothing. */
    public static Optional<String> tooOld(Library library) {
        return Optional.ofNullable(
                        Libraries.class.getResource("/" + library.marker().replace('.', '/') + ".class"))
                .flatMap(url -> tooOld(library, url.toString()));
    }

    static Optional<String> tooOld(Library library, String location) {
        return JAR.matcher(location)
                .results()
                .reduce((_, inner) -> inner)
                .filter(jar -> jar.group(1).startsWith(library.jar()))
                .filter(jar -> Arrays.compare(numbers(jar.group(2)), numbers(library.oldest())) < 0)
                .map(jar -> "the application has " + library.name() + " " + jar.group(2) + " (" + jar.group(1)
                        + "), and the SDK needs " + library.oldest()
                        + " or newer: set that version in its dependencyManagement");
    }

    private static int[] numbers(String version) {
        return Stream.of(version.split("\\.", -1)).mapToInt(Integer::parseInt).toArray();
    }
}
