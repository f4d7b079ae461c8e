package io.zitipekko.actors.tunneler.dns;

import io.zitipekko.actors.tunneler.dns.ResolverMessage.Answer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.util.ByteString;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;

/** The host's end of a dial with {@link OverlayQueries#APP_DATA}. */
public final class ResolverHost {
    private static final int QUERIES_PER_CONNECTION = 8;
    private static final ResolverMessage UNREADABLE = new ResolverMessage(0, 0, "", 0, List.of(), "");

    private ResolverHost() {}

    /**
     * Takes the payloads of one connection, and emits one reply for each.
     *
     * @param allowed whether the service's {@code allowedAddresses} cover a {@linkplain HostNames#normalized name}
     */
    public static Flow<ByteString, ByteString, NotUsed> flow(Predicate<String> allowed, Forwarding upstreams) {
        return Flow.of(ByteString.class)
                .mapAsyncUnordered(QUERIES_PER_CONNECTION, payload -> answer(payload, allowed, upstreams));
    }

    static CompletionStage<ByteString> answer(ByteString payload, Predicate<String> allowed, Forwarding upstreams) {
        ResolverMessage query = ResolverMessage.decode(payload).orElse(UNREADABLE);
        Optional<String> name = HostNames.normalized(query.name());
        if (name.isEmpty()) {
            return refusal(new ResolverMessage(query.id(), 0, "", query.type(), List.of(), ""), Rcode.FORMERR);
        }
        ResolverMessage checked = new ResolverMessage(query.id(), 0, name.get(), query.type(), List.of(), "");
        if (!allowed.test(name.get())) {
            return refusal(checked, Rcode.REFUSED);
        }
        if (!ResolverMessage.TYPES.contains(query.type())) {
            return refusal(checked, Rcode.NOTIMP);
        }
        Record question = Record.newRecord(Name.fromConstantString(name.get() + "."), query.type(), DClass.IN);
        return upstreams.ask(DnsBytes.of(Message.newQuery(question))).handle((bytes, failure) -> Optional.ofNullable(
                        bytes)
                .flatMap(DnsBytes::parse)
                .map(found -> reply(checked, found).encode())
                .filter(reply -> reply.size() <= ResolverMessage.MAX_BYTES)
                .orElseGet(() -> failed(checked).encode()));
    }

    private static ResolverMessage reply(ResolverMessage query, Message found) {
        if (found.getRcode() != Rcode.NOERROR && found.getRcode() != Rcode.NXDOMAIN) {
            return failed(query);
        }
        List<Answer> answers = found.getSection(Section.ANSWER).stream()
                .filter(record -> record.getType() == query.type())
                .flatMap(record -> Answer.of(record).stream())
                .toList();
        return query.reply(found.getRcode(), answers, "");
    }

    /** The comment does not name the host's name servers, which are none of the client's business. */
    private static ResolverMessage failed(ResolverMessage query) {
        return query.reply(Rcode.SERVFAIL, List.of(), "the host got no usable answer");
    }

    private static CompletionStage<ByteString> refusal(ResolverMessage query, int rcode) {
        return CompletableFuture.completedStage(
                query.reply(rcode, List.of(), "").encode());
    }
}
