package io.zitipekko.transport.text;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;

/**
 * Reads text files as editors and shells save them: UTF-8 with or without a byte-order mark, and UTF-16 from Notepad
 * and PowerShell. Code pages cannot be told apart, so a file in a code page is refused with a message that names the
 * line.
 */
public final class SavedText {
    private static final char MARK = '\uFEFF';

    private SavedText() {}

    /**
     * The text of a file, without its byte-order mark. Blocks.
     *
     * @param longest most bytes that the file may have
     * @throws IOException when the file is unreadable, longer, or in an unknown encoding
     */
    public static String read(Path file, int longest) throws IOException {
        return decode(bytes(file, longest));
    }

    /**
     * Like {@link #read}, for formats such as PEM in which only ASCII characters matter. Other bytes of a code page do
     * no harm there.
     */
    public static String readAscii(Path file, int longest) throws IOException {
        byte[] bytes = bytes(file, longest);
        return withoutMark(new String(bytes, charset(bytes)));
    }

    private static byte[] bytes(Path file, int longest) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(longest + 1);
            if (bytes.length > longest) {
                throw new IOException("it is larger than " + longest + " bytes: is it the right file?");
            }
            return bytes;
        }
    }

    /** @throws IOException when the encoding is unknown */
    public static String decode(byte[] bytes) throws IOException {
        Charset charset = charset(bytes);
        CharsetDecoder decoder = charset.newDecoder()
                .onMalformedInput(CodingErrorAction.REPORT)
                .onUnmappableCharacter(CodingErrorAction.REPORT);
        ByteBuffer in = ByteBuffer.wrap(bytes);
        CharBuffer out = CharBuffer.allocate(bytes.length + 1);
        CoderResult result = decoder.decode(in, out, true);
        out.flip();
        if (result.isError()) {
            long line = 1 + out.chars().filter(c -> c == '\n').count();
            throw new IOException(String.format(
                    Locale.ROOT,
                    "line %d has the byte 0x%02x, which is not %s text: save the file as UTF-8",
                    line,
                    bytes[in.position()],
                    charset.name()));
        }
        return withoutMark(out.toString());
    }

    private static String withoutMark(String text) {
        return !text.isEmpty() && text.charAt(0) == MARK ? text.substring(1) : text;
    }

    /** Recognizes UTF-16 by its byte-order mark, or by the zero byte in each ASCII character. */
    private static Charset charset(byte[] bytes) {
        if (bytes.length >= 2) {
            int first = bytes[0] & 0xff;
            int second = bytes[1] & 0xff;
            if (first == 0xff && second == 0xfe || first != 0 && second == 0) {
                return StandardCharsets.UTF_16LE;
            }
            if (first == 0xfe && second == 0xff || first == 0 && second != 0) {
                return StandardCharsets.UTF_16BE;
            }
        }
        return StandardCharsets.UTF_8;
    }
}
