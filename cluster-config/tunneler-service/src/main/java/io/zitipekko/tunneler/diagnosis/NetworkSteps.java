package io.zitipekko.tunneler.diagnosis;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.bodies.ExplanationBody;
import io.zitipekko.bodies.json.Bodies;
import io.zitipekko.terminal.Launcher;
import io.zitipekko.terminal.NetworkText;
import io.zitipekko.transport.text.DayDuration;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * What a device takes from its controller's {@code explain}: the findings. The advice and the commands are the device's own, because
 * its owner may run them as root.
 *
 * @param service as the user has named it
 */
record NetworkSteps(String service) {
    private static final Duration USUAL_REQUEST = Duration.ofHours(1);

    Steps read(JsonNode answer) {
        ExplanationBody told = Bodies.read(answer, ExplanationBody.class);
        return new Steps(new ExplanationBody(
                told.identity(),
                NetworkText.of(told.service()),
                told.displayName().map(NetworkText::of),
                result(told.result()),
                told.steps().stream().map(this::step).toList(),
                Optional.empty(),
                told.appData(),
                told.instance(),
                told.connections(),
                NetworkText.of(told.path())));
    }

    private static String result(String told) {
        return List.of(Steps.OK, Steps.FAILED).contains(told) ? told : Steps.UNKNOWN;
    }

    private ExplanationBody.Step step(ExplanationBody.Step told) {
        String kind = told.step().matches("[a-z-]{1,20}") ? told.step() : "other";
        String text = NetworkText.of(told.text());
        Optional<Duration> longest = mayAskFor(told);
        String advice = "";
        List<String> commands = List.of();
        if (longest.isPresent() && told.commands().isEmpty()) {
            String id = told.details().getOrDefault("pendingRequest", "");
            advice = "Your request " + (id.matches("\\w{1,40}") ? id + " " : "") + "waits for an approver.";
        } else if (longest.isPresent()) {
            advice = "Ask for access, for up to " + DayDuration.text(longest.get()) + ":";
            commands = List.of("request " + Launcher.quoted(service) + " --for "
                    + DayDuration.text(Collections.min(List.of(longest.get(), USUAL_REQUEST))) + " --reason REASON");
        } else if (kind.equals("posture") && NetworkText.hasCommand(told.text())) {
            // That is how controllers tell of a process that the client cannot see.
            advice = "Only the system's service sees the processes of other users. To install it: sudo "
                    + Launcher.typed() + " up --service";
        }
        return new ExplanationBody.Step(
                kind, result(told.result()), text, advice, commands, told.details(), Optional.empty());
    }

    private static Optional<Duration> mayAskFor(ExplanationBody.Step told) {
        try {
            return Optional.ofNullable(told.details().get("mayAskFor")).map(DayDuration::parse);
        } catch (IllegalArgumentException noDuration) {
            return Optional.empty();
        }
    }
}
