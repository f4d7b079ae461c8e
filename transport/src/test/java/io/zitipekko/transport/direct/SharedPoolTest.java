package io.zitipekko.transport.direct;

import static io.zitipekko.transport.direct.TwoDesks.MILLI;
import static io.zitipekko.transport.direct.TwoDesks.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.frame.FrameBatch;
import io.zitipekko.transport.channel.frame.FrameDecoder;
import io.zitipekko.transport.channel.frame.FrameLimits;
import io.zitipekko.transport.channel.frame.FramingException;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.memory.Body;
import io.zitipekko.transport.memory.BodyQueue;
import io.zitipekko.transport.memory.BufferPool;
import io.zitipekko.transport.memory.Loans;
import io.zitipekko.transport.secret.KeyExchange;
import io.zitipekko.transport.secret.SecretStream;
import io.zitipekko.transport.secret.SessionKeys;
import io.zitipekko.transport.xgress.CircuitId;
import io.zitipekko.transport.xgress.XgressOptions;
import io.zitipekko.transport.xgress.end.CircuitClosed;
import io.zitipekko.transport.xgress.end.CircuitEnd;
import io.zitipekko.transport.xgress.end.Delivery;
import io.zitipekko.transport.xgress.end.DirectEnd;
import io.zitipekko.transport.xgress.end.SimulatedTime;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Many connections with distinct bytes pass the cipher, the circuit's ends and the framing, and all use the one pool. */
@Isolated("counts the buffers of the pool")
class SharedPoolTest {
    private final SimulatedTime time = new SimulatedTime();
    private SplittableRandom random;

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void eachByteArrivesAtItsOwnConnectionAndEachBufferComesBack(long seed) {
        random = new SplittableRandom(seed);
        int before = BufferPool.inUse();
        List<Connection> all = IntStream.range(0, 12).mapToObj(Connection::new).toList();

        for (int step = 0; step < 600; step++) {
            Connection one = all.get(random.nextInt(all.size()));
            switch (random.nextInt(40)) {
                case 0 -> one.resume();
                case 1, 2, 3 -> one.changePath();
                case 4 -> one.abortSometimes();
                case 5, 6 -> one.reads = !one.reads;
                default -> one.write();
            }
            one.read();
            time.advance(random.nextLong(10 * MILLI));
        }
        for (Connection one : all) {
            one.reads = true;
            one.read();
        }
        time.advance(60 * SECOND);

        assertThat(all).anyMatch(one -> one.aborted).anyMatch(one -> one.directMessages > 10);
        assertThat(all).filteredOn(one -> !one.aborted).isNotEmpty().allMatch(one -> one.received == one.sent);
        assertThat(BufferPool.inUse()).isEqualTo(before);
    }

    /** The message waits in a queue, is framed, and arrives in pieces. One in twenty is lost, and one in ten finds no room. */
    private boolean carry(Message message, long delay, Consumer<Message> receiver) {
        if (random.nextInt(10) == 0) {
            return false;
        }
        time.schedule(random.nextLong(delay), () -> {
            FrameBatch batch = new FrameBatch();
            batch.add(message, 1, null);
            BodyQueue socket = new BodyQueue();
            socket.add(batch.take());
            FrameDecoder decoder = FrameDecoder.forListener(FrameLimits.ofTotal(1 << 20));
            int lostFrom = random.nextInt(20) == 0 ? random.nextInt(socket.size()) + 1 : 0;
            while (socket.size() > lostFrom) {
                Body read = Body.allocate(Math.min(socket.size() - lostFrom, 1 + random.nextInt(100_000)));
                socket.copyTo(read.writable());
                socket.drop(read.size());
                decoder.feed(Loans.lend(read));
                decode(decoder, receiver);
            }
            socket.clear();
            decoder.release();
        });
        return true;
    }

    private static void decode(FrameDecoder decoder, Consumer<Message> receiver) {
        try {
            for (Message next = decoder.next(); next != null; next = decoder.next()) {
                receiver.accept(next);
            }
        } catch (FramingException e) {
            throw new AssertionError(e);
        }
    }

    private final class Connection implements CircuitEnd.Local, DirectEnd.Listener {
        private final int number;
        private final CircuitEnd[] ends = new CircuitEnd[2];
        private final DirectEnd[] direct = new DirectEnd[2];
        private final SecretStream.Encryptor encryptor;
        private final SecretStream.Decryptor decryptor;
        private int circuits;
        private boolean hasPath;
        boolean reads = true;
        boolean aborted;
        long sent;
        long received;
        int directMessages;

        Connection(int number) {
            this.number = number;
            try (KeyExchange dialer = KeyExchange.generate();
                    KeyExchange host = KeyExchange.generate()) {
                SessionKeys ofDialer = dialer.asDialer(host.publicKey()).verified(byte[]::clone);
                SessionKeys ofHost = host.asHost(dialer.publicKey()).verified(byte[]::clone);
                encryptor = new SecretStream.Encryptor(ofDialer);
                decryptor = new SecretStream.Decryptor(ofHost, encryptor.header());
                // Every other connection keeps the secret stream, as with OpenZiti's peers.
                if (number % 2 == 0) {
                    encryptor.follow(new SecretStream.Decryptor(ofDialer, new SecretStream.Encryptor(ofHost).header()));
                }
            }
            for (CircuitEnd.Side side : CircuitEnd.Side.values()) {
                int own = side.ordinal();
                ends[own] = new CircuitEnd(
                        new CircuitEnd.Spec(circuit(), side, XgressOptions.SDK, "test"), routers(own), this, time);
                ends[own].allowResume(Duration.ofMinutes(5), () -> {});
                direct[own] = ends[own].offerDirect(ByteString.fromString("offer"), "");
                direct[own].verified(new CircuitId("name" + number), this);
            }
            List.of(ends).forEach(CircuitEnd::start);
        }

        private CircuitId circuit() {
            return new CircuitId("c" + number + "x" + circuits);
        }

        private CircuitEnd.Fabric routers(int own) {
            return new CircuitEnd.Fabric() {
                @Override
                public boolean offer(Message message) {
                    return carry(message, 20 * MILLI, arrived -> ends[1 - own].receive(arrived));
                }

                @Override
                public void onClosed(CircuitClosed how) {}
            };
        }

        private DirectEnd.Way path(int own) {
            return new DirectEnd.Way() {
                @Override
                public boolean offer(Message message) {
                    directMessages++;
                    time.schedule(MILLI, direct[own]::writable);
                    return carry(message, 2 * MILLI, arrived -> direct[1 - own].receive(arrived));
                }

                @Override
                public long roundTripNanos() {
                    return 2 * MILLI;
                }

                @Override
                public long quietNanos() {
                    return 0;
                }

                @Override
                public void doubt() {}

                @Override
                public boolean mayAsk(boolean renewal) {
                    return true;
                }
            };
        }

        private byte at(long position) {
            return (byte) (position * 31 + (position >> 8) + number * 17L);
        }

        void write() {
            Body plain = Body.allocate(1 + random.nextInt(random.nextBoolean() ? 40_000 : SecretStream.LONG_MESSAGE));
            for (var out = plain.writable(); out.hasRemaining(); ) {
                out.put(at(sent++));
            }
            ends[0].send(encryptor.encrypt(plain), Headers.EMPTY);
        }

        void read() {
            for (Delivery next; reads && (next = ends[1].poll()) != null; ) {
                if (next instanceof Delivery.Data data) {
                    Body plain = decryptor.decrypt(data.payload().content(), true);
                    for (var in = plain.peek().asByteBuffer(); in.hasRemaining(); received++) {
                        if (in.get() != at(received)) {
                            throw new AssertionError("connection " + number + " has a wrong byte at " + received);
                        }
                    }
                    plain.release();
                }
            }
        }

        void resume() {
            circuits++;
            ends[0].resume(circuit(), routers(0));
            ends[1].resume(circuit(), routers(1));
        }

        void changePath() {
            hasPath = !hasPath;
            direct[0].use(hasPath ? path(0) : null);
            direct[1].use(hasPath ? path(1) : null);
        }

        void abortSometimes() {
            if (number % 3 == 0) {
                aborted = true;
                ends[0].close("aborted");
                ends[1].localFailed("aborted");
                ends[1].close("aborted");
            }
        }

        @Override
        public void onReadable() {
            time.schedule(0, this::read);
        }

        @Override
        public void onWritable() {}

        @Override
        public void onPeerStopped() {}

        @Override
        public void onWanted() {}

        @Override
        public void onNote(ByteString body) {}

        @Override
        public void onEnded(boolean cutOff) {}
    }
}
