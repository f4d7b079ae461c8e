package io.zitipekko.command.logging;

import ch.qos.logback.classic.Level;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** systemd's journal as the reader of standard error: see systemd.exec(5) and sd-daemon(3). */
final class Journal {
    private Journal() {}

    static boolean readsStandardError() {
        return isStream(System.getenv("JOURNAL_STREAM"), Path.of("/proc/self/fd/2"));
    }

    /** Child processes inherit the variable even if their output goes elsewhere, so compare device and inode. */
    static boolean isStream(@Nullable String journalStream, Path output) {
        if (journalStream == null) {
            return false;
        }
        try {
            Map<String, Object> file = Files.readAttributes(output, "unix:dev,ino");
            return journalStream.equals(file.get("dev") + ":" + file.get("ino"));
        } catch (IOException | UnsupportedOperationException notLinux) {
            return false;
        }
    }

    /** The journal removes this prefix from a line, and stores it as the priority. */
    static String prefix(Level level) {
        return switch (level.toInt()) {
            case Level.ERROR_INT -> "<3>";
            case Level.WARN_INT -> "<4>";
            case Level.INFO_INT -> "<6>";
            default -> "<7>";
        };
    }
}
