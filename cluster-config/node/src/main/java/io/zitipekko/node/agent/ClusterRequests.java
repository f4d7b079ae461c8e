package io.zitipekko.node.agent;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.WireFormat;
import io.zitipekko.node.FirstPassword;
import io.zitipekko.node.cluster.MemberCall;
import io.zitipekko.node.cluster.MemberCalls;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.channel.message.Results;
import io.zitipekko.transport.control.ControlContentType;
import io.zitipekko.transport.control.proto.InspectResponse;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.text.Explanation;
import java.io.ByteArrayOutputStream;
import java.io.IOException;

/** Translates the requests of {@code ziti agent cluster …} into calls about members (protocol/07 section 18). */
final class ClusterRequests {
    static final int LIST = 10080;
    static final int MEMBERS = 10081;
    static final int ADD = 10082;
    static final int REMOVE = 10083;
    static final int TRANSFER = 10084;
    static final int INITIALIZE = 10086;

    static final int ID = 10;
    static final int ADDRESS = 11;
    static final int VOTER = 12;

    private final MemberCalls members;

    ClusterRequests(MemberCalls members) {
        this.members = members;
    }

    /** Waits for the answer. Never fails. */
    Message answer(Message request) {
        try {
            return switch (request.contentType()) {
                case LIST -> list(call(new MemberCall.ListMembers()));
                case ADD -> {
                    String address = required(request, ADDRESS, "address");
                    call(new MemberCall.Add(
                            address,
                            !request.headers().has(VOTER) || request.headers().bool(VOTER)));
                    yield Results.success("success, added the controller at " + address);
                }
                case REMOVE -> {
                    String id = required(request, ID, "id");
                    call(new MemberCall.Remove(id, false));
                    yield Results.success("success, removed controller " + id);
                }
                case TRANSFER -> {
                    call(new MemberCall.TransferLeadership(
                            request.headers().string(ID).orElse(null)));
                    yield Results.success("success");
                }
                case INITIALIZE -> {
                    call(administrator(request.bodyBytes()));
                    yield Results.success("success");
                }
                // The command line reads no other form of a refusal here.
                case ControlContentType.INSPECT_REQUEST ->
                    Message.of(
                            ControlContentType.INSPECT_RESPONSE,
                            Headers.EMPTY,
                            InspectResponse.newBuilder()
                                    .addErrors("ziti-pekko does not support this request on the agent socket: use"
                                            + " 'ziti fabric inspect'")
                                    .build()
                                    .toByteArray());
                default ->
                    Results.failure("ziti-pekko does not support request " + request.contentType()
                            + ": see 'ziti-pekko agent' and 'ziti-pekko ops' for its own commands");
            };
        } catch (RuntimeException | IOException e) {
            return Results.failure(Explanation.of(Cause.of(e)));
        }
    }

    private JsonNode call(MemberCall call) {
        return members.answerOpenZiti(call).toCompletableFuture().join();
    }

    private static String required(Message request, int header, String name) {
        return request.headers()
                .string(header)
                .filter(text -> !text.isBlank())
                .orElseThrow(() -> new IllegalArgumentException("the request has no " + name));
    }

    private static MemberCall administrator(byte[] body) throws IOException {
        String[] fields = {"", "", ""};
        CodedInputStream in = CodedInputStream.newInstance(body);
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            int field = WireFormat.getTagFieldNumber(tag);
            if (field <= fields.length && WireFormat.getTagWireType(tag) == WireFormat.WIRETYPE_LENGTH_DELIMITED) {
                fields[field - 1] = in.readStringRequireUtf8();
            } else {
                in.skipField(tag);
            }
        }
        FirstPassword.check(fields[1]);
        return new MemberCall.Initialize(fields[0], fields[1], fields[2]);
    }

    private static Message list(JsonNode all) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        CodedOutputStream out = CodedOutputStream.newInstance(bytes);
        for (JsonNode member : all) {
            out.writeByteArray(1, member(member));
        }
        out.flush();
        return Message.of(MEMBERS, Headers.EMPTY, bytes.toByteArray());
    }

    private static byte[] member(JsonNode member) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        CodedOutputStream out = CodedOutputStream.newInstance(bytes);
        out.writeString(1, member.path("id").asText());
        out.writeString(2, member.path("address").asText());
        out.writeBool(3, member.path("voter").asBoolean());
        out.writeBool(4, member.path("leader").asBoolean());
        out.writeString(5, member.path("version").asText());
        out.writeBool(6, member.path("connected").asBoolean());
        out.writeBool(7, member.path("preferredLeader").asBoolean());
        out.flush();
        return bytes.toByteArray();
    }
}
