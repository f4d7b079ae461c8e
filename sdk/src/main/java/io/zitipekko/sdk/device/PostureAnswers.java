package io.zitipekko.sdk.device;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.sdk.device.MachineState.ProcessState;
import io.zitipekko.sdk.posture.PostureQuery;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.edge.EdgeContentType;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.util.ByteString;

/**
 * The answers to posture checks, in the formats for controllers and for routers. They contain only data that a check
 * asks for.
 *
 * @param oneTimeCode token of a controller that proves a one-time password to routers; a secret
 */
record PostureAnswers(MachineState machine, List<PostureQuery> queries, Optional<String> oneTimeCode) {
    PostureAnswers(MachineState machine, List<PostureQuery> queries) {
        this(machine, queries, Optional.empty());
    }

    PostureAnswers with(Optional<String> newOneTimeCode) {
        return new PostureAnswers(machine, queries, newOneTimeCode);
    }

    @Override
    public String toString() {
        return "PostureAnswers[" + queries.size() + " checks]";
    }

    PostureAnswers {
        queries = List.copyOf(queries);
    }

    /** The format for controllers: answers to each check (protocol/05 section 9.4). */
    ArrayNode json() {
        ArrayNode answers = JsonNodeFactory.instance.arrayNode();
        for (PostureQuery query : queries) {
            switch (query.type()) {
                case "OS" -> os(answer(answers, query, "OS"));
                case "DOMAIN" -> answer(answers, query, "DOMAIN").put("domain", machine.domain());
                case "MAC" ->
                    machine.macAddresses().forEach(answer(answers, query, "MAC").putArray("macAddresses")::add);
                case "PROCESS", "PROCESS_MULTI" -> {
                    // A check of programs also compares the operating system.
                    os(answer(answers, query, "OS"));
                    machine.processes().stream()
                            .filter(process -> query.processes().contains(process.path()))
                            .forEach(process -> process(answer(answers, query, "PROCESS"), process));
                }
                default -> {
                    // SecondFactor gives one-time passwords to the controller.
                }
            }
        }
        return answers;
    }

    private static ObjectNode answer(ArrayNode answers, PostureQuery query, String type) {
        return answers.addObject().put("id", query.id()).put("typeId", type);
    }

    private void os(ObjectNode answer) {
        answer.put("type", machine.osType()).put("version", machine.osVersion()).put("build", "");
    }

    private static void process(ObjectNode answer, ProcessState process) {
        answer.put("path", process.path())
                .put("isRunning", process.isRunning())
                .put("hash", process.hash())
                .putArray("signerFingerprints");
    }

    /**
     * The format for routers: the whole state in one message, which replaces the one before (protocol/02 section 14.1).
     * The numbers are those of {@code PostureResponses} in {@code edge_client.proto}.
     */
    Message message() {
        ProtobufFields all = new ProtobufFields();
        if (asksFor("OS", "PROCESS", "PROCESS_MULTI")) {
            answer(all, 2, new ProtobufFields().text(1, machine.osType()).text(2, machine.osVersion()));
        }
        if (asksFor("DOMAIN")) {
            answer(all, 4, new ProtobufFields().text(1, machine.domain()));
        }
        if (asksFor("MAC")) {
            ProtobufFields addresses = new ProtobufFields();
            machine.macAddresses().forEach(address -> addresses.element(1, address));
            answer(all, 1, addresses);
        }
        if (asksFor("PROCESS", "PROCESS_MULTI")) {
            answer(all, 3, processes());
        }
        oneTimeCode.ifPresent(token -> answer(all, 8, new ProtobufFields().text(1, token)));
        return Message.of(EdgeContentType.POSTURE_RESPONSE, Headers.EMPTY, ByteString.fromArrayUnsafe(all.toBytes()));
    }

    private static void answer(ProtobufFields all, int type, ProtobufFields answer) {
        all.message(1, new ProtobufFields().message(type, answer));
    }

    private ProtobufFields processes() {
        ProtobufFields list = new ProtobufFields();
        for (ProcessState process : machine.processes()) {
            list.message(
                    1,
                    new ProtobufFields()
                            .text(1, process.path())
                            .flag(2, process.isRunning())
                            .text(3, process.hash())
                            // When a check names no signer, OpenZiti's routers look for an empty fingerprint.
                            .element(4, ""));
        }
        return list;
    }

    private boolean asksFor(String... types) {
        Collection<String> wanted = List.of(types);
        return queries.stream().anyMatch(query -> wanted.contains(query.type()));
    }
}
