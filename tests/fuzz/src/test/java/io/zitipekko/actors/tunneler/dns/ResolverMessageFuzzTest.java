package io.zitipekko.actors.tunneler.dns;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.zitipekko.fuzz.Bounds;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.params.provider.MethodSource;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;

/** The JSON of resolver connections: nothing throws, and replies are valid. */
class ResolverMessageFuzzTest {
    static Stream<byte[]> payloads() {
        return Stream.of(15, 16, 33)
                .map(type -> ("{'id':7,'question':[{'name':'a.corp','type':" + type + "}],'answer':[{'type':" + type
                                + ",'ttl':9,'data':'b.corp','priority':1,'weight':2,'port':3}]}")
                        .replace('\'', '"')
                        .getBytes(StandardCharsets.UTF_8));
    }

    @MethodSource("payloads")
    @FuzzTest
    void aPayloadGetsAValidReplyAndYieldsValidRecords(byte[] bytes) {
        ByteString payload = ByteString.fromArray(bytes);
        Bounds.hold(bytes.length, () -> {
            ByteString reply = ResolverHost.answer(payload, name -> true, CompletableFuture::completedStage)
                    .toCompletableFuture()
                    .join();
            assertThat(ResolverMessage.decode(reply)).isPresent();
            ResolverMessage.decode(payload).stream()
                    .flatMap(message -> message.answers().stream())
                    .flatMap(answer -> answer.toRecord(Name.root).stream())
                    .forEach(record -> assertThat(DnsBytes.parse(DnsBytes.of(holding(record))))
                            .isPresent());
        });
    }

    private static Message holding(Record record) {
        Message message = new Message(7);
        message.addRecord(record, Section.ANSWER);
        return message;
    }
}
