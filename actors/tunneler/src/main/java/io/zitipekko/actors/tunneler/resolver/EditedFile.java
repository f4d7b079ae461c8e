package io.zitipekko.actors.tunneler.resolver;

import io.zitipekko.actors.tunneler.dns.WantedNames;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Our line in {@code /etc/resolv.conf}. */
final class EditedFile implements Registration {
    /** The dot keeps the shell from dropping final line ends. */
    private static final String RESTORE =
            "text=$(LC_ALL=C sed \"$2\" \"$1\" && echo .) && printf %s \"${text%.}\" >\"$1\"";

    final Watchdog watchdog;
    private final Machine machine;
    private final InetAddress server;
    private final boolean exclusive;
    private String lastSeen;

    EditedFile(Machine machine, InetAddress server, boolean exclusive) throws IOException {
        Path file = machine.resolvConf();
        if (machine.sharesWithAnotherNetwork("etc/resolv.conf")) {
            throw new IOException(file + " is shared with another network namespace: give this one its own,"
                    + " as /etc/netns/NAME/resolv.conf");
        }
        if (Files.exists(file) && file.toRealPath().toString().contains("/systemd/")) {
            throw new IOException(file + " belongs to systemd-resolved");
        }
        if (Files.exists(file) && !Files.isWritable(file)) {
            throw new IOException(file + " is read-only for this user");
        }
        this.machine = machine;
        this.server = server;
        // musl asks all name servers at once and takes the first reply, even "no such name".
        this.exclusive = exclusive || Files.exists(machine.root().resolve("etc/alpine-release")) || isMusl(machine);
        this.lastSeen = Machine.read(file);
        this.watchdog = new Watchdog(machine, RESTORE, file.toString(), ResolvConf.SED_RESTORE);
    }

    private static boolean isMusl(Machine machine) {
        return machine.text("proc/self/maps").contains("/ld-musl-");
    }

    /** Removes the edits of an earlier process. */
    static void sweep(Machine machine) throws IOException {
        ResolvConf found = new ResolvConf(Machine.read(machine.resolvConf()));
        if (!found.restored().equals(found) && !machine.sharesWithAnotherNetwork("etc/resolv.conf")) {
            write(machine.resolvConf(), found.restored());
        }
    }

    @Override
    public boolean keep(WantedNames names) throws IOException {
        ResolvConf found = new ResolvConf(Machine.read(machine.resolvConf()));
        ResolvConf wanted = found.askingFirst(server, exclusive);
        // A text that is new since the last call may be half written.
        boolean edit = !wanted.equals(found) && found.text().equals(lastSeen);
        lastSeen = edit ? wanted.text() : found.text();
        if (edit) {
            write(machine.resolvConf(), wanted);
        }
        return edit;
    }

    @Override
    public void close() throws IOException {
        sweep(machine);
        watchdog.dismiss();
    }

    /** In place: a bind mount cannot be replaced, and links, owner and label stay. The file is never empty. */
    private static void write(Path file, ResolvConf content) throws IOException {
        byte[] bytes = content.text().getBytes(StandardCharsets.ISO_8859_1);
        try (RandomAccessFile out = new RandomAccessFile(file.toFile(), "rw")) {
            out.write(bytes);
            out.setLength(bytes.length);
        }
    }
}
