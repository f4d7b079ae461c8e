package io.zitipekko.transport.system;

import com.sun.jna.Function;
import com.sun.jna.Pointer;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The error texts of Windows. */
final class WindowsMessages {
    private static final int FROM_SYSTEM = 0x1000;
    private static final int IGNORE_INSERTS = 0x200;
    private static final int OF_THE_USER = 0;
    private static final int US_ENGLISH = 0x409;
    private static final int MAX_LENGTH = 512;

    private WindowsMessages() {}

    /** The English text for each text that this process gets in another language. */
    static Map<String, String> read() {
        Function format = Function.getFunction("kernel32", "FormatMessageW", Function.ALT_CONVENTION);
        Map<String, String> translations = new HashMap<>();
        // These are the errors of files, of networks and permissions, of sockets, and of lookups.
        Stream.of(
                        IntStream.rangeClosed(1, 300),
                        IntStream.rangeClosed(1200, 1460),
                        IntStream.rangeClosed(10_004, 10_071),
                        IntStream.rangeClosed(11_001, 11_004))
                .flatMapToInt(codes -> codes)
                .forEach(code -> {
                    String local = text(format, code, OF_THE_USER);
                    String english = text(format, code, US_ENGLISH);
                    if (!local.isEmpty() && !english.isEmpty() && !local.equals(english)) {
                        translations.putIfAbsent(local, english);
                    }
                });
        return translations;
    }

    /** Empty if Windows has none in this language. The JDK drops the period at the end too. */
    private static String text(Function format, int code, int language) {
        char[] text = new char[MAX_LENGTH];
        int length = format.invokeInt(
                new Object[] {FROM_SYSTEM | IGNORE_INSERTS, Pointer.NULL, code, language, text, MAX_LENGTH, Pointer.NULL
                });
        return new String(text, 0, length).strip().replaceFirst("\\.$", "");
    }
}
