package io.zitipekko.actors.controller.oidc.login;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Writes texts of authorization requests in few bytes. The first byte says how:
 *
 * <pre>
 * 0x00 to 0x10   first byte of the length in two bytes, then the text in UTF-8
 * 0x40 + n       the known text number n
 * 0x80 + n       n characters of the base64url alphabet, each in six bits
 * </pre>
 */
final class ShortTexts {
    private static final int KNOWN = 0x40;
    private static final int SIX_BITS = 0x80;
    private static final int MAX_OF_SIX_BITS = 0x7f;

    /** The texts that SDKs send most. */
    private static final List<String> TEXTS = List.of("", "openziti", "native", "openid", "offline_access");

    /** States, nonces and code challenges consist of these characters. */
    private static final Pattern BASE64 = Pattern.compile("[A-Za-z0-9_-]{4," + MAX_OF_SIX_BITS + "}");

    private ShortTexts() {}

    static void write(DataOutputStream out, String text) throws IOException {
        int known = TEXTS.indexOf(text);
        if (known >= 0) {
            out.writeByte(KNOWN + known);
        } else if (BASE64.matcher(text).matches()) {
            out.writeByte(SIX_BITS + text.length());
            out.write(
                    Arrays.copyOf(Base64.getUrlDecoder().decode(text + filling(text.length())), bytes(text.length())));
        } else {
            out.writeUTF(text);
        }
    }

    static String read(DataInputStream in) throws IOException {
        in.mark(1);
        int first = in.readUnsignedByte();
        if (first >= SIX_BITS) {
            int length = first - SIX_BITS;
            byte[] groups = Arrays.copyOf(in.readNBytes(bytes(length)), (length + 3) / 4 * 3);
            return Base64.getUrlEncoder().encodeToString(groups).substring(0, length);
        }
        if (first >= KNOWN) {
            return TEXTS.get(first - KNOWN);
        }
        in.reset();
        return in.readUTF();
    }

    private static int bytes(int characters) {
        return (characters * 6 + 7) / 8;
    }

    /** The characters that complete the last group of four. Their bits are 0. */
    private static String filling(int characters) {
        return "A".repeat((4 - characters % 4) % 4);
    }
}
