package io.zitipekko.actors.model.posture;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.model.entity.DeviceState;
import io.zitipekko.actors.model.entity.DeviceState.RunningProcess;
import io.zitipekko.actors.model.entity.DeviceState.RunningSystem;
import io.zitipekko.actors.model.entity.PostureCheck.Domains;
import io.zitipekko.actors.model.entity.PostureCheck.MacAddresses;
import io.zitipekko.actors.model.entity.PostureCheck.Mfa;
import io.zitipekko.actors.model.entity.PostureCheck.OperatingSystem;
import io.zitipekko.actors.model.entity.PostureCheck.OperatingSystems;
import io.zitipekko.actors.model.entity.PostureCheck.OsType;
import io.zitipekko.actors.model.entity.PostureCheck.ProcessMulti;
import io.zitipekko.actors.model.entity.PostureCheck.Program;
import io.zitipekko.actors.model.entity.PostureCheck.SingleProcess;
import io.zitipekko.actors.model.entity.PostureCheck.Subtype;
import io.zitipekko.actors.model.entity.Semantic;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class PostureRuleTest {
    private static final Instant PASSED = Instant.parse("2030-01-01T12:00:00Z");
    private static final DeviceState UNASKED = DeviceState.SILENT.withQuestioned(false);

    private static Instant until(Subtype check, DeviceState device) {
        return PostureRule.of(check).passesUntil(device);
    }

    private static boolean passes(Subtype check, DeviceState device) {
        return PASSED.isBefore(until(check, device));
    }

    private static OperatingSystems linux(String... versions) {
        return new OperatingSystems(List.of(new OperatingSystem(OsType.LINUX, List.of(versions))));
    }

    private static DeviceState running(String type, String version) {
        return UNASKED.withOs(new RunningSystem(type, version, ""));
    }

    @ParameterizedTest(name = "{0} has {1}: {2}")
    @CsvSource({
        ">=5.0.0 <7.0.0, 6.8.0-45-generic, true",
        ">=5.0.0, 5.0.0-1, false",
        ">=5.0.0, 5.0.0, true",
        ">5.0.0, 5.0.0+build, false",
        "=5.0.0, 5.0.0+build, true",
        "5.x, 5.19.4, true",
        "5.x, 6.0.0, false",
        "5.4.x, 5.4.200, true",
        "5.4.x, 5.5.0, false",
        "<=5.x, 5.99.0, true",
        ">5.x, 5.99.0, false",
        ">5.x, 6.0.0, true",
        "<5.x, 4.99.0, true",
        ">=5.x, 5.0.0, true",
        "!=5.x, 5.1.0, false",
        "!=5.x, 4.1.0, true",
        "!5.1.0, 5.1.0, false",
        "<4.0.0 || >=6.0.0, 5.0.0, false",
        "<4.0.0 || >=6.0.0, 3.1.0, true",
        ">=1.0.0-rc.2, 1.0.0-rc.10, true",
        ">=1.0.0-rc.a, 1.0.0-rc.10, false",
        ">=0.0.0, 22.04, false",
        ">=0.0.0, '', false",
        ">=0.0.0, 5.01.0, false"
    })
    void aSystemPassesByTheRangeOfItsVersion(String range, String version, boolean passes) {
        assertThat(passes(linux(range), running("linux", version))).isEqualTo(passes);
    }

    @Test
    void oneRangeOfSeveralIsEnoughAndNoneMeansAnyVersion() {
        assertThat(passes(linux("1.x", "2.x"), running("Linux", "2.1.0"))).isTrue();
        assertThat(passes(linux(), running("Linux", "no version"))).isTrue();
        assertThat(passes(linux(VersionRange.ANY), running("Linux", "no version")))
                .isTrue();
        assertThat(passes(linux(), running("Windows", "10.0.0"))).isFalse();
    }

    @Test
    void aDomainIsComparedAsWindowsDoes() {
        Domains check = new Domains(List.of("a.example", "Corp.Example"));

        assertThat(passes(check, UNASKED.withDomain("corp.example"))).isTrue();
        assertThat(passes(check, UNASKED.withDomain("corp"))).isFalse();
    }

    @Test
    void oneAddressOfTheListIsEnoughHoweverItIsWritten() {
        MacAddresses check = new MacAddresses(List.of("00:1B:44:11:3A:B7", "aabbccddeeff"));

        assertThat(passes(check, UNASKED.withMacAddresses(List.of("x", "00-1b-44-11-3a-b7"))))
                .isTrue();
        assertThat(passes(check, UNASKED.withMacAddresses(List.of("001b44113ab8"))))
                .isFalse();
    }

    private static Program program(String path, List<String> hashes, String... signers) {
        return new Program(OsType.WINDOWS, path, hashes, List.of(signers));
    }

    @Test
    void severalProcessesAreComparedHoweverTheirHashesAreWritten() {
        ProcessMulti check = new ProcessMulti(Semantic.ALL_OF, List.of(program("/a", List.of("AB:01"), "FF")));

        assertThat(passes(check, with("/a", new RunningProcess(true, "ab01", List.of("ff")))))
                .isTrue();
        assertThat(passes(check, with("/a", new RunningProcess(true, "ab02", List.of("ff")))))
                .isFalse();
    }

    private static DeviceState with(String path, RunningProcess process) {
        return running("windows", "10.0.0").withProcesses(Map.of(path, process));
    }

    @Test
    void aProcessRunsFromItsPathWithAHashAndASignerOfTheList() {
        SingleProcess check = new SingleProcess(program("/a", List.of("AB:01", "02"), "ff"));
        RunningProcess right = new RunningProcess(true, "AB01", List.of("00", "FF"));

        assertThat(passes(check, with("/a", right))).isTrue();
        assertThat(passes(check, with("/b", right))).isFalse();
        assertThat(passes(check, with("/a", new RunningProcess(false, "ab01", List.of("ff")))))
                .isFalse();
        assertThat(passes(check, with("/a", new RunningProcess(true, "ab", List.of("ff")))))
                .isFalse();
        assertThat(passes(check, with("/a", new RunningProcess(true, "ab01", List.of()))))
                .isFalse();
        assertThat(passes(check, with("/a", right).withOs(null))).isFalse();
        assertThat(passes(check, with("/a", right).withOs(new RunningSystem("Linux", "6.0.0", ""))))
                .isFalse();
    }

    @Test
    void whoAnswersAQuestionAboutAProcessNeedNotNameItsSystem() {
        SingleProcess check = new SingleProcess(program("/a", List.of()));
        RunningProcess runs = new RunningProcess(true, "", List.of());

        assertThat(passes(check, DeviceState.SILENT.withProcesses(Map.of("/a", runs))))
                .isTrue();
        assertThat(passes(check, UNASKED.withProcesses(Map.of("/a", runs)))).isFalse();
    }

    @Test
    void ofSeveralProcessesAllRunOrAny() {
        List<Program> two = List.of(program("/a", List.of()), program("/b", List.of()));
        DeviceState one = with("/a", new RunningProcess(true, "", List.of()));

        assertThat(passes(new ProcessMulti(Semantic.ANY_OF, two), one)).isTrue();
        assertThat(passes(new ProcessMulti(Semantic.ALL_OF, two), one)).isFalse();
        assertThat(passes(new ProcessMulti(Semantic.ALL_OF, two.subList(0, 1)), one))
                .isTrue();
        assertThat(passes(new ProcessMulti(Semantic.ALL_OF, List.of()), one)).isFalse();
        assertThat(passes(new ProcessMulti(Semantic.ANY_OF, List.of()), one)).isFalse();
    }

    static Stream<Subtype> everyKind() {
        return Stream.of(
                linux(),
                new Domains(List.of("")),
                new MacAddresses(List.of("")),
                new Mfa(-1, true, true, true),
                new SingleProcess(program("", List.of())),
                new ProcessMulti(Semantic.ANY_OF, List.of(program("", List.of()))));
    }

    @ParameterizedTest
    @MethodSource("everyKind")
    void aDeviceThatSaidNothingPassesNothing(Subtype check) {
        assertThat(until(check, DeviceState.SILENT)).isEqualTo(PostureRule.NOT_AT_ALL);
        assertThat(until(check, UNASKED)).isEqualTo(PostureRule.NOT_AT_ALL);
    }

    @Test
    void everyKindHasARule() {
        assertThat(everyKind().map(Subtype::getClass).distinct())
                .containsExactlyInAnyOrderElementsOf(Arrays.asList(Subtype.class.getPermittedSubclasses()).stream()
                        .map(kind -> kind.asSubclass(Subtype.class))
                        .toList());
    }

    @Test
    void aSecondFactorHoldsForItsTime() {
        DeviceState shown = UNASKED.withPassedMfaAt(PASSED);

        assertThat(until(new Mfa(60, false, false, false), shown)).isEqualTo(PASSED.plusSeconds(60));
        assertThat(until(new Mfa(-1, false, false, false), shown)).isEqualTo(PostureRule.FOR_EVER);
        assertThat(until(new Mfa(0, false, false, false), shown))
                .as("the console's value for no limit")
                .isEqualTo(PostureRule.FOR_EVER);
        assertThat(until(new Mfa(Long.MAX_VALUE, false, false, false), shown)).isEqualTo(PostureRule.FOR_EVER);
    }

    @Test
    void wakingAndUnlockingEndItAfterAGraceUnlessItWasShownSince() {
        Instant woke = PASSED.plusSeconds(10);
        DeviceState device = UNASKED.withPassedMfaAt(PASSED).withWokenAt(woke);
        Instant graceEnds = woke.plus(Duration.ofMinutes(5));

        assertThat(until(new Mfa(-1, true, false, false), device)).isEqualTo(graceEnds);
        assertThat(until(new Mfa(60, true, false, false), device)).isEqualTo(PASSED.plusSeconds(60));
        assertThat(until(new Mfa(-1, false, true, false), device)).isEqualTo(PostureRule.FOR_EVER);
        assertThat(until(new Mfa(-1, true, true, false), device.withUnlockedAt(PASSED.plusSeconds(5))))
                .isEqualTo(graceEnds.minusSeconds(5));
        assertThat(until(new Mfa(-1, true, true, false), device.withPassedMfaAt(woke)))
                .isEqualTo(PostureRule.FOR_EVER);
    }

    @Test
    @DisplayName("GHSA-354c-gpg9-j988: a router of OpenZiti fell over an MFA check when the device had told no time of"
            + " waking")
    void timesOfWakingAndUnlockingThatWereNeverToldAreNoEventAndNoFault() {
        Mfa prompting = new Mfa(-1, true, true, false);

        assertThat(until(prompting, UNASKED.withPassedMfaAt(PASSED))).isEqualTo(PostureRule.FOR_EVER);
        assertThat(until(prompting, UNASKED)).isEqualTo(PostureRule.NOT_AT_ALL);
    }

    @Test
    void timesBeyondAllReasonAreNoFaultEither() {
        Mfa prompting = new Mfa(60, true, true, false);

        assertThat(until(prompting, UNASKED.withPassedMfaAt(Instant.MAX).withWokenAt(Instant.MAX)))
                .isEqualTo(PostureRule.FOR_EVER);
        assertThat(passes(prompting, UNASKED.withPassedMfaAt(Instant.MIN).withWokenAt(Instant.MAX)))
                .isFalse();
    }
}
