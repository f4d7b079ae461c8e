package io.zitipekko.actors.tunneler.sandbox;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** What Linux tells about this process. */
final class OwnProcess {
    /** A field of /proc/self/stat, counted from the one after the program's name. */
    private static final int TERMINAL = 4;

    private OwnProcess() {}

    /** @param name of a set of signals or capabilities, such as {@code SigIgn} */
    static long mask(String name) throws IOException {
        return Long.parseUnsignedLong(status(name), 16);
    }

    static int user() throws IOException {
        return Integer.parseUnsignedInt(status("Uid"));
    }

    static int group() throws IOException {
        return Integer.parseUnsignedInt(status("Gid"));
    }

    static boolean hasTerminal() throws IOException {
        String stat = Files.readString(Path.of("/proc/self/stat"), ISO_8859_1);
        return !stat.substring(stat.lastIndexOf(')') + 2)
                .split(" ", -1)[TERMINAL]
                .equals("0");
    }

    static List<Integer> descriptors() throws IOException {
        try (Stream<Path> open = Files.list(Path.of("/proc/self/fd"))) {
            return open.map(file -> Integer.valueOf(file.getFileName().toString()))
                    .toList();
        }
    }

    private static String status(String name) throws IOException {
        return Files.readAllLines(Path.of("/proc/self/status"), ISO_8859_1).stream()
                .filter(line -> line.startsWith(name + ":"))
                .findFirst()
                .orElseThrow(() -> new IOException("/proc/self/status lacks " + name))
                .split("\\s+", -1)[1];
    }
}
