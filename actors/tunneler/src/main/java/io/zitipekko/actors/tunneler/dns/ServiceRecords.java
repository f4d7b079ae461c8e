package io.zitipekko.actors.tunneler.dns;

import io.zitipekko.actors.tunneler.dns.OverlayQueries.Found;
import io.zitipekko.actors.tunneler.dns.ResolverMessage.Form;
import io.zitipekko.actors.tunneler.dns.Zones.Reach;
import io.zitipekko.actors.tunneler.dns.Zones.Zone;
import io.zitipekko.transport.address.AddressRange;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.util.ByteString;
import org.xbill.DNS.AAAARecord;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.CNAMERecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.DNAMERecord;
import org.xbill.DNS.HTTPSRecord;
import org.xbill.DNS.Name;
import org.xbill.DNS.PTRRecord;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.SVCBBase;
import org.xbill.DNS.SVCBRecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/**
 * Builds the DNS replies for the names and addresses of services. It asks the service's host what that machine's own name server says,
 * and changes the answer in two ways, so that programs connect through the service:
 *
 * <ul>
 *   <li>Addresses of the {@link AddressPool} replace the real ones.
 *   <li>Records that would lead a program past the service are left out: aliases to other names, and address hints.
 * </ul>
 *
 * It has no state of its own, so any thread may call it. {@link Zones} knows which host can answer for a name, and {@link OverlayQueries}
 * asks that host and caches its answers.
 */
public final class ServiceRecords {
    /** The real records of these types would lead a client past the service. */
    static final Set<Integer> LEAD_TO_ADDRESSES =
            Set.of(Type.A, Type.AAAA, Type.ANY, Type.CNAME, Type.HTTPS, Type.SVCB);

    private static final Set<Integer> ADDRESS_HINTS = Set.of(SVCBBase.IPV4HINT, SVCBBase.IPV6HINT);
    private static final int MAX_ADDITIONAL = 32;

    private final AddressPool pool;
    private final Zones zones;
    private final OverlayQueries hosts;

    public ServiceRecords(AddressPool pool, Zones zones, OverlayQueries hosts) {
        this.pool = pool;
        this.zones = zones;
        this.hosts = hosts;
    }

    AddressPool pool() {
        return pool;
    }

    /**
     * The reply for a name that a service has. Empty if the machine's own name servers may add records to it. Fails if only the host could tell whether the
     * name exists, and it gives no answer.
     */
    CompletionStage<Optional<ByteString>> ofName(Replies replies, String name) {
        int type = replies.question().getType();
        boolean underWildcard = pool.wanted().domainOf(name).isPresent();
        return ofHost(replies, name).handle((reply, failure) -> {
            if (failure == null && reply.isPresent()) {
                return reply;
            }
            if (failure != null
                    && !pool.has(name)
                    && zone(name, Reach.EXISTENCE).isPresent()) {
                // With an address for it, a search list would end here for the short names of all other domains.
                throw new CompletionException(failure);
            }
            if (LEAD_TO_ADDRESSES.contains(type)) {
                // The connection then tells why it fails, or waits for the host.
                return Optional.of(ownAddress(
                        replies, name, failure == null ? NameServer.TTL_SECONDS : HostAnswer.BRIEF_TTL_SECONDS));
            }
            return underWildcard
                    ? Optional.of(replies.empty(failure == null ? Rcode.NOERROR : Rcode.SERVFAIL))
                    : Optional.empty();
        });
    }

    /** The reply that follows from the host's answer. Empty if no host can answer this question. Fails if the host is away. */
    CompletionStage<Optional<ByteString>> ofHost(Replies replies, String name) {
        int type = replies.question().getType();
        Reach needed = LEAD_TO_ADDRESSES.contains(type)
                ? Reach.ALIASES
                : ResolverMessage.TYPES.contains(type) ? Reach.OPENZITI : Reach.RECORDS;
        Optional<Zone> zone = zone(name, needed).filter(_ -> ResolverHost.isAnswered(type));
        if (zone.isEmpty()) {
            return CompletableFuture.completedStage(Optional.empty());
        }
        return hosts.ask(zone.get(), replies.question().getName(), type == Type.AAAA ? Type.A : type, Form.RECORDS)
                .thenApply(found -> found.answer().map(answer -> reply(replies, answer, found.ttl())));
    }

    /** The zone of a name, if its host can answer this kind of question. */
    private Optional<Zone> zone(String name, Reach needed) {
        return name.startsWith(NameServer.CHECK_LABEL)
                ? Optional.empty()
                : zones.of(name).filter(zone -> zone.reach().includes(needed));
    }

    /** The reply to a reverse lookup of a pool address: the name that the real address has. Kerberos asks for it. Never fails. */
    CompletionStage<ByteString> ofPoolAddress(Replies replies, String name) {
        if (replies.question().getType() != Type.PTR) {
            return CompletableFuture.completedStage(replies.empty(Rcode.NOERROR));
        }
        Name asked = replies.question().getName();
        Name own = Name.fromConstantString(name + ".");
        return zone(name, Reach.RECORDS)
                .map(zone -> hosts.ask(zone, own, Type.PTR, Form.REVERSE))
                .orElseGet(() -> CompletableFuture.completedStage(Found.NOTHING))
                .exceptionally(_ -> new Found(Optional.empty(), HostAnswer.BRIEF_TTL_SECONDS))
                .thenApply(found -> replies.of(found.answer()
                        .map(answer -> copies(answer.records(), asked, found.ttl()))
                        .filter(pointers -> !pointers.isEmpty())
                        .orElseGet(() -> List.of(new PTRRecord(asked, DClass.IN, found.ttl(), own)))));
    }

    /** The reply to a reverse lookup in a service's subnet. Empty if no single host can answer it. Fails if the host is away. */
    CompletionStage<Optional<ByteString>> ofRealAddresses(Replies replies, AddressRange range) {
        Name asked = replies.question().getName();
        int type = replies.question().getType();
        List<InetAddress> ends = HostNames.ends(range);
        return zones.of(ends.get(0))
                .filter(zone -> ResolverHost.isAnswered(type)
                        && zones.of(ends.get(1))
                                .filter(other -> other.key().equals(zone.key()))
                                .isPresent())
                .map(zone -> hosts.ask(zone, asked, type, Form.RECORDS))
                .orElseGet(() -> CompletableFuture.completedStage(Found.NOTHING))
                .thenApply(found -> found.answer().map(answer -> {
                    List<Record> records = answer.records().stream()
                            .filter(record -> !HostAnswer.isAddress(record))
                            .toList();
                    return replies.of(
                            answer.exists() ? Rcode.NOERROR : Rcode.NXDOMAIN,
                            copies(records, asked, found.ttl()),
                            records.isEmpty() ? authority(answer, asked, found.ttl()) : List.of(),
                            List.of());
                }));
    }

    private static List<Record> authority(HostAnswer answer, Name name, long ttl) {
        return answer.authority().stream()
                .filter(soa -> name.subdomain(soa.getName()))
                .map(soa -> copy(soa, soa.getName(), ttl))
                .toList();
    }

    /** The reply with the name's pool address, without asking a host. */
    ByteString ownAddress(Replies replies, String name, long ttl) {
        Record question = replies.question();
        if (!isAddressType(question.getType())) {
            return replies.empty(Rcode.NOERROR);
        }
        List<Record> records = addresses(question.getName(), name, question.getType(), ttl);
        return records.isEmpty() ? replies.empty(Rcode.SERVFAIL) : replies.of(records);
    }

    private boolean isAddressType(int type) {
        return type == Type.A
                || type == Type.ANY
                || (type == Type.AAAA && pool.ipv6().isPresent());
    }

    private List<Record> addresses(Name owner, String name, int type, long ttl) {
        return pool.addresses(name).stream()
                .<Record>map(address -> address.getAddress().length == 4
                        ? new ARecord(owner, DClass.IN, ttl, address)
                        : new AAAARecord(owner, DClass.IN, ttl, address))
                .filter(record -> type == Type.ANY || record.getType() == type)
                .toList();
    }

    /** Rewrites a host's answer: first the aliases that stay inside the service, then the pool addresses, then the other records. */
    private ByteString reply(Replies replies, HostAnswer real, long ttl) {
        int type = replies.question().getType();
        HostAnswer answer = real.following(this::isFollowed);
        // A kept answer has the letter case of an earlier query.
        Name owner = replies.question().getName();
        List<Record> records = new ArrayList<>();
        for (CNAMERecord alias : answer.aliases()) {
            answer.renames().stream()
                    .filter(rename -> HostAnswer.renames(rename, alias) && staysInside(rename))
                    .forEach(rename -> records.add(copy(rename, rename.getName(), ttl)));
            records.add(copy(alias, owner, ttl));
            if (type == Type.CNAME || type == Type.ANY) {
                return replies.of(records);
            }
            owner = alias.getTarget();
        }
        int chain = records.size();
        String name = HostNames.standIn(owner).orElse("");
        boolean hostDecides = zone(name, Reach.EXISTENCE).isPresent();
        // The reply to ANY ends at an alias.
        boolean hasAddress =
                real.hasAddress() || (type == Type.ANY && !real.aliases().isEmpty());
        if (isAddressType(type)
                && (hasAddress || !hostDecides)
                && HostNames.of(owner).isPresent()) {
            List<Record> addresses = addresses(owner, name, type, ttl);
            if (addresses.isEmpty()) {
                return replies.empty(Rcode.SERVFAIL);
            }
            records.addAll(addresses);
        }
        records.addAll(copies(
                answer.records().stream()
                        .filter(record -> !HostAnswer.isAddress(record) && staysInside(record))
                        .flatMap(record -> withinService(record, name).stream())
                        .toList(),
                owner,
                ttl));
        List<Record> authority = records.size() == chain ? authority(answer, owner, ttl) : List.of();
        if (hostDecides && !answer.exists()) {
            pool.forget(name);
        }
        return replies.of(
                answer.exists() || !hostDecides ? Rcode.NOERROR : Rcode.NXDOMAIN,
                records,
                authority,
                additional(answer, ttl));
    }

    /** Whether a CNAME record stays in the reply. A resolver may look its target up by itself, so that must lead to the same services. */
    private boolean isFollowed(CNAMERecord alias) {
        return HostNames.of(alias.getName())
                .filter(name -> zone(name, Reach.ALIASES).isPresent())
                .filter(name -> standsIn(alias.getTarget(), name))
                .isPresent();
    }

    /** A cache applies a DNAME record to all names below it, so those below its target must lead to the same services. */
    private boolean staysInside(Record record) {
        return !(record instanceof DNAMERecord rename)
                || HostNames.parse("_." + rename.getTarget())
                        .flatMap(target -> HostNames.of(rename.getName()).filter(name -> standsIn(target, "_." + name)))
                        .isPresent();
    }

    private boolean standsIn(Name target, String name) {
        return HostNames.of(target)
                .filter(other -> pool.wanted().covers(other) && zones.standsIn(other, name))
                .isPresent();
    }

    /** Removes the real addresses from an HTTPS or SVCB record. Empty if the record needs them, or names another server. */
    private Optional<Record> withinService(Record record, String name) {
        if (!(record instanceof SVCBBase binding)) {
            return Optional.of(record);
        }
        boolean needsHints = binding.getSvcParamValue(SVCBBase.MANDATORY) instanceof SVCBBase.ParameterMandatory keys
                && keys.getValues().stream().anyMatch(ADDRESS_HINTS::contains);
        Name target = binding.getTargetName();
        if (needsHints || !(target.equals(Name.root) || standsIn(target, name))) {
            return Optional.empty();
        }
        List<SVCBBase.ParameterBase> parameters = binding.getSvcParamKeys().stream()
                .filter(key -> !ADDRESS_HINTS.contains(key))
                .map(binding::getSvcParamValue)
                .toList();
        int priority = binding.getSvcPriority();
        return Optional.of(
                record.getType() == Type.HTTPS
                        ? new HTTPSRecord(record.getName(), DClass.IN, 0, priority, target, parameters)
                        : new SVCBRecord(record.getName(), DClass.IN, 0, priority, target, parameters));
    }

    private List<Record> additional(HostAnswer answer, long ttl) {
        return answer.records().stream()
                .map(Record::getAdditionalName)
                .filter(name -> name != null && answer.additional().contains(name))
                .distinct()
                .limit(MAX_ADDITIONAL)
                .flatMap(owner -> HostNames.of(owner).filter(pool.wanted()::covers).stream()
                        .flatMap(name -> addresses(owner, name, Type.ANY, ttl).stream()))
                .toList();
    }

    private static List<Record> copies(List<Record> records, Name owner, long ttl) {
        return records.stream().map(record -> copy(record, owner, ttl)).toList();
    }

    private static Record copy(Record record, Name owner, long ttl) {
        // Unlike the canonical form of its data, this one keeps the letter case of names.
        byte[] wire = record.withName(Name.root).toWire(Section.ANSWER);
        int header = 11;
        return Objects.requireNonNull(Record.newRecord(
                owner, record.getType(), DClass.IN, ttl, Arrays.copyOfRange(wire, header, wire.length)));
    }
}
