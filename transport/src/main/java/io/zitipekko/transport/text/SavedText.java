package io.zitipekko.transport.text;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import okhttp3.ResponseBody;
import okio.ByteString;

/**
 * Reads text files as editors and shells save them: UTF-8, or what a byte order mark says, such as UTF-16 from Notepad and
 * PowerShell. A file in another encoding is refused with a message that names the line.
 */
public final class SavedText {
    /** A decoder puts this in place of bytes that are not text. */
    private static final String REPLACEMENT = "\uFFFD";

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
        return text(bytes(file, longest));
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
        String text = text(bytes);
        // A file may have the replacement character itself, for example in a name that we have exported.
        boolean hasOwn = ByteString.of(bytes).indexOf(ByteString.encodeUtf8(REPLACEMENT)) >= 0;
        int wrong = hasOwn ? -1 : text.indexOf(REPLACEMENT);

        if (wrong >= 0) {
            long line = text.substring(0, wrong + 1).lines().count();
            throw new IOException("line " + line + " is not UTF-8 text: save the file as UTF-8");
        }
        return text;
    }

    private static String text(byte[] bytes) throws IOException {
        if (bytes.length >= 2 && (bytes[0] == 0) != (bytes[1] == 0)) {
            throw new IOException("it is UTF-16 without a byte order mark: save the file as UTF-8");
        }
        return ResponseBody.create(bytes, null).string();
    }
}
