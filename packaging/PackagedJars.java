import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.objectweb.asm.AnnotationVisitor;
import org.objectweb.asm.Attribute;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Copies jars into packages, without what they do not need: {@code java -cp asm.jar PackagedJars.java FROM PLATFORM=TO...}.
 * design/decisions/0012-packages.md has the reasons.
 */
public final class PackagedJars {
    private static final Pattern LIBRARY = Pattern.compile(".*\\.(so|dll|dylib|jnilib|a)");

    // Some jars bring a library for each of twenty platforms. These match the jar's name and the path, in lower case.
    private static final String LINUX_X64 = "linux64|linux(?!-musl).*(x86.64|amd64)";
    private static final String LINUX_ARM64 = "!arm64/|linux(?!-musl).*aarch.?64";
    private static final String WINDOWS_X64 = "windows64|(windows|win32).x86.64";
    private static final String MACOS = "(mac|osx|darwin).(x86.64|aarch.?64|intel)";
    private static final Map<String, Pattern> PLATFORMS = Map.of(
            "linux-x64", Pattern.compile(LINUX_X64),
            "linux-arm64", Pattern.compile(LINUX_ARM64),
            "windows-x64", Pattern.compile(WINDOWS_X64),
            "portable", Pattern.compile(String.join("|", LINUX_X64, LINUX_ARM64, WINDOWS_X64, MACOS)));

    /**
     * Ratis brings the whole of Netty and gRPC, with a second BoringSSL. Its messages travel over Artery here, so it needs only Netty's buffers.
     * Pekko's serializer brings LZ4, which no setting of ours turns on, and which also works without its native library.
     * Metrics are served as text, never in Prometheus's Protobuf format. Bouncy Castle is a library here, and no JCA provider.
     */
    private static final Pattern UNUSED = Pattern.compile(
            "liblz4-java|io/prometheus/metrics/(shaded|expositionformats/(generated|internal))/"
                    + "|META-INF/native-image/|^bcprov.*!META-INF/services/|ratis[_./]thirdparty[_./](netty|io[_./](grpc|perfmark|netty/(handler|channel|resolver|bootstrap|internal)))");

    /** Our own classes stay as they were tested. Below META-INF are classes for newer JDKs than ASM may know. */
    private static final Pattern STRIPPED = Pattern.compile("(?!io/zitipekko/|META-INF/).*\\.class");

    /** Only the compilers of Scala and Kotlin read them. */
    private static final Set<String> FOR_COMPILERS = Set.of(
            "Lscala/reflect/ScalaSignature;",
            "Lscala/reflect/ScalaLongSignature;",
            "Lkotlin/Metadata;",
            "Lkotlin/jvm/internal/SourceDebugExtension;");

    /** No reflection here reads the generic types of their methods and fields, which are long in Scala. */
    private static final Pattern SCALA = Pattern.compile("(scala|org/apache/pekko)/.*");

    /**
     * Large libraries of which the program uses a small part. Their classes stay only if something names them, so none may be listed here that
     * computes the name of a class, or takes it from a user.
     */
    private static final List<String> PARTLY_USED = List.of(
            "com/google/protobuf/",
            "com/google/zxing/",
            "com/nimbusds/",
            "io/micrometer/core/",
            "org/agrona/",
            "org/apache/pekko/http/",
            "org/apache/pekko/protobufv3/",
            "org/apache/pekko/stream/",
            "org/apache/ratis/proto/",
            "org/apache/ratis/thirdparty/",
            "org/bouncycastle/",
            "org/parboiled2/",
            "scala/");

    private static final Pattern CLASS = Pattern.compile("(?:META-INF/versions/\\d+/)?(.*)\\.class");

    /** Smaller entries shrink little by themselves, and much in the package's compression. More makes the download smaller and the installation larger. */
    private static final int LARGEST_STORED = 3000;

    private record Entry(String name, LocalDateTime time, byte[] content) {
        boolean isLibrary() {
            return LIBRARY.matcher(name).matches();
        }

        /** A start copies the native libraries that it needs out of their jars, and would have to inflate them. */
        boolean isDeflated() {
            return content.length > LARGEST_STORED && !isLibrary();
        }

        /** Returns the name of the class, if it stays only when something names it. Otherwise null. */
        String optionalClass() {
            Matcher type = CLASS.matcher(name);
            return type.matches() && PARTLY_USED.stream().anyMatch(type.group(1)::startsWith) ? type.group(1) : null;
        }
    }

    private PackagedJars() {}

    public static void main(String[] args) throws IOException, InterruptedException {
        Map<String, List<Entry>> jars = new TreeMap<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(Path.of(args[0]), "*.jar")) {
            for (Path jar : files) {
                jars.put(jar.getFileName().toString(), read(jar));
            }
        }
        Set<Entry> unnamed =
                unnamed(jars.values().stream().flatMap(List::stream).toList());
        for (var jar : jars.entrySet()) {
            // Most jars are the same on all platforms.
            Map<List<Entry>, Path> written = new HashMap<>();
            for (String target : List.of(args).subList(1, args.length)) {
                String[] parts = target.split("=", 2);
                Pattern own = Objects.requireNonNull(PLATFORMS.get(parts[0]), "unknown platform " + parts[0]);
                List<Entry> entries = jar.getValue().stream()
                        .filter(entry -> !unnamed.contains(entry))
                        .filter(entry -> !entry.isLibrary()
                                || own.matcher((jar.getKey() + "!" + entry.name).toLowerCase(Locale.ROOT))
                                        .find())
                        .toList();
                Path to = Path.of(parts[1], jar.getKey());
                Path same = written.putIfAbsent(entries, to);
                if (same == null) {
                    write(entries, to);
                } else {
                    Files.copy(same, to);
                }
            }
        }
    }

    private static List<Entry> read(Path file) throws IOException {
        List<Entry> entries = new ArrayList<>();
        try (ZipFile jar = new ZipFile(file.toFile())) {
            for (ZipEntry entry : Collections.list(jar.entries())) {
                String name = entry.getName();
                if (!UNUSED.matcher(file.getFileName() + "!" + name).find()) {
                    try (InputStream in = jar.getInputStream(entry)) {
                        byte[] content = in.readAllBytes();
                        entries.add(new Entry(
                                name,
                                entry.getTimeLocal(),
                                STRIPPED.matcher(name).matches()
                                        ? stripped(content, SCALA.matcher(name).matches())
                                        : content));
                    }
                }
            }
        }
        return entries;
    }

    /** Returns the optional classes that no other entry names, directly or through such classes. A config file or a string counts too. */
    private static Set<Entry> unnamed(List<Entry> all) {
        Map<String, List<Entry>> unnamed = new HashMap<>();
        Deque<Entry> needed = new ArrayDeque<>();
        for (Entry entry : all) {
            String type = entry.optionalClass();
            (type == null ? needed : unnamed.computeIfAbsent(type, first -> new ArrayList<>())).add(entry);
        }
        // Each search reads all classes, so there are few.
        Set<String> prefixes = PARTLY_USED.stream()
                .map(name -> name.substring(0, name.indexOf('/') + 1))
                .collect(Collectors.toSet());
        while (!needed.isEmpty()) {
            String text = new String(needed.pop().content, StandardCharsets.ISO_8859_1).replace('.', '/');
            for (String prefix : prefixes) {
                for (int start = text.indexOf(prefix); start >= 0; start = text.indexOf(prefix, start + 1)) {
                    // The name of a member may follow that of its class.
                    int end = start + prefix.length() - 1;
                    while (end < text.length() && text.charAt(end) == '/') {
                        do {
                            end++;
                        } while (end < text.length() && isLetterOfName(text.charAt(end)));
                        String name = text.substring(start, end);
                        // Scala's objects are named without their dollar sign.
                        for (String type : List.of(name, name + "$")) {
                            needed.addAll(Objects.requireNonNullElse(unnamed.remove(type), List.of()));
                        }
                    }
                }
            }
        }
        return unnamed.values().stream().flatMap(List::stream).collect(Collectors.toSet());
    }

    private static boolean isLetterOfName(char letter) {
        return letter == '_' || letter == '$' || (letter < 128 && Character.isLetterOrDigit(letter));
    }

    private static void write(List<Entry> entries, Path to) throws IOException, InterruptedException {
        try (ZipOutputStream out = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(to)))) {
            // The package's compression finds more where stored entries follow each other.
            for (Entry original : entries.stream()
                    .sorted(Comparator.comparing(Entry::isDeflated))
                    .toList()) {
                byte[] content = original.name.endsWith(".so") ? withoutDebugInfo(original.content) : original.content;
                ZipEntry entry = new ZipEntry(original.name);
                entry.setTimeLocal(original.time);
                if (!original.isDeflated()) {
                    CRC32 checksum = new CRC32();
                    checksum.update(content);
                    entry.setMethod(ZipEntry.STORED);
                    entry.setSize(content.length);
                    entry.setCrc(checksum.getValue());
                }
                out.putNextEntry(entry);
                out.write(content);
            }
        }
    }

    /** Returns the library as it is where binutils are missing, or do not know its CPU. */
    private static byte[] withoutDebugInfo(byte[] library) throws IOException, InterruptedException {
        Path file = Files.write(Files.createTempFile("library", ".so"), library);
        try {
            Process strip =
                    new ProcessBuilder("sh", "-c", "strip --strip-debug \"$0\" 2>/dev/null", file.toString()).start();
            return strip.waitFor() == 0 ? Files.readAllBytes(file) : library;
        } finally {
            Files.delete(file);
        }
    }

    /** Without the names of local variables, which only a debugger shows. Line numbers stay, for stack traces. */
    private static byte[] stripped(byte[] type, boolean erased) {
        ClassWriter writer = new ClassWriter(0);
        ClassVisitor filter = new ClassVisitor(Opcodes.ASM9, writer) {
            @Override
            public AnnotationVisitor visitAnnotation(String descriptor, boolean visible) {
                return FOR_COMPILERS.contains(descriptor) ? null : super.visitAnnotation(descriptor, visible);
            }

            @Override
            public void visitAttribute(Attribute unknownToTheJvm) {}

            @Override
            public void visitSource(String file, String debugExtension) {
                super.visitSource(file, null);
            }

            @Override
            public FieldVisitor visitField(int access, String name, String descriptor, String signature, Object value) {
                return super.visitField(access, name, descriptor, erased ? null : signature, value);
            }

            @Override
            public MethodVisitor visitMethod(
                    int access, String name, String descriptor, String signature, String[] exceptions) {
                MethodVisitor method =
                        super.visitMethod(access, name, descriptor, erased ? null : signature, exceptions);
                return new MethodVisitor(api, method) {
                    @Override
                    public void visitLocalVariable(
                            String variable, String of, String generic, Label start, Label end, int index) {}
                };
            }
        };
        new ClassReader(type).accept(filter, 0);
        return writer.toByteArray();
    }
}
