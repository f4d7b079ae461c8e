package io.zitipekko.actors.tunneler.dns;

import io.zitipekko.transport.address.AddressRange;
import io.zitipekko.transport.address.IpLiteral;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.IntStream;
import org.xbill.DNS.Name;
import org.xbill.DNS.ReverseMap;

/**
 * The network from which names get their addresses. Its first two addresses are the tunneler's own. Addresses that end
 * in 0 or 255 are skipped, because some programs take them for broadcasts. The others are numbered from 0: the slots.
 */
public record PoolRange(AddressRange network) {
    /** The default of OpenZiti's {@code --dnsSvcIpRange}. */
    public static final String DEFAULT = "100.64.0.1/10";

    private static final int OWN = 2;
    private static final int PER_BLOCK = 254;
    private static final int MIN_BITS = 3;
    private static final int MAX_BITS = 24;

    /** @throws IllegalArgumentException if the text is no network, or the network is too small */
    public static PoolRange parse(String text) {
        return AddressRange.tryParse(text)
                .filter(range -> range.prefixLength() >= 8 && range.prefixLength() <= range.addressBits() - MIN_BITS)
                .map(PoolRange::new)
                .orElseThrow(() ->
                        new IllegalArgumentException("invalid address pool '" + text + "' (expected: a network such as "
                                + DEFAULT + ", with a prefix from 8 to 29, or to 125 for IPv6)"));
    }

    public boolean isIpv4() {
        return network.addressBits() == 32;
    }

    public boolean contains(InetAddress address) {
        return network.contains(address);
    }

    /** The first address, which no name gets. */
    public InetAddress own() {
        return at(1);
    }

    /** Our name server also answers there. */
    public InetSocketAddress nameServer() {
        return new InetSocketAddress(own(), 53);
    }

    /** The zones under {@code in-addr.arpa} that make up an IPv4 range. None if it is smaller than one zone. */
    public List<String> reverseZones() {
        return !isIpv4() || network.prefixLength() > 24 ? List.of() : reverseZones(network);
    }

    /** The fewest zones under {@code .arpa} that have all addresses of a network, and fewer than 256 others. */
    public static List<String> reverseZones(AddressRange network) {
        int labelBits = network.addressBits() == 32 ? 8 : 4;
        int prefix = Math.min(network.prefixLength(), network.addressBits() - 8);
        int labels = (prefix + labelBits - 1) / labelBits;
        Name first = new Name(ReverseMap.fromAddress(network.address()), network.addressBits() / labelBits - labels);
        int radix = labelBits == 8 ? 10 : 16;
        int lowest = Integer.parseInt(first.getLabelString(0), radix);
        String parent = new Name(first, 1).toString(true);
        return IntStream.range(0, 1 << (labels * labelBits - prefix))
                .mapToObj(i -> Integer.toString(lowest + i, radix) + "." + parent)
                .toList();
    }

    int slots() {
        int bits = Math.min(MAX_BITS, network.addressBits() - network.prefixLength());
        return (bits < 8 ? (1 << bits) - 2 : PER_BLOCK << (bits - 8)) - OWN;
    }

    InetAddress address(int slot) {
        int index = slot + OWN;
        return at(index / PER_BLOCK * 256 + index % PER_BLOCK + 1);
    }

    /** Negative if the address is no slot. */
    int slot(InetAddress address) {
        int offset = (low(address.getAddress()) - low(network.address().getAddress())) & ((1 << MAX_BITS) - 1);
        int slot = offset / 256 * PER_BLOCK + offset % 256 - 1 - OWN;
        return slot >= 0 && slot < slots() && address(slot).equals(address) ? slot : -1;
    }

    private InetAddress at(int offset) {
        byte[] bytes = network.address().getAddress();
        ByteBuffer.wrap(bytes).putInt(bytes.length - 4, low(bytes) + offset);
        return IpLiteral.of(bytes);
    }

    private static int low(byte[] bytes) {
        return ByteBuffer.wrap(bytes).getInt(bytes.length - 4);
    }

    @Override
    public String toString() {
        return network.toString();
    }
}
