package io.zitipekko.command;

import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.transport.pkcs11.Pkcs11Url;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.text.SavedText;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** {@code --key}: where a new key is kept, if not in a file. */
public final class KeyOption {
    private static final int MAX_BYTES = 1 << 20;

    @Option(
            names = "--key",
            paramLabel = "URL",
            description =
                    "Keep the key in a PKCS #11 token, which generates it unless the id exists: a pkcs11:// URL, or"
                            + " a file that holds one. Other users can see arguments, so pass a PIN in a file.")
    String value = "";

    private @Nullable Pkcs11Url read;

    /** Empty without the option. Reads the file only once, because it may be a pipe. */
    public Optional<Pkcs11Url> url() {
        if (read == null && !value.isEmpty()) {
            read = urlIn(value)
                    .orElseThrow(() -> new CommandFailure("--key: the file " + value + " holds no pkcs11:// URL"));
        }
        return Optional.ofNullable(read);
    }

    /** The URL itself, or that in this file. Empty if the file holds something else. */
    public static Optional<Pkcs11Url> urlIn(String value) {
        try {
            String text = Pkcs11Url.is(value) ? value : SavedText.read(Path.of(value), MAX_BYTES);
            return Optional.of(text).filter(Pkcs11Url::is).map(Pkcs11Url::parse);
        } catch (IOException | InvalidPathException e) {
            throw new CommandFailure("--key is neither a pkcs11:// URL nor a readable file: " + Explanation.of(e), e);
        }
    }
}
