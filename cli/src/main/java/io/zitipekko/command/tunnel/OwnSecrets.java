package io.zitipekko.command.tunnel;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.zitipekko.command.KnownHomes;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.command.local.UpFolder;
import io.zitipekko.terminal.Invocation;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds this program's keys and homes for {@code exec} to hide: those at the default places, the {@link KnownHomes}, and
 * those of running nodes. A search adds what was copied or has not run since 0.2.0. Blocks.
 */
final class OwnSecrets {
    /** For each search, nearest first. It keeps the start quick in a large checkout. */
    private static final int MAX_ENTRIES = 20_000;
    /** A node takes its locks at its start. */
    private static final int MAX_DESCRIPTORS = 1024;

    /** What {@code server}, {@code up} and {@code quickstart} keep in a home that has other uses too. */
    private static final Pattern IN_A_HOME = Pattern.compile(
            "pki|routers?|identities|limits|used-tokens|ctrl.*-data"
                    + "|(admin|proxy)-password|administrator|server-admin\\.json.*|(controller|ctrl\\d|router(-[a-z])?)\\.yml.*");
    /** Searching them is useless, or hangs while their server is down. */
    private static final Pattern NOT_SEARCHED =
            Pattern.compile("proc|sysfs|devtmpfs|autofs|nfs4?|cifs|smb3|ceph|9p|afs|fuse(\\..*)?");

    private final Path workingDirectory;
    private final Path userHome;
    private final Set<Path> notSearched = new HashSet<>();
    private final SortedSet<Path> found = new TreeSet<>();

    private OwnSecrets(Path workingDirectory, Path userHome) {
        this.workingDirectory = workingDirectory;
        this.userHome = userHome;
    }

    /** Real paths. None contains another, or the working directory. */
    static List<Path> find(Path workingDirectory, Map<String, String> environment) throws IOException {
        Path home = Path.of(environment.getOrDefault("HOME", "/"));
        OwnSecrets secrets = new OwnSecrets(workingDirectory.toRealPath(), real(home));
        secrets.addUsual(environment);
        // Elsewhere, the sandbox says what it needs.
        if (Files.exists(Path.of("/proc/self/mounts"))) {
            secrets.addRunning();
            secrets.addNearby();
        }
        List<Path> outermost = new ArrayList<>();
        for (Path path : secrets.found) {
            if (outermost.stream().noneMatch(path::startsWith)) {
                outermost.add(path);
            }
        }
        return outermost;
    }

    private void addUsual(Map<String, String> environment) throws IOException {
        List<Path> logins = new ArrayList<>(List.of(Invocation.logins()));
        List<Path> homes = new ArrayList<>(
                List.of(UpFolder.OF_ROOT.path(), Path.of("/var/lib/ziti-pekko"), Path.of("/etc/ziti-pekko")));
        for (Path home : List.of(userHome, Path.of(System.getProperty("user.home")))) {
            logins.add(home.resolve(".config/ziti"));
            homes.add(home.resolve(".local/state/ziti-pekko"));
        }
        Stream.ofNullable(environment.get("XDG_STATE_HOME")).forEach(state -> homes.add(Path.of(state, "ziti-pekko")));
        for (Path home : homes) {
            hideHome(home);
        }
        for (Path folder : logins) {
            hide(folder);
            for (Path home : KnownHomes.in(folder)) {
                inspect(home);
            }
        }
        // That of another service holds none of our keys.
        inspect(UpFolder.usual(environment, "").path());
        for (Path key : SavedLogin.keyPaths()) {
            inspect(key.resolveSibling(""));
            hide(key);
        }
    }

    /** A running node has locked a file in its home, or in the data directory there. */
    private void addRunning() throws IOException {
        Set<Path> folders = new HashSet<>();
        for (String process : words("/proc/locks").stream()
                .filter(lock -> lock.length > 4 && lock[1].equals("POSIX"))
                .map(lock -> lock[4])
                .distinct()
                .toList()) {
            for (Path descriptor : list(Path.of("/proc", process, "fd"), MAX_DESCRIPTORS)) {
                try {
                    Path file = Files.readSymbolicLink(descriptor);
                    if (file.isAbsolute() && file.toString().matches(".*/(up\\.|server\\.)?lock")) {
                        folders.addAll(List.of(
                                file.resolve("..").normalize(),
                                file.resolve("../..").normalize()));
                    }
                } catch (IOException closed) {
                    // It is no lock of a running node.
                }
            }
        }
        for (Path folder : folders) {
            inspect(folder);
        }
    }

    private void addNearby() throws IOException {
        for (String[] mount : words("/proc/self/mounts")) {
            if (NOT_SEARCHED.matcher(mount[2]).matches() && mount[1].matches("\\p{ASCII}+")) {
                notSearched.add(Path.of(mount[1].replace("\\040", " ")));
            }
        }
        for (Path above = workingDirectory; above != null; above = above.getParent()) {
            inspect(above);
        }
        search(workingDirectory, true);
        search(userHome, false);
        for (String place : List.of("/var/lib", "/srv", "/opt", "/tmp", System.getProperty("java.io.tmpdir"))) {
            search(Path.of(place), false);
        }
    }

    private void search(Path top, boolean deep) throws IOException {
        Queue<Path> folders = new ArrayDeque<>(List.of(top));
        for (int left = MAX_ENTRIES; left > 0 && !folders.isEmpty(); ) {
            List<Path> entries = list(folders.remove(), left);
            left -= entries.size();
            for (Path entry : entries) {
                if (!notSearched.contains(entry) && Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
                    inspect(entry);
                    if (deep && !found.contains(entry) && !entry.endsWith(".git")) {
                        folders.add(entry);
                    }
                }
            }
        }
    }

    /** Other programs use each of these names too, so it takes two. */
    private void inspect(Path folder) throws IOException {
        String name = String.valueOf(folder.getFileName());
        if (has(folder, "server.lock", "pki")
                || has(folder, "up.lock", "identities", "router", "up.pid")
                || has(folder, "pki/intermediate-ca", "routers", "complete")) {
            hideHome(folder);
        } else if (has(folder, "raft", "network") && Files.isRegularFile(folder.resolve("network"))) {
            hide(folder);
        } else if (has(folder, "keys/" + name + ".key", "certs/" + name + ".cert", "certs/" + name + ".chain.pem")) {
            hide(folder.resolve("keys/" + name + ".key"));
        }
    }

    private static boolean has(Path folder, String name, String... anyOther) {
        try {
            return Files.exists(folder.resolve(name))
                    && Stream.of(anyOther).anyMatch(other -> Files.exists(folder.resolve(other)));
        } catch (InvalidPathException notInThisLocale) {
            return false;
        }
    }

    private void hideHome(Path home) throws IOException {
        if (!Files.isDirectory(home)) {
            return;
        }
        if (!workingDirectory.startsWith(real(home)) && !userHome.startsWith(real(home))) {
            hide(home);
        }
        // A link may lead out of it.
        for (Path entry : list(home, Integer.MAX_VALUE)) {
            if (IN_A_HOME.matcher(String.valueOf(entry.getFileName())).matches()) {
                hide(entry);
            }
        }
    }

    /** Of a folder that holds the working directory, everything else. */
    private void hide(Path path) throws IOException {
        if (!Files.isDirectory(path) && !Files.isRegularFile(path)) {
            return;
        }
        Path real = real(path);
        if (!workingDirectory.startsWith(real)) {
            found.add(real);
        } else if (!Files.isSymbolicLink(path)) {
            for (Path entry : list(real, Integer.MAX_VALUE)) {
                // A locked file cannot be hidden, and is empty.
                if (!entry.toString().endsWith("lock")) {
                    hide(entry);
                }
            }
        }
    }

    /** A path may vanish at any time, as the home of a quickstart does. */
    private static Path real(Path path) throws IOException {
        try {
            return path.toRealPath();
        } catch (FileSystemException goneOrClosed) {
            return path.toAbsolutePath();
        }
    }

    /** The command cannot list what this user cannot. */
    private static List<Path> list(Path folder, int most) {
        List<Path> entries = new ArrayList<>();
        try (DirectoryStream<Path> all = Files.newDirectoryStream(folder)) {
            for (var each = all.iterator(); entries.size() < most && each.hasNext(); ) {
                entries.add(each.next());
            }
        } catch (IOException | DirectoryIteratorException closedOrGone) {
            return entries;
        }
        return entries;
    }

    private static List<String[]> words(String table) throws IOException {
        return Files.notExists(Path.of(table))
                ? List.of()
                : Files.readAllLines(Path.of(table), ISO_8859_1).stream()
                        .map(line -> line.split(" +", -1))
                        .toList();
    }
}
