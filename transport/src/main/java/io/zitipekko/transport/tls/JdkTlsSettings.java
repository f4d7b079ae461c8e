package io.zitipekko.transport.tls;

/**
 * What a listener needs of the JDK's TLS engine, and can only get through system properties. They count for the whole JVM, and
 * the JDK reads them at its first use of TLS. So only a program's {@code main} applies them.
 */
public final class JdkTlsSettings {
    /** As in BoringSSL, where Conscrypt cannot change it. */
    private static final int MAX_CHAIN_BYTES = 100 << 10;

    private JdkTlsSettings() {}

    /** Keeps each value that the user has set. */
    public static void apply() {
        // Our listeners read the client's wish for a host themselves. The JDK would refuse the whole connection if the
        // name has an underscore, as names of containers often have.
        System.getProperties().putIfAbsent("jdk.tls.server.disableExtensions", "server_name");
        // The JDK counts the copies in a chain too. CertificatePath bounds the different certificates.
        System.getProperties().putIfAbsent("jdk.tls.maxCertificateChainLength", String.valueOf(Integer.MAX_VALUE));
        System.getProperties().putIfAbsent("jdk.tls.maxHandshakeMessageSize", String.valueOf(MAX_CHAIN_BYTES));
        // A ticket of TLS 1.2 would hold the whole chain, in at most 64 KiB. No listener resumes a session anyway.
        System.getProperties().putIfAbsent("jdk.tls.server.enableSessionTicketExtension", "false");
    }
}
