package io.zitipekko.transport.refusal;

import io.zitipekko.transport.text.ShellWord;
import java.util.regex.Pattern;

/** A name that the network has chosen, in a sentence or a table of a device. It cannot pass for the words around it. */
public final class NetworkName {
    private static final Pattern WORDS = Pattern.compile("(?!.*\\. )[\\p{L}\\p{M}\\p{N}@_+'. -]*");

    private NetworkName() {}

    /** One word, quoted unless it is plain, and up to any command. */
    public static String of(String name) {
        String word = ShellWord.of(ShellCommands.cut(name));
        // The sentence would go on as the arguments of a name such as sudo.
        return ShellCommands.areIn(word + " -") ? "'" + word + "'" : word;
    }

    /** The same, but the words of a name such as {@code Dave Smith on laptop} need no quotes. */
    public static String ofIdentity(String name) {
        return WORDS.matcher(name).matches() && !ShellCommands.areIn(name + " -") ? name : of(name);
    }
}
