package io.zitipekko.transport.trace;

import static org.assertj.core.api.Assertions.assertThat;

import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanKind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class TraceHeaderTest {
    private static final String IDS = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-";

    @Test
    void theHeaderTellsTraceParentAndSampling() {
        SpanContext context = TraceHeader.parse(IDS + "01");

        assertThat(context.getTraceId()).isEqualTo("4bf92f3577b34da6a3ce929d0e0e4736");
        assertThat(context.getSpanId()).isEqualTo("00f067aa0ba902b7");
        assertThat(context.isSampled()).isTrue();
        assertThat(TraceHeader.parse(IDS + "00").isSampled()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "x",
                "01-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01",
                "00-00000000000000000000000000000000-00f067aa0ba902b7-01",
                "00-4bf92f3577b34da6a3ce929d0e0e4736-0000000000000000-01",
                "00-4BF92F3577B34DA6A3CE929D0E0E4736-00f067aa0ba902b7-01",
                "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-zz",
                "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-€€",
                "00-4bf92f3577b34da6a3ce929d0e0e473€-00f067aa0ba902b7-01",
                "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01-and-more"
            })
    void otherTextsAreNoContext(String text) {
        assertThat(TraceHeader.parse(text).isValid()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {IDS + "00", IDS + "01", IDS + "03"})
    void aNodeThatRecordsNothingPassesTheContextOn(String received) {
        assertThat(TraceHeader.text(Tracer.OFF.start("dial", SpanKind.SERVER, TraceHeader.parse(received))))
                .contains(received);
    }

    @Test
    void aNodeThatRecordsNothingBeginsNoTrace() {
        assertThat(TraceHeader.text(Tracer.OFF.start("dial", SpanKind.SERVER, SpanContext.getInvalid())))
                .isEmpty();
    }
}
