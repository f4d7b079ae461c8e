package io.zitipekko.transport.direct;

import io.zitipekko.transport.channel.Channel;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/** The notes of one search, which one connection carries. Thread-safe. */
final class Attempt implements PathSearch.Notes {
    /** Far more than a search needs. */
    private static final int MAX_NOTES = 32;

    private static final int MAX_REASON = 300;

    final int number;
    final Follower carrier;
    // Guarded by this.
    private final Queue<PathSearch.Note> waiting = new ArrayDeque<>();
    private @Nullable Consumer<PathSearch.Note> listener;
    private SealedNotes.Kind next;
    private int received;
    private boolean delivering;

    Attempt(int number, Follower carrier, boolean dialer) {
        this.number = number;
        this.carrier = carrier;
        this.next = dialer ? SealedNotes.Kind.FIRST : SealedNotes.Kind.NEXT;
    }

    @Override
    public void send(ByteString text) {
        SealedNotes.Kind kind;
        synchronized (this) {
            kind = next;
            next = SealedNotes.Kind.NEXT;
        }
        carrier.end.sendNote(carrier.notes().seal(kind, number, text));
    }

    void tellFailure(String reason) {
        ByteString text = ByteString.fromString(reason).take(MAX_REASON);
        carrier.end.sendNote(carrier.notes().seal(SealedNotes.Kind.FAILED, number, text));
    }

    @Override
    public void onNote(Consumer<PathSearch.Note> told) {
        synchronized (this) {
            listener = told;
        }
        deliver();
    }

    void arrived(PathSearch.Note note) {
        synchronized (this) {
            if (++received > MAX_NOTES) {
                return;
            }
            waiting.add(note);
        }
        deliver();
    }

    /** One thread at a time delivers, so that the notes keep their order without a lock around the listener. */
    private void deliver() {
        boolean mine = false;
        while (true) {
            Consumer<PathSearch.Note> told;
            PathSearch.Note note;
            synchronized (this) {
                told = listener;
                if (told == null || delivering && !mine) {
                    return;
                }
                note = waiting.poll();
                delivering = mine = note != null;
            }
            if (note == null) {
                return;
            }
            told.accept(note);
        }
    }

    @Override
    public Channel router() {
        return carrier.router;
    }
}
