package io.zitipekko.transport.tls;

import java.util.Set;

/** The ports at which a client begins with a TLS handshake, by convention. */
public final class TlsPorts {
    /** LDAP, SMTP, DNS, FTP, IMAP, POP3, Docker, AMQP, WinRM and MQTT over TLS. */
    private static final Set<Integer> OTHERS = Set.of(636, 465, 853, 990, 993, 995, 2376, 5671, 5986, 8883);

    private TlsPorts() {}

    /** 443, and its usual variants such as 6443 and 8443. */
    public static boolean isHttps(int port) {
        return port % 1000 == 443 && port < 20_000;
    }

    public static boolean contains(int port) {
        return isHttps(port) || OTHERS.contains(port);
    }
}
