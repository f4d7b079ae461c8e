package io.zitipekko.packaging;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class PackagedJarsTest {
    @TempDir
    Path folder;

    @Test
    void aPackageHasTheClassesThatSomethingNamesAndTheNativeLibrariesOfItsPlatform() throws Exception {
        try (ZipOutputStream jar = new ZipOutputStream(Files.newOutputStream(folder.resolve("a.jar")))) {
            addClass(jar, "", "other/Unnamed", "scala/Named");
            addClass(jar, "", "scala/Named", "org/agrona/NamedInTurn");
            addClass(jar, "", "org/agrona/NamedInTurn", "java/lang/Object");
            addClass(jar, "META-INF/versions/9/", "org/agrona/NamedInTurn", "java/lang/Object");
            addClass(jar, "", "scala/Configured$", "java/lang/Object");
            addClass(jar, "", "scala/Unnamed", "scala/NamedByUnnamed");
            addClass(jar, "", "scala/NamedByUnnamed", "scala/Unnamed");
            add(jar, "reference.conf", "factory = scala.Configured.create".getBytes(UTF_8));
            for (String library : List.of("mac/intel/a.dylib", "windows/a.dll", "windows64/a.dll", "armv6/a.so")) {
                add(jar, library, new byte[1]);
            }
        }
        Path asm = Path.of(Class.forName("org.objectweb.asm.ClassReader")
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());

        new SourceTree(folder)
                .with("packaging/PackagedJars.java")
                .run("mkdir windows any; '" + System.getProperty("java.home")
                        + "/bin/java' -XX:TieredStopAtLevel=1 -cp '" + asm
                        + "' packaging/PackagedJars.java . windows-x64=windows portable=any");

        assertThat(entries("windows"))
                .containsExactlyInAnyOrder(
                        "other/Unnamed.class",
                        "scala/Named.class",
                        "org/agrona/NamedInTurn.class",
                        "META-INF/versions/9/org/agrona/NamedInTurn.class",
                        "scala/Configured$.class",
                        "reference.conf",
                        "windows64/a.dll");
        assertThat(entries("any"))
                .filteredOn(name -> name.contains("/a."))
                .containsExactly("mac/intel/a.dylib", "windows64/a.dll");
    }

    private List<String> entries(String target) throws IOException {
        try (ZipFile jar = new ZipFile(folder.resolve(target).resolve("a.jar").toFile())) {
            return jar.stream().map(ZipEntry::getName).toList();
        }
    }

    /** A class of Java 8 without members. */
    private static void addClass(ZipOutputStream jar, String place, String name, String parent) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream type = new DataOutputStream(bytes);
        type.writeLong(0xCAFEBABE_0000_0034L);
        type.writeShort(5);
        int constant = 1;
        for (String each : List.of(name, parent)) {
            type.writeByte(1);
            type.writeUTF(each);
            type.writeByte(7);
            type.writeShort(constant);
            constant += 2;
        }
        // Access, this class, its parent; no interfaces, fields, methods or attributes.
        for (int field : new int[] {1, 2, 4, 0, 0, 0, 0}) {
            type.writeShort(field);
        }
        add(jar, place + name + ".class", bytes.toByteArray());
    }

    private static void add(ZipOutputStream jar, String name, byte[] content) throws IOException {
        jar.putNextEntry(new ZipEntry(name));
        jar.write(content);
    }
}
