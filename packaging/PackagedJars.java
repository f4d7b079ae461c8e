import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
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
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Copies jars into a package, without what it does not need: {@code java -cp asm.jar PackagedJars.java linux-x64 FROM TO}. The copies are not
 * compressed, because the package's own compression does better across their classes.
 */
public final class PackagedJars {
    private static final Pattern LIBRARY = Pattern.compile(".*\\.(so|dll|dylib|jnilib|a)");
    /** Some jars bring a library for each of twenty platforms. One whose path names no platform may be for this one. */
    private static final Pattern PLATFORM =
            Pattern.compile("linux|windows|win32|mac|osx|darwin|aix|sunos|bsd|armv6|arm64|aarch");
    /** Linux with another C library than the bundled runtime's. */
    private static final Pattern OTHER_C = Pattern.compile("musl|android");

    /**
     * Ratis brings the whole of Netty and gRPC, with a second BoringSSL. Its messages travel over Artery here, so it needs only Netty's buffers.
     * Pekko's serializer brings LZ4, which no setting of ours turns on, and which also works without its native library.
     */
    private static final Pattern UNUSED = Pattern.compile(
            "liblz4-java|ratis[_./]thirdparty[_./](netty|io[_./](grpc|perfmark|netty/(handler|channel|resolver|bootstrap|internal)))");

    /** Our own classes stay as they were tested. Below META-INF are classes for newer JDKs than ASM may know. */
    private static final Pattern STRIPPED = Pattern.compile("(?!io/zitipekko/|META-INF/).*\\.class");

    /** Only the compilers of Scala and Kotlin read them. */
    private static final Set<String> FOR_COMPILERS = Set.of(
            "Lscala/reflect/ScalaSignature;",
            "Lscala/reflect/ScalaLongSignature;",
            "Lkotlin/Metadata;",
            "Lkotlin/jvm/internal/SourceDebugExtension;");

    private PackagedJars() {}

    public static void main(String[] args) throws IOException {
        Pattern own =
                switch (args[0]) {
                    case "linux-x64" -> Pattern.compile("linux64|linux.*(x86.64|amd64)");
                    case "linux-arm64" -> Pattern.compile("^arm64/|linux.*aarch.?64");
                    default -> throw new IllegalArgumentException("unknown platform " + args[0]);
                };
        try (Stream<Path> files = Files.list(Path.of(args[1]))) {
            for (Path jar :
                    files.filter(file -> file.toString().endsWith(".jar")).toList()) {
                copy(jar, Path.of(args[2]).resolve(jar.getFileName()), own);
            }
        }
    }

    private static void copy(Path from, Path to, Pattern own) throws IOException {
        try (ZipFile jar = new ZipFile(from.toFile());
                ZipOutputStream out = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(to)))) {
            for (ZipEntry entry : Collections.list(jar.entries())) {
                String name = entry.getName();
                boolean library = LIBRARY.matcher(name).matches();
                boolean foreign = library && isForeign(name.toLowerCase(Locale.ROOT), own);
                if (!foreign && !UNUSED.matcher(name).find()) {
                    try (InputStream in = jar.getInputStream(entry)) {
                        byte[] content = in.readAllBytes();
                        store(out, entry, STRIPPED.matcher(name).matches() ? stripped(content) : content);
                    }
                }
            }
        }
    }

    private static boolean isForeign(String library, Pattern own) {
        return PLATFORM.matcher(library).find() && (!own.matcher(library).find() || OTHER_C.matcher(library).find());
    }

    private static void store(ZipOutputStream out, ZipEntry original, byte[] content) throws IOException {
        CRC32 checksum = new CRC32();
        checksum.update(content);
        ZipEntry entry = new ZipEntry(original.getName());
        entry.setMethod(ZipEntry.STORED);
        entry.setSize(content.length);
        entry.setCrc(checksum.getValue());
        entry.setTimeLocal(original.getTimeLocal());
        out.putNextEntry(entry);
        out.write(content);
    }

    /** Without the names of local variables, which only a debugger shows. Line numbers stay, for stack traces. */
    private static byte[] stripped(byte[] type) {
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
            public MethodVisitor visitMethod(
                    int access, String name, String descriptor, String signature, String[] exceptions) {
                return new MethodVisitor(api, super.visitMethod(access, name, descriptor, signature, exceptions)) {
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
