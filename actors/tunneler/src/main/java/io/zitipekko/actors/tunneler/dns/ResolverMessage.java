package io.zitipekko.actors.tunneler.dns;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.pekko.util.ByteString;
import org.xbill.DNS.DClass;
import org.xbill.DNS.MXRecord;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.SRVRecord;
import org.xbill.DNS.TXTRecord;
import org.xbill.DNS.TextParseException;
import org.xbill.DNS.Type;

/**
 * A query or its reply on a resolver connection: one JSON object in one payload, as OpenZiti's tunnelers have it. They ignore
 * the last two fields, which are ours.
 *
 * @param status a response code of DNS
 * @param name of the question; empty unless there is exactly one
 * @param comment why a look-up failed
 * @param form a host that does not know the one of a query replies in OpenZiti's
 * @param message a {@link HostAnswer}; empty in OpenZiti's form, and after a failure
 */
record ResolverMessage(
        long id,
        int status,
        String name,
        int type,
        List<Answer> answers,
        String comment,
        Form form,
        ByteString message) {
    /** Those that OpenZiti's form has. */
    static final Set<Integer> TYPES = Set.of(Type.MX, Type.TXT, Type.SRV);

    enum Form {
        /** The limit fits the pieces in which OpenZiti's Go tunneler reads. */
        OPENZITI(16_000),
        /** The name's records of any type. A stands for AAAA too. */
        RECORDS(64_000),
        /** The PTR records of the name's address. */
        REVERSE(64_000);

        final int maxBytes;

        Form(int maxBytes) {
            this.maxBytes = maxBytes;
        }

        String text() {
            return name().toLowerCase(Locale.ROOT);
        }

        static Form of(String text) {
            return Stream.of(values())
                    .filter(form -> form.text().equals(text))
                    .findFirst()
                    .orElse(OPENZITI);
        }
    }

    /** The C tunneler leaves the length bytes of a TXT record in its text. */
    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(JsonReadFeature.ALLOW_UNESCAPED_CONTROL_CHARS)
            .build();

    /** @param data the target, or the text */
    record Answer(int type, long ttl, String data, int priority, int weight, int port) {
        private static final int MAX_STRING = 255;

        static Optional<Answer> of(Record record) {
            int type = record.getType();
            long ttl = record.getTTL();
            if (record instanceof SRVRecord srv) {
                return Optional.of(new Answer(
                        type, ttl, srv.getTarget().toString(), srv.getPriority(), srv.getWeight(), srv.getPort()));
            }
            if (record instanceof MXRecord mx) {
                return Optional.of(new Answer(type, ttl, mx.getTarget().toString(), mx.getPriority(), 0, 0));
            }
            if (record instanceof TXTRecord txt) {
                ByteArrayOutputStream text = new ByteArrayOutputStream();
                txt.getStringsAsByteArrays().forEach(text::writeBytes);
                return Optional.of(new Answer(type, ttl, text.toString(StandardCharsets.UTF_8), 0, 0, 0));
            }
            return Optional.empty();
        }

        /** Empty if DNS cannot express it. The TTL is cut, because the Go tunneler always says one day. */
        Optional<Record> toRecord(Name owner) {
            long seconds = Math.max(0, Math.min(ttl, NameServer.TTL_SECONDS));
            try {
                return Optional.ofNullable(
                        switch (type) {
                            case Type.SRV -> new SRVRecord(owner, DClass.IN, seconds, priority, weight, port, target());
                            case Type.MX -> new MXRecord(owner, DClass.IN, seconds, priority, target());
                            case Type.TXT -> Record.newRecord(owner, type, DClass.IN, seconds, strings());
                            default -> null;
                        });
            } catch (TextParseException | IllegalArgumentException invalid) {
                return Optional.empty();
            }
        }

        private Name target() throws TextParseException {
            return data.isEmpty() ? Name.root : Name.fromString(data, Name.root);
        }

        private byte[] strings() {
            byte[] text = data.getBytes(StandardCharsets.UTF_8);
            ByteArrayOutputStream strings = new ByteArrayOutputStream();
            for (int at = 0; at == 0 || at < text.length; at += MAX_STRING) {
                int length = Math.min(MAX_STRING, text.length - at);
                strings.write(length);
                strings.write(text, at, length);
            }
            return strings.toByteArray();
        }
    }

    /** Empty if the payload is too long, or no JSON object. */
    static Optional<ResolverMessage> decode(ByteString payload) {
        JsonNode json;
        try {
            json = JSON.readTree(payload.size() > DnsBytes.MAX_MESSAGE ? "" : payload.utf8String());
        } catch (JsonProcessingException malformed) {
            return Optional.empty();
        }
        if (!json.isObject()) {
            return Optional.empty();
        }
        List<Answer> answers = new ArrayList<>();
        for (JsonNode answer : json.path("answer")) {
            answers.add(new Answer(
                    answer.path("type").intValue(),
                    answer.path("ttl").intValue(),
                    text(answer.path("data")),
                    answer.path("priority").intValue(),
                    answer.path("weight").intValue(),
                    answer.path("port").intValue()));
        }
        JsonNode question = json.path("question").path(json.path("question").size() == 1 ? 0 : -1);
        return Optional.of(new ResolverMessage(
                json.path("id").longValue(),
                json.path("status").intValue(),
                text(question.path("name")),
                question.path("type").intValue(),
                List.copyOf(answers),
                text(json.path("comment")),
                Form.of(text(json.path("form"))),
                bytes(json.path("message"))));
    }

    private static ByteString bytes(JsonNode node) {
        try {
            return ByteString.fromArrayUnsafe(Base64.getDecoder().decode(text(node)));
        } catch (IllegalArgumentException malformed) {
            return ByteString.emptyByteString();
        }
    }

    static ResolverMessage query(long id, String name, int type, Form form) {
        return new ResolverMessage(id, 0, name, type, List.of(), "", form, ByteString.emptyByteString());
    }

    private static String text(JsonNode node) {
        return node.isTextual() ? node.textValue() : "";
    }

    ResolverMessage reply(int rcode, List<Answer> found, String reason) {
        return new ResolverMessage(id, rcode, name, type, found, reason, form, ByteString.emptyByteString());
    }

    ResolverMessage reply(ByteString found) {
        return new ResolverMessage(id, 0, name, type, List.of(), "", form, found);
    }

    ByteString encode() {
        ObjectNode json =
                JSON.createObjectNode().put("id", id).put("status", status).put("recursive", 1);
        json.putArray("question").addObject().put("name", name).put("type", type);
        if (!answers.isEmpty()) {
            ArrayNode list = json.putArray("answer");
            answers.forEach(answer -> list.addObject()
                    .put("name", name)
                    .put("type", answer.type())
                    .put("ttl", answer.ttl())
                    .put("data", answer.data())
                    .put("priority", answer.priority())
                    .put("weight", answer.weight())
                    .put("port", answer.port()));
        }
        if (!comment.isEmpty()) {
            json.put("comment", comment);
        }
        if (form != Form.OPENZITI) {
            json.put("form", form.text());
        }
        if (!message.isEmpty()) {
            json.put("message", Base64.getEncoder().encodeToString(message.toArray()));
        }
        return ByteString.fromString(json.toString());
    }
}
