package io.zitipekko.actors.controller.fabric.datamodel;

import com.google.protobuf.WireFormat;
import io.zitipekko.actors.controller.fabric.FabricContext;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.token.SigningKeys;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.control.ControlContentType;
import java.lang.ref.SoftReference;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * The data model that a router should have now, as a question to the router (message 20503, protocol/03 section 12.5). Thread-safe. Encoding takes
 * as long as for a snapshot, so it must not run on an actor's thread.
 */
public final class ExpectedDataModel {
    private static final int STATE_FIELD = 1;
    private static final int FIX_FIELD = 2;
    private static final byte[] FIX = {FIX_FIELD << 3 | WireFormat.WIRETYPE_VARINT, 1};

    private final FabricContext state;
    private final SigningKeys signingKeys;
    /** A validation asks one router after the other, so the last snapshot is used again while the model stays the same. */
    private SoftReference<@Nullable DataModelSnapshot> last = new SoftReference<>(null);

    public ExpectedDataModel(FabricContext state, SigningKeys signingKeys) {
        this.state = state;
        this.signingKeys = signingKeys;
    }

    /** @param fix whether the router shall replace a model that differs */
    public Message question(RouterId router, boolean fix) {
        DataModelSnapshot snapshot = snapshot(state.model().view());
        DataModelKeys keys = DataModelKeys.of(state.settings(), signingKeys.certificates());
        ByteString model = snapshot.messages(router, keys.events(state.model().view()), Headers.EMPTY)
                .getFirst()
                .body();
        byte[] prefix = RelationEncoder.prefix(STATE_FIELD, model.size()).toByteArray();
        ByteString body = ByteString.fromArrayUnsafe(prefix).concat(model);
        return Message.of(
                ControlContentType.VALIDATE_DATA_STATE_REQUEST,
                Headers.EMPTY,
                fix ? body.concat(ByteString.fromArrayUnsafe(FIX)) : body);
    }

    private synchronized DataModelSnapshot snapshot(ModelView view) {
        DataModelSnapshot known = last.get();
        if (known != null && known.index() == view.index() && known.timelineId().equals(view.timelineId())) {
            return known;
        }
        DataModelSnapshot made = DataModelSnapshot.of(view, DataModelSnapshot.Form.WHOLE, state.now());
        last = new SoftReference<>(made);
        return made;
    }
}
