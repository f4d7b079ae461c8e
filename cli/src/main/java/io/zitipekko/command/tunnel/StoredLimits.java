package io.zitipekko.command.tunnel;

import io.zitipekko.actors.tunneler.allow.AllowList;
import io.zitipekko.pki.PkiFolder;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.text.SavedText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The limits in the state directory of {@code up}, so that a later run without options keeps them. */
public record StoredLimits(Path home, Storage storage) {
    public static final String FILE = "limits";

    private static final int MAX_BYTES = 1 << 20;
    private static final String HEADER = "# What the network may do with this machine. 'up' reads it at its start.\n";

    /** The way to the file. Root must leave that of the service to the service's user. */
    public interface Storage {
        /** Empty if there is no such file. */
        Optional<String> read(Path file) throws IOException;

        /** Replaces it in one step. */
        void write(Path file, String text) throws IOException;
    }

    private enum OwnFiles implements Storage {
        INSTANCE;

        @Override
        public Optional<String> read(Path file) throws IOException {
            return Files.notExists(file, LinkOption.NOFOLLOW_LINKS)
                    ? Optional.empty()
                    : Optional.of(SavedText.read(file, MAX_BYTES));
        }

        @Override
        public void write(Path file, String text) {
            PkiFolder.write(file, text, "rw-------");
        }
    }

    public StoredLimits(Path home) {
        this(home, OwnFiles.INSTANCE);
    }

    /** @throws CommandFailure if the file is unusable, because the machine would otherwise be open */
    public AllowList read() {
        try {
            Optional<String> text = storage.read(file());
            if (text.filter(all -> HEADER.startsWith(all) || all.indexOf('\0') >= 0)
                    .isPresent()) {
                throw new IOException("the file is empty or truncated");
            }
            return text.map(AllowList::parse).orElse(AllowList.OPEN);
        } catch (IOException | IllegalArgumentException e) {
            throw new CommandFailure(
                    "cannot use the limits in " + file() + ": " + Explanation.of(e)
                            + ". Correct the file, or delete it and give the options again",
                    e);
        }
    }

    private Path file() {
        return home.resolve(FILE);
    }

    public void write(AllowList limits) {
        try {
            storage.write(file(), HEADER + String.join("\n", limits.options()) + "\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Sets the defaults of a person's device, unless its owner has given those options. Call it after {@link #update} and before
     * the identity file is written, and {@link #read} the limits afterwards.
     */
    public void makePersonal(Optional<String> owner) {
        if (read().webUser().isEmpty()) {
            owner.ifPresent(name -> update(AllowList.OPEN.withWebUser(name), false));
        }
        if (!read().given().containsKey(AllowList.Kind.TARGET)) {
            update(AllowList.OPEN.with(AllowList.Kind.TARGET, List.of(AllowList.NONE)), false);
            Invocation.err()
                    .println(
                            "this machine hosts nothing, because it is a person's device; 'up --allow-target HOST:PORT' changes that");
        }
    }

    /**
     * Stores the options of this run, and returns the limits that now apply.
     *
     * @param notStrict whether to end an earlier {@code --strict}
     */
    public AllowList update(AllowList given, boolean notStrict) {
        AllowList before = read();
        AllowList now = with(given, notStrict);
        for (AllowList.Kind kind : AllowList.Kind.values()) {
            List<String> lost = given.leftOut(kind, before);
            if (!lost.isEmpty()) {
                Invocation.err()
                        .println("warning: " + kind.option() + " replaces the former list, which also had "
                                + String.join(", ", lost) + ". To keep that, run the command again with all values");
            }
        }
        if (!now.equals(before)) {
            write(now);
        }
        return now;
    }

    /** The limits that {@link #update} would store. */
    public AllowList with(AllowList given, boolean notStrict) {
        AllowList before = read();
        return given.after(notStrict ? before.notStrict() : before);
    }
}
