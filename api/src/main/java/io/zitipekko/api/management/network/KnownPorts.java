package io.zitipekko.api.management.network;

import static java.util.Map.entry;

import io.zitipekko.bodies.destination.Destination;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The protocols that offices usually run, under the words that their users know. */
final class KnownPorts {
    /** Their clients change from UDP to TCP when a response is large, so a history may show only one of the two. */
    private static final Set<Integer> TCP_AND_UDP = Set.of(53, 88, 464);

    private static final Map<Integer, String> TCP = Map.ofEntries(
            entry(21, "ftp"),
            entry(22, "ssh"),
            entry(23, "telnet"),
            entry(25, "smtp"),
            entry(53, "dns"),
            entry(80, "http"),
            entry(88, "kerberos"),
            entry(110, "pop3"),
            entry(111, "rpc"),
            entry(135, "windows-rpc"),
            entry(139, "netbios"),
            entry(143, "imap"),
            entry(389, "ldap"),
            entry(443, "https"),
            entry(445, "file-share"),
            entry(464, "kpasswd"),
            entry(465, "smtps"),
            entry(515, "printer-lpd"),
            entry(548, "afp"),
            entry(554, "rtsp"),
            entry(587, "smtp-submission"),
            entry(631, "printer"),
            entry(636, "ldaps"),
            entry(749, "kadmin"),
            entry(873, "rsync"),
            entry(990, "ftps"),
            entry(993, "imaps"),
            entry(995, "pop3s"),
            entry(1433, "sql-server"),
            entry(1521, "oracle"),
            entry(1883, "mqtt"),
            entry(2049, "nfs"),
            entry(2121, "ftp"),
            entry(3128, "proxy"),
            entry(3260, "iscsi"),
            entry(3268, "global-catalog"),
            entry(3269, "global-catalog-tls"),
            entry(3306, "mysql"),
            entry(3389, "remote-desktop"),
            entry(5060, "sip"),
            entry(5432, "postgres"),
            entry(5672, "amqp"),
            entry(5900, "vnc"),
            entry(5985, "winrm"),
            entry(5986, "winrm-tls"),
            entry(6379, "redis"),
            entry(6443, "kubernetes"),
            entry(8080, "http-8080"),
            entry(8443, "https-8443"),
            entry(9092, "kafka"),
            entry(9100, "printer-raw"),
            entry(9200, "elasticsearch"),
            entry(9418, "git"),
            entry(27_017, "mongodb"));

    private static final Map<Integer, String> UDP = Map.ofEntries(
            entry(53, "dns"),
            entry(69, "tftp"),
            entry(88, "kerberos"),
            entry(111, "rpc"),
            entry(123, "ntp"),
            entry(137, "netbios-names"),
            entry(161, "snmp"),
            entry(389, "ldap-udp"),
            entry(443, "quic"),
            entry(464, "kpasswd"),
            entry(514, "syslog"),
            entry(1434, "sql-browser"),
            entry(1812, "radius"),
            entry(2049, "nfs-udp"),
            entry(3389, "remote-desktop-udp"),
            entry(5060, "sip-udp"));

    private KnownPorts() {}

    /** Lower-case letters, digits and hyphens. */
    static Optional<String> name(Destination destination) {
        return Optional.ofNullable((destination.protocol().equals("udp") ? UDP : TCP).get(destination.port()));
    }

    static boolean needsTcpAndUdp(int port) {
        return TCP_AND_UDP.contains(port);
    }
}
