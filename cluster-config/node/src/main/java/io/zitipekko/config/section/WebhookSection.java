package io.zitipekko.config.section;

import io.zitipekko.actors.controller.event.output.EventOutputSettings;
import io.zitipekko.actors.controller.event.output.WebhookFormat;
import io.zitipekko.actors.controller.event.output.WebhookSecret;
import io.zitipekko.actors.controller.outbound.AddressGuard;
import io.zitipekko.config.ConfigException;
import io.zitipekko.transport.text.SavedText;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import okhttp3.HttpUrl;

/** Reads an event handler of the type {@code webhook}. No message quotes its URL or secrets. */
final class WebhookSection {
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(15);
    private static final Duration MAX_TIMEOUT = Duration.ofMinutes(1);
    private static final int MAX_FILE_BYTES = 16 * 1024;

    private WebhookSection() {}

    static EventOutputSettings.Target read(Section handler) {
        WebhookFormat format = handler.parsed(
                        "format", "json, slack or teams", text -> WebhookFormat.valueOf(text.toUpperCase(Locale.ROOT)))
                .orElseThrow(() -> handler.missing("format"));
        Duration timeout = handler.duration("timeout").orElse(DEFAULT_TIMEOUT);
        if (timeout.toSeconds() < 1 || timeout.compareTo(MAX_TIMEOUT) > 0) {
            throw handler.wrong("timeout", handler.text("timeout").orElse(""), "1s to 1m");
        }
        AddressGuard guard = AddressGuard.publicAnd(
                handler.at("").replaceFirst("\\.$", ""), KeyFetchSection.addresses(handler, "allowedIPs"));
        handler.tolerate("secret", "secretFile");
        try {
            HttpUrl url = url(handler, guard);
            return new EventOutputSettings.Receiver(url, format, secrets(handler, format), guard, timeout);
        } catch (Absent absent) {
            return new EventOutputSettings.Unusable(String.valueOf(absent.getMessage()));
        }
    }

    private static HttpUrl url(Section handler, AddressGuard guard) throws Absent {
        List<String> words = words(handler, "url");
        HttpUrl url = words.size() == 1 ? HttpUrl.parse(words.getFirst()) : null;
        if (url == null || !url.username().isEmpty() || !url.password().isEmpty()) {
            throw handler.error(
                    "url",
                    " is missing or invalid (expected: one https or http URL without a user name, here or in urlFile)");
        }
        try {
            guard.check(url);
        } catch (AddressGuard.RefusedAddressException e) {
            throw handler.error("url", ": " + e.getMessage(), e);
        }
        return url;
    }

    private static List<WebhookSecret> secrets(Section handler, WebhookFormat format) throws Absent {
        List<String> words = words(handler, "secret");
        List<WebhookSecret> secrets = words.stream()
                .flatMap(word -> WebhookSecret.parse(word).stream())
                .toList();
        // Slack and Teams check no signature.
        if (secrets.size() != words.size()
                || secrets.size() > 2
                || (secrets.isEmpty() && format == WebhookFormat.JSON)) {
            throw handler.error(
                    "secret",
                    " is missing or invalid (expected: one or two secrets, here or in secretFile, each "
                            + WebhookSecret.EXPECTED + ")");
        }
        return secrets;
    }

    /** The words of a key's value, or of the file that KEYFile names. Empty if there is neither key. */
    private static List<String> words(Section handler, String key) throws Absent {
        String fileKey = key + "File";
        List<String> texts = inline(handler, key);
        String file = handler.text(fileKey).orElse(null);
        if (file == null && !handler.keys().contains(key)) {
            return List.of();
        }
        if (file != null) {
            if (!texts.isEmpty()) {
                throw handler.error(key, " and " + fileKey + " are both set: remove one");
            }
            try {
                texts = List.of(SavedText.read(Path.of(file), MAX_FILE_BYTES));
            } catch (IOException | InvalidPathException _) {
                // The exception quotes the path, which may be the secret under the wrong key.
                throw new Absent(
                        handler.at(fileKey) + " cannot be read: check its path, its permissions and its encoding");
            }
        }
        List<String> words = texts.stream()
                .flatMap(text -> Stream.of(text.split("\\s+", -1)))
                .filter(word -> !word.isEmpty())
                .toList();
        if (words.isEmpty()) {
            throw new Absent(
                    file == null
                            ? handler.at(key) + " is empty: is its variable set?"
                            : handler.at(fileKey) + " names an empty file");
        }
        return words;
    }

    private static List<String> inline(Section handler, String key) {
        try {
            return handler.texts(key);
        } catch (ConfigException quotesTheValue) {
            throw handler.error(key, " is a section (expected: a string)");
        }
    }

    /** This process lacks a variable or a file. Other commands, such as a backup, must still be able to read the config file. */
    private static final class Absent extends Exception {
        private static final long serialVersionUID = 1L;

        Absent(String message) {
            super(message);
        }
    }
}
