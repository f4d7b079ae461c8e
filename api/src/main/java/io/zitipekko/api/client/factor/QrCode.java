package io.zitipekko.api.client.factor;

import com.google.zxing.BarcodeFormat;
import com.google.zxing.EncodeHintType;
import com.google.zxing.WriterException;
import com.google.zxing.common.BitMatrix;
import com.google.zxing.qrcode.QRCodeWriter;
import com.google.zxing.qrcode.decoder.ErrorCorrectionLevel;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32;
import java.util.zip.DeflaterOutputStream;

/**
 * Draws a text as a QR code. Writes the PNG file itself: the JDK's own writer belongs to its desktop module, which
 * would be a tenth of each package.
 */
public final class QrCode {
    private static final int MIN_PIXELS = 256;
    private static final int PIXELS_OF_A_DOT = 4;

    /** Half of the usual margin, because a token nearly fills a terminal. */
    private static final int UNSEEN_MARGIN = 2;

    private static final byte[] SIGNATURE = {(byte) 0x89, 'P', 'N', 'G', '\r', '\n', 0x1A, '\n'};
    /** One bit a pixel, shades of gray, and the only compression, filters and order of lines that are usual. */
    private static final byte[] BLACK_AND_WHITE = {1, 0, 0, 0, 0};

    private QrCode() {}

    public static byte[] png(String text) {
        int smallest = dots(text, 0).getWidth();
        BitMatrix dots = dots(text, Math.max(MIN_PIXELS, smallest * PIXELS_OF_A_DOT));
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(file)) {
            out.write(SIGNATURE);
            ByteBuffer header = ByteBuffer.allocate(2 * Integer.BYTES + BLACK_AND_WHITE.length);
            header.putInt(dots.getWidth()).putInt(dots.getHeight()).put(BLACK_AND_WHITE);
            writeChunk(out, "IHDR", header.array());
            writeChunk(out, "IDAT", pixels(dots));
            writeChunk(out, "IEND", new byte[0]);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return file.toByteArray();
    }

    private static void writeChunk(DataOutputStream out, String type, byte[] content) throws IOException {
        byte[] name = type.getBytes(StandardCharsets.US_ASCII);
        CRC32 check = new CRC32();
        check.update(name);
        check.update(content);
        out.writeInt(content.length);
        out.write(name);
        out.write(content);
        out.writeInt((int) check.getValue());
    }

    /** Each line begins with the number of its filter, which is 0 for none. */
    private static byte[] pixels(BitMatrix dots) throws IOException {
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (DeflaterOutputStream out = new DeflaterOutputStream(compressed)) {
            for (int y = 0; y < dots.getHeight(); y++) {
                byte[] line = new byte[1 + (dots.getWidth() + Byte.SIZE - 1) / Byte.SIZE];
                for (int x = 0; x < dots.getWidth(); x++) {
                    if (!dots.get(x, y)) {
                        line[1 + x / Byte.SIZE] |= (byte) (0x80 >> x % Byte.SIZE);
                    }
                }
                out.write(line);
            }
        }
        return compressed.toByteArray();
    }

    /** With a '1' for each dark dot, and the margin. */
    public static List<String> rows(String text) {
        return dots(text, 0).toString("1", "0").lines().toList();
    }

    /** Each line of text has two rows of dots. It is dark on light in every terminal, because scanners need that. */
    public static String forTerminal(String text) {
        BitMatrix dots = dots(text, 0);
        StringBuilder lines = new StringBuilder();
        for (int y = UNSEEN_MARGIN; y < dots.getHeight() - UNSEEN_MARGIN; y += 2) {
            lines.append("\u001B[30;107m");
            for (int x = UNSEEN_MARGIN; x < dots.getWidth() - UNSEEN_MARGIN; x++) {
                boolean lower = dots.get(x, y + 1);
                lines.append(dots.get(x, y) ? lower ? '\u2588' : '\u2580' : lower ? '\u2584' : ' ');
            }
            lines.append("\u001B[0m\n");
        }
        return lines.toString();
    }

    /** A screen does not get dirty, so the least error correction does, and gives the largest dots. */
    private static BitMatrix dots(String text, int size) {
        Map<EncodeHintType, Object> hints = new EnumMap<>(EncodeHintType.class);
        hints.put(EncodeHintType.ERROR_CORRECTION, ErrorCorrectionLevel.L);
        if (!StandardCharsets.US_ASCII.newEncoder().canEncode(text)) {
            hints.put(EncodeHintType.CHARACTER_SET, "UTF-8");
        }
        try {
            return new QRCodeWriter().encode(text, BarcodeFormat.QR_CODE, size, size, hints);
        } catch (WriterException e) {
            throw new IllegalArgumentException(
                    "a string of " + text.length() + " characters does not fit in a QR code", e);
        }
    }
}
