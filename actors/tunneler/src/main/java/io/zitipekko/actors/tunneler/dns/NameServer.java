package io.zitipekko.actors.tunneler.dns;

import io.zitipekko.transport.retry.LogOnce;
import io.zitipekko.transport.text.Explanation;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.util.ByteString;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xbill.DNS.AAAARecord;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.ExtendedFlags;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Opcode;
import org.xbill.DNS.PTRRecord;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.ReverseMap;
import org.xbill.DNS.Section;
import org.xbill.DNS.TextParseException;
import org.xbill.DNS.Type;

/** Turns the bytes of a query into those of its reply. It has no socket; see {@link NameListener}. Thread-safe. */
public final class NameServer {
    private static final Logger LOG = LoggerFactory.getLogger(NameServer.class);

    /**
     * A domain that is never forwarded. Under it, a service's name of one label is known too, because systemd-resolved
     * asks for such a name only with a search domain.
     */
    public static final String OWN_DOMAIN = "ziti-pekko.internal";
    /** Each name under this domain has the pool's {@linkplain PoolRange#own own} address, which proves who answered. */
    public static final String CHECK_DOMAIN = "check." + OWN_DOMAIN;

    static final int MAX_QUERY_BYTES = 4_096;
    static final int TTL_SECONDS = 60;
    private static final int PLAIN_UDP_BYTES = 512;
    private static final int EDNS_BYTES = 1_232;
    /** The real records of these types would lead a client past the service. */
    private static final Set<Integer> LEAD_TO_ADDRESSES =
            Set.of(Type.A, Type.AAAA, Type.ANY, Type.CNAME, Type.HTTPS, Type.SVCB);

    public enum Transport {
        UDP,
        TCP
    }

    /** The reply when forwarding fails. All but the last are values of OpenZiti's {@code --dnsUnanswerable}. */
    public enum Unanswerable {
        REFUSED,
        SERVFAIL,
        /** No reply. */
        TIMEOUT,
        /** For a sandbox, where no other name exists. */
        NXDOMAIN
    }

    private final AddressPool pool;
    private final Forwarding forwarding;
    private final OverlayQueries overlay;
    private final Unanswerable unanswerable;
    private final Supplier<SearchList> search;
    private final Optional<InetSocketAddress> replaced;
    private final LogOnce errors;
    private final LogOnce failures;

    public NameServer(AddressPool pool, Forwarding forwarding, OverlayQueries overlay, Unanswerable unanswerable) {
        this.pool = pool;
        this.forwarding = forwarding;
        this.overlay = overlay;
        this.unanswerable = unanswerable;
        this.search = () -> SearchList.NONE;
        this.replaced = Optional.empty();
        this.errors = LogOnce.every(Duration.ofMinutes(10), InstantSource.system());
        this.failures = LogOnce.every(Duration.ofMinutes(10), InstantSource.system());
    }

    private NameServer(
            NameServer base, Forwarding forwarding, Supplier<SearchList> search, Optional<InetSocketAddress> replaced) {
        this.pool = base.pool;
        this.forwarding = forwarding;
        this.overlay = base.overlay;
        this.unanswerable = base.unanswerable;
        this.search = search;
        this.replaced = replaced;
        this.errors = base.errors;
        this.failures = base.failures;
    }

    /** The same, for clients with this search list. A wildcard for one of its domains then takes no other names. */
    public NameServer searching(Supplier<SearchList> list) {
        return new NameServer(this, forwarding, list, replaced);
    }

    /** The same, for queries that were meant for another server. It still gets all that is no lookup, such as updates. */
    public NameServer inPlaceOf(InetSocketAddress server, Forwarding toServer) {
        return new NameServer(this, toServer, search, Optional.of(server));
    }

    /** The server that gets a TCP connection whose first message is this one, unless we answer it. */
    Optional<InetSocketAddress> passesOn(ByteString first) {
        return replaced.filter(server -> first.size() > MAX_QUERY_BYTES
                || DnsBytes.parse(first).filter(NameServer::isLookup).isEmpty());
    }

    int maxMessageBytes() {
        return replaced.isPresent() ? DnsBytes.MAX_MESSAGE : MAX_QUERY_BYTES;
    }

    private static boolean isLookup(Message query) {
        return query.getHeader().getOpcode() == Opcode.QUERY
                && query.getQuestion() != null
                && !Set.of(Type.AXFR, Type.IXFR, Type.TKEY)
                        .contains(query.getQuestion().getType());
    }

    /**
     * Never fails, and is already complete for the address of a service.
     *
     * @param bytes one message, without the length that TCP puts before it
     * @return empty if no reply is to be sent
     */
    public CompletionStage<Optional<ByteString>> answer(ByteString bytes, Transport transport) {
        if (bytes.size() < DnsBytes.HEADER || bytes.size() > MAX_QUERY_BYTES || DnsBytes.isReply(bytes)) {
            return CompletableFuture.completedStage(Optional.empty());
        }
        Message query = DnsBytes.parse(bytes).orElse(null);
        if (query == null || query.getSection(Section.QUESTION).size() != 1) {
            return now(reply(new Message(DnsBytes.id(bytes)), Rcode.FORMERR, List.of()));
        }
        OPTRecord edns = query.getOPT();
        int limit = transport == Transport.TCP
                ? DnsBytes.MAX_MESSAGE
                : Math.max(PLAIN_UDP_BYTES, edns == null ? 0 : Math.min(edns.getPayloadSize(), EDNS_BYTES));
        return CompletableFuture.completedStage(query)
                .thenCompose(same -> route(query, bytes))
                .exceptionally(failure -> unexpected(query, failure))
                .thenApply(found -> found.map(all -> all.size() <= limit ? all : truncated(query)));
    }

    /** A failure would end the listener, and with it all look-ups of this machine. */
    private Optional<ByteString> unexpected(Message query, Throwable failure) {
        if (errors.isDue()) {
            LOG.error("cannot answer a DNS query", failure);
        }
        return Optional.of(reply(query, Rcode.SERVFAIL, List.of()));
    }

    private CompletionStage<Optional<ByteString>> route(Message query, ByteString bytes) {
        Record question = query.getQuestion();
        int type = question.getType();
        if (!isLookup(query)) {
            return replaced.isPresent() ? forward(query, bytes) : now(reply(query, Rcode.NOTIMP, List.of()));
        }
        if (query.getOPT() != null && query.getOPT().getVersion() != 0) {
            return now(reply(query, Rcode.BADVERS, List.of()));
        }
        if (question.getDClass() != DClass.IN) {
            return forward(query, bytes);
        }
        String name = question.getName().toString(true).toLowerCase(Locale.ROOT);
        WantedNames wanted = pool.wanted();
        if (name.equals(OWN_DOMAIN) || name.endsWith("." + OWN_DOMAIN)) {
            return now(inOwnDomain(query, name, wanted));
        }
        Optional<InetAddress> reverse = reverse(name).filter(pool::contains);
        // Providers use the default pool too, so an address without a name may be theirs.
        Optional<String> owner = reverse.flatMap(pool::name);
        if (owner.isPresent()) {
            return now(reply(query, Rcode.NOERROR, type == Type.PTR ? pointer(question, owner.get()) : List.of()));
        }
        if (!wanted.covers(name)) {
            return forward(query, bytes);
        }
        if (HostNames.normalized(name).isEmpty()) {
            return now(reply(query, Rcode.NXDOMAIN, List.of()));
        }
        List<String> origins =
                wanted.plain().contains(name) ? List.of() : search.get().origins(name);
        if (origins.stream().anyMatch(wanted.exempt()::contains)) {
            return forward(query, bytes);
        }
        if (origins.stream().anyMatch(wanted::covers)) {
            // The resolver then goes on to the name as it was typed.
            return now(reply(query, Rcode.NXDOMAIN, List.of()));
        }
        return origins.stream()
                .filter(origin -> origin.contains("."))
                .findFirst()
                .map(origin -> exists(origin)
                        .thenCompose(exists -> exists ? forward(query, bytes) : forService(query, bytes, name, wanted)))
                .orElseGet(() -> forService(query, bytes, name, wanted));
    }

    private CompletionStage<Boolean> exists(String name) {
        Record question = Record.newRecord(Name.fromConstantString(name + "."), Type.A, DClass.IN);
        return forwarding
                .ask(DnsBytes.of(Message.newQuery(question)))
                .handle((reply, failure) -> failure == null
                        && DnsBytes.parse(reply)
                                .filter(real -> !real.getSection(Section.ANSWER).isEmpty())
                                .isPresent());
    }

    private CompletionStage<Optional<ByteString>> forService(
            Message query, ByteString bytes, String name, WantedNames wanted) {
        Record question = query.getQuestion();
        int type = question.getType();
        Optional<String> domain = wanted.domainOf(name);
        if (domain.isPresent() && ResolverMessage.TYPES.contains(type)) {
            return overlay.ask(domain.get(), name, question).handle((records, failure) -> {
                if (failure != null && failures.isDue(domain.get())) {
                    LOG.warn("cannot ask the host of *.{} for {}: {}", domain.get(), name, Explanation.of(failure));
                }
                return Optional.of(
                        failure == null
                                ? reply(query, Rcode.NOERROR, records)
                                : reply(query, Rcode.SERVFAIL, List.of()));
            });
        }
        return domain.isPresent() || LEAD_TO_ADDRESSES.contains(type)
                ? now(addresses(query, name))
                : forwardForService(query, bytes);
    }

    private ByteString inOwnDomain(Message query, String name, WantedNames wanted) {
        Record question = query.getQuestion();
        if (name.endsWith("." + CHECK_DOMAIN)) {
            Record own =
                    new ARecord(question.getName(), DClass.IN, 0, pool.ipv4().own());
            return reply(query, Rcode.NOERROR, question.getType() == Type.A ? List.of(own) : List.of());
        }
        String label = name.substring(0, name.indexOf('.'));
        if (name.equals(label + "." + OWN_DOMAIN) && wanted.plain().contains(label)) {
            return addresses(query, label);
        }
        return reply(
                query,
                name.equals(OWN_DOMAIN) || name.equals(CHECK_DOMAIN) ? Rcode.NOERROR : Rcode.NXDOMAIN,
                List.of());
    }

    private ByteString addresses(Message query, String name) {
        Name owner = query.getQuestion().getName();
        int type = query.getQuestion().getType();
        if (type != Type.A
                && type != Type.ANY
                && (type != Type.AAAA || pool.ipv6().isEmpty())) {
            return reply(query, Rcode.NOERROR, List.of());
        }
        List<InetAddress> addresses = pool.addresses(name);
        if (addresses.isEmpty()) {
            return reply(query, Rcode.SERVFAIL, List.of());
        }
        Record record = type == Type.AAAA
                ? new AAAARecord(owner, DClass.IN, TTL_SECONDS, addresses.get(1))
                : new ARecord(owner, DClass.IN, TTL_SECONDS, addresses.get(0));
        return reply(query, Rcode.NOERROR, List.of(record));
    }

    private CompletionStage<Optional<ByteString>> forward(Message query, ByteString bytes) {
        return forwarding.ask(bytes).handle((reply, failure) -> {
            if (failure == null) {
                return Optional.of(reply);
            }
            if (forwarding != Forwarding.NONE && failures.isDue()) {
                LOG.warn("cannot forward DNS queries: {}", Explanation.of(failure));
            }
            return switch (unanswerable) {
                case REFUSED -> Optional.of(reply(query, Rcode.REFUSED, List.of()));
                case SERVFAIL -> Optional.of(reply(query, Rcode.SERVFAIL, List.of()));
                case NXDOMAIN -> Optional.of(reply(query, Rcode.NXDOMAIN, List.of()));
                case TIMEOUT -> Optional.empty();
            };
        });
    }

    /** A cache would apply "no such name" or an alias to the service's address as well, so neither is passed on. */
    private CompletionStage<Optional<ByteString>> forwardForService(Message query, ByteString bytes) {
        return forwarding.ask(bytes).handle((reply, failure) -> {
            boolean harmless = failure == null
                    && DnsBytes.parse(reply)
                            .filter(real -> real.getRcode() == Rcode.NOERROR)
                            .filter(real -> !real.findRRset(query.getQuestion().getName(), Type.CNAME))
                            .isPresent();
            return Optional.of(harmless ? reply : reply(query, Rcode.NOERROR, List.of()));
        });
    }

    private static Optional<InetAddress> reverse(String name) {
        try {
            return name.endsWith(".arpa") ? Optional.of(ReverseMap.fromName(name + ".")) : Optional.empty();
        } catch (UnknownHostException | TextParseException | IllegalArgumentException noAddress) {
            return Optional.empty();
        }
    }

    private static List<Record> pointer(Record question, String name) {
        return List.of(new PTRRecord(question.getName(), DClass.IN, TTL_SECONDS, Name.fromConstantString(name + ".")));
    }

    private static ByteString truncated(Message query) {
        Message reply = emptyReply(query, Rcode.NOERROR);
        reply.getHeader().setFlag(Flags.TC);
        return DnsBytes.of(reply);
    }

    private static ByteString reply(Message query, int rcode, List<Record> records) {
        Message reply = emptyReply(query, rcode);
        records.forEach(record -> reply.addRecord(record, Section.ANSWER));
        return DnsBytes.of(reply);
    }

    private static Message emptyReply(Message query, int rcode) {
        Message reply = new Message(query.getHeader().getID());
        reply.getHeader().setOpcode(query.getHeader().getOpcode());
        reply.getHeader().setRcode(rcode & 0x0f);
        reply.getHeader().setFlag(Flags.QR);
        // Without this flag, glibc takes an empty answer for a failure and asks its next name server.
        reply.getHeader().setFlag(Flags.RA);
        if (query.getHeader().getFlag(Flags.RD)) {
            reply.getHeader().setFlag(Flags.RD);
        }
        if (query.getQuestion() != null) {
            reply.addRecord(query.getQuestion(), Section.QUESTION);
        }
        OPTRecord edns = query.getOPT();
        if (edns != null) {
            reply.addRecord(
                    new OPTRecord(EDNS_BYTES, rcode >> 4, 0, edns.getFlags() & ExtendedFlags.DO), Section.ADDITIONAL);
        }
        return reply;
    }

    private static CompletionStage<Optional<ByteString>> now(ByteString reply) {
        return CompletableFuture.completedStage(Optional.of(reply));
    }
}
