package io.zitipekko.actors.tunneler.dns;

import io.zitipekko.transport.address.AddressPattern;
import io.zitipekko.transport.identity.pem.WholeFile;
import io.zitipekko.transport.retry.LogOnce;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.text.SavedText;
import io.zitipekko.transport.thread.Background;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The file of an {@link AddressPool}. It is written a second after a change, on another thread. Thread-safe. */
final class AddressFile {
    private static final Logger LOG = LoggerFactory.getLogger(AddressFile.class);

    private static final int MAX_BYTES = AddressPool.MAX_NAMES * 530;

    /** @param wildcard the domain under which the name was looked up; empty for a plain name */
    record Line(InetAddress address, String name, String wildcard) {}

    private final Path path;
    private final Supplier<List<Line>> content;
    private final AtomicBoolean pending = new AtomicBoolean();
    private final LogOnce failures = new LogOnce();

    AddressFile(Path path, Supplier<List<Line>> content) {
        this.path = path;
        this.content = content;
    }

    /** The lines that are intact. */
    List<Line> read() {
        List<Line> lines = new ArrayList<>();
        try {
            String text = Files.exists(path) ? SavedText.readAscii(path, MAX_BYTES) : "";
            for (String line : text.lines().limit(AddressPool.MAX_NAMES + 1).toList()) {
                String[] fields = line.strip().split("\\s+", 3);
                Optional<String> name = fields.length > 1 ? HostNames.normalized(fields[1]) : Optional.empty();
                byte[] address = AddressPattern.literal(fields[0]);
                if (address != null && name.isPresent()) {
                    String wildcard =
                            fields.length > 2 ? HostNames.normalized(fields[2]).orElse("") : "";
                    lines.add(new Line(InetAddress.getByAddress(address), name.get(), wildcard));
                }
            }
        } catch (IOException e) {
            LOG.warn("cannot read {}, so some names may get new addresses: {}", path, Explanation.of(e));
        }
        return lines;
    }

    void changed() {
        if (pending.compareAndSet(false, true)) {
            Background.after(Duration.ofSeconds(1)).execute(this::flush);
        }
    }

    synchronized void flush() {
        if (!pending.getAndSet(false)) {
            return;
        }
        try {
            WholeFile.replace(path, out -> {
                out.write("# address, name, wildcard domain\n");
                for (Line line : content.get()) {
                    out.write((line.address().getHostAddress() + " " + line.name() + " " + line.wildcard()).strip());
                    out.write('\n');
                }
            });
            failures.clear();
        } catch (IOException e) {
            if (failures.isDue()) {
                LOG.warn("cannot write {}, so a restart may change some addresses: {}", path, Explanation.of(e));
            }
        }
    }
}
