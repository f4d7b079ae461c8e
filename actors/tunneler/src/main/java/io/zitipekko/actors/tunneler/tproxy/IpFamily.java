package io.zitipekko.actors.tunneler.tproxy;

import io.zitipekko.transport.address.AddressRange;
import io.zitipekko.transport.address.HostPort;
import io.zitipekko.transport.linux.LibC;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.List;

/** An IP version, with the names that Linux and its tools have for it. */
public enum IpFamily {
    V4(LibC.AF_INET, "ip", "ipv4", "-4", "127.0.0.1", "127.0.0.154"),
    V6(LibC.AF_INET6, "ip6", "ipv6", "-6", "::1", "::1");

    final int domain;
    final String nft;
    final String protocol;
    final String ipOption;
    final String loopback;
    /** The source of intercepted clients. That of IPv4 is not the usual one, which Docker and Kubernetes translate. */
    final String client;

    IpFamily(int domain, String nft, String protocol, String ipOption, String loopback, String client) {
        this.domain = domain;
        this.nft = nft;
        this.protocol = protocol;
        this.ipOption = ipOption;
        this.loopback = loopback;
        this.client = client;
    }

    static IpFamily of(InetAddress address) {
        return address instanceof Inet4Address ? V4 : V6;
    }

    static IpFamily of(AddressRange range) {
        return of(range.address());
    }

    /** The ranges of this family that are not part of another one, in order. */
    List<AddressRange> outermost(Collection<AddressRange> ranges) {
        return AddressRange.outermost(
                ranges.stream().filter(range -> of(range) == this).toList());
    }

    /** All addresses, as two networks. */
    List<String> halves() {
        return this == V4 ? List.of("0.0.0.0/1", "128.0.0.0/1") : List.of("::/1", "8000::/1");
    }

    InetAddress loopbackAddress() {
        return new InetSocketAddress(loopback, 0).getAddress();
    }

    /** The nftables statement that hands a packet to the listener at this port of the loopback address. */
    public String tproxy(int port) {
        return "tproxy " + nft + " to " + new HostPort(loopback, port) + " accept";
    }
}
