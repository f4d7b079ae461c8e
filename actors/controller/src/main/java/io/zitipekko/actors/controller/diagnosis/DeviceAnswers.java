package io.zitipekko.actors.controller.diagnosis;

import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.type.people.DeviceNames;
import io.zitipekko.actors.model.type.people.Subject;
import io.zitipekko.transport.refusal.PlainText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Makes one answer about a person from those about their devices. It is OK only if no device in use fails. */
final class DeviceAnswers {

    /** @param device may be imagined */
    record One(Identity device, boolean inUse, boolean online, Answer answer) {
        private boolean imagined() {
            return device.id().equals(Subject.IMAGINED);
        }

        private Step.Result result() {
            return Step.Result.of(answer.steps());
        }

        /** An old laptop whose login has expired must not hide what stops the new one. */
        private long passed() {
            return answer.steps().stream()
                    .takeWhile(step -> step.result() != Step.Result.FAILED)
                    .count();
        }

        /** A server that has refused another device's trial refuses one that got no trial too. */
        private One sharing(Step refusal) {
            if (result() == Step.Result.FAILED
                    || find(Step.Kind.TARGET, Step.Result.OK).isPresent()) {
                return this;
            }
            List<Step> steps = Stream.concat(
                            answer.steps().stream().filter(step -> step.kind() != Step.Kind.TARGET), Stream.of(refusal))
                    .toList();
            return new One(
                    device,
                    inUse,
                    online,
                    new Answer(steps, answer.appData(), answer.connections(), List.of(), answer.path()));
        }

        private Optional<Step> find(Step.Kind kind, Step.Result result) {
            return answer.steps().stream()
                    .filter(step -> step.kind() == kind && step.result() == result)
                    .findFirst();
        }
    }

    private static final Comparator<One> BEST_FIRST = Comparator.comparing((One one) -> !one.inUse())
            .thenComparing(One::result)
            .thenComparing(One::imagined)
            .thenComparing(one -> !one.online())
            .thenComparing(One::passed, Comparator.reverseOrder());

    private DeviceAnswers() {}

    /** @param checked at least one */
    static Answer together(ModelView view, List<One> checked, String service) {
        List<One> all = first(checked, Step.Kind.TARGET, Step.Result.FAILED)
                .map(refusal ->
                        checked.stream().map(one -> one.sharing(refusal)).toList())
                .orElse(checked);
        Answer best = Collections.min(all, BEST_FIRST).answer();
        List<DeviceVerdict> verdicts = all.stream()
                .map(one -> new DeviceVerdict(
                        one.imagined() ? null : one.device().name(),
                        DeviceNames.of(view, one.device()),
                        one.inUse(),
                        OtherWays.below(best.steps(), one.answer().steps())))
                .toList();

        List<Step> steps = new ArrayList<>(best.steps());
        first(all, Step.Kind.WEB, Step.Result.OK)
                .filter(web -> !steps.contains(web))
                .ifPresent(web -> Diagnosis.add(steps, () -> web));
        List<DeviceVerdict> inUse =
                verdicts.stream().filter(DeviceVerdict::inUse).toList();
        List<String> failing = inUse.stream()
                .filter(verdict -> verdict.result() == Step.Result.FAILED)
                .map(DeviceVerdict::displayName)
                .toList();
        if (!failing.isEmpty()) {
            Diagnosis.add(
                    steps,
                    () -> Step.Kind.DEVICES.unknown(failing.size() + " of " + inUse.size()
                            + " devices cannot dial " + Names.quoted(PlainText.of(service)) + ": "
                            + Names.some(failing.stream())));
        }
        return new Answer(steps, best.appData(), best.connections(), verdicts, best.path());
    }

    private static Optional<Step> first(List<One> all, Step.Kind kind, Step.Result result) {
        return all.stream().flatMap(one -> one.find(kind, result).stream()).findFirst();
    }
}
