package io.zitipekko.transport.text;

import java.text.Normalizer;

/** Keyboards send an accented letter as one character, or as the letter and its accent. People cannot tell the two apart. Pure. */
public final class TypedText {
    private TypedText() {}

    /** The same for both spellings. */
    public static String normalized(String text) {
        return Normalizer.normalize(text, Normalizer.Form.NFC);
    }
}
