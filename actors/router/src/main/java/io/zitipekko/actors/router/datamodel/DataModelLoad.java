package io.zitipekko.actors.router.datamodel;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.ExtensionRegistryLite;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.WireFormat;
import io.zitipekko.transport.control.DataModelParts;
import io.zitipekko.transport.control.proto.edge.DataState;
import io.zitipekko.transport.control.proto.edge.DataState.Event;
import io.zitipekko.transport.control.proto.edge.RouterDataModelValidateRequest;
import io.zitipekko.transport.text.Cause;
import java.io.IOException;
import java.util.Map;
import org.apache.pekko.util.ByteString;
import org.roaringbitmap.RoaringBitmap;

/**
 * Reads a snapshot (message 20500) while it arrives, whole or in {@link DataModelParts parts}. Applies each event as
 * soon as it is read. So memory never holds the whole message, nor the ids of all members of all policies. Not
 * thread-safe.
 */
public final class DataModelLoad {
    private static final int EVENTS = lengthDelimited(DataState.EVENTS_FIELD_NUMBER);
    private static final int END_INDEX = DataState.END_INDEX_FIELD_NUMBER << 3 | WireFormat.WIRETYPE_VARINT;
    private static final int TIMELINE = lengthDelimited(DataState.TIMELINE_ID_FIELD_NUMBER);
    private static final int CACHES = lengthDelimited(DataState.CACHES_FIELD_NUMBER);
    /** Protobuf encodes a map as entries with these two fields. */
    private static final int KEY = lengthDelimited(1);

    private static final int VALUE = lengthDelimited(2);

    private final DataModelDraft draft = new DataModelDraft(DataModelState.EMPTY);
    private int identities;
    private int services;
    private long endIndex;
    private String timelineId = "";

    private static int lengthDelimited(int field) {
        return field << 3 | WireFormat.WIRETYPE_LENGTH_DELIMITED;
    }

    /** @throws InvalidProtocolBufferException if this is not a part of a snapshot; do not use this object afterwards */
    public void add(ByteString part) throws InvalidProtocolBufferException {
        try {
            read(CodedInputStream.newInstance(part.getByteBuffers()));
        } catch (InvalidProtocolBufferException e) {
            throw e;
        } catch (IOException e) {
            throw new InvalidProtocolBufferException(e);
        }
    }

    /**
     * Reads the model in a request for a comparison (message 20503).
     *
     * @return whether the router must replace its own model with it
     * @throws InvalidProtocolBufferException if this is not such a request
     */
    public boolean addRequested(ByteString request) throws InvalidProtocolBufferException {
        boolean fix = false;
        try {
            CodedInputStream in = CodedInputStream.newInstance(request.getByteBuffers());
            for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
                if (tag == lengthDelimited(RouterDataModelValidateRequest.STATE_FIELD_NUMBER)) {
                    int outer = in.pushLimit(in.readRawVarint32());
                    read(in);
                    in.popLimit(outer);
                } else if (tag == RouterDataModelValidateRequest.FIX_FIELD_NUMBER << 3) {
                    fix = in.readBool();
                } else if (!in.skipField(tag)) {
                    break;
                }
            }
        } catch (InvalidProtocolBufferException e) {
            throw e;
        } catch (IOException e) {
            throw new InvalidProtocolBufferException(e);
        }
        return fix;
    }

    void add(DataState snapshot) {
        snapshot.getEventsList().forEach(this::add);
        endIndex = snapshot.getEndIndex();
        timelineId = snapshot.getTimelineId();
    }

    private void add(Event event) {
        if (event.hasIdentity()) {
            identities++;
        } else if (event.hasService()) {
            services++;
        }
        draft.apply(event);
    }

    DataModelState state() {
        return draft.state();
    }

    Position position() {
        return new Position(endIndex, timelineId);
    }

    private void read(CodedInputStream in) throws IOException {
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            if (tag == EVENTS) {
                add(in.readMessage(Event.parser(), ExtensionRegistryLite.getEmptyRegistry()));
            } else if (tag == END_INDEX) {
                endIndex = in.readUInt64();
            } else if (tag == TIMELINE) {
                timelineId = in.readStringRequireUtf8();
            } else if (tag == CACHES) {
                cache(in);
            } else if (!in.skipField(tag)) {
                return;
            }
        }
    }

    private void cache(CodedInputStream in) throws IOException {
        int outer = in.pushLimit(in.readRawVarint32());
        String name = "";
        DataState.Cache cache = DataState.Cache.getDefaultInstance();
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            if (tag == KEY) {
                name = in.readStringRequireUtf8();
            } else if (tag == VALUE) {
                cache = in.readMessage(DataState.Cache.parser(), ExtensionRegistryLite.getEmptyRegistry());
            } else if (!in.skipField(tag)) {
                return;
            }
        }
        in.popLimit(outer);
        for (Map.Entry<String, com.google.protobuf.ByteString> selected :
                cache.getDataMap().entrySet()) {
            if (name.equals(DataModelParts.SELECTED_IDENTITIES)) {
                draft.selectIdentities(
                        selected.getKey(), numbers(selected.getValue(), identities, draft.identityNumbers()), true);
            } else if (name.equals(DataModelParts.SELECTED_SERVICES)) {
                draft.selectServices(
                        selected.getKey(), numbers(selected.getValue(), services, draft.serviceNumbers()), true);
            }
        }
    }

    /** @param listed number of entities in the snapshot so far; each must have its own of the {@code given} numbers */
    private static RoaringBitmap numbers(com.google.protobuf.ByteString bytes, int listed, int given)
            throws InvalidProtocolBufferException {
        RoaringBitmap numbers = new RoaringBitmap();
        try {
            numbers.deserialize(bytes.asReadOnlyByteBuffer());
        } catch (IOException | RuntimeException e) {
            throw new InvalidProtocolBufferException("a policy's members are not a bitmap: " + Cause.text(e));
        }
        if (listed != given || !numbers.isEmpty() && Integer.toUnsignedLong(numbers.last()) >= given) {
            throw new InvalidProtocolBufferException("a policy's members are not all in the snapshot before it");
        }
        return numbers;
    }
}
