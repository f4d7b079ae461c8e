package io.zitipekko.actors.tunneler.dns;

import java.util.List;
import org.apache.pekko.util.ByteString;
import org.xbill.DNS.ExtendedFlags;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;

/**
 * Writes the replies to one query.
 *
 * @param limit the most bytes that the client takes
 */
record Replies(Message query, int limit) {
    static final int EDNS_BYTES = 1_232;
    private static final int PLAIN_UDP_BYTES = 512;

    static Replies to(Message query, NameServer.Transport transport) {
        OPTRecord edns = query.getOPT();
        return new Replies(
                query,
                transport == NameServer.Transport.TCP
                        ? DnsBytes.MAX_MESSAGE
                        : Math.max(PLAIN_UDP_BYTES, edns == null ? 0 : Math.min(edns.getPayloadSize(), EDNS_BYTES)));
    }

    Record question() {
        return query.getQuestion();
    }

    ByteString empty(int rcode) {
        return DnsBytes.of(header(rcode));
    }

    ByteString of(List<Record> answer) {
        return of(Rcode.NOERROR, answer, List.of(), List.of());
    }

    /** The additional records are left out if they do not fit. */
    ByteString of(int rcode, List<Record> answer, List<Record> authority, List<Record> additional) {
        Message reply = header(rcode);
        answer.forEach(record -> reply.addRecord(record, Section.ANSWER));
        authority.forEach(record -> reply.addRecord(record, Section.AUTHORITY));
        ByteString needed = DnsBytes.of(reply);
        additional.forEach(record -> reply.addRecord(record, Section.ADDITIONAL));
        ByteString all = additional.isEmpty() ? needed : DnsBytes.of(reply);
        return all.size() <= limit ? all : needed;
    }

    /** This reply, or one that makes the client ask over TCP. */
    ByteString fitting(ByteString reply) {
        if (reply.size() <= limit) {
            return reply;
        }
        Message truncated = header(Rcode.NOERROR);
        truncated.getHeader().setFlag(Flags.TC);
        return DnsBytes.of(truncated);
    }

    private Message header(int rcode) {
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
}
