package io.zitipekko.transport.tls.stage;

import java.util.Arrays;

/**
 * The version and the key exchange group that a TLS handshake agreed on. Both are closed lists, so that a peer's report
 * adds no label to a metric and no text to a page.
 */
public record NegotiatedTls(Version version, Group group) {
    /** For a connection whose handshake nobody has watched. */
    public static final NegotiatedTls UNKNOWN = new NegotiatedTls(Version.UNKNOWN, Group.UNKNOWN);

    public enum Version {
        TLS_1_2(0x0303, "1.2"),
        TLS_1_3(0x0304, "1.3"),
        UNKNOWN(-1, "unknown");

        private final int code;
        private final String text;

        Version(int code, String text) {
            this.code = code;
            this.text = text;
        }

        static Version of(int code) {
            return Arrays.stream(values())
                    .filter(version -> version.code == code)
                    .findAny()
                    .orElse(UNKNOWN);
        }

        @Override
        public String toString() {
            return text;
        }
    }

    /** Codes are those of IANA's registry of supported groups. */
    public enum Group {
        P_256(0x0017, "P-256"),
        P_384(0x0018, "P-384"),
        P_521(0x0019, "P-521"),
        X25519(0x001d, "X25519"),
        X448(0x001e, "X448"),
        FFDHE_2048(0x0100, "ffdhe2048"),
        FFDHE_3072(0x0101, "ffdhe3072"),
        FFDHE_4096(0x0102, "ffdhe4096"),
        FFDHE_6144(0x0103, "ffdhe6144"),
        FFDHE_8192(0x0104, "ffdhe8192"),
        P_256_MLKEM768(0x11eb, "SecP256r1MLKEM768"),
        X25519_MLKEM768(0x11ec, "X25519MLKEM768"),
        P_384_MLKEM1024(0x11ed, "SecP384r1MLKEM1024"),
        /** Also that of a resumed TLS 1.2 session, which exchanges no keys. */
        UNKNOWN(-1, "unknown");

        private final int code;
        private final String text;

        Group(int code, String text) {
            this.code = code;
            this.text = text;
        }

        static Group of(int code) {
            return Arrays.stream(values())
                    .filter(group -> group.code == code)
                    .findAny()
                    .orElse(UNKNOWN);
        }

        public boolean isPostQuantum() {
            return this == P_256_MLKEM768 || this == X25519_MLKEM768 || this == P_384_MLKEM1024;
        }

        @Override
        public String toString() {
            return text;
        }
    }

    /** Reads what {@link #toString} wrote, perhaps in a later release. A part that it does not know is unknown. */
    public static NegotiatedTls parse(String text) {
        String[] words = text.split(" ", 3);
        if (words.length < 2 || !words[0].equals("TLS")) {
            return UNKNOWN;
        }
        return new NegotiatedTls(
                named(Version.values(), words[1], Version.UNKNOWN),
                named(Group.values(), words.length < 3 ? "" : words[2], Group.UNKNOWN));
    }

    private static <E extends Enum<E>> E named(E[] all, String text, E unknown) {
        return Arrays.stream(all)
                .filter(one -> one.toString().equals(text))
                .findAny()
                .orElse(unknown);
    }

    /** As in {@code TLS 1.3 X25519MLKEM768}, {@code TLS 1.2 (group unknown)} or {@code unknown}. */
    @Override
    public String toString() {
        return equals(UNKNOWN)
                ? "unknown"
                : "TLS " + version + " " + (group == Group.UNKNOWN ? "(group unknown)" : group);
    }
}
