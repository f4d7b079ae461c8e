package io.zitipekko.transport.control;

import com.google.protobuf.InvalidProtocolBufferException;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.edge.proto.PostureResponses;

/**
 * 50104: a controller tells a router all that a device with an access token has reported to this controller. Some SDKs never report to routers.
 *
 * @param apiSessionId the session of the access token
 * @param identityId the owner of the session
 * @param state all that the controller knows; empty if the device has reported too much
 */
public record DevicePosture(String apiSessionId, String identityId, PostureResponses state) {
    /** @throws IllegalArgumentException when its body is malformed */
    public static DevicePosture from(Message message) {
        try {
            return new DevicePosture(
                    message.headers().string(ControlHeader.DEVICE_API_SESSION).orElse(""),
                    message.headers().string(ControlHeader.DEVICE_IDENTITY).orElse(""),
                    PostureResponses.parseFrom(message.bodyBytes()));
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("device posture cannot be read: " + e.getMessage(), e);
        }
    }

    public Message toMessage() {
        return Message.of(
                ControlContentType.DEVICE_POSTURE,
                Headers.builder()
                        .string(ControlHeader.DEVICE_API_SESSION, apiSessionId)
                        .string(ControlHeader.DEVICE_IDENTITY, identityId)
                        .build(),
                state.toByteArray());
    }
}
