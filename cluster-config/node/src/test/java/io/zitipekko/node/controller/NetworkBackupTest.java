package io.zitipekko.node.controller;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.exceptionfactory.jagged.x25519.X25519KeyPairGenerator;
import io.zitipekko.actors.controller.history.HistoryRecord;
import io.zitipekko.actors.controller.history.store.HistoryFile;
import io.zitipekko.actors.controller.raft.folder.NetworkMarker;
import io.zitipekko.actors.model.writer.InMemoryModel;
import io.zitipekko.local.ServerHome;
import io.zitipekko.node.age.PrivateKeys;
import io.zitipekko.node.age.Recipients;
import io.zitipekko.transport.address.TransportAddress;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.security.KeyPair;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class NetworkBackupTest {
    private static final String SEGMENT = "ctrl1-data/raft/group/current/large";
    private static final String ROOT_KEY = "pki/root-ca/keys/root-ca.key";

    @TempDir
    Path folder;

    private Path home;
    private Path config;
    private Path archive;
    private Path target;
    private List<String> recipients;
    private PrivateKeys keys;

    @BeforeEach
    void createNetwork() throws Exception {
        home = folder.resolve("net");
        new ServerHome(home).create(TransportAddress.tls("localhost", 1280), 3022, "password");
        config = home.resolve("controller.yml");
        byte[] log = new byte[200_000];
        new Random(1).nextBytes(log);
        DataFolders.write(home.resolve("ctrl1-data"), InMemoryModel.create().view());
        Files.write(home.resolve(SEGMENT), log);
        archive = Files.createDirectory(folder.resolve("backups")).resolve("net.zip.age");
        target = folder.resolve("target");
        KeyPair pair = new X25519KeyPairGenerator().generateKeyPair();
        recipients = List.of(pair.getPublic().toString());
        keys = PrivateKeys.read(
                List.of(Files.write(folder.resolve("key"), pair.getPrivate().getEncoded())));
    }

    private static List<String> files(Path top) {
        try (Stream<Path> all = Files.walk(top)) {
            return all.filter(Files::isRegularFile)
                    .map(file -> top.relativize(file).toString())
                    .toList();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void anEncryptedArchiveIsTheOnlyFileWrittenAndRestoresEverything() throws IOException {
        new NetworkBackup(config).writeTo(archive, recipients);
        NetworkRestore.restore(archive, keys, target, NetworkRestore.Former.NONE);

        assertThat(files(archive.getParent())).containsExactly("net.zip.age");
        assertThat(Files.readString(archive, ISO_8859_1)).doesNotContain("controller.yml");
        assertThat(target.resolve(SEGMENT)).hasSameBinaryContentAs(home.resolve(SEGMENT));
        assertThat(target.resolve(ROOT_KEY)).hasSameBinaryContentAs(home.resolve(ROOT_KEY));
    }

    @Test
    void aHistoryInUseIsInTheArchiveAndInAFolder() throws Exception {
        Path history = Files.createDirectories(home.resolve("ctrl1-data/history"));
        HistoryRecord record = HistoryRecord.of(Instant.now(), HistoryRecord.Kind.GRANT, HistoryRecord.Result.OK)
                .detail("incident 412")
                .build();
        NetworkBackup backup = new NetworkBackup(config);
        try (HistoryFile open = HistoryFile.open(history.resolve(HistoryFile.NAME), 1)) {
            open.add(record, "grants", "");
            open.commit(Instant.now(), false);
            backup.copyTo(folder.resolve("copy"));
            backup.writeTo(archive, recipients);
        }
        NetworkRestore.restore(archive, keys, target, NetworkRestore.Former.NONE);

        assertThat(files(history)).containsExactly(HistoryFile.NAME);
        for (Path data : List.of(target.resolve("ctrl1-data"), folder.resolve("copy"))) {
            assertThat(Files.readString(data.resolve("history/history.db"), ISO_8859_1))
                    .contains("incident 412");
        }
    }

    @Test
    void aFileOfEventsIsLeftOutButTheRestoredControllerCanWriteIt() throws IOException {
        Path log = Files.createFile(Files.createDirectory(home.resolve("logs")).resolve("events.json"));
        Files.writeString(
                config,
                "events: {all: {subscriptions: [{type: grant}], handler: {type: file, format: json, path: %s}}}\n"
                        .formatted(log),
                StandardOpenOption.APPEND);
        new NetworkBackup(config).writeTo(archive, recipients);

        Path restored = NetworkRestore.restore(archive, keys, target, NetworkRestore.Former.NONE)
                .controllerFile();

        assertThat(Files.readString(restored))
                .contains(target.resolve("logs/events.json").toString());
        assertThat(target.resolve("logs")).isEmptyDirectory();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aServerThatBacksItselfUpKeepsItsLocks() throws IOException {
        Path ofRatis = home.resolve("ctrl1-data/raft/group/in_use.lock");
        Path ofData = home.resolve("ctrl1-data/lock");
        Files.createFile(home.resolve("server.lock"));
        ServerHome server = new ServerHome(home);
        Closeable lock = server.lock();
        try (lock;
                FileChannel ratis = FileChannel.open(Files.createFile(ofRatis), StandardOpenOption.WRITE);
                FileChannel data = FileChannel.open(Files.createFile(ofData), StandardOpenOption.WRITE)) {
            ratis.lock();
            data.lock();

            NetworkBackup backup = ServerHome.backupOf(config);
            backup.leaveOutRootKeys();
            backup.writeTo(archive, recipients);
            assertThatThrownBy(server::lock).hasMessageContaining("is in use");

            // The JVM still takes a lost lock for valid, so only the kernel can tell.
            String locks = Files.readString(Path.of("/proc/locks"));
            for (Path file : List.of(home.resolve("server.lock"), ofRatis, ofData)) {
                assertThat(locks).as("%s", file).contains(":" + Files.getAttribute(file, "unix:ino") + " ");
            }
        }
        NetworkRestore.restore(archive, keys, target, NetworkRestore.Former.NONE);
        assertThat(new ServerHome(target).exists()).isTrue();
    }

    @Test
    void theBackupOfAnEarlierReleaseIsDatedByItsLog() throws IOException {
        Instant written = Instant.parse("2026-12-24T18:00:00Z");
        for (String file : files(home.resolve("ctrl1-data"))) {
            Files.setLastModifiedTime(home.resolve("ctrl1-data").resolve(file), FileTime.from(written));
        }
        Files.writeString(home.resolve("ctrl1-data/network"), "node=ctrl1\nbackup=true\n");

        assertThat(NetworkMarker.timeOfBackup(home.resolve("ctrl1-data"))).contains(written);
    }

    @Test
    void aComparisonUnpacksNoKeyAndLeavesNothing() {
        new NetworkBackup(config).writeTo(archive, recipients);

        Path unpacked = NetworkRestore.withData(archive, keys, data -> {
            assertThat(files(data.getParent()))
                    .contains(SEGMENT)
                    .allMatch(file -> file.matches("ctrl1-data/(raft/.*|network)"));
            return data.getParent();
        });

        assertThat(unpacked).doesNotExist();
    }

    @Test
    void aChangeInTheLastByteRestoresNothing() throws IOException {
        new NetworkBackup(config).writeTo(archive, recipients);
        byte[] bytes = Files.readAllBytes(archive);
        bytes[bytes.length - 1] ^= 1;
        Files.write(archive, bytes);

        assertThatThrownBy(() -> NetworkRestore.restore(archive, keys, target, NetworkRestore.Former.NONE))
                .hasMessageContaining("was changed");

        assertThat(target).isEmptyDirectory();
    }

    @Test
    void anArchiveThatWasTruncatedBeforeItsEncryptionRestoresNothing() throws IOException {
        new NetworkBackup(config).writeTo(archive, recipients);
        byte[] zip;
        try (InputStream clear = keys.open(archive)) {
            zip = clear.readAllBytes();
        }
        int lastEntry = new String(zip, ISO_8859_1).lastIndexOf("PK\3\4");
        for (int size : List.of(lastEntry, zip.length / 2)) {
            try (OutputStream out = Channels.newOutputStream(
                    Recipients.of(recipients).encrypting(Channels.newChannel(Files.newOutputStream(archive))))) {
                out.write(zip, 0, size);
            }

            assertThatThrownBy(() -> NetworkRestore.restore(archive, keys, target, NetworkRestore.Former.NONE))
                    .hasMessageContaining("not an intact archive");
            assertThat(target).isEmptyDirectory();
        }
    }

    @Test
    void anUnencryptedArchiveLacksTheRootKeyUnderAnyNameAndInAnyForm() throws IOException {
        Path copy = Files.copy(home.resolve(ROOT_KEY), home.resolve("pki/intermediate-ca/keys/spare"));
        Path encrypted = Files.writeString(home.resolve(ROOT_KEY + ".gpg"), "encrypted");
        NetworkBackup backup = new NetworkBackup(config);

        backup.writeTo(archive, List.of());
        assertThat(backup.leftOut()).containsExactlyInAnyOrder(home.resolve(ROOT_KEY), copy, encrypted);
        NetworkRestore.restore(archive, PrivateKeys.NONE, target, NetworkRestore.Former.NONE);

        assertThat(files(target))
                .filteredOn(file -> file.contains("/keys/"))
                .containsExactlyInAnyOrder(
                        "pki/intermediate-ca/keys/intermediate-ca.key", "pki/intermediate-ca/keys/ctrl1.key");
    }

    @Test
    void aRootKeyThatTheControllerSignsWithCannotBeLeftOut() throws IOException {
        String text =
                Files.readString(config).replace("intermediate-ca/certs/intermediate-ca", "root-ca/certs/root-ca");
        String named =
                home.resolve("pki/intermediate-ca/keys/intermediate-ca.key").toString();
        String inline = "pem:" + Files.readString(home.resolve(ROOT_KEY)).replace("\n", "\\n");
        for (String key : List.of(home.resolve(ROOT_KEY).toString(), inline)) {
            Files.writeString(config, text.replace(named, key));

            assertThatThrownBy(() -> new NetworkBackup(config).writeTo(archive, List.of()))
                    .hasMessageContaining("cannot be left out");
        }
    }

    @Test
    void anArchiveThatStaysWithTheDataKeepsARootKeyThatTheControllerNeeds() throws IOException {
        Files.writeString(
                config,
                Files.readString(config)
                        .replace("intermediate-ca/certs/intermediate-ca", "root-ca/certs/root-ca")
                        .replace("intermediate-ca/keys/intermediate-ca", "root-ca/keys/root-ca"));
        NetworkBackup backup = new NetworkBackup(config);

        backup.keepNeededKeys();
        backup.writeTo(archive, List.of());

        NetworkRestore.restore(archive, PrivateKeys.NONE, target, NetworkRestore.Former.NONE);
        assertThat(target.resolve(ROOT_KEY)).exists();
    }

    @Test
    void backupsInsideTheDataDirectoryAreNotBackedUpAgain() throws IOException {
        Path inside = Files.createDirectory(home.resolve("ctrl1-data/backups"));
        new NetworkBackup(config).writeTo(inside.resolve("first.zip"), List.of());
        new NetworkBackup(config).writeTo(inside.resolve("second.zip"), List.of());

        NetworkRestore.restore(inside.resolve("second.zip"), PrivateKeys.NONE, target, NetworkRestore.Former.NONE);

        assertThat(target.resolve("ctrl1-data/backups")).doesNotExist();
    }

    @Test
    void aSlowBackupKeepsTheFilesThatTheLogDeletesMeanwhile() throws IOException {
        byte[] segment = Files.readAllBytes(home.resolve(SEGMENT));
        ByteArrayOutputStream copy = new ByteArrayOutputStream();

        try (StoreView view = StoreView.of(home.resolve("ctrl1-data"))) {
            Files.delete(home.resolve(SEGMENT));
            view.files().stream()
                    .filter(file -> file.path().endsWith("large"))
                    .findFirst()
                    .orElseThrow()
                    .content()
                    .writeTo(copy);
        }

        assertThat(copy.toByteArray()).isEqualTo(segment);
    }
}
