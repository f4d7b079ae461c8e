package io.zitipekko.sdk.socket;

import io.zitipekko.sdk.Internal;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;

/**
 * Addresses for names that exist only in the overlay network. Java's libraries want an IP address for each name, but the
 * sockets of this package use only the name. The addresses are from 100.64.0.0/10, which no host on the internet has.
 */
@Internal
public final class OverlayAddress {
    private OverlayAddress() {}

    /** The same address, with an IP address if it has only a name. */
    static InetSocketAddress resolved(InetSocketAddress address) {
        return address.isUnresolved() ? new InetSocketAddress(of(address.getHostString()), address.getPort()) : address;
    }

    /** The address of a name, always the same. Asks no name server. */
    public static InetAddress of(String host) {
        int hash = host.hashCode();
        byte[] bytes = {100, (byte) (64 | hash >>> 16 & 63), (byte) (hash >>> 8), (byte) hash};
        try {
            // The JDK removes one pair of brackets, and '[alice]' is another identity than 'alice'.
            boolean inBrackets = host.startsWith("[") && host.endsWith("]");
            return InetAddress.getByAddress(inBrackets ? "[" + host + "]" : host, bytes);
        } catch (UnknownHostException e) {
            throw new IllegalStateException("an address of four bytes is valid", e);
        }
    }
}
