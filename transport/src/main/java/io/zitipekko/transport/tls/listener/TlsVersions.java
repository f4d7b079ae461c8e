package io.zitipekko.transport.tls.listener;

/** The versions of TLS that a listener accepts. */
public enum TlsVersions {
    BOTH,
    ONLY_1_3,
    ONLY_1_2;

    /** As the JDK names them. */
    public String[] protocols() {
        return switch (this) {
            case BOTH -> new String[] {"TLSv1.3", "TLSv1.2"};
            case ONLY_1_3 -> new String[] {"TLSv1.3"};
            case ONLY_1_2 -> new String[] {"TLSv1.2"};
        };
    }
}
