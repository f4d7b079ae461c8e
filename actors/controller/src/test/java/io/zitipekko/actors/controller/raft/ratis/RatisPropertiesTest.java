package io.zitipekko.actors.controller.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.controller.raft.RaftSettings;
import io.zitipekko.actors.controller.raft.RaftSettings.Timing;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.server.RaftServerConfigKeys.LeaderElection;
import org.apache.ratis.server.RaftServerConfigKeys.ThreadPool;
import org.apache.ratis.util.ConcurrentUtils;
import org.junit.jupiter.api.Test;

class RatisPropertiesTest {
    private static final Path DATA = Path.of("data");
    private static final RaftSettings MEMBER = RaftSettings.joining(DATA, "n1");

    private static Duration stepDownWait(RaftSettings settings) {
        return Duration.ofMillis(LeaderElection.leaderStepDownWaitTime(RatisProperties.of(settings, DATA))
                .toLong(TimeUnit.MILLISECONDS));
    }

    @Test
    void aLeaderThatLostItsQuorumRunsAgainAfterOneElectionTimeout() {
        Duration request = Duration.ofSeconds(3);

        assertThat(stepDownWait(MEMBER)).isEqualTo(Duration.ofSeconds(2));
        assertThat(stepDownWait(MEMBER.withTiming(
                        new Timing(Duration.ofSeconds(15), Duration.ofSeconds(30), request, request))))
                .isEqualTo(Duration.ofSeconds(30));
    }

    @Test
    void aStandaloneControllerKeepsLeadingAfterAJvmPause() {
        assertThat(stepDownWait(RaftSettings.alone(DATA, "n1", UUID.randomUUID())))
                .isGreaterThan(Duration.ofDays(365));
    }

    @Test
    void eachPoolGetsTheThreadsThatItsSizeNames() {
        RaftProperties properties = RatisProperties.of(MEMBER, DATA);

        assertFills(ThreadPool.clientCached(properties), ThreadPool.clientSize(properties));
        assertFills(ThreadPool.serverCached(properties), ThreadPool.serverSize(properties));
        assertFills(ThreadPool.proxyCached(properties), ThreadPool.proxySize(properties));
    }

    private static void assertFills(boolean cached, int size) {
        ThreadPoolExecutor pool = (ThreadPoolExecutor) ConcurrentUtils.newThreadPoolWithMax(cached, size, "pool");
        Semaphore done = new Semaphore(0);
        try {
            for (int i = 0; i <= size; i++) {
                pool.execute(done::acquireUninterruptibly);
            }
            assertThat(pool.getPoolSize()).isEqualTo(size);
        } finally {
            done.release(size + 1);
            pool.shutdown();
        }
    }
}
