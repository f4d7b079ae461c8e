package io.zitipekko.command;

import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.transport.identity.pem.WholeFile;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.text.PastedToken;
import io.zitipekko.transport.text.SavedText;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;

/** Files with tokens and other secrets that commands read and write. */
public final class TokenFile {
    private static final int MAX_BYTES = 256 << 10;

    private TokenFile() {}

    /**
     * Where a command prints lines for people if it writes a secret or another text to {@code file}. A device may be a pipe of standard
     * output, which gets nothing but this text.
     */
    public static PrintStream linesBeside(Path file) {
        return WholeFile.isDevice(file) ? Invocation.err() : Invocation.out();
    }

    /**
     * Reads a token. Ignores line breaks, quotes and other additions of mail programs and editors.
     *
     * @throws CommandFailure when the file is unreadable or empty
     */
    public static String read(Path file) {
        try {
            String token = PastedToken.clean(SavedText.readAscii(file, MAX_BYTES));
            if (token.isEmpty()) {
                throw new CommandFailure("token file " + file + " is empty: ask for a new token");
            }
            return token;
        } catch (IOException e) {
            throw new CommandFailure("token file " + file + " cannot be read: " + Explanation.of(e), e);
        }
    }
}
