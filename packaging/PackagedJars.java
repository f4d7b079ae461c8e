import java.io.BufferedOutputStream;
import java.util.stream.IntStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.jar.Manifest;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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
 * Copies jars into packages, without what they do not need: {@code PackagedJars FROM PLATFORM=TO...}.
 * What a client needs goes to TO, and the rest to TO/server. design/decisions/0012-packages.md has the reasons.
 */
public final class PackagedJars {
    private static final Pattern LIBRARY = Pattern.compile(".*\\.(so|dll|dylib|jnilib|a)");

    // Some jars bring a library for each of twenty platforms. These match the jar's name and the path, in lower case.
    private static final String LINUX_X64 = "linux64|linux(?!-musl).*(x86.64|amd64)";
    private static final String LINUX_ARM64 = "!arm64/|linux(?!-musl).*aarch.?64";
    private static final String WINDOWS_X64 = "windows64|(windows|win32).x86.64";
    private static final String MACOS_X64 = "(mac|osx|darwin).(x86.64|intel)";
    private static final String MACOS_ARM64 = "(mac|osx|darwin).aarch.?64";
    private static final Map<String, Pattern> PLATFORMS = Map.of(
            "linux-x64", Pattern.compile(LINUX_X64),
            "linux-arm64", Pattern.compile(LINUX_ARM64),
            "windows-x64", Pattern.compile(WINDOWS_X64),
            "macos-x64", Pattern.compile(MACOS_X64),
            "macos-arm64", Pattern.compile(MACOS_ARM64),
            "portable", Pattern.compile(String.join("|", LINUX_X64, LINUX_ARM64, WINDOWS_X64, MACOS_X64, MACOS_ARM64)));

    /** No client has these. The build fails if one of our classes in the client names one of them. */
    private static final Pattern SERVER = Pattern.compile(
            "^(ratis|sqlite|agrona|lz4|acme4j|jose4j|jagged|parboiled|paranamer|antlr4|micrometer|prometheus|Hdr|vavr|Amazon"
                    + "|pekko-(http|parsing|remote|cluster|distributed|coordination|pki|serialization|protobuf)"
                    + "|jackson-(module|dataformat-cbor|datatype-jdk8)"
                    + "|ziti-pekko-(controller|router|fleet|gateway|api(?!.*/(QrCode|Shape|Place|Findings|network\\.schema)[.$])))");

    private static final String OURS = "io/zitipekko/";
    private static final String MARK = "L" + OURS + "command/FullPackage;";

    /** The name of a main method, as a class file has it. */
    private static final String MAIN = "\1\0\4main\1";

    private static final Set<Integer> MEMBER_TAGS = Set.of(9, 10, 11);
    private static final String MANIFEST = "META-INF/MANIFEST.MF";
    private static final Pattern OSGI = Pattern.compile("(Export|Import|Private)-Package|(Provide|Require)-Capability|Include-Resource");

    /**
     * Ratis brings the whole of Netty and gRPC, with a second BoringSSL. Its messages travel over Artery here, so it needs only Netty's buffers.
     * Pekko's serializer brings LZ4, which no setting of ours turns on, and which also works without its native library.
     * Metrics are served as text, never in Prometheus's Protobuf format. Bouncy Castle is a library here, and no JCA provider.
     * Our own jar has a newer libsodium than lazysodium's.
     */
    private static final Pattern UNUSED = Pattern.compile(
            "liblz4-java|^lazysodium.*/libsodium\\.|io/prometheus/metrics/(shaded|expositionformats/(generated|internal))/"
                    + "|META-INF/(native-image|maven/.*/pom.xml)|OSGI-OPT/|^bcprov.*!META-INF/services/|ratis[_./]thirdparty[_./](netty|io[_./](grpc|perfmark|netty/(handler|channel|resolver|bootstrap|internal)))");

    /** Below META-INF are classes for newer JDKs than ASM may know. */
    private static final Pattern STRIPPED = Pattern.compile("(?!META-INF/).*\\.class");

    /** Only the compilers of Scala and Kotlin read them. */
    private static final Set<String> FOR_COMPILERS = Set.of(
            "Lscala/reflect/ScalaSignature;",
            "Lscala/reflect/ScalaLongSignature;",
            "Lkotlin/Metadata;",
            "Lkotlin/jvm/internal/SourceDebugExtension;");

    /**
     * No reflection here reads the generic types of their methods and fields, which are long in Scala, or which class is nested in which.
     * The table of nested classes would keep them all.
     */
    private static final Pattern SCALA = Pattern.compile("(scala|org/apache/pekko)/.*");

    /**
     * Large libraries of which the program uses a small part. Their classes stay only if something names them, so none may be listed here that
     * computes the name of a class, or takes it from a user.
     */
    private static final List<String> PARTLY_USED = List.of(
            "com/fasterxml/jackson/",
            "com/google/protobuf/",
            "com/google/zxing/",
            "com/nimbusds/",
            "io/micrometer/core/",
            "io/vavr/",
            "kotlin/",
            "org/agrona/",
            "org/apache/pekko/",
            "org/apache/ratis/proto/",
            "org/apache/ratis/thirdparty/",
            "org/bouncycastle/",
            "org/parboiled2/",
            "org/roaringbitmap/",
            "org/xbill/",
            "scala/");

    /** Each search reads all classes, so there are few. */
    private static final List<String> PREFIXES = PARTLY_USED.stream()
            .map(name -> name.substring(0, name.indexOf('/') + 1))
            .distinct()
            .toList();

    private static final Pattern CLASS = Pattern.compile("(?:META-INF/versions/\\d+/)?(.*)\\.class");

    /** Smaller entries shrink little by themselves, and much in the package's compression. More makes the download smaller and the installation larger. */
    private static final int LARGEST_STORED = 2600;

    private record Entry(String jar, String name, LocalDateTime time, byte[] content) {
        boolean isLibrary() {
            return LIBRARY.matcher(name).matches();
        }

        /** A start copies the native libraries that it needs out of their jars, and would have to inflate them. */
        boolean isDeflated() {
            return content.length > LARGEST_STORED && !isLibrary();
        }

        boolean isReadable() {
            return STRIPPED.matcher(name).matches();
        }

        boolean isOurClass() {
            return name.startsWith(OURS) && name.endsWith(".class");
        }

        boolean isForServers() {
            return SERVER.matcher(jar + "!" + name).find();
        }

        /** Returns whether it stays only if something names it. */
        boolean isOptional() {
            String type = type();
            return PARTLY_USED.stream().anyMatch(type::startsWith);
        }

        /** Returns the name of the class, which is empty for a resource. */
        String type() {
            Matcher type = CLASS.matcher(name);
            return type.matches() ? type.group(1) : "";
        }

        String text() {
            return new String(content, StandardCharsets.ISO_8859_1).replace('.', '/');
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
        removeUnusedMethods(jars);
        List<Entry> all = jars.values().stream().flatMap(List::stream).toList();
        Set<Entry> kept = reached(all, entry -> !entry.isOptional(), Entry::text).keySet();
        Set<Entry> client = ofClient(all);
        for (var jar : jars.entrySet()) {
            // Most jars are the same on all platforms.
            Map<List<Entry>, Path> written = new HashMap<>();
            for (String target : List.of(args).subList(1, args.length)) {
                String[] parts = target.split("=", 2);
                Pattern own = Objects.requireNonNull(PLATFORMS.get(parts[0]), "unknown platform " + parts[0]);
                for (boolean forClient : List.of(true, false)) {
                    List<Entry> entries = jar.getValue().stream()
                            .filter(entry -> entry.name.equals(MANIFEST)
                                    || kept.contains(entry) && client.contains(entry) == forClient)
                            .filter(entry -> !entry.isLibrary()
                                    || own.matcher((jar.getKey() + "!" + entry.name).toLowerCase(Locale.ROOT))
                                            .find())
                            .toList();
                    if (entries.stream().allMatch(entry -> entry.name.equals(MANIFEST))) {
                        continue;
                    }
                    Path to = Files.createDirectories(Path.of(parts[1], forClient ? "" : "server"))
                            .resolve(jar.getKey());
                    Path same = written.putIfAbsent(entries, to);
                    if (same == null) {
                        write(entries, to);
                    } else {
                        Files.copy(same, to);
                    }
                }
            }
        }
    }

    private static void removeUnusedMethods(Map<String, List<Entry>> jars) {
        List<Entry> all = jars.values().stream().flatMap(List::stream).toList();
        Function<Entry, String> ofOthers =
                entry -> entry.isReadable() && UsedMethods.isThinned(new ClassReader(entry.content)) ? "" : entry.text();
        UsedMethods used = new UsedMethods(
                all.stream().filter(Entry::isReadable).map(Entry::content).toList(),
                all.stream()
                        .flatMap(entry -> named(ofOthers.apply(entry)).stream())
                        .collect(Collectors.toSet()));
        for (List<Entry> jar : jars.values()) {
            jar.replaceAll(entry -> entry.isReadable()
                    ? new Entry(entry.jar, entry.name, entry.time, used.withoutOthers(entry.content))
                    : entry);
        }
    }

    /** Returns what our main classes need, without the commands that have the annotation {@code FullPackage}. */
    private static Set<Entry> ofClient(List<Entry> all) {
        Set<String> marked = all.stream()
                .filter(entry -> entry.isOurClass() && hasMark(entry))
                .map(Entry::type)
                .collect(Collectors.toSet());
        Predicate<String> isMarked = type -> marked.contains(type) || marked.contains(type.replaceFirst("\\$.*", ""));
        Function<Entry, String> names = entry -> {
            if (entry.isForServers()) {
                return "";
            }
            if (!isMarked.test(entry.type())) {
                return entry.text();
            }
            // A client loads such a class for its annotations, and never runs it.
            ClassReader type = new ClassReader(entry.content);
            return String.join(" ", type.getInterfaces()) + " " + type.getSuperName() + " "
                    + entry.type().replaceFirst("\\$.*", "");
        };
        Map<Entry, Entry> reached = reached(
                all,
                entry -> !entry.isForServers()
                        && (entry.isOurClass() ? entry.text().contains(MAIN) : !entry.isOptional()),
                names);
        Set<String> forServers =
                all.stream().filter(Entry::isForServers).map(Entry::type).collect(Collectors.toSet());
        // Some jars have copies of annotations.
        reached.keySet().stream().filter(entry -> !entry.isForServers()).forEach(entry -> forServers.remove(entry.type()));
        Set<String> faults = new TreeSet<>();
        for (Entry entry : reached.keySet()) {
            if (entry.isOurClass()) {
                // The training runs only its roles for clients there, and Amazon's provider is optional.
                boolean guarded = isMarked.test(entry.type())
                        || entry.name.contains("/training/")
                        || entry.text().contains(OURS + "command/ClientPackage");
                Stream.concat(
                                named(names.apply(entry)).stream()
                                        .filter(type -> forServers.contains(type) && !type.startsWith("com/amazon/")),
                                used(entry).filter(isMarked).filter(type -> !guarded))
                        .findFirst()
                        .ifPresent(lacking -> faults.add(Stream.iterate(entry, Objects::nonNull, reached::get)
                                .map(Entry::type)
                                .reduce(lacking, (rest, user) -> user + " > " + rest)
                                .replace(OURS, "")));
            }
        }
        if (!faults.isEmpty()) {
            System.err.println("The client would need classes that only the full package has. Remove one of these references,"
                    + " or give the command the annotation FullPackage:\n" + String.join("\n", faults));
            System.exit(1);
        }
        return reached.keySet().stream().filter(entry -> !entry.isForServers()).collect(Collectors.toSet());
    }

    /** Returns the classes whose methods or fields this one uses. */
    private static Stream<String> used(Entry type) {
        ClassReader pool = new ClassReader(type.content);
        char[] buffer = new char[pool.getMaxStringLength()];
        return IntStream.range(1, pool.getItemCount())
                .map(pool::getItem)
                .filter(at -> at > 0 && MEMBER_TAGS.contains(pool.readByte(at - 1)))
                .mapToObj(at -> pool.readClass(at, buffer));
    }

    private static boolean hasMark(Entry type) {
        boolean[] marked = {false};
        ClassVisitor visitor = new ClassVisitor(Opcodes.ASM9) {
            @Override
            public AnnotationVisitor visitAnnotation(String descriptor, boolean visible) {
                marked[0] |= descriptor.equals(MARK);
                return null;
            }
        };
        new ClassReader(type.content).accept(visitor, ClassReader.SKIP_CODE);
        return marked[0];
    }

    private static List<Entry> read(Path file) throws IOException {
        List<Entry> entries = new ArrayList<>();
        try (ZipFile jar = new ZipFile(file.toFile())) {
            for (ZipEntry entry : Collections.list(jar.entries())) {
                String name = entry.getName();
                if (!entry.isDirectory() && !UNUSED.matcher(file.getFileName() + "!" + name).find()) {
                    try (InputStream in = jar.getInputStream(entry)) {
                        byte[] content = in.readAllBytes();
                        entries.add(new Entry(
                                file.getFileName().toString(),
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

    /** The JVM reads the manifest of every jar at each start, and lists for OSGi and for Scala's compiler make up most of it. */
    private static byte[] shortened(byte[] content) throws IOException {
        Manifest manifest = new Manifest(new ByteArrayInputStream(content));
        manifest.getMainAttributes().keySet().removeIf(name -> OSGI.matcher(name.toString()).matches());
        manifest.getEntries().keySet().removeIf(name -> name.endsWith(".class"));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        manifest.write(out);
        return out.toByteArray();
    }

    /** Returns the roots, and the classes that they name directly or through others, each with the entry that named it first. */
    private static Map<Entry, Entry> reached(List<Entry> all, Predicate<Entry> isRoot, Function<Entry, String> names) {
        Map<String, List<Entry>> unnamed = new HashMap<>();
        Map<Entry, Entry> reached = new LinkedHashMap<>();
        for (Entry entry : all) {
            if (isRoot.test(entry)) {
                reached.put(entry, null);
            } else {
                unnamed.computeIfAbsent(entry.type(), first -> new ArrayList<>()).add(entry);
            }
        }
        Deque<Entry> open = new ArrayDeque<>(reached.keySet());
        while (!open.isEmpty()) {
            Entry user = open.pop();
            for (String type : named(names.apply(user))) {
                for (Entry entry : Objects.requireNonNullElse(unnamed.remove(type), List.<Entry>of())) {
                    reached.put(entry, user);
                    open.add(entry);
                }
            }
        }
        return reached;
    }

    /** Returns all that may be the name of a class. A config file or a string counts too. */
    private static List<String> named(String text) {
        List<String> names = new ArrayList<>();
        for (String prefix : PREFIXES) {
            for (int start = text.indexOf(prefix); start >= 0; start = text.indexOf(prefix, start + 1)) {
                // The name of a member may follow that of its class.
                int end = start + prefix.length() - 1;
                while (end < text.length() && text.charAt(end) == '/') {
                    do {
                        end++;
                    } while (end < text.length() && isLetterOfName(text.charAt(end)));
                    String name = text.substring(start, end);
                    // Scala's objects are named without their dollar sign.
                    Collections.addAll(names, name, name + "$");
                }
            }
        }
        return names;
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
                byte[] content = original.name.endsWith(".so") ? withoutSymbols(original.content)
                        : original.name.equals(MANIFEST) ? shortened(original.content)
                        : original.content;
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
    private static byte[] withoutSymbols(byte[] library) throws IOException, InterruptedException {
        Path file = Files.write(Files.createTempFile("library", ".so"), library);
        try {
            Process strip =
                    new ProcessBuilder("sh", "-c", "strip --strip-unneeded \"$0\" 2>/dev/null", file.toString()).start();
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
            public void visitInnerClass(String name, String outer, String inner, int access) {
                if (!erased) {
                    super.visitInnerClass(name, outer, inner, access);
                }
            }

            @Override
            public void visitOuterClass(String outer, String method, String descriptor) {
                if (!erased) {
                    super.visitOuterClass(outer, method, descriptor);
                }
            }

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
