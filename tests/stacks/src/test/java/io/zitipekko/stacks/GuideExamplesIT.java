package io.zitipekko.stacks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The examples in docs/guides/java-*.md compile, and each fits on a screen. */
final class GuideExamplesIT {
    private static final Pattern EXAMPLE = Pattern.compile("```java\n(.*?)```", Pattern.DOTALL);
    private static final int MAX_LINES = 20;
    /** The examples leave out the imports of the JDK. */
    private static final String JDK = Stream.of(
                    "java.io.*",
                    "java.net.*",
                    "java.nio.file.*",
                    "java.sql.*",
                    "java.util.concurrent.CompletableFuture",
                    "static java.nio.charset.StandardCharsets.UTF_8")
            .map(name -> "import " + name + ";\n")
            .collect(Collectors.joining());

    /** Later examples use what the first ones have shown. */
    private static final String LOGIN = """
            io.zitipekko.sdk.socket.ZitiSockets ziti;
            io.zitipekko.sdk.ZitiContext context;
            org.apache.pekko.actor.ActorSystem system;
            """;

    @TempDir
    Path classes;

    @Test
    void eachExampleCompiles() throws IOException {
        StringBuilder pages = new StringBuilder();
        try (DirectoryStream<Path> guides = Files.newDirectoryStream(Path.of("../../docs/guides"), "java-*.md")) {
            for (Path guide : guides) {
                pages.append(Files.readString(guide));
            }
        }
        List<String> examples = EXAMPLE.matcher(pages)
                .results()
                .map(MatchResult::group)
                .map(block -> block.substring("```java\n".length(), block.length() - 3))
                .toList();
        assertThat(examples)
                .hasSizeGreaterThan(5)
                .allSatisfy(example -> assertThat(example.lines()).hasSizeLessThanOrEqualTo(MAX_LINES));

        assertThat(examples)
                .as("OkHttp would dial the JVM's proxy as a service")
                .filteredOn(example -> example.contains("new OkHttpClient"))
                .isNotEmpty()
                .allMatch(example -> example.contains(".proxy(Proxy.NO_PROXY)"));

        String grpc = Files.readString(Path.of("../../examples/grpc/src/main/java/example/HealthCheck.java"));
        assertThat(examples)
                .as("the tested project has the lines for gRPC")
                .filteredOn(example -> example.contains("OkHttpChannelBuilder"))
                .isNotEmpty()
                .allSatisfy(example -> assertThat(grpc)
                        .contains(example.lines().map(String::strip).toList()));
        List<JavaFileObject> sources = new ArrayList<>();
        examples.stream()
                .filter(example -> !example.contains("OkHttpChannelBuilder"))
                .forEach(example -> sources.add(source("Example" + sources.size(), example)));
        DiagnosticCollector<JavaFileObject> problems = new DiagnosticCollector<>();
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        boolean compiled = compiler.getTask(
                        null,
                        null,
                        problems,
                        List.of("-proc:none", "-d", classes.toString(), "-cp", System.getProperty("java.class.path")),
                        null,
                        sources)
                .call();

        assertThat(compiled).as("%s", problems.getDiagnostics()).isTrue();
    }

    private static JavaFileObject source(String name, String example) {
        String imports =
                example.lines().filter(line -> line.startsWith("import ")).collect(Collectors.joining("\n"));
        String body =
                example.lines().filter(line -> !line.startsWith("import ")).collect(Collectors.joining("\n"));
        String text =
                JDK + imports + "\nclass " + name + " {\n" + LOGIN + "void run() throws Exception {\n" + body + "\n} }";
        return new SimpleJavaFileObject(URI.create("string:///" + name + ".java"), JavaFileObject.Kind.SOURCE) {
            @Override
            public CharSequence getCharContent(boolean ignoreEncodingErrors) {
                return text;
            }
        };
    }
}
