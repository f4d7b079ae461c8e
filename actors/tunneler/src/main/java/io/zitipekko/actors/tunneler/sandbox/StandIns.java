package io.zitipekko.actors.tunneler.sandbox;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.zitipekko.actors.tunneler.tproxy.Program;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Files of the system that would not work in a sandbox, and what its command sees instead. */
final class StandIns {
    private static final Logger LOG = LoggerFactory.getLogger(StandIns.class);
    private static final Pattern HOSTS = Pattern.compile("(?m)^[ \\t]*hosts[ \\t]*:([^#\\n]*).*");
    private static final Pattern INCLUDE = Pattern.compile("(?im)^[ \\t]*Include[ \\t=]+(.*)");
    private static final Pattern WORD = Pattern.compile("\"([^\"]*)\"|(\\S+)");
    private static final int WRITABLE_BY_OTHERS = 0b010_010;
    /** As in ssh. */
    private static final int DEEPEST_INCLUDE = 16;

    private final Map<Path, String> contents = new LinkedHashMap<>();

    private StandIns() {}

    /**
     * The contents are raw, see {@link Caller}.
     *
     * @param rootIsMapped whether root's files still belong to root in the sandbox
     */
    static Map<Path, String> of(boolean rootIsMapped) throws IOException {
        StandIns files = new StandIns();
        // Without this file, resolvers ask 127.0.0.1 anyway.
        if (Files.exists(Path.of("/etc/resolv.conf"))) {
            files.contents.put(Path.of("/etc/resolv.conf"), "nameserver 127.0.0.1\n");
        }
        Path nsswitch = Path.of("/etc/nsswitch.conf");
        read(nsswitch).ifPresent(text -> files.contents.put(nsswitch, withDns(text)));
        files.addEntry("passwd", OwnProcess.user());
        files.addEntry("group", OwnProcess.group());
        if (!rootIsMapped) {
            Path own = Path.of(System.getProperty("user.home"), ".ssh");
            for (Path config : List.of(
                    Path.of("/etc/ssh/ssh_config"), Path.of("/usr/etc/ssh/ssh_config"), own.resolve("config"))) {
                files.addSshConfig(config, config.startsWith(own) ? own : Path.of("/etc/ssh"), 0);
            }
        }
        return files.contents;
    }

    /** Other sources ask a daemon, such as systemd-resolved or Avahi, whose socket is out of reach. */
    static String withDns(String nsswitch) {
        return HOSTS.matcher(nsswitch)
                .replaceAll(line -> "hosts: files dns" + (line.group(1).contains("myhostname") ? " myhostname" : ""));
    }

    /** Users of a directory service are known only to its daemon, and ssh refuses a user without a name. */
    private void addEntry(String database, int id) throws IOException {
        Path file = Path.of("/etc", database);
        String number = Integer.toUnsignedString(id);
        Optional<String> text = read(file)
                .filter(known -> known.lines().noneMatch(line -> line.matches("[^:]*:[^:]*:" + number + ":.*")));
        Optional<Program> getent = Program.find("getent");
        if (text.isPresent() && getent.isPresent()) {
            try {
                contents.put(file, Caller.raw(getent.get().run("", database, number)) + text.get());
            } catch (IOException e) {
                LOG.debug("{} has no entry {}", database, number, e);
            }
        }
    }

    /**
     * Root's files seem to belong to nobody, and ssh refuses a config file of anyone but root and the user. A copy is the
     * user's.
     */
    private void addSshConfig(Path config, Path base, int depth) throws IOException {
        Optional<String> text = read(config);
        if (text.isEmpty() || depth > DEEPEST_INCLUDE || contents.containsKey(config.toRealPath())) {
            return;
        }
        if (Files.getAttribute(config, "unix:uid").equals(0)
                && ((int) Files.getAttribute(config, "unix:mode") & WRITABLE_BY_OTHERS) == 0) {
            contents.put(config.toRealPath(), text.get());
        }
        for (Matcher include = INCLUDE.matcher(text.get()); include.find(); ) {
            for (Matcher word = WORD.matcher(include.group(1)); word.find(); ) {
                String pattern = word.group(word.group(1) == null ? 2 : 1)
                        .replaceFirst("^~(?=/)", Matcher.quoteReplacement(System.getProperty("user.home")));
                for (Path included : matches(base, pattern)) {
                    addSshConfig(included, base, depth + 1);
                }
            }
        }
    }

    private static List<Path> matches(Path base, String pattern) {
        List<Path> found = List.of(pattern.startsWith("/") ? Path.of("/") : base);
        for (String part : pattern.split("/", -1)) {
            List<Path> next = new ArrayList<>();
            for (Path folder : found) {
                try {
                    addMatches(folder, part, next);
                } catch (IOException | IllegalArgumentException e) {
                    LOG.debug("ssh's Include {} matches nothing in {}", pattern, folder, e);
                }
            }
            found = next;
        }
        return found;
    }

    private static void addMatches(Path folder, String part, List<Path> matches) throws IOException {
        if (!part.matches(".*[*?\\[].*")) {
            matches.add(folder.resolve(part));
            return;
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, part)) {
            files.forEach(matches::add);
        }
    }

    private static Optional<String> read(Path file) throws IOException {
        return Files.isRegularFile(file) && Files.isReadable(file)
                ? Optional.of(Files.readString(file, ISO_8859_1))
                : Optional.empty();
    }
}
