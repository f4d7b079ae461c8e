package io.zitipekko.actors.controller.raft.folder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zitipekko.actors.controller.raft.RaftLogException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Segments with two whole records of 304 bytes behind a header of 8 bytes, and a third one from byte 616 to 1920. */
class LogTailTest {
    private static final int THIRD = 616;
    private static final int SECTOR = 512;

    @TempDir
    Path segments;

    private static byte[] record(int length) {
        byte[] content = new byte[length];
        Arrays.fill(content, (byte) 'x');
        content[0] = 0x08;
        ByteBuffer record = ByteBuffer.allocate(length + 6);
        record.put((byte) (length & 0x7f | 0x80)).put((byte) (length >> 7)).put(content);
        CRC32C checksum = new CRC32C();
        checksum.update(record.array(), 0, length + 2);
        return record.putInt((int) checksum.getValue()).array();
    }

    /** @param last length of a fourth record; none if 0 */
    private static byte[] segment(int last) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.write("RaftLog1".getBytes(java.nio.charset.StandardCharsets.US_ASCII));
        bytes.write(record(298));
        bytes.write(record(298));
        bytes.write(record(1298));
        if (last > 0) {
            bytes.write(record(last));
        }
        return Arrays.copyOf(bytes.toByteArray(), 8192);
    }

    private Path repaired(byte[] bytes) throws IOException {
        Path file = Files.write(segments.resolve("log_inprogress_0"), bytes);
        LogTail.repair(segments);
        return file;
    }

    private static byte[] without(byte[] bytes, int from, int to) {
        Arrays.fill(bytes, from, to, (byte) 0);
        return bytes;
    }

    @Test
    void leavesWholeRecordsAlone() throws IOException {
        assertThat(repaired(segment(298))).hasBinaryContent(segment(298));
    }

    @Test
    void removesALastRecordWhoseFirstSectorNeverReachedTheDisk() throws IOException {
        assertThat(repaired(without(segment(0), THIRD, 2 * SECTOR))).hasBinaryContent(Arrays.copyOf(segment(0), THIRD));
    }

    @Test
    void removesALastRecordThatLacksAnotherSector() throws IOException {
        assertThat(repaired(without(segment(0), 2 * SECTOR, 3 * SECTOR)))
                .hasBinaryContent(Arrays.copyOf(segment(0), THIRD));
    }

    @Test
    void refusesDamageThatAnInterruptedWriteDoesNotExplain() throws IOException {
        for (byte[] damaged : new byte[][] {
            // Zeros that end within a sector, and missing sectors with a whole record behind.
            without(segment(0), THIRD, THIRD + 100),
            without(segment(298), THIRD, 2 * SECTOR),
            without(segment(298), 2 * SECTOR, 3 * SECTOR)
        }) {
            assertThatThrownBy(() -> repaired(damaged))
                    .isInstanceOf(RaftLogException.class)
                    .hasMessageContaining("is corrupt at byte " + THIRD);
            assertThat(segments.resolve("log_inprogress_0")).hasBinaryContent(damaged);
        }
    }
}
