package io.zitipekko.transport.system;

import com.sun.jna.Function;
import com.sun.jna.Memory;
import com.sun.jna.NativeLibrary;
import com.sun.jna.Platform;
import com.sun.jna.Pointer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** The error texts of Linux's C library. */
final class LibcMessages {
    private static final int LAST_ERRNO = 133;
    /** The errors of {@code getaddrinfo} are negative. */
    private static final int LAST_LOOKUP_ERROR = -11;
    /** The errors of {@code dlopen} have no numbers. */
    private static final List<String> OF_THE_LOADER = List.of(
            "cannot open shared object file",
            "failed to map segment from shared object",
            "invalid ELF header",
            "file too short");

    private LibcMessages() {}

    /** The C library ignores {@code LANGUAGE} only in the locale {@code C}. */
    static boolean mayBeTranslated(Map<String, String> environment) {
        String locale = Stream.of("LC_ALL", "LC_MESSAGES", "LANG")
                .map(name -> environment.getOrDefault(name, ""))
                .filter(value -> !value.isEmpty())
                .findFirst()
                .orElse("C");
        if (locale.equals("C") || locale.equals("POSIX")) {
            return false;
        }
        return !environment.getOrDefault("LANGUAGE", "").matches("|en_US(:en)?")
                || !(locale.startsWith("C.") || locale.startsWith("en_US"));
    }

    /** The English text for each text that this process gets in another language. */
    static Map<String, String> read() {
        NativeLibrary libc = NativeLibrary.getInstance(Platform.C_LIBRARY_NAME);
        List<String> local = texts(libc);
        List<String> english = untranslatedTexts(libc);
        Map<String, String> translations = new HashMap<>();
        for (int i = 0; i < local.size(); i++) {
            if (!local.get(i).equals(english.get(i))) {
                translations.putIfAbsent(local.get(i), english.get(i));
            }
        }
        return translations;
    }

    /** {@code uselocale} affects only this thread. */
    private static List<String> untranslatedTexts(NativeLibrary libc) {
        // Each category that the mask does not name comes from the locale C.
        Pointer plain = Objects.requireNonNull(
                libc.getFunction("newlocale").invokePointer(new Object[] {0, "C", Pointer.NULL}));
        Function use = libc.getFunction("uselocale");
        Pointer before = use.invokePointer(new Object[] {plain});
        try {
            return texts(libc);
        } finally {
            use.invokePointer(new Object[] {before});
            libc.getFunction("freelocale").invokeVoid(new Object[] {plain});
        }
    }

    private static List<String> texts(NativeLibrary libc) {
        List<String> texts = new ArrayList<>();
        for (int errno = 1; errno <= LAST_ERRNO; errno++) {
            texts.add(text(libc, "strerror", errno));
        }
        for (int error = -1; error >= LAST_LOOKUP_ERROR; error--) {
            texts.add(text(libc, "gai_strerror", error));
        }
        for (String message : OF_THE_LOADER) {
            // For a text without a translation, dgettext returns its argument, which must outlive the call.
            try (Memory id = new Memory(message.length() + 1L)) {
                id.setString(0, message, "US-ASCII");
                texts.add(text(libc, "dgettext", "libc", id));
            }
        }
        return texts;
    }

    /** Decodes it as the JDK decodes the text for an exception. */
    private static String text(NativeLibrary libc, String function, Object... arguments) {
        return libc.getFunction(function)
                .invokePointer(arguments)
                .getString(0, System.getProperty("sun.jnu.encoding", "UTF-8"));
    }
}
