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
import java.util.Map;
import java.util.zip.CRC32;
import java.util.zip.DeflaterOutputStream;

/**
 * Draws a text as a QR code. Writes the PNG file itself: the JDK's own writer belongs to its desktop module, which
 * would be a tenth of each package.
 */
public final class QrCode {
    private static final int FEWEST_PIXELS = 256;
    private static final int PIXELS_OF_A_DOT = 4;

    private static final byte[] SIGNATURE = {(byte) 0x89, 'P', 'N', 'G', '\r', '\n', 0x1A, '\n'};
    /** One bit a pixel, shades of gray, and the only compression, filters and order of lines that are usual. */
    private static final byte[] BLACK_AND_WHITE = {1, 0, 0, 0, 0};

    private QrCode() {}

    public static byte[] png(String text) {
        int smallest = dots(text, 0).getWidth();
        BitMatrix dots = dots(text, Math.max(FEWEST_PIXELS, smallest * PIXELS_OF_A_DOT));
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

    private static BitMatrix dots(String text, int size) {
        try {
            return new QRCodeWriter()
                    .encode(
                            text,
                            BarcodeFormat.QR_CODE,
                            size,
                            size,
                            Map.of(
                                    EncodeHintType.ERROR_CORRECTION,
                                    ErrorCorrectionLevel.M,
                                    EncodeHintType.CHARACTER_SET,
                                    "UTF-8"));
        } catch (WriterException e) {
            throw new IllegalArgumentException(
                    "a string of " + text.length() + " characters does not fit in a QR code", e);
        }
    }
}
