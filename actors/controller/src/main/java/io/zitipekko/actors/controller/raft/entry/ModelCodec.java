package io.zitipekko.actors.controller.raft.entry;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.cfg.MutableConfigOverride;
import com.fasterxml.jackson.dataformat.cbor.CBORFactory;
import com.fasterxml.jackson.dataformat.cbor.CBORGenerator;
import com.fasterxml.jackson.dataformat.cbor.databind.CBORMapper;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import io.zitipekko.actors.controller.raft.CallId;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.type.ApiSessions;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.Authenticators;
import io.zitipekko.actors.model.type.ConfigTypes;
import io.zitipekko.actors.model.type.EdgeRouterPolicies;
import io.zitipekko.actors.model.type.EdgeRouters;
import io.zitipekko.actors.model.type.Enrollments;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.ServiceEdgeRouterPolicies;
import io.zitipekko.actors.model.type.ServicePolicies;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.registry.EntityTypes;
import io.zitipekko.transport.identity.Fingerprint;
import io.zitipekko.transport.text.Explanation;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Stores entities, changes and proposals as CBOR. Kinds have their storage names, fields their Java names. A reader
 * uses defaults for missing fields, and only passes unknown ones on ({@link NewerFields}), so newer versions may add fields.
 * An unknown kind is an error: if a member left it out, its model would differ from the others.
 */
public final class ModelCodec {
    /** Limit on one text of an entity. It is above the largest request body that the API accepts. */
    private static final int MAX_TEXT = 8 << 20;

    private static final ObjectMapper MAPPER = CBORMapper.builder(CBORFactory.builder()
                    .streamReadConstraints(StreamReadConstraints.builder()
                            .maxStringLength(MAX_TEXT)
                            .build())
                    // JSON can contain half a surrogate pair, which is stored as U+FFFD.
                    .enable(CBORGenerator.Feature.LENIENT_UTF_ENCODING)
                    .build())
            .addModule(new JavaTimeModule())
            .addModule(InstantText.module())
            .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .addHandler(new NewerFields())
            .addMixIn(Fingerprint.class, FingerprintAsText.class)
            .defaultPropertyInclusion(JsonInclude.Value.construct(Include.NON_NULL, Include.ALWAYS))
            .withConfigOverride(JsonNode.class, node -> include(node, Include.ALWAYS))
            .withConfigOverride(List.class, list -> include(list, Include.NON_EMPTY))
            .withConfigOverride(Set.class, set -> include(set, Include.NON_EMPTY))
            .withConfigOverride(Map.class, map -> include(map, Include.NON_EMPTY))
            .withConfigOverride(boolean.class, flag -> include(flag, Include.NON_DEFAULT))
            .withConfigOverride(int.class, number -> include(number, Include.NON_DEFAULT))
            .withConfigOverride(long.class, number -> include(number, Include.NON_DEFAULT))
            .build();

    private ModelCodec() {}

    /** Builds the readers of the kinds that nearly every network has. They are most of the time for reading a small log. */
    public static void prepare() {
        Stream.of(
                        AuthPolicies.TYPE,
                        ConfigTypes.TYPE,
                        Identities.TYPE,
                        Authenticators.TYPE,
                        Enrollments.TYPE,
                        EdgeRouters.TYPE,
                        Services.TYPE,
                        ServicePolicies.TYPE,
                        EdgeRouterPolicies.TYPE,
                        ServiceEdgeRouterPolicies.TYPE,
                        ApiSessions.TYPE)
                .forEach(type -> MAPPER.readerFor(type.type()));
    }

    /** A controller that is far behind gets the whole model, so values that a reader sets by itself are left out. */
    private static void include(MutableConfigOverride type, Include values) {
        type.setInclude(JsonInclude.Value.construct(values, Include.ALWAYS));
    }

    private interface FingerprintAsText {
        @JsonCreator
        static Fingerprint of(String hex) {
            return new Fingerprint(hex);
        }

        @JsonValue
        String hex();
    }

    @FunctionalInterface
    private interface Content {
        void write(JsonGenerator out) throws IOException;
    }

    /** @throws UncheckedIOException when the entity has no stored form */
    public static byte[] encodeEntity(Entity entity) {
        byte[] newer = NewerFields.formOf(entity);
        return newer != null ? newer : encode(out -> MAPPER.writeValue(out, entity));
    }

    /** Whether the entity is stored with this field, which this release may not know. */
    public static boolean hasField(Entity entity, String field) {
        try {
            return MAPPER.readTree(encodeEntity(entity)).has(field);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** @throws IOException when the bytes are no entity of this kind */
    public static <E extends Entity> E decodeEntity(EntityType<E> type, byte[] bytes) throws IOException {
        try {
            NewerFields.begin();
            E entity = MAPPER.readValue(bytes, type.type());
            expect(hasId(entity), "an entity with an id");
            if (NewerFields.met()) {
                NewerFields.keep(entity, bytes);
            }
            return entity;
        } catch (RuntimeException e) {
            throw new IOException("stored data: not a valid " + type + ": " + Explanation.of(e), e);
        }
    }

    /** Encodes a proposal for the writer, with the expected old values. */
    public static byte[] encodeProposal(Proposal proposal) {
        byte[] plain = encodePlainProposal(proposal);
        return plain.length > CompressedSets.MAX_PROPOSAL_BYTES ? CompressedSets.compressed(plain) : plain;
    }

    static byte[] encodePlainProposal(Proposal proposal) {
        return encode(out -> writeSet(out, null, proposal.author(), proposal.changes(), true));
    }

    /** @throws IOException when the bytes are no proposal */
    public static Proposal decodeProposal(byte[] bytes) throws IOException {
        DecidedChanges read = decodeSet(bytes);
        return new Proposal(read.changes(), read.author());
    }

    static byte[] encodeSet(DecidedChanges decided) {
        return encode(out -> writeSet(out, decided.call(), decided.author(), decided.changes(), false));
    }

    private static byte[] encode(Content content) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(512);
        try (JsonGenerator out = MAPPER.getFactory().createGenerator(bytes)) {
            content.write(out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    private static void writeSet(
            JsonGenerator out, @Nullable CallId call, Proposal.Author author, List<Change> changes, boolean expected)
            throws IOException {
        out.writeStartObject();
        if (call != null) {
            out.writeFieldName("call");
            out.writeArray(new long[] {call.origin(), call.number()}, 0, 2);
        }
        out.writeObjectField("author", author);
        out.writeArrayFieldStart("changes");
        for (Change change : changes) {
            writeChange(out, change, expected);
        }
        out.writeEndArray();
        out.writeEndObject();
    }

    private static void writeChange(JsonGenerator out, Change change, boolean expected) throws IOException {
        out.writeStartObject();
        if (change instanceof Change.Put<?> put) {
            out.writeStringField("put", put.type().name());
            writeEntity(out, "entity", put.entity());
            if (expected && put.expected() != null) {
                writeEntity(out, "expected", put.expected());
            }
        } else {
            out.writeStringField("delete", change.type().name());
            out.writeStringField("id", change.id().value());
        }
        out.writeEndObject();
    }

    /** With its unknown fields. A leader that knows them compares them too. */
    private static void writeEntity(JsonGenerator out, String field, Entity entity) throws IOException {
        byte[] stored = NewerFields.formOf(entity);
        out.writeObjectField(field, stored != null ? MAPPER.readTree(stored) : entity);
    }

    static DecidedChanges decodeSet(byte[] stored) throws IOException {
        byte[] bytes = CompressedSets.plain(stored);
        try (JsonParser in = MAPPER.getFactory().createParser(bytes)) {
            expect(in.nextToken() == JsonToken.START_OBJECT, "a change set");
            CallId call = new CallId(0, 0);
            Proposal.Author author = Proposal.Author.CONTROLLER;
            List<Change> changes = new ArrayList<>();
            BitSet newer = new BitSet(0);
            for (String field; (field = in.nextFieldName()) != null; ) {
                in.nextToken();
                if (field.equals("call")) {
                    long[] parts = in.readValueAs(long[].class);
                    expect(parts.length == 2, "a call id of two numbers");
                    call = new CallId(parts[0], parts[1]);
                } else if (field.equals("author")) {
                    author = in.readValueAs(Proposal.Author.class);
                    expect(author != null, "an author");
                } else if (field.equals("changes")) {
                    while (in.nextToken() != JsonToken.END_ARRAY) {
                        changes.add(readChange(in, () -> newer.set(changes.size())));
                    }
                } else {
                    in.skipChildren();
                }
            }
            if (!newer.isEmpty()) {
                keepNewerFields(MAPPER.readTree(bytes).path("changes"), changes, newer);
            }
            return new DecidedChanges(call, author, changes);
        } catch (RuntimeException e) {
            // The constructors of records refuse invalid values. The bytes are then damaged or come from another
            // program.
            throw new IOException("stored data: not a change set: " + Explanation.of(e), e);
        }
    }

    private static void keepNewerFields(JsonNode stored, List<Change> changes, BitSet newer) throws IOException {
        for (int i = 0; i < changes.size(); i++) {
            if (newer.get(i) && changes.get(i) instanceof Change.Put<?> put) {
                NewerFields.keep(
                        put.entity(), MAPPER.writeValueAsBytes(stored.path(i).path("entity")));
            }
        }
    }

    /**
     * Reads one change. The kind's name must come before the entity.
     *
     * @param hasNewerFields runs if the entity has unknown fields
     */
    private static Change readChange(JsonParser in, Runnable hasNewerFields) throws IOException {
        EntityType<?> type = null;
        boolean delete = false;
        String id = null;
        Entity entity = null;
        Entity expected = null;
        for (String field; (field = in.nextFieldName()) != null; ) {
            in.nextToken();
            if (field.equals("put") || field.equals("delete")) {
                type = kind(in.getText());
                delete = field.equals("delete");
            } else if (field.equals("entity") && type != null) {
                NewerFields.begin();
                entity = in.readValueAs(type.type());
                if (NewerFields.met()) {
                    hasNewerFields.run();
                }
            } else if (field.equals("expected") && type != null) {
                expected = in.readValueAs(type.type());
            } else if (field.equals("id")) {
                id = in.getText();
            } else {
                in.skipChildren();
            }
        }
        if (type != null && delete && id != null) {
            return new Change.Delete(type, type.idOf().apply(id));
        }
        if (type != null && !delete && entity != null && hasId(entity)) {
            return put(type, entity, expected);
        }
        throw new IOException("stored data: expected a change with a kind and an entity or id");
    }

    private static <E extends Entity> Change put(EntityType<E> type, Entity entity, @Nullable Entity expected) {
        return new Change.Put<>(
                type,
                type.type().cast(entity),
                expected == null ? null : type.type().cast(expected));
    }

    /** The decoder leaves a missing id null, whatever the type promises. */
    private static boolean hasId(@Nullable Entity entity) {
        return entity != null && entity.id() != null;
    }

    static EntityType<?> kind(String name) throws IOException {
        return EntityTypes.named(name)
                .orElseThrow(() -> new IOException(
                        "unknown entity type '" + name + "': it was written by a newer version of this software"));
    }

    private static void expect(boolean met, String what) throws IOException {
        if (!met) {
            throw new IOException("stored data: expected " + what);
        }
    }
}
