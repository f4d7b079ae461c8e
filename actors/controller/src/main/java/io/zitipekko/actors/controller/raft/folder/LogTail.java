package io.zitipekko.actors.controller.raft.folder;

import io.zitipekko.actors.controller.raft.RaftLogException;
import io.zitipekko.transport.text.Explanation;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repairs the end of the log segment that was being written when the process ended. Each record has its length (1 to 5
 * bytes), its bytes and a CRC-32C over both (4 bytes). Zeros follow the last record. An interrupted write leaves an
 * incomplete last record. It was never acknowledged, because an acknowledgement needs a complete and synced record.
 * This class removes such a record and logs that. Any other damage may concern an acknowledged record, so the start is
 * refused and the file stays unchanged. design/decisions/0003-raft-log.md has the reasons.
 */
public final class LogTail {
    /** The way out of a damaged folder. One of several controllers must not go back to older data. */
    public static final String REMEDY =
            "If this controller is standalone, restore its data directory from a backup; if it is in a"
                    + " cluster, remove it from the cluster, empty the folder, and add it again";

    private static final Logger LOG = LoggerFactory.getLogger(LogTail.class);
    private static final int HEADER_BYTES = 8;
    private static final int CHECKSUM_BYTES = 4;
    /**
     * Disks write whole sectors. An interrupted write leaves at least one sector unchanged, that is, filled with zeros.
     */
    private static final int SECTOR = 512;
    /** Tag of the term, the first field of an entry. */
    private static final byte TERM_TAG = 0x08;

    private LogTail() {}

    /** @throws RaftLogException when the end of the log has damage that an interrupted write does not explain */
    public static void repair(Path segments) {
        if (!Files.isDirectory(segments)) {
            return;
        }
        try (DirectoryStream<Path> open = Files.newDirectoryStream(segments, "log_inprogress_*")) {
            for (Path segment : open) {
                repairSegment(segment);
            }
        } catch (IOException e) {
            throw new RaftLogException(
                    "Raft log '" + segments + "' cannot be read (" + Explanation.of(e) + "): check the disk", e);
        }
    }

    /**
     * Whether {@link #repair} would accept a copy. A log that is written meanwhile is copied in pieces, and one of them may
     * be older than the next.
     */
    public static boolean accepts(byte[] openSegment) {
        int broken = brokenRecord(openSegment);
        return broken < 0 || cutOff(openSegment, broken);
    }

    /** Whether the log appends to this file. */
    public static boolean isOpenSegment(Path file) {
        return String.valueOf(file.getFileName()).startsWith("log_inprogress_");
    }

    private static void repairSegment(Path segment) throws IOException {
        byte[] bytes = Files.readAllBytes(segment);
        int broken = brokenRecord(bytes);
        if (broken >= 0) {
            removeTail(segment, bytes, broken);
        }
    }

    /** Offset of the first record that is not whole; -1 when there is none. */
    private static int brokenRecord(byte[] bytes) {
        int at = HEADER_BYTES;
        while (at < bytes.length && bytes[at] != 0) {
            int end = endOfRecord(bytes, at);
            if (end < 0) {
                return at;
            }
            at = end;
        }
        // A zero marks the end of the segment. Data behind it belongs to a record whose beginning never reached the
        // disk.
        return at < bytes.length && !zeros(bytes, at, bytes.length) ? at : -1;
    }

    /** Offset behind the record that begins at {@code at}, or -1 when the record is incomplete. */
    private static int endOfRecord(byte[] bytes, int at) {
        int end = claimedEnd(bytes, at);
        if (end < 0 || end > bytes.length) {
            return -1;
        }
        CRC32C checksum = new CRC32C();
        checksum.update(bytes, at, end - CHECKSUM_BYTES - at);
        return (int) checksum.getValue() == ByteBuffer.wrap(bytes).getInt(end - CHECKSUM_BYTES) ? end : -1;
    }

    private static void removeTail(Path segment, byte[] bytes, int at) throws IOException {
        if (!cutOff(bytes, at)) {
            throw new RaftLogException("Raft log '" + segment + "' is corrupt at byte " + at
                    + ": this record was once complete, so it may have been acknowledged. Nothing was changed. "
                    + REMEDY);
        }
        try (FileChannel channel = FileChannel.open(segment, StandardOpenOption.WRITE)) {
            channel.truncate(at);
            channel.force(true);
        }
        LOG.warn(
                "Raft log '{}': the last write was incomplete when this node was killed; truncated {}"
                        + " bytes at offset {}. That write was never acknowledged, so no acknowledged change is"
                        + " lost.",
                segment,
                lastWritten(bytes) - at,
                at);
    }

    /**
     * Whether the record at {@code at} is the last one and was never complete: it is longer than the file, stops early,
     * or lacks a sector. A disk may store the sectors of a write in any order, so the first one may be missing, too.
     */
    private static boolean cutOff(byte[] bytes, int at) {
        int written = lastWritten(bytes);
        if (wholeRecordBehind(bytes, at, written)) {
            return false;
        }
        if (bytes[at] == 0) {
            return zeros(bytes, at, Math.min(bytes.length, (at / SECTOR + 1) * SECTOR));
        }
        int claimed = claimedEnd(bytes, at);
        if (claimed < 0 || claimed > bytes.length || written < claimed - CHECKSUM_BYTES) {
            return true;
        }
        return written <= claimed && hasEmptySector(bytes, at, claimed);
    }

    private static boolean hasEmptySector(byte[] bytes, int from, int to) {
        for (int sector = (from + SECTOR - 1) / SECTOR * SECTOR; sector + SECTOR <= to; sector += SECTOR) {
            if (zeros(bytes, sector, sector + SECTOR)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Whether a complete record follows a broken one. The broken record was then complete once and its bytes were
     * damaged later.
     */
    private static boolean wholeRecordBehind(byte[] bytes, int at, int written) {
        for (int from = at + 1; from < written; from++) {
            int payload = from;
            while (payload < written && bytes[payload] < 0 && payload - from < 4) {
                payload++;
            }
            payload++;
            // Every entry begins with its term. Checking this first avoids most checksum calculations.
            if (payload < written && bytes[from] != 0 && bytes[payload] == TERM_TAG && endOfRecord(bytes, from) > 0) {
                return true;
            }
        }
        return false;
    }

    /** Offset behind the record according to its own length; -1 when the length is incomplete. */
    private static int claimedEnd(byte[] bytes, int at) {
        long length = 0;
        int position = at;
        for (int shift = 0; ; shift += 7) {
            if (position >= bytes.length || shift > 28) {
                return -1;
            }
            byte part = bytes[position++];
            length |= (long) (part & 0x7f) << shift;
            if (part >= 0) {
                return (int) Math.min(Integer.MAX_VALUE, position + length + CHECKSUM_BYTES);
            }
        }
    }

    private static int lastWritten(byte[] bytes) {
        int end = bytes.length;
        while (end > 0 && bytes[end - 1] == 0) {
            end--;
        }
        return end;
    }

    private static boolean zeros(byte[] bytes, int from, int to) {
        for (int i = from; i < to; i++) {
            if (bytes[i] != 0) {
                return false;
            }
        }
        return true;
    }
}
