package io.zitipekko.actors.tunneler.sandbox;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * What the caller gave this program, before the launcher and the JVM changed it. {@code packaging/caller.sh} has noted it.
 * Without the launcher, the JVM's own state has to do.
 *
 * <p>Arguments and variables need not be text. In this package, a <i>raw</i> string has one char for each of their bytes.
 *
 * @param blocked the signal mask, with signal 1 as the lowest bit
 * @param openFiles the soft limit; negative if it is unknown
 */
record Caller(long blocked, long ignored, long openFiles, List<Integer> descriptors) {
    private static final String NOTED = "ZITI_PEKKO_CALLER";
    private static final Charset OF_THE_JVM = Charset.forName(System.getProperty("sun.jnu.encoding", "UTF-8"));

    static Caller ofThisProcess() throws IOException {
        String noted = System.getenv(NOTED);
        return noted == null
                ? new Caller(0, OwnProcess.mask("SigIgn"), -1, List.of(0, 1, 2))
                : parse(noted.split("\\s+", 2)[1]);
    }

    static Caller parse(String text) {
        String[] words = text.split("\\s+", -1);
        return new Caller(
                Long.parseUnsignedLong(words[0], 16),
                Long.parseUnsignedLong(words[1], 16),
                Long.parseLong(words[2]),
                Stream.of(words).skip(3).map(Integer::valueOf).toList());
    }

    /** The inverse of {@link #parse}. */
    String text() {
        StringBuilder text = new StringBuilder(String.format(Locale.ROOT, "%x %x ", blocked, ignored) + openFiles);
        descriptors.forEach(descriptor -> text.append(' ').append(descriptor));
        return text.toString();
    }

    /** Raw, as {@code NAME=VALUE}. */
    static List<String> environment() throws IOException {
        String noted = System.getenv(NOTED);
        if (noted == null) {
            return rawStrings("environ");
        }
        StringBuilder encoded = new StringBuilder();
        for (int i = 0; i < Integer.parseInt(noted.split(" ", 2)[0]); i++) {
            encoded.append(System.getenv(NOTED + "_" + i));
        }
        return split(Base64.getDecoder().decode(encoded.toString()));
    }

    /** The raw form of this process's last arguments. The JVM has replaced the bytes that it could not decode. */
    static List<String> rawArguments(List<String> decoded) throws IOException {
        List<String> all = rawStrings("cmdline");
        List<String> arguments = new ArrayList<>();
        for (int i = 0, at = all.size() - decoded.size(); i < decoded.size(); i++, at++) {
            boolean same = at >= 0 && new String(all.get(at).getBytes(ISO_8859_1), OF_THE_JVM).equals(decoded.get(i));
            arguments.add(same ? all.get(at) : raw(decoded.get(i)));
        }
        return arguments;
    }

    static String raw(String text) {
        return new String(text.getBytes(OF_THE_JVM), ISO_8859_1);
    }

    /** @param file {@code environ} or {@code cmdline} */
    static List<String> rawStrings(String file) throws IOException {
        return split(Files.readAllBytes(Path.of("/proc/self", file)));
    }

    private static List<String> split(byte[] terminated) {
        List<String> strings = List.of(new String(terminated, ISO_8859_1).split("\0", -1));
        return strings.subList(0, strings.size() - 1);
    }
}
