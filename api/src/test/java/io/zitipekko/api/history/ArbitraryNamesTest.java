package io.zitipekko.api.history;

import static io.zitipekko.actors.model.Samples.put;
import static io.zitipekko.actors.model.Samples.replace;
import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.controller.AuditedModel;
import io.zitipekko.actors.controller.event.EventBus;
import io.zitipekko.actors.controller.history.HistoryQueryBuilder;
import io.zitipekko.actors.controller.history.HistoryRecord;
import io.zitipekko.actors.controller.history.query.ClusterHistory.Answer;
import io.zitipekko.actors.controller.history.store.RecordedHistory;
import io.zitipekko.actors.controller.history.store.UntimedHistory;
import io.zitipekko.actors.controller.settings.HistorySettings;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Semantic;
import io.zitipekko.actors.model.entity.ServicePolicy;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.writer.InMemoryModel;
import io.zitipekko.bodies.json.Bodies;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** From commits to the activity's sentences. A name is only ever a name, whatever it contains. */
final class ArbitraryNamesTest {
    private static final List<String> PIECES = List.of(
            "; ",
            "'",
            "', '",
            ": ",
            " -> ",
            "admin: true",
            " and 3 more",
            " of ",
            " from ",
            "{}",
            "none",
            "(low 1, high 1)",
            "ü",
            "\\",
            "\"",
            "$1",
            "%s",
            "x");
    private static final Proposal.Author ROOT = new Proposal.Author(
            "identity",
            "root",
            "root",
            new Proposal.Source("rest", "edge", "", "192.0.2.7:4711", "PATCH /edge/management/v1/x"));

    @TempDir
    Path folder;

    @Test
    void eachNameStandsWholeInItsSentenceAndChangesNothingElse() {
        List<String> plain =
                sentences(IntStream.range(0, 5).mapToObj(i -> i + "name").toList());

        assertThat(plain)
                .containsExactly(
                        "root renamed <0> to <4>",
                        "root added <2> to the roles of <0>",
                        "root exposed <3> to <0> and <1>",
                        "root added <1>",
                        "root added <0>");
        for (int seed = 0; seed < 20; seed++) {
            Random random = new Random(seed);
            List<String> names = IntStream.range(0, 5)
                    .mapToObj(i -> i
                            + random.ints(4, 0, PIECES.size())
                                    .mapToObj(PIECES::get)
                                    .collect(Collectors.joining()) + "z")
                    .toList();

            assertThat(sentences(names)).as("seed %s: %s", seed, names).isEqualTo(plain);
        }
    }

    /** Each part that is one of these names becomes its number. */
    private List<String> sentences(List<String> names) {
        InMemoryModel model = InMemoryModel.create();
        commit(model, put(Samples.identity("root")));
        EventBus events = new EventBus();
        InstantSource clock = InstantSource.fixed(Samples.THEN);
        AuditedModel.publishChanges(model, events, clock);
        HistorySettings settings = new HistorySettings(
                true,
                folder.resolve(UUID.randomUUID().toString()),
                HistorySettings.DEFAULT_AGE,
                HistorySettings.DEFAULT_SIZE);
        RecordedHistory history = UntimedHistory.start(settings, events, model::view, clock);
        try {
            change(model, names);
            List<HistoryRecord> records = history.query(
                            HistoryQueryBuilder.builder().build())
                    .toCompletableFuture()
                    .join()
                    .records();
            return Bodies.json(ActivityPage.of(
                            new Answer(records, OptionalLong.empty(), List.of(), List.of()), 50, model.view()))
                    .path("rows")
                    .valueStream()
                    .map(row -> row.path("sentence")
                            .valueStream()
                            .map(part -> part.path("text").asText())
                            .map(text -> names.contains(text) ? "<" + names.indexOf(text) + ">" : text)
                            .collect(Collectors.joining()))
                    .toList();
        } finally {
            history.close().toCompletableFuture().join();
        }
    }

    private static void change(InMemoryModel model, List<String> names) {
        Identity first = Samples.identity("a", names.get(0), new String[0]);
        Identity withRole = Samples.identity("a", names.get(0), new String[] {names.get(2)});
        Entity.Meta exposed = Entity.Meta.created(Samples.THEN, Map.of(Services.EXPOSED_TAG, names.get(3)));
        ServicePolicy dial =
                Samples.servicePolicy("p", PolicyType.DIAL, Semantic.ANY_OF, List.of("@a", "@b"), List.of("@s"));
        commit(model, put(first));
        commit(model, put(Samples.identity("b", names.get(1), new String[0])));
        commit(
                model,
                put(Samples.service("s", names.get(3), List.of()).withMeta(exposed)),
                put(new ServicePolicy(
                        dial.id(),
                        exposed,
                        names.get(3) + ".dial",
                        dial.type(),
                        dial.semantic(),
                        dial.identityRoles(),
                        dial.serviceRoles(),
                        List.of())));
        commit(model, replace(Identities.TYPE, first, withRole));
        commit(model, replace(Identities.TYPE, withRole, Samples.identity("a", names.get(4), new String[] {names.get(2)
        })));
    }

    private static void commit(InMemoryModel model, Change... changes) {
        model.propose(new Proposal(List.of(changes), ROOT))
                .toCompletableFuture()
                .join();
    }
}
