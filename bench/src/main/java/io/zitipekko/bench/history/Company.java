package io.zitipekko.bench.history;

import io.zitipekko.actors.controller.history.HistoryRecord;
import io.zitipekko.actors.controller.history.HistoryRecord.Kind;
import io.zitipekko.actors.controller.history.HistoryRecord.Permit;
import io.zitipekko.actors.controller.history.HistoryRecord.Result;
import io.zitipekko.actors.controller.history.HistoryRecordBuilder;
import io.zitipekko.actors.controller.history.Named;
import io.zitipekko.actors.controller.history.store.HistoryFile;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;

/**
 * Writes 29 days of a company's history: 1,000 people with two devices each use 200 services. Nine of ten records are
 * connections, and the others are logins and refusals.
 */
final class Company {
    static final int PEOPLE = 1000;
    static final int SERVICES = 200;

    private static final Duration AGE = Duration.ofDays(29);
    private static final int COMMIT_EVERY = 500_000;
    private static final int CACHE_MIB = 400;

    private Company() {}

    static Named person(int i) {
        return new Named("pErs0n" + i, "person-" + i + "@example.com");
    }

    static Named service(int i) {
        return new Named("sErv1ce" + i, "service-" + i);
    }

    static void write(Path path, int records, Instant now, long seed) throws SQLException, IOException {
        SplittableRandom random = new SplittableRandom(seed);
        try (HistoryFile file = HistoryFile.open(path, CACHE_MIB)) {
            for (int i = 0; i < records; i++) {
                Instant at = now.minus(AGE.dividedBy(records).multipliedBy(records - i));
                int device = random.nextInt(2 * PEOPLE);
                HistoryRecord record = record(at, random)
                        .person(person(device / 2))
                        .device(new Named("dEv1ce" + device, "laptop-" + device))
                        .build();
                boolean dialed = !record.connectionId().isEmpty();
                file.add(record, (dialed ? "" : "others of ") + record.device().id(), dialed ? "r0uter" : "");
                if (i % COMMIT_EVERY == COMMIT_EVERY - 1) {
                    file.commit(at, false);
                }
            }
            file.commit(now, true);
        }
    }

    private static HistoryRecordBuilder record(Instant at, SplittableRandom random) {
        int service = random.nextInt(SERVICES);
        return switch (random.nextInt(20)) {
            case 0 -> HistoryRecord.of(at, Kind.LOGIN, Result.OK).detail("cert from 203.0.113." + random.nextInt(256));
            case 1 ->
                HistoryRecord.of(at, Kind.CONNECTION, Result.REFUSED)
                        .service(service(service))
                        .detail("posture checks failed (reported by router frankfurt)");
            default ->
                HistoryRecord.of(at, Kind.CONNECTION, Result.OK)
                        .service(service(service))
                        .host(new Named("h0st" + service, "host-" + service))
                        .allowedBy(List.of(new Permit("p0l1cy" + service, "service-" + service + ".dial", false, "")))
                        .connectionId(new UUID(random.nextLong(), random.nextLong()).toString())
                        .duration(Duration.ofMillis(random.nextInt(600_000)))
                        .sent(random.nextLong(1_000_000))
                        .received(random.nextLong(100_000_000))
                        .verified(true);
        };
    }
}
