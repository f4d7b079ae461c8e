package io.zitipekko.actors.tunneler.dns;

import io.zitipekko.transport.address.AddressPattern;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The network from which names get their addresses. Its first two addresses are the tunneler's own. Addresses that end
 * in 0 or 255 are skipped, because some programs take them for broadcasts. The others are numbered from 0: the slots.
 *
 * @param network its lowest address
 */
public record PoolRange(InetAddress network, int prefix) {
    /** The default of OpenZiti's {@code --dnsSvcIpRange}. */
    public static final String DEFAULT = "100.64.0.1/10";

    private static final int OWN = 2;
    private static final int PER_BLOCK = 254;
    private static final int MIN_BITS = 3;
    private static final int MAX_BITS = 24;

    /** @throws IllegalArgumentException if the text is no network, or the network is too small */
    public static PoolRange parse(String text) {
        String[] parts = text.strip().split("/", -1);
        byte[] bytes = parts.length == 2 && parts[1].matches("[0-9]{1,3}") ? AddressPattern.literal(parts[0]) : null;
        int prefix = bytes == null ? 0 : Integer.parseInt(parts[1]);
        if (bytes == null || prefix < 8 || prefix > 8 * bytes.length - MIN_BITS) {
            throw new IllegalArgumentException("invalid address pool '" + text + "' (expected: a network such as "
                    + DEFAULT + ", with a prefix from 8 to 29, or to 125 for IPv6)");
        }
        return new PoolRange(address(masked(bytes, prefix)), prefix);
    }

    public boolean isIpv4() {
        return network.getAddress().length == 4;
    }

    public boolean contains(InetAddress address) {
        return address(masked(address.getAddress(), prefix)).equals(network);
    }

    /** The first address, which no name gets. */
    public InetAddress own() {
        return at(1);
    }

    /** The zones under {@code in-addr.arpa} that make up an IPv4 range. None if it is smaller than one zone. */
    public List<String> reverseZones() {
        if (!isIpv4() || prefix > 24) {
            return List.of();
        }
        byte[] bytes = network.getAddress();
        int last = (prefix - 1) / 8;
        StringBuilder parent = new StringBuilder();
        for (int i = last - 1; i >= 0; i--) {
            parent.append('.').append(bytes[i] & 0xff);
        }
        return IntStream.range(0, 1 << (8 * (last + 1) - prefix))
                .mapToObj(i -> ((bytes[last] & 0xff) + i) + parent.toString() + ".in-addr.arpa")
                .toList();
    }

    int slots() {
        int bits = Math.min(MAX_BITS, 8 * network.getAddress().length - prefix);
        return (bits < 8 ? (1 << bits) - 2 : PER_BLOCK << (bits - 8)) - OWN;
    }

    InetAddress address(int slot) {
        int index = slot + OWN;
        return at(index / PER_BLOCK * 256 + index % PER_BLOCK + 1);
    }

    /** Negative if the address is no slot. */
    int slot(InetAddress address) {
        int offset = (low(address.getAddress()) - low(network.getAddress())) & ((1 << MAX_BITS) - 1);
        int slot = offset / 256 * PER_BLOCK + offset % 256 - 1 - OWN;
        return slot >= 0 && slot < slots() && address(slot).equals(address) ? slot : -1;
    }

    private InetAddress at(int offset) {
        byte[] bytes = network.getAddress();
        ByteBuffer.wrap(bytes).putInt(bytes.length - 4, low(bytes) + offset);
        return address(bytes);
    }

    private static int low(byte[] bytes) {
        return ByteBuffer.wrap(bytes).getInt(bytes.length - 4);
    }

    private static byte[] masked(byte[] bytes, int prefix) {
        for (int bit = prefix; bit < 8 * bytes.length; bit++) {
            bytes[bit / 8] &= (byte) ~(0x80 >> (bit % 8));
        }
        return bytes;
    }

    private static InetAddress address(byte[] bytes) {
        try {
            return InetAddress.getByAddress(bytes);
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException(e);
        }
    }

    @Override
    public String toString() {
        return network.getHostAddress() + "/" + prefix;
    }
}
