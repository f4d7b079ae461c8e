package io.zitipekko.node.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.concurrent.CompletionStage;

/** Answers calls about members. The caller sees the message of a failure. */
@FunctionalInterface
public interface MemberCalls {
    CompletionStage<JsonNode> answer(MemberCall call);

    /** For OpenZiti's command line, whose scripts may expect another answer. */
    default CompletionStage<JsonNode> answerOpenZiti(MemberCall call) {
        return answer(call);
    }
}
